/**
 * Determines which messaging system the values of a configuration map belong to. This is computed once per
 * map, because a flat file can have thousands of keys in one map.
 */
import { hasBrokerAddress, isAboutKafka, mentionsKafka, mentionsOtherBroker } from './brokerKeywords.ts';
import type { ConfigEntry, ConfigMap } from './configTree.ts';

export interface ConfigObjectInfo {
  /** The messaging system that a key such as `type` or `connector` selects. */
  readonly broker: 'kafka' | 'other' | undefined;
  /** True if the keys or a broker address indicate Kafka and no other messaging system. */
  readonly isAboutKafka: boolean;
  /** True for a Kafka Connect connector. See `connectors.ts`. */
  readonly isConnector: boolean;
  /** True for a map that defines a process to run, such as a Compose service or a pipeline job. */
  readonly isWorkload: boolean;
}

/**
 * Describes a map. `outer` is the description of the enclosing map. It is passed only if this map is an
 * extension of the enclosing one, like the `Properties` of a resource.
 */
export function describeConfigMap({ entries }: ConfigMap, outer?: ConfigObjectInfo): ConfigObjectInfo {
  const labels = entries.map(keyAndAddress).join('\n');
  return {
    broker: detectBroker(entries) ?? outer?.broker,
    isAboutKafka: isAboutKafka(labels) && !mentionsOtherBroker(labels),
    isConnector: entries.some(({ key }) => key === 'connector.class'),
    isWorkload: entries.some(({ key }) => workloadKey.test(key)),
  };
}

function keyAndAddress({ key, value }: ConfigEntry): string {
  return value.kind === 'text' && hasBrokerAddress(value.value) ? `${key} ${value.value}` : key;
}

const workloadKey =
  /^(?:image|build|extends|command|entrypoint|container_name|runs-on|uses|stage|script|steps)$/;

const brokerTypeKey = /^(?:type|connector|binder|driver|provider|transport|kind|class|uri)$/i;
/** An AWS Lambda trigger. It indicates Kafka, because only triggers for Kafka have topics. */
const lambdaTrigger = /^AWS::Lambda::EventSourceMapping$/;

/**
 * If a map has one of these keys, its `name` is the name of a plugin. In other maps, `name` does not indicate
 * the messaging system.
 */
const connectionKey = /^(?:brokers?|bootstrap[._-]servers|match)$/i;

function detectBroker(entries: ConfigMap['entries']): ConfigObjectInfo['broker'] {
  const isPlugin = entries.some(({ key }) => connectionKey.test(key));
  for (const { key, value } of entries) {
    if (value.kind !== 'text' || /^https?:/.test(value.value)) continue;
    if (!brokerTypeKey.test(key) && !(isPlugin && /^name$/i.test(key))) continue;
    if (mentionsOtherBroker(value.value)) return 'other';
    if (mentionsKafka(value.value) || lambdaTrigger.test(value.value)) return 'kafka';
  }
  return undefined;
}
