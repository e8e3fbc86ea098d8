/** Mutations of transactions. Only histories with transactional clients can catch them. */
import type { Mutation } from './installMutation.ts';

export const transactionMutations: readonly Mutation[] = [
  {
    name: 'shows readers of committed messages what open transactions have written',
    file: 'broker/log/log.ts',
    find: 'return Math.min(highWatermark, Math.max(unstable, this.#logStartOffset));',
    replace: 'return highWatermark;',
  },
  {
    name: 'does not tell readers which transactions were aborted',
    file: 'broker/fetch/fetchRead.ts',
    find: 'log.producers.abortedTransactions(fetchOffset, read.nextOffset)',
    replace: '[]',
  },
  {
    name: 'ends a transaction in one partition fewer',
    file: 'broker/transaction/markerSender.ts',
    find: 'for (const index of indexes) missing.add',
    replace: 'for (const index of [...indexes].slice(1)) missing.add',
  },
  {
    name: 'a producer that was fenced may write in the transaction of the next',
    file: 'broker/transaction/transactionShard.ts',
    find: 'if (transaction.producerEpoch !== producerEpoch) return errorCodes.PRODUCER_FENCED;',
    replace: '',
  },
  {
    name: 'a new producer leaves the transaction of its predecessor open',
    file: 'broker/transaction/transactionShard.ts',
    find: `if (transaction.state !== 'Ongoing') {
      this.#write(entry, next, answer);`,
    replace: `if (next.transactionalId !== '') {
      this.#write(entry, next, answer);`,
  },
  {
    name: 'keeps the offsets of aborted transactions',
    file: 'broker/group/loading.ts',
    find: 'if (!isCommit) return;',
    replace: '',
  },
  {
    name: 'a new coordinator forgets what was decided about a transaction',
    file: 'broker/transaction/transactionShard.ts',
    find: `if (isDecided(entry.transaction)) this.#sendMarkers(entry);
      else`,
    replace: '',
  },
  {
    name: 'offsets count before their transaction is committed',
    file: 'broker/group/offsetCommit.ts',
    find: 'if (writer === undefined) applyOffset(',
    replace: 'if (groupId !== undefined) applyOffset(',
  },
  {
    name: 'tells the next owner of a partition its offset while a transaction may still move it',
    file: 'broker/group/offsetFetch.ts',
    find: 'if (requireStable && shard.transactionalOffsets.has(groupId, topicName, partition)) {',
    replace: 'if (topicName === undefined) {',
  },
  {
    name: 'a new coordinator forgets the offsets of open transactions',
    file: 'broker/group/loading.ts',
    find: 'if (producerId >= 0) shard.transactionalOffsets.add(producerId, record);',
    replace: 'if (producerId >= 0) return;',
  },
  {
    name: 'who was taken out of a classic group still commits in transactions (before KIP-447)',
    file: 'broker/group/offsetCommit.ts',
    find: 'const isAllowed = nothingToDo || check !== undefined;',
    replace: 'const isAllowed = nothingToDo || check !== undefined || isTransactional;',
  },
  {
    name: 'who was taken out of a group of the new protocol still commits in transactions',
    file: 'broker/group/offsetChecks.ts',
    find: '(isTransactional && isOfNobody)',
    replace: '(isTransactional && (isOfNobody || !group.members.has(memberId)))',
  },
  {
    name: 'writes that a transaction was aborted where a commit was decided',
    file: 'broker/transaction/markerSender.ts',
    find: "transactionResult: transaction.state === 'PrepareCommit',",
    replace: 'transactionResult: false,',
  },
].map((mutation) => ({ ...mutation, extras: { transactions: true } }));
