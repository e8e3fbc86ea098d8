/** The environment variables that give a program the addresses of a cluster. */

/**
 * @param bootstrapServers the brokers' addresses, separated by commas
 * @returns the values by name. The registry's value is undefined if the cluster has no registry.
 */
export function getClusterVariables(
  bootstrapServers: string,
  registryUrl: string | undefined,
): Readonly<Record<string, string | undefined>> {
  return { KAFKA_BOOTSTRAP_SERVERS: bootstrapServers, SCHEMA_REGISTRY_URL: registryUrl };
}
