/** Decides which requests can change a cluster. `ConnectionPool` rejects them for a read-only cluster. */
import { isControlQuery } from '../../formats/protocol/messages/eddyControl.ts';
import type { Api } from '../../formats/protocol/schema.ts';
import { localError } from '../errors.ts';
import type { ClusterProfile } from '../model.ts';

/** Every other API counts as a write, so that a new one cannot change a read-only cluster by mistake. */
const readApis: ReadonlySet<string> = new Set([
  'ApiVersions',
  'ConsumerGroupDescribe',
  'DescribeAcls',
  'DescribeConfigs',
  'DescribeGroups',
  'DescribeLogDirs',
  'DescribeProducers',
  'DescribeQuorum',
  'DescribeShareGroupOffsets',
  'DescribeTransactions',
  'Fetch',
  'FindCoordinator',
  'ListGroups',
  'ListOffsets',
  'ListPartitionReassignments',
  'ListTransactions',
  'OffsetFetch',
  'ShareGroupDescribe',
  'StreamsGroupDescribe',
]);

export function isWriteRequest({ name }: Api, body: unknown): boolean {
  if (name === 'Metadata')
    return (body as { readonly allowAutoTopicCreation?: boolean }).allowAutoTopicCreation !== false;
  if (name === 'EddyControl') return !isControlQuery((body as { readonly requestType: string }).requestType);
  return !readApis.has(name);
}

/**
 * Call it before an operation that would otherwise report the pool's error late, or once for each item.
 * @throws {KafkaError} `READ_ONLY`
 */
export function requireWritable({ readOnly, readOnlyReason }: ClusterProfile): void {
  if (readOnly)
    throw localError(
      'READ_ONLY',
      readOnlyReason ?? 'The connection is read-only, so it cannot change the cluster.',
    );
}
