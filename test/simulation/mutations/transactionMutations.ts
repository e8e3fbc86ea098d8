/** Mutations of transactions. Only histories with transactional clients can catch them. */
import type { Mutation } from './installMutation.ts';

export const transactionMutations: readonly Mutation[] = [
  {
    name: 'read_committed consumers see open transactions',
    file: 'cluster/broker/log/log.ts',
    find: 'return Math.min(highWatermark, Math.max(unstable, this.#logStartOffset));',
    replace: 'return highWatermark;',
  },
  {
    name: 'fetch responses omit aborted transactions',
    file: 'cluster/broker/fetch/fetchRead.ts',
    find: 'log.producers.abortedTransactions(fetchOffset, read.nextOffset)',
    replace: '[]',
  },
  {
    name: 'coordinator skips the transaction marker of one partition',
    file: 'cluster/broker/transaction/markerSender.ts',
    find: 'for (const index of indexes) pending.add',
    replace: 'for (const index of [...indexes].slice(1)) pending.add',
  },
  {
    name: "fenced producer can write in its successor's transaction",
    file: 'cluster/broker/transaction/transactionShard.ts',
    find: 'if (transaction.producerEpoch !== producerEpoch) return errorCodes.PRODUCER_FENCED;',
    replace: '',
  },
  {
    name: "new producer leaves its predecessor's transaction open",
    file: 'cluster/broker/transaction/transactionShard.ts',
    find: "if (transaction.state !== 'Ongoing') {\n      this.#write(entry, next, respondWith);",
    replace: "if (next.transactionalId !== '') {\n      this.#write(entry, next, respondWith);",
  },
  {
    name: 'coordinator applies the offsets of aborted transactions',
    file: 'cluster/broker/group/loading.ts',
    find: 'complete(producerId, isCommit)',
    replace: 'complete(producerId, true)',
    scenario: { file: 'transaction-times-out.txt', symptom: /committed billing orders-0\n +1 responds: 5/ },
  },
  {
    name: 'new coordinator does not complete prepared transactions',
    file: 'cluster/broker/transaction/transactionShard.ts',
    find: 'if (isPrepared(entry.transaction)) this.#sendMarkers(entry);\n      else',
    replace: '',
  },
  {
    name: 'offsets are applied before their transaction commits',
    file: 'cluster/broker/group/offsetCommit.ts',
    find: 'if (writer === undefined) applyOffset(',
    replace: 'if (groupId !== undefined) applyOffset(',
  },
  {
    name: 'OffsetFetch ignores pending transactional offsets',
    file: 'cluster/broker/group/offsetFetch.ts',
    find: 'if (requireStable && shard.transactionalOffsets.has(groupId, topicName, partition)) {',
    replace: 'if (topicName === undefined) {',
  },
  {
    name: 'new coordinator loses the offsets of open transactions',
    file: 'cluster/broker/group/loading.ts',
    find: 'if (producerId >= 0) addTransactionalOffset(shard, producerId, record);',
    replace: 'if (producerId >= 0) return;',
  },
  {
    name: 'removed member of a classic group can commit in transactions (before KIP-447)',
    file: 'cluster/broker/group/offsetCommit.ts',
    find: 'const skipsClassicCheck = allFailed || validator !== undefined;',
    replace: 'const skipsClassicCheck = allFailed || validator !== undefined || isTransactional;',
  },
  {
    name: 'removed member of a KIP-848 group can commit in transactions',
    file: 'cluster/broker/group/offsetChecks.ts',
    find: '(isTransactional && isAnonymous)',
    replace: '(isTransactional && (isAnonymous || !group.members.has(memberId)))',
  },
  {
    name: 'coordinator writes abort markers for a committed transaction',
    file: 'cluster/broker/transaction/markerSender.ts',
    find: "transactionResult: transaction.state === 'PrepareCommit',",
    replace: 'transactionResult: false,',
  },
].map((mutation) => ({ ...mutation, extras: { transactions: true } }));
