/**
 * Mutations of consumer (KIP-848), streams and share groups. Only histories with such a group can catch them.
 */
import type { Mutation } from './installMutation.ts';

export const consumerGroupMutations: readonly Mutation[] = [
  {
    name: 'gives a partition to a member before another has given it up',
    file: 'broker/group/consumer/reconcile.ts',
    find: 'const free = missing.filter(isFree);',
    replace: 'const free = missing;',
  },
  {
    name: 'a member of the new protocol that is silent keeps its partitions',
    file: 'broker/group/memberTimers.ts',
    find: "this.fence(shard, groupId, memberId, 'sessionTimeout'),",
    replace: '{},',
  },
].map((mutation) => ({ ...mutation, extras: { consumerGroup: true } }));

export const streamsGroupMutations: readonly Mutation[] = [
  {
    name: 'gives a task of Kafka Streams to a thread before another has returned it',
    file: 'broker/group/streams/reconcile.ts',
    find: 'const free = missing.filter((task) => mayProcess(member, task, target));',
    replace: 'const free = missing;',
  },
  {
    name: 'a thread of Kafka Streams that is silent keeps its tasks',
    file: 'broker/group/memberTimers.ts',
    find: "this.fence(shard, groupId, memberId, 'sessionTimeout'),",
    replace: '{},',
  },
  {
    name: 'a thread of Kafka Streams that was taken out of its group still commits',
    file: 'broker/group/offsetChecks.ts',
    find: 'if (member === undefined) return () => errorCodes.UNKNOWN_MEMBER_ID;',
    replace: 'if (member === undefined) return () => errorCodes.NONE;',
  },
].map((mutation) => ({ ...mutation, extras: { streamsGroup: true } }));

export const shareGroupMutations: readonly Mutation[] = [
  {
    name: 'gives records to a member of a share group that another has, or has accepted',
    file: 'broker/share/sharePartition.ts',
    find: 'if (!isFree(run)) return run;',
    replace: '',
  },
  {
    name: 'a new leader forgets which records a share group has accepted',
    file: 'broker/share/sharePartition.ts',
    find: 'state: deliveryState,\n      together',
    replace: 'state: delivery.available,\n      together',
  },
].map((mutation) => ({ ...mutation, extras: { shareGroup: true } }));
