/**
 * Deliberate bugs that a Kafka broker could have, and that the simulation must catch. Each mutation replaces
 * a piece of source text that must occur exactly once. `caught.txt` lists the seed that catches it.
 */
import {
  consumerGroupMutations,
  deadLetterMutations,
  shareGroupMutations,
  streamsGroupMutations,
} from './groupMutations.ts';
import type { Mutation } from './installMutation.ts';
import { transactionMutations } from './transactionMutations.ts';

const replication: readonly Mutation[] = [
  {
    name: 'leader acknowledges before the in-sync replicas have the records',
    file: 'cluster/broker/replica/partition.ts',
    find: 'if (this.#highWatermark < requiredOffset) return undefined;',
    replace: '',
  },
  {
    name: 'leader uses its log end offset as the high watermark',
    file: 'cluster/broker/replica/partition.ts',
    find: 'if (isCounted) lowest = Math.min(lowest, follower.logEndOffset);',
    replace: '',
  },
  {
    name: 'high watermark ignores a replica that is about to join the ISR',
    file: 'cluster/broker/replica/partition.ts',
    find: 'this.#pendingIsr?.includes(replica) === true ||',
    replace: '',
  },
  {
    name: 'leader ignores min.insync.replicas',
    file: 'cluster/broker/replica/partition.ts',
    find: 'return this.isr.length < this.effectiveMinIsr;',
    replace: 'return false;',
  },
  {
    name: 'leader adds a replica to the ISR before it has caught up',
    file: 'cluster/broker/replica/partition.ts',
    find: 'follower.logEndOffset >= this.#highWatermark && follower.logEndOffset >= this.#epochStartOffset;',
    replace: 'follower.logEndOffset >= 0;',
  },
  {
    name: 'follower truncates to its high watermark (before KIP-101)',
    file: 'cluster/broker/replica/replicaManager.ts',
    find: '    fetcher.add(partition);',
    replace: '    partition.truncateTo(partition.highWatermark);\n    fetcher.add(partition);',
  },
  {
    name: 'leader never reports a diverging epoch to a follower',
    file: 'cluster/broker/fetch/fetchRead.ts',
    find: 'if (epoch === lastFetchedEpoch && endOffset >= fetchOffset) return undefined;',
    replace: 'return undefined;',
  },
  {
    name: "follower truncates to the leader's epoch end offset and ignores its own (before KIP-279)",
    file: 'cluster/broker/replica/fetcher.ts',
    find: 'localEnd.epoch === leaderEpoch ? Math.min(leaderEndOffset, localEnd.endOffset) : localEnd.endOffset;',
    replace: 'leaderEndOffset;',
    // The follower retains a diverging record, so it never returns to the ISR.
    scenario: { file: 'truncation-after-diverging-epochs.txt', symptom: /isr,2,3: not within/ },
  },
  {
    name: 'follower applies a stale fetch response',
    file: 'cluster/broker/replica/fetcher.ts',
    find: 'const isStale = followed.lastListedFetchId > fetchId || this.#changed.has(followed);',
    replace: 'const isStale = false;',
  },
  {
    name: 'leader does not write its epoch into batches',
    file: 'cluster/broker/log/appendProduced.ts',
    find: 'stampBatch(batch, { baseOffset: log.logEndOffset, leaderEpoch,',
    replace: 'stampBatch(batch, { baseOffset: log.logEndOffset, leaderEpoch: 0,',
  },
  {
    name: 'epoch cache retains the epochs of truncated records',
    file: 'cluster/broker/log/leaderEpochCache.ts',
    find: 'this.#entries = this.#entries.slice(0, first);',
    replace: '',
  },
  {
    name: 'consumers can read beyond the high watermark',
    file: 'cluster/broker/fetch/fetchRead.ts',
    find: 'return this.#request.isolationLevel === 1 ? partition.lastStableOffset : partition.highWatermark;',
    replace: 'return partition.log.logEndOffset;',
  },
  {
    name: 'partition changes do not wake delayed requests',
    file: 'cluster/broker/replica/replicaManager.ts',
    find: 'onChange: (partition) => this.#onPartitionChange(partition),',
    replace: 'onChange: () => {},',
  },
  {
    name: 'restarted broker acts on metadata from before its registration',
    file: 'cluster/broker/broker.ts',
    find: 'if (this.image.brokers.get(this.nodeId)?.incarnationId !== this.#lifecycle.incarnationId) return;',
    replace: '',
  },
];

