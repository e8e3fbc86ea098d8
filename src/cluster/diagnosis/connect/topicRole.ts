/**
 * Recognises the internal topics of Connect and Debezium. Users choose their names, so a name is no evidence.
 * The config topic contains passwords, so only the shape of a record is checked and no value is retained.
 */
import { isObject } from '../../../base/json/isObject.ts';
import {
  type ConnectRecord,
  parseStatusKey,
  readJsonBytes,
  readKeyText,
  readValueFields,
} from './connectRecord.ts';
import type { ConnectTopicRole } from './connectState.ts';
import { parseConnectClientId } from './parseConnectClientId.ts';

/** Returns undefined for an ordinary record, and for one that proves nothing, such as a tombstone. */
export function findRoleByRecord(record: ConnectRecord): ConnectTopicRole | undefined {
  if (record.key === null) return isSchemaHistory(record) ? 'schemaHistory' : undefined;
  const key = readKeyText(record);
  if (isStatus(key, record)) return 'status';
  if (isConfig(key, record)) return 'config';
  return isSourceOffset(key, record) ? 'offsets' : undefined;
}

/**
 * Returns the role of the topic that the client writes or reads.
 * @param workerGroupIds the groups with the protocol type `connect`
 */
export function findRoleByClient(
  clientId: string,
  workerGroupIds: readonly string[],
): ConnectTopicRole | undefined {
  const client = parseConnectClientId(clientId);
  if (client?.kind === 'schemaHistory') return 'schemaHistory';
  if (client?.kind !== 'store') return undefined;
  const isWorker = workerGroupIds.some((groupId) => `${client.prefix}-`.startsWith(`${groupId}-`));
  return isWorker ? client.role : undefined;
}

/** Returns true for the roles whose records only a worker writes. */
export function provesWorker(role: ConnectTopicRole): boolean {
  return role === 'config' || role === 'status';
}

function isStatus(key: string, record: ConnectRecord): boolean {
  const statusKey = parseStatusKey(key);
  if (statusKey === undefined) return false;
  const { topic, state, worker_id: workerId, generation } = readValueFields(record);
  if (statusKey.kind === 'topic') return isObject(topic) && topic.connector === statusKey.connector;
  return typeof state === 'string' && typeof workerId === 'string' && typeof generation === 'number';
}

function isConfig(key: string, record: ConnectRecord): boolean {
  if (!/^(?:session-key$|connector-|task-|commit-|target-state-)/.test(key)) return false;
  const fields = readValueFields(record);
  if (key === 'session-key') return 'algorithm' in fields && 'creation-timestamp' in fields;
  if (key.startsWith('target-state-')) return 'state.v2' in fields;
  if (Object.keys(fields).length !== 1) return false;
  const { tasks, properties } = fields;
  if (key.startsWith('commit-')) return Number.isInteger(tasks);
  if (!isObject(properties)) return false;
  return (
    'connector.class' in properties ||
    'task.class' in properties ||
    key === `connector-${readName(properties)}`
  );
}

function readName({ name }: Readonly<Record<string, unknown>>): string {
  return typeof name === 'string' ? name : '';
}

/** The key is the connector's name and a source partition. Partitions and offsets are flat maps. */
function isSourceOffset(key: string, record: ConnectRecord): boolean {
  if (!key.startsWith('["')) return false;
  const parts = readJsonBytes(record.key);
  if (!Array.isArray(parts) || parts.length !== 2) return false;
  return isFlatMap(parts[1]) && isFlatMap(readJsonBytes(record.value));
}

function isFlatMap(json: unknown): boolean {
  return isObject(json) && Object.values(json).every((value) => value === null || typeof value !== 'object');
}

/** Debezium's public schema change events are similar, but they have a key and no `position`. */
function isSchemaHistory(record: ConnectRecord): boolean {
  const { source, position, ddl, tableChanges } = readValueFields(record);
  return isObject(source) && isObject(position) && (typeof ddl === 'string' || Array.isArray(tableChanges));
}
