/**
 * What a map of a configuration says of the broker that its values belong to. Gathered once for a map: in a
 * flat file thousands of keys ask the same one.
 */
import { hasBrokerAddress, isAboutKafka, mentionsKafka, mentionsOtherBroker } from './brokers.ts';
import type { ConfigEntry, ConfigMap } from './configTree.ts';

export interface ConfigMapInfo {
  /** The broker that `type`, `connector` or the like names. */
  readonly broker: 'kafka' | 'other' | undefined;
  /** Its keys or a broker address in it indicate Kafka, and no other broker. */
  readonly isAboutKafka: boolean;
  /** It is a connector of Kafka Connect: see `connectors.ts`. */
  readonly isConnector: boolean;
  /** It runs something: a service of Compose, a job of a pipeline. */
  readonly isWorkload: boolean;
}

/**
 * `above` is the map around it where this one only completes what that says: the `Properties` of a resource.
 */
export function describeConfigMap({ entries }: ConfigMap, outer?: ConfigMapInfo): ConfigMapInfo {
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
/** What only triggers for Kafka have topics in. */
const lambdaTrigger = /^AWS::Lambda::EventSourceMapping$/;

/** A plugin goes by its name alone where it says what it connects to; else a name may be anything. */
const connectionKey = /^(?:brokers?|bootstrap[._-]servers|match)$/i;

function detectBroker(entries: ConfigMap['entries']): ConfigMapInfo['broker'] {
  const isPlugin = entries.some(({ key }) => connectionKey.test(key));
  for (const { key, value } of entries) {
    if (value.kind !== 'text' || /^https?:/.test(value.value)) continue;
    if (!brokerTypeKey.test(key) && !(isPlugin && /^name$/i.test(key))) continue;
    if (mentionsOtherBroker(value.value)) return 'other';
    if (mentionsKafka(value.value) || lambdaTrigger.test(value.value)) return 'kafka';
  }
  return undefined;
}