/** Incremental fetches list only changed partitions, so an update that one side misses is never repeated. */
const fetchSessions: readonly Mutation[] = [
  {
    name: 'fetch session: leader does not recheck an idle partition that changes',
    file: 'cluster/broker/fetch/fetchSession.ts',
    find: 'this.#dirtyPartitions.add(fetched);\n    this.#purgatory.touch(this);',
    replace: 'this.#purgatory.touch(this);',
  },
  {
    name: 'fetch session: follower continues its session after a lost response',
    file: 'cluster/broker/replica/fetcher.ts',
    find: 'else if (session === this.#session) {',
    replace: 'else if (session.id === 0) {',
  },
  {
    name: 'fetch session: follower forgets a partition that was removed and added between two fetches',
    file: 'cluster/broker/replica/fetcher.ts',
    find: 'this.#forgotten.delete(partition.key);',
    replace: '',
  },
  {
    name: "fetch session: leader keeps a follower's old session after a full fetch",
    file: 'cluster/broker/fetch/fetchSessionCache.ts',
    find: 'this.#followerSessions.get(session.replicaId)?.close();\n    this.#followerSessions.set(',
    replace: 'if (!this.#followerSessions.has(session.replicaId)) this.#followerSessions.set(',
  },
  {
    name: 'fetch session: leader accepts fetches with a stale broker epoch',
    file: 'cluster/broker/replica/partition.ts',
    find: 'if (follower === undefined || brokerEpoch < follower.brokerEpoch) return;\n    if (brokerEpoch < this.#host.getBrokerEpoch(replica)) return;',
    replace: 'if (follower === undefined) return;',
  },
  {
    name: 'fetch session: restarted follower joins the ISR based on its earlier progress (before KIP-903)',
    file: 'cluster/broker/replica/partition.ts',
    find: 'if (follower.brokerEpoch !== this.#host.getBrokerEpoch(replica)) continue;',
    replace: '',
  },
];

const log: readonly Mutation[] = [
  {
    name: 'compaction removes the last record of a key',
    file: 'cluster/broker/log/cleanBatch.ts',
    find: 'offset < rules.lastOffsets.get(key)',
    replace: 'offset <= rules.lastOffsets.get(key)',
  },
  {
    name: 'compaction renumbers the records in a batch',
    file: 'cluster/broker/log/cleanBatch.ts',
    find: 'offsetDelta: record.offset - baseOffset',
    replace: '',
  },
  {
    name: 'follower rejects a batch after an offset gap',
    file: 'cluster/broker/replica/fetcher.ts',
    find: 'baseOffset >= end ||',
    replace: 'baseOffset === end ||',
  },
  {
    name: 'DeleteRecords responds before every replica has deleted the records',
    file: 'cluster/broker/handlers/21-delete-records.ts',
    find: 'if (lowWatermark < requiredOffset) return;',
    replace: '',
  },
];

const idempotence: readonly Mutation[] = [
  {
    name: 'leader appends a duplicate batch',
    file: 'cluster/broker/log/producerState.ts',
    find: "if (original !== undefined) return { kind: 'duplicate', original };",
    replace: 'if (original !== undefined) return undefined;',
  },
  {
    name: 'leader accepts out-of-order sequences',
    file: 'cluster/broker/log/producerState.ts',
    find: 'if (first === last + 1 || (first === 0 && last === maxSequence)) return undefined;',
    replace: 'return undefined;',
  },
  {
    name: 'producer state retains truncated batches',
    file: 'cluster/broker/log/log.ts',
    find: '    this.epochs.truncateFromEnd(offset);\n    this.producers.rebuild(this.#segments, this.#logStartOffset);\n',
    replace: '    this.epochs.truncateFromEnd(offset);\n',
  },
  {
    name: 'controller allocates the same producer IDs to two brokers',
    file: 'cluster/broker/controller/producerIds.ts',
    find: 'nextProducerId: first + blockSize',
    replace: 'nextProducerId: first',
  },
];

