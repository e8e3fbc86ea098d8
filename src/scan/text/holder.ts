/**
 * What a map of a configuration says of the broker that its values belong to. Gathered once for a map: in a
 * flat file thousands of keys ask the same one.
 */
import { hasBrokerAddress, isAboutKafka, saysKafka, saysOther } from './brokers.ts';
import type { ConfigEntry, ConfigMap } from './configTree.ts';

export interface Holder {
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
export function holderOf({ entries }: ConfigMap, above?: Holder): Holder {
  const labels = entries.map(keyAndAddress).join('\n');
  return {
    broker: brokerIn(entries) ?? above?.broker,
    isAboutKafka: isAboutKafka(labels) && !saysOther(labels),
    isConnector: entries.some(({ key }) => key === 'connector.class'),
    isWorkload: entries.some(({ key }) => workload.test(key)),
  };
}

function keyAndAddress({ key, value }: ConfigEntry): string {
  return value.kind === 'text' && hasBrokerAddress(value.value) ? `${key} ${value.value}` : key;
}

const workload =
  /^(?:image|build|extends|command|entrypoint|container_name|runs-on|uses|stage|script|steps)$/;

const namesBroker = /^(?:type|connector|binder|driver|provider|transport|kind|class|uri)$/i;
/** What only triggers for Kafka have topics in. */
const trigger = /^AWS::Lambda::EventSourceMapping$/;

/** A plugin goes by its name alone where it says what it connects to; else a name may be anything. */
const connects = /^(?:brokers?|bootstrap[._-]servers|match)$/i;

function brokerIn(entries: ConfigMap['entries']): Holder['broker'] {
  const isPlugin = entries.some(({ key }) => connects.test(key));
  for (const { key, value } of entries) {
    if (value.kind !== 'text' || /^https?:/.test(value.value)) continue;
    if (!namesBroker.test(key) && !(isPlugin && /^name$/i.test(key))) continue;
    if (saysOther(value.value)) return 'other';
    if (saysKafka(value.value) || trigger.test(value.value)) return 'kafka';
  }
  return undefined;
}
