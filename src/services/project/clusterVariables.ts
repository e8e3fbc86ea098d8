/** The environment variables that give a program the addresses of a cluster. */

/** Eddy's own commands read only these two variables, because the others may name a production cluster. */
export const serversVariable = 'EDDY_BOOTSTRAP_SERVERS';
export const registryVariable = 'EDDY_SCHEMA_REGISTRY_URL';

/** The ID of the editor window that has opened the terminal. Its value does not depend on the cluster. */
export const windowVariable = 'EDDY_WINDOW';

/**
 * The settings of single clients, such as `spring.kafka.producer.*`, are omitted. They would also override
 * the address of a cluster that a test starts itself.
 * @param bootstrapServers the brokers' addresses, separated by commas
 * @returns the values by name. The registry's values are undefined if the cluster has no registry.
 */
export function getClusterVariables(
  bootstrapServers: string,
  registryUrl: string | undefined,
): Readonly<Record<string, string | undefined>> {
  return {
    [serversVariable]: bootstrapServers,
    // Quarkus and Micronaut read it as `kafka.bootstrap.servers`.
    KAFKA_BOOTSTRAP_SERVERS: bootstrapServers,
    SPRING_KAFKA_BOOTSTRAP_SERVERS: bootstrapServers,
    [registryVariable]: registryUrl,
    SCHEMA_REGISTRY_URL: registryUrl,
    SPRING_KAFKA_PROPERTIES_SCHEMA_REGISTRY_URL: registryUrl,
    // Quarkus and Micronaut pass all `kafka.*` properties to their clients.
    KAFKA_SCHEMA_REGISTRY_URL: registryUrl,
    // In Quarkus, the setting of the messaging connector overrides `kafka.*`.
    MP_MESSAGING_CONNECTOR_SMALLRYE_KAFKA_SCHEMA_REGISTRY_URL: registryUrl,
  };
}