const controller: readonly Mutation[] = [
  {
    name: 'controller elects a leader outside the ISR',
    file: 'cluster/broker/controller/partitionChange.ts',
    find: 'const next = replicas.find(isValid);',
    replace: 'const next = replicas.find(rules.mayLead);',
  },
  {
    name: 'leader epoch does not increase when the leader changes',
    file: 'cluster/broker/controller/metadataImage.ts',
    find: 'leaderEpoch: hasLeader ? before.leaderEpoch + 1 : before.leaderEpoch,',
    replace: 'leaderEpoch: before.leaderEpoch,',
  },
  {
    name: 'controller accepts an ISR change with a stale partition epoch',
    file: 'cluster/broker/controller/alterPartition.ts',
    find: 'if (request.partitionEpoch < current.partitionEpoch) return errorCodes.INVALID_UPDATE_VERSION;',
    replace: '',
  },
  {
    name: 'controller allows fenced brokers into the ISR',
    file: 'cluster/broker/controller/alterPartition.ts',
    find: 'return eligible ? errorCodes.NONE : errorCodes.INELIGIBLE_REPLICA;',
    replace: 'return errorCodes.NONE;',
  },
  {
    name: 'controller responds before its records are committed',
    file: 'cluster/broker/controller/controller.ts',
    find: 'this.#options.quorum.whenCommitted(last, (committed) => respond(committed ? response : undefined));',
    replace: 'respond(response);',
  },
  {
    name: 'controller never fences a broker whose session expired',
    file: 'cluster/broker/controller/brokerChanges.ts',
    find: 'if (broker === undefined || broker.fenced) return [];',
    replace: 'return [];',
  },
];

const eligibleReplicas: readonly Mutation[] = [
  {
    name: 'ELR is not cleared when the ISR reaches min.insync.replicas',
    file: 'cluster/broker/controller/partitionChange.ts',
    find: 'if (isr.length >= minIsr) return [];',
    replace: '',
  },
  {
    name: 'high watermark advances while the ISR is below min.insync.replicas',
    file: 'cluster/broker/replica/partition.ts',
    find: "if (this.role !== 'leader' || this.underMinIsr) return;",
    replace: "if (this.role !== 'leader') return;",
  },
  {
    name: 'controller does not record the last known leader when the ISR becomes empty',
    file: 'cluster/broker/controller/partitionChange.ts',
    find: 'return isrBecameEmpty ? [before.leader] : before.lastKnownElr;',
    replace: 'return before.lastKnownElr;',
  },
  {
    name: 'replica stays in the ISR after a reassignment removes it',
    file: 'cluster/broker/controller/reassignment.ts',
    find: 'const isr = assignment.isr.filter(isRetained);',
    replace: 'const isr = assignment.isr;',
  },
];

const snapshots: readonly Mutation[] = [
  {
    name: 'node keeps its old log after fetching a snapshot',
    file: 'cluster/broker/quorum/metadataLog.ts',
    find: 'this.#log.truncateFullyAndStartAt(offset);',
    replace: '',
  },
  {
    name: 'metadata log ignores an epoch that is only in a snapshot',
    file: 'cluster/broker/quorum/metadataLog.ts',
    find: '?? this.snapshots.latest?.epoch ?? 0',
    replace: '?? 0',
  },
  {
    name: 'node replays records that a loaded snapshot already contains',
    file: 'cluster/broker/quorum/commitNotifier.ts',
    find: 'this.#nextOffset = latest.offset;',
    replace: '',
  },
  {
    name: 'snapshot end offset is one too high',
    file: 'cluster/broker/snapshotGenerator.ts',
    find: 'offset: image.offset + 1,',
    replace: 'offset: image.offset + 2,',
  },
  {
    name: 'broker does not apply the changes from a snapshot',
    file: 'cluster/broker/broker.ts',
    find: 'this.#applyChanges([...diffImages(before, this.image)]);',
    replace: 'this.#applyChanges([]);',
  },
];

const quorum: readonly Mutation[] = [
  {
    name: 'quorum commits records that only its leader has',
    file: 'cluster/broker/quorum/replicaProgress.ts',
    find: 'endOffsets[majoritySize(endOffsets.length) - 1]',
    replace: 'endOffsets[0]',
  },
  {
    name: 'quorum commits records of an older epoch by counting replicas (Raft, figure 8)',
    file: 'cluster/broker/quorum/leader.ts',
    find: 'if (majorityOffset <= this.epochStartOffset || majorityOffset <= this.#highWatermark) return;',
    replace: 'if (majorityOffset <= this.#highWatermark) return;',
  },
  {
    name: 'quorum follower treats all fetched records as committed',
    file: 'cluster/broker/quorum/follower.ts',
    find: 'commits.advance(Math.min(partition.highWatermark, log.endOffset));',
    replace: 'commits.advance(log.endOffset);',
  },
  {
    name: 'voter votes for a candidate with a shorter log',
    file: 'cluster/broker/quorum/epochHandlers.ts',
    find: 'candidate.epoch > local.epoch || (candidate.epoch === local.epoch && candidate.offset >= local.offset)',
    replace: 'candidate.epoch >= 0 && local.epoch >= 0',
  },
  {
    name: 'voter votes for two candidates in one epoch',
    file: 'cluster/broker/quorum/epochHandlers.ts',
    find: 'if (state.votedId !== -1) return state.votedId === partition.replicaId;',
    replace: 'if (state.votedId !== -1) return upToDate;',
  },
  {
    name: 'voter does not persist its vote',
    file: 'cluster/broker/quorum/quorumState.ts',
    find: 'if (!unchanged) store.save(election);',
    replace: 'if (!unchanged && election.votedId === -1) store.save(election);',
  },
  {
    name: 'quorum follower never truncates its metadata log',
    file: 'cluster/broker/quorum/metadataLog.ts',
    find: "return local.epoch === epoch && local.offset >= offset\n      ? { kind: 'valid' }\n      : { kind: 'diverging', ...local };",
    replace: "return local.epoch < 0 ? { kind: 'diverging', ...local } : { kind: 'valid' };",
  },
];

