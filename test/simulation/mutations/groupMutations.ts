/**
 * Mutations of consumer (KIP-848), streams and share groups. Only histories with such a group can catch them.
 */
import type { Mutation } from './installMutation.ts';

export const consumerGroupMutations: readonly Mutation[] = [
  {
    name: 'coordinator assigns a partition before its previous owner has revoked it',
    file: 'cluster/broker/group/consumer/reconcile.ts',
    find: 'const free = missing.filter(isFree);',
    replace: 'const free = missing;',
  },
  {
    name: 'member of a KIP-848 group keeps its partitions after its session expires',
    file: 'cluster/broker/group/memberTimers.ts',
    find: "this.fence(shard, groupId, memberId, 'sessionTimeout'),",
    replace: '{},',
  },
].map((mutation) => ({ ...mutation, extras: { consumerGroup: true } }));

export const streamsGroupMutations: readonly Mutation[] = [
  {
    name: 'coordinator assigns a streams task before its previous owner has revoked it',
    file: 'cluster/broker/group/streams/reconcile.ts',
    find: 'const free = missing.filter((task) => canAssignActive(member, task, target));',
    replace: 'const free = missing;',
  },
  {
    name: 'stream thread keeps its tasks after its session expires',
    file: 'cluster/broker/group/memberTimers.ts',
    find: "this.fence(shard, groupId, memberId, 'sessionTimeout'),",
    replace: '{},',
  },
  {
    name: 'removed stream thread can commit offsets',
    file: 'cluster/broker/group/offsetChecks.ts',
    find: 'if (member === undefined) return () => errorCodes.UNKNOWN_MEMBER_ID;',
    replace: 'if (member === undefined) return () => errorCodes.NONE;',
  },
].map((mutation) => ({ ...mutation, extras: { streamsGroup: true } }));

export const shareGroupMutations: readonly Mutation[] = [
  {
    name: 'share member acquires records that are already acquired or accepted',
    file: 'cluster/broker/share/sharePartition.ts',
    find: 'if (!isAvailable(run)) return run;',
    replace: '',
  },
  {
    name: 'new leader forgets which records a share group has accepted',
    file: 'cluster/broker/share/sharePartition.ts',
    find: 'state: deliveryState,\n      firstBatchSize',
    replace: 'state: deliveryStates.available,\n      firstBatchSize',
  },
].map((mutation) => ({ ...mutation, extras: { shareGroup: true } }));

export const deadLetterMutations: readonly Mutation[] = [
  {
    name: 'new leader treats a record without its dead letter as completed',
    file: 'cluster/broker/share/sharePartition.ts',
    find: 'state: deliveryState,\n      firstBatchSize',
    replace:
      'state: deliveryState === deliveryStates.archiving ? deliveryStates.archived : deliveryState,\n      firstBatchSize',
    scenario: {
      file: 'share-dead-letters-full.txt',
      symptom: /dead-letters dlq.orders-0\n +none\nleft.*\n.*\n\nconfigure/,
    },
  },
  {
    name: 'dead letter is dropped after a temporary error',
    file: 'cluster/broker/share/deadLetterWriter.ts',
    find: 'isClusterFull || errorByCode(errorCode).retriable',
    replace: 'isClusterFull',
    scenario: { file: 'share-dead-letters-unreplicated.txt', symptom: /dead-letters dlq.orders-0\n +none/ },
  },
  {
    name: 'dead letters beyond the first of a batch are not written',
    file: 'cluster/broker/share/deadLetterWriter.ts',
    find: 'encodeBatch({ records })',
    replace: 'encodeBatch({ records: records.slice(0, 1) })',
  },
  {
    name: 'dead letter counts as written before it is replicated',
    file: 'cluster/broker/share/deadLetterWriter.ts',
    find: 'acks: -1',
    replace: 'acks: 1',
    scenario: { file: 'share-dead-letters-unreplicated.txt', symptom: /dead-letters dlq.orders-0\n +none/ },
  },
].map((mutation) => ({ ...mutation, extras: { deadLetters: true } }));
