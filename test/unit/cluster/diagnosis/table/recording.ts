/** The recording of one client in one situation: the input of `ClusterMonitor`, and what really happened. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import type { TopicPartition } from '../../../../../src/base/kafka/topicPartition.ts';
import type { AppendedBatch, ClientConnection } from '../../../../../src/cluster/broker/clusterObserver.ts';
import type { GroupEvent, OffsetChange } from '../../../../../src/cluster/broker/group/groupEvents.ts';
import type { GroupSnapshot } from '../../../../../src/cluster/broker/group/groupSnapshot.ts';
import type { TopicState } from '../../../../../src/cluster/diagnosis/clusterState.ts';
import type { ClientActivity } from '../../../../../src/cluster/diagnosis/events.ts';

export const clientNames = [
  'spring-record',
  'spring-batch',
  'streams',
  'kafkajs',
  'librdkafka',
  'kafka-python',
  'sarama',
] as const;
export const situationNames = [
  'caught-up',
  'slow-1',
  'slow-3',
  'slow-5',
  'falling-behind',
  'blocked',
  'failing',
  'stopped',
  'killed',
  'frozen',
  'partitions-added',
  'restarted',
  'coordinator-killed',
  'leader-killed',
  'restarted-at-end',
  'uneven-burst',
] as const;

export type ClientName = (typeof clientNames)[number];
export type SituationName = (typeof situationNames)[number];

export interface Cell {
  readonly client: ClientName;
  readonly situation: SituationName;
}

export const cells: readonly Cell[] = clientNames.flatMap((client) =>
  situationNames.map((situation) => ({ client, situation })),
);

export interface RecordedState {
  readonly groups: readonly GroupSnapshot[];
  readonly topics: readonly TopicState[];
  /** The names of the partitions that have a leader. */
  readonly online: readonly string[];
  readonly isDisturbed: boolean;
}

/** A call of the monitor, or a change of the state that it reads. `id` identifies a connection. */
export type Observation =
  | { readonly type: 'state'; readonly state: RecordedState }
  | { readonly type: 'log'; readonly partition: TopicPartition; readonly batches: readonly Buffer[] }
  | { readonly type: 'connection'; readonly id: number; readonly connection: ClientConnection }
  | {
      readonly type: 'request';
      readonly id: number;
      readonly api: string;
      readonly version: number;
      readonly body: unknown;
    }
  /** `laterRequests` is the number of requests on the connection since the one that it belongs to. */
  | { readonly type: 'response'; readonly id: number; readonly laterRequests: number; readonly body: object }
  | {
      readonly type: 'closed';
      readonly id: number;
      readonly isClosedByBroker: boolean | undefined;
      readonly isBrokerDown?: boolean;
    }
  | { readonly type: 'appended'; readonly id: number | undefined; readonly batch: AppendedBatch }
  | { readonly type: 'offset'; readonly change: OffsetChange }
  | { readonly type: 'group'; readonly event: GroupEvent }
  | {
      readonly type: 'process';
      readonly activity: Extract<ClientActivity, { type: 'processFound' | 'processExited' }>;
    }
  | { readonly type: 'pause' };

/** An action of the test, or a line in the program's log. `trap` marks a message that blocks or fails. */
export interface ServiceEvent {
  readonly type:
    | 'published'
    | 'trap'
    | 'handled'
    | 'started'
    | 'stopping'
    | 'killed'
    | 'exited'
    | 'frozen'
    | 'resumed'
    | 'partitionsAdded'
    | 'brokerDown'
    | 'brokerUp';
  readonly at: number;
  /** The message, as `PARTITION@OFFSET`. */
  readonly key?: string | undefined;
}

export interface MonitorInput {
  readonly startedAt: number;
  readonly endedAt: number;
  /** Each delay counts from the previous observation, which compresses better than a time. */
  readonly observations: readonly (readonly [delayMs: number, observation: Observation])[];
}

export interface Recording extends Cell, MonitorInput {
  readonly groupId: string;
  readonly truth: readonly ServiceEvent[];
}

export function formatCell({ client, situation }: Cell): string {
  return `${client}.${situation}`;
}

/** Returns the cells whose names match one of the regular expressions, or all cells if there is none. */
export function selectCells(patterns: readonly string[]): readonly Cell[] {
  const pattern = new RegExp(patterns.join('|'));
  return cells.filter((cell) => pattern.test(formatCell(cell)));
}

function getRecordingPath(name: string): string {
  return join(import.meta.dirname, 'recordings', `${name}.json.br`);
}

export function readRecording(cell: Cell): Recording {
  return readRecordingFile(formatCell(cell));
}

export function readRecordingFile<Data extends MonitorInput>(name: string): Data {
  return deserialize(brotliDecompressSync(readFileSync(getRecordingPath(name))).toString());
}

export function writeRecordingFile<Data extends MonitorInput>(name: string, recording: Data): void {
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9 };
  writeFileSync(getRecordingPath(name), brotliCompressSync(serialize(recording), { params }));
}

/** Returns JSON that also preserves buffers and big integers. */
export function serialize(data: unknown): string {
  return JSON.stringify(data, (_, value) => {
    if (typeof value === 'bigint') return { $bigint: String(value) };
    return value?.type === 'Buffer' ? { $hex: Buffer.from(value.data).toString('hex') } : value;
  });
}

export function deserialize<Data>(json: string): Data {
  return revive(JSON.parse(json)) as Data;
}

/** A reviver in `JSON.parse` is several times slower. */
function revive(fields: Record<string, unknown>): unknown {
  if (typeof fields.$hex === 'string') return Buffer.from(fields.$hex, 'hex');
  if (typeof fields.$bigint === 'string') return BigInt(fields.$bigint);
  for (const name of Array.isArray(fields) ? fields.keys() : Object.keys(fields)) {
    const value = fields[name];
    if (typeof value === 'object' && value !== null) fields[name] = revive(value as typeof fields);
  }
  return fields;
}