const groups: readonly Mutation[] = [
  {
    name: 'coordinator responds before its records are committed',
    file: 'cluster/broker/coordinatorRuntime.ts',
    find: 'whenReplicated(this.#host, partition, written, this.#options.commitTimeoutMs, done);',
    replace: 'done(errorCodes.NONE);',
  },
  {
    name: 'new coordinator serves uncommitted state',
    file: 'cluster/broker/coordinatorRuntime.ts',
    find: 'if (partition.highWatermark < logEndOffset) return false;',
    replace: '',
  },
  {
    name: 'new coordinator does not replay the log',
    file: 'cluster/broker/coordinatorRuntime.ts',
    find: 'if (key !== null) shard.replay(key, value, producerId);',
    replace: 'if (key === null) shard.replay(Buffer.alloc(0), value, producerId);',
  },
  {
    name: 'coordinator accepts offset commits from old generations',
    file: 'cluster/broker/group/offsetCommit.ts',
    find: 'if (generation !== group.generation) return errorCodes.ILLEGAL_GENERATION;',
    replace: '',
  },
  {
    name: 'coordinator treats a member of an old generation as current',
    file: 'cluster/broker/group/syncGroup.ts',
    find: 'if (generationId !== group.generation) return errorCodes.ILLEGAL_GENERATION;',
    replace: '',
  },
  {
    name: 'rebalance does not start a new generation',
    file: 'cluster/broker/group/classicGroup.ts',
    find: 'this.generation += 1;',
    replace: '',
  },
];

/** Only histories with power cuts and damaged files catch these. */
const storage: readonly Mutation[] = [
  {
    name: 'nodes start together without syncing their logs',
    file: 'cluster/broker/storage/syncReplicaLogs.ts',
    find: 'if (log !== bestLog) yield* catchUp(log, bestLog);',
    replace: '',
  },
  {
    name: 'controller treats a crash as a clean shutdown',
    file: 'cluster/broker/controller/brokerChanges.ts',
    find: 'const wasCleanShutdown = request.previousBrokerEpoch === existing?.epoch;',
    replace: 'const wasCleanShutdown = true;',
    // The replica that lost records in a power failure is elected.
    scenario: {
      file: 'power-cut-loses-unsynced-records.txt',
      symptom: /committed up to 3, in-sync 1 ends at 1/,
    },
  },
  {
    name: 'replica stays in the ELR after an unclean shutdown',
    file: 'cluster/broker/controller/partitionChange.ts',
    find: ' && replica !== uncleanShutdown',
    replace: '',
  },
  {
    name: 'recovery does not verify checksums',
    file: 'cluster/broker/storage/batchScanning.ts',
    find: 'crc32c(bytes, position + crcStart, position + size) === readCrc(bytes, position)',
    replace: 'true',
  },
  {
    name: 'replica trusts a high watermark checkpoint beyond its log end offset',
    file: 'cluster/broker/replica/partition.ts',
    find: 'Math.max(log.logStartOffset, Math.min(highWatermark, log.logEndOffset))',
    replace: 'Math.max(log.logStartOffset, highWatermark)',
  },
  {
    name: 'recovery retains epochs that start beyond the log end offset',
    file: 'cluster/broker/storage/logRecovery.ts',
    find: 'epochs.truncateFromEnd(logEndOffset);',
    replace: '',
  },
];

export const mutations: readonly Mutation[] = [
  ...replication,
  ...fetchSessions,
  ...log,
  ...idempotence,
  ...controller,
  ...eligibleReplicas,
  ...quorum,
  ...snapshots,
  ...groups,
  ...storage.map((mutation) => ({ ...mutation, needsPowerCuts: true })),
  ...transactionMutations,
  ...consumerGroupMutations,
  ...streamsGroupMutations,
  ...shareGroupMutations,
  ...deadLetterMutations,
];
