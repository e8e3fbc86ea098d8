/**
 * Encodes and decodes a broker's small state files in Kafka's formats: `meta.properties`,
 * `partition.metadata`, `quorum-state` and `.kafka_cleanshutdown`.
 */
import type { OffsetAndEpoch } from '../quorum/messages.ts';
import type { ElectionState } from '../quorum/quorumState.ts';

export const metaPropertiesName = 'meta.properties';
export const partitionMetadataName = 'partition.metadata';
export const quorumStateName = 'quorum-state';
export const cleanShutdownName = '.kafka_cleanshutdown';

export interface MetaProperties {
  readonly clusterId: string;
  readonly nodeId: number;
  /** The unique ID of the log directory (KIP-858). */
  readonly directoryId: string;
}

export function writeMetaProperties({ clusterId, nodeId, directoryId }: MetaProperties): Buffer {
  return writeLines([
    `cluster.id=${clusterId}`,
    `directory.id=${directoryId}`,
    `node.id=${nodeId}`,
    'version=1',
  ]);
}

/** Returns undefined if the file is missing or malformed. */
export function readMetaProperties(bytes: Buffer | undefined): MetaProperties | undefined {
  const values = readLines(bytes, '=');
  const clusterId = values.get('cluster.id');
  const nodeId = Number(values.get('node.id'));
  const directoryId = values.get('directory.id');
  const isValid = values.get('version') === '1' && Number.isInteger(nodeId);
  return isValid && clusterId !== undefined && directoryId !== undefined
    ? { clusterId, nodeId, directoryId }
    : undefined;
}

export function writePartitionMetadata(topicId: string): Buffer {
  return writeLines(['version: 0', `topic_id: ${topicId}`]);
}

/** Returns the topic ID, or undefined if the file is missing or malformed. */
export function readPartitionMetadata(bytes: Buffer | undefined): string | undefined {
  const values = readLines(bytes, ':');
  const id = values.get('topic_id') ?? '';
  return values.get('version') === '0' && /^[\w-]{22}$/.test(id) ? id : undefined;
}

/** Writes version 0, which is for a quorum with static voters (`kraft.version` 0). */
export function writeQuorumState(state: ElectionState, voters: readonly number[]): Buffer {
  const { epoch, votedId, leaderId } = state;
  const data = {
    clusterId: '',
    leaderId,
    leaderEpoch: epoch,
    votedId,
    appliedOffset: 0,
    currentVoters: voters.map((voterId) => ({ voterId })),
    data_version: 0,
  };
  return Buffer.from(JSON.stringify(data));
}

/** Returns a snapshot's file name, which consists of its end offset and epoch (KIP-630). */
export function snapshotName({ offset, epoch }: OffsetAndEpoch): string {
  return `${String(offset).padStart(20, '0')}-${String(epoch).padStart(10, '0')}.checkpoint`;
}

/** Returns undefined if the name is not that of a snapshot. */
export function parseSnapshotName(name: string): OffsetAndEpoch | undefined {
  const [, offset, epoch] = /^(\d{20})-(\d{10})\.checkpoint$/.exec(name) ?? [];
  return offset === undefined ? undefined : { offset: Number(offset), epoch: Number(epoch) };
}

export interface StoredQuorumState extends ElectionState {
  readonly voters: readonly number[];
}

/** Returns undefined if the file is missing or malformed. */
export function readQuorumState(bytes: Buffer | undefined): StoredQuorumState | undefined {
  if (bytes === undefined) return undefined;
  try {
    const { leaderEpoch, votedId, leaderId, currentVoters } = JSON.parse(bytes.toString('utf8'));
    const voters: number[] = currentVoters.map(({ voterId }: { readonly voterId: number }) => voterId);
    const isValid = [leaderEpoch, votedId, leaderId, ...voters].every(Number.isInteger);
    return isValid ? { epoch: leaderEpoch, votedId, leaderId, voters } : undefined;
  } catch {
    return undefined;
  }
}

/** @param brokerEpoch the epoch in which the broker shut down cleanly (KIP-966) */
export function writeCleanShutdown(brokerEpoch: number): Buffer {
  return Buffer.from(JSON.stringify({ version: 0, brokerEpoch }));
}

/** Returns the broker epoch, or undefined if the file is missing (after a crash) or malformed. */
export function readCleanShutdown(bytes: Buffer | undefined): number | undefined {
  try {
    const { brokerEpoch } = JSON.parse(bytes?.toString('utf8') ?? '{}');
    return Number.isInteger(brokerEpoch) ? brokerEpoch : undefined;
  } catch {
    return undefined;
  }
}

function writeLines(lines: readonly string[]): Buffer {
  return Buffer.from(`${lines.join('\n')}\n`);
}

function readLines(bytes: Buffer | undefined, separator: string): ReadonlyMap<string, string> {
  const lines = bytes?.toString('utf8').split('\n') ?? [];
  return new Map(
    lines
      .filter((line) => line.includes(separator) && !line.startsWith('#'))
      .map((line) => {
        const separatorIndex = line.indexOf(separator);
        return [line.slice(0, separatorIndex).trim(), line.slice(separatorIndex + 1).trim()];
      }),
  );
}
