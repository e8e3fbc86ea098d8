/** Validates the broker and topic configs that a user sets at startup, and explains how to correct them. */
import type { ConfigDefinition } from '../broker/config/configDefinition.ts';
import { brokerConfigs } from '../broker/config/configDefinitions.ts';
import { validateConfigValue } from '../broker/config/configValues.ts';
import { topicConfigs } from '../broker/config/topicConfigDefinitions.ts';
import { findSimilarName } from '../kafkaFile/typos.ts';

/** The broker configs that Eddy derives from its own options, each with the alternative. */
const managedConfigs: readonly (readonly [RegExp, string])[] = [
  [
    /(^|\.)listeners$|^listener\.|^(controller|inter\.broker)\.listener\.names?$/,
    'Eddy opens its own listeners. Set the port or the advertised host instead',
  ],
  [
    /^(node|broker)\.id$|^process\.roles$|^controller\.quorum\.(voters|bootstrap\.servers)$/,
    'Eddy numbers its nodes from 1, and each is a broker and a controller. Set the number of brokers instead',
  ],
  [/^(metadata\.)?log\.dirs?$/, "Eddy chooses each broker's directory. Set the data directory instead"],
  [
    /^(ssl|sasl|security)\.|^(authorizer\.class\.name|super\.users|allow\.everyone\.if\.no\.acl\.found)$/,
    "Eddy does not read Kafka's security configs. Use its options for TLS, users and ACLs instead",
  ],
  [/^zookeeper\./, 'Eddy does not use ZooKeeper. Remove the config'],
  [/^eddy\./, 'Eddy reports its own state in it. Remove the config'],
];

/** Returns the reason why the broker config cannot be set at startup, or undefined if it can. */
export function validateBrokerConfig(name: string, value: string): string | undefined {
  const [, reason] = managedConfigs.find(([pattern]) => pattern.test(name)) ?? [];
  if (reason !== undefined) return `The broker config ${name} cannot be set. ${reason}.`;
  return validate('broker', brokerConfigs, name, value, topicConfigs.get(name)?.brokerConfig);
}

/** Returns the reason why the topic config is invalid, or undefined if it is valid. */
export function validateTopicConfig(name: string, value: string): string | undefined {
  const equivalent = [...topicConfigs.values()].find(({ brokerConfig }) => brokerConfig === name);
  return validate('topic', topicConfigs, name, value, equivalent?.name);
}

/** @param equivalent the name to suggest if the user confused a topic config with a broker config */
function validate(
  kind: 'broker' | 'topic',
  definitions: ReadonlyMap<string, ConfigDefinition>,
  name: string,
  value: string,
  equivalent: string | undefined,
): string | undefined {
  const definition = definitions.get(name);
  if (definition !== undefined) {
    const reason = validateConfigValue(definition, value);
    return reason === undefined ? undefined : `${reason.replace(/\.$/, '')}.`;
  }
  // Names are often copied from a container's environment, such as KAFKA_NUM_PARTITIONS.
  const dottedName = name.replace(/^KAFKA_(CFG_)?/, '').replaceAll('_', '.');
  const suggestion = equivalent ?? findSimilarName(dottedName, [...definitions.keys()])?.name;
  const advice =
    suggestion === undefined
      ? `Use the name of a ${kind} config of Kafka 4.`
      : `Did you mean "${suggestion}"?`;
  return `Unknown ${kind} config "${name}". ${advice}`;
}

/**
 * Checks the broker configs, and logs those that Eddy only stores.
 * @throws RangeError for the first config that cannot be set
 */
export function checkBrokerConfigs(
  configs: Readonly<Record<string, string>>,
  log: (message: string) => void,
): void {
  for (const [name, value] of Object.entries(configs)) {
    const reason = validateBrokerConfig(name, value);
    if (reason !== undefined) throw new RangeError(reason);
  }
  const unused = Object.keys(configs).filter((name) => brokerConfigs.get(name)?.implemented !== true);
  if (unused.length > 0) log(`these broker configs have no effect in Eddy: ${unused.join(', ')}`);
}
