/** Parses the default client IDs of Kafka Connect and Debezium. */
import type { ConnectTopicRole } from './connectState.ts';

type ConnectorClientKind = 'producer' | 'consumer' | 'dlqProducer' | 'admin';

type ConnectClient =
  | { readonly kind: ConnectorClientKind; readonly connector: string; readonly task: number }
  | {
      readonly kind: 'store';
      readonly role: ConnectTopicRole;
      /** The worker's `group.id`, followed by its `client.id` if it has one. */
      readonly prefix: string;
    }
  | {
      readonly kind: 'schemaHistory';
      /** Debezium's `topic.prefix`, which is not the name of the connector. */
      readonly prefix: string;
    };

const connectorKinds: Readonly<Record<string, ConnectorClientKind>> = {
  producer: 'producer',
  consumer: 'consumer',
  'dlq-producer': 'dlqProducer',
  adminclient: 'admin',
};
const storeRoles: Readonly<Record<string, ConnectTopicRole>> = {
  configs: 'config',
  'configs-leader': 'config',
  offsets: 'offsets',
  statuses: 'status',
};
const connectorPattern = /^connector-(producer|consumer|dlq-producer|adminclient)-(.+)-(\d{1,9})$/;
const storePattern = /^(.+)-(configs|configs-leader|offsets|statuses)$/;
/** Debezium 1 uses `dbhistory`. */
const schemaHistoryPattern = /^(.+)-(?:schemahistory|dbhistory)$/;

/** The kind `store` does not prove a worker, because an application can be named `order-statuses`. */
export function parseConnectClientId(clientId: string): ConnectClient | undefined {
  const [, kindName = '', connector = '', task] = connectorPattern.exec(clientId) ?? [];
  const kind = connectorKinds[kindName];
  if (kind !== undefined) return { kind, connector, task: Number(task) };

  const [, prefix = '', storeName = ''] = storePattern.exec(clientId) ?? [];
  const role = storeRoles[storeName];
  if (role !== undefined) return { kind: 'store', role, prefix };

  const topicPrefix = schemaHistoryPattern.exec(clientId)?.[1];
  return topicPrefix === undefined ? undefined : { kind: 'schemaHistory', prefix: topicPrefix };
}

/** Runs for every member in each update of the progress, so it skips the slower patterns. */
export function isSinkClientId(clientId: string): boolean {
  return connectorPattern.exec(clientId)?.[1] === 'consumer';
}
