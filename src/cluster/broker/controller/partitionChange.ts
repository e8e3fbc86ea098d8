/**
 * Builds the PartitionChangeRecord that moves a partition to a target state, following Kafka's
 * PartitionChangeBuilder with eligible leader replicas (KIP-966). The functions are pure and do not read the
 * metadata image.
 *
 * An eligible leader replica (ELR) is a replica that left the ISR when the ISR fell below
 * `min.insync.replicas`. No records are committed while the ISR is that small. The replica therefore has all
 * committed records and can safely become the leader, even if the ISR becomes empty.
 */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { noLeaderChange, type PartitionRegistration } from './metadataImage.ts';
import type { MetadataRecord } from './metadataRecord.ts';
import { completeReassignment } from './reassignment.ts';

export type PartitionChange = Extract<MetadataRecord, { type: 'PartitionChange' }>['value'];

/**
 * The values of Kafka's LeaderRecoveryState. After an unclean election, the state is recovering until the new
 * leader reports that it has recovered (KIP-704).
 */
export const leaderRecovered = 0;
export const leaderRecovering = 1;

export const noLeader = -1;

export interface PartitionId {
  readonly topicId: string;
  readonly partitionId: number;
}

/**
 * The type of a leader election.
 * - `online` keeps a valid leader, or else elects a replica that has all committed records.
 * - `preferred` tries the first assigned replica, and then works like `online`.
 * - `unclean` works like `online`, but falls back to any live replica.
 */
export type Election = 'online' | 'preferred' | 'unclean';

export interface ElectionRules {
  /** Returns true if a replica's broker is registered, unfenced and not shutting down. */
  readonly mayLead: (brokerId: number) => boolean;
  readonly election: Election;
  /** `min.insync.replicas`, capped at the number of replicas. */
  readonly minIsr: number;
}

/** The requested changes to a partition. Omitted fields keep their values. */
export interface PartitionTarget {
  readonly isr?: readonly number[];
  readonly replicas?: readonly number[];
  readonly removingReplicas?: readonly number[];
  readonly addingReplicas?: readonly number[];
  readonly leaderRecoveryState?: number;
  /**
   * A replica that restarted after an unclean shutdown. It may have lost data, so it is removed from the ELR.
   */
  readonly uncleanShutdown?: number;
}

interface ElectionResult {
  readonly leader: number;
  readonly unclean: boolean;
}

/** The full state of the partition with the requested changes applied, but before the leader election. */
interface DesiredState
  extends Pick<PartitionRegistration, 'replicas' | 'removingReplicas' | 'addingReplicas'> {
  readonly isr: readonly number[];
  readonly elr: readonly number[];
}

/** @returns undefined if nothing changes */
export function changePartition(
  id: PartitionId,
  before: PartitionRegistration,
  rules: ElectionRules,
  target: PartitionTarget = {},
): PartitionChange | undefined {
  const assignment = completeReassignment({
    replicas: target.replicas ?? before.replicas,
    removingReplicas: target.removingReplicas ?? before.removingReplicas,
    addingReplicas: target.addingReplicas ?? before.addingReplicas,
    isr: target.isr ?? before.isr,
  });
  const desired = {
    ...assignment,
    elr: eligibleLeaders(before, assignment, rules.minIsr, target.uncleanShutdown),
  };
  const elected = elect(before, desired, rules);
  const after = afterElection(before, desired, elected);
  const removesReplica = before.replicas.some((replica) => !desired.replicas.includes(replica));
  const sameReplicas = arraysEqual(desired.replicas, before.replicas);
  const change: PartitionChange = {
    partitionId: id.partitionId,
    topicId: id.topicId,
    isr: nullIfUnchanged(after.isr, before.isr),
    // Bump the leader epoch when a replica is removed, because only a new leader epoch stops that replica
    // from fetching.
    leader: elected.leader !== before.leader || removesReplica ? elected.leader : noLeaderChange,
    replicas: nullIfUnchanged(desired.replicas, before.replicas),
    removingReplicas: nullIfUnchanged(desired.removingReplicas, before.removingReplicas),
    addingReplicas: nullIfUnchanged(desired.addingReplicas, before.addingReplicas),
    leaderRecoveryState: recoveryStateAfter(before, elected, target.leaderRecoveryState),
    directories: sameReplicas ? null : desired.replicas.map(() => zeroUuid),
    eligibleLeaderReplicas: nullIfUnchanged(after.elr, before.elr),
    lastKnownElr: nullIfUnchanged(lastKnownLeader(before, after.isr, elected.leader), before.lastKnownElr),
  };
  return isEmpty(change) ? undefined : change;
}

/**
 * Builds the record of a new partition. All live replicas are in sync, and the first of them is the leader.
 */
export function newPartition(
  id: PartitionId,
  replicas: readonly number[],
  mayLead: (brokerId: number) => boolean,
): Extract<MetadataRecord, { type: 'Partition' }>['value'] {
  const alive = replicas.filter(mayLead);
  const isr = alive.length > 0 ? alive : replicas.slice(0, 1);
  return {
    partitionId: id.partitionId,
    topicId: id.topicId,
    replicas,
    isr,
    removingReplicas: [],
    addingReplicas: [],
    leader: alive[0] ?? noLeader,
    leaderRecoveryState: leaderRecovered,
    leaderEpoch: 0,
    partitionEpoch: 0,
    directories: replicas.map(() => zeroUuid),
    eligibleLeaderReplicas: null,
    lastKnownElr: null,
  };
}

/**
 * Returns the new ELR: the former ISR and ELR members that are outside the new ISR. The ELR is empty if the
 * ISR has at least `minIsr` members. Unlike Kafka, Eddy excludes replicas that a reassignment has removed.
 * Kafka keeps them in the ELR, so a partition whose other replicas all fail waits forever for the removed
 * ones.
 */
function eligibleLeaders(
  before: PartitionRegistration,
  { isr, replicas }: Pick<PartitionRegistration, 'isr' | 'replicas'>,
  minIsr: number,
  uncleanShutdown: number | undefined,
): readonly number[] {
  if (isr.length >= minIsr) return [];
  return [...new Set([...before.elr, ...before.isr])]
    .filter((replica) => replicas.includes(replica) && !isr.includes(replica) && replica !== uncleanShutdown)
    .sort((a, b) => a - b);
}

function elect(before: PartitionRegistration, desired: DesiredState, rules: ElectionRules): ElectionResult {
  const { isr, elr, replicas } = desired;
  const isValid = (replica: number): boolean =>
    (isr.includes(replica) || (isr.length === 0 && elr.includes(replica))) && rules.mayLead(replica);
  const cleanElection = (leader: number): ElectionResult => ({ leader, unclean: false });
  const [preferred = noLeader] = replicas;
  if (rules.election === 'preferred' && isValid(preferred)) return cleanElection(preferred);
  if (isValid(before.leader)) return cleanElection(before.leader);
  const next = replicas.find(isValid);
  if (next !== undefined) return cleanElection(next);
  // No replica is known to have all committed records. The last leader is the best candidate, so elect it as
  // soon as it is online again.
  const [lastLeader] = before.lastKnownElr;
  if (isr.length === 0 && elr.length === 0 && lastLeader !== undefined && rules.mayLead(lastLeader)) {
    return { leader: lastLeader, unclean: true };
  }
  const liveReplica = rules.election === 'unclean' ? replicas.find(rules.mayLead) : undefined;
  return liveReplica === undefined ? cleanElection(noLeader) : { leader: liveReplica, unclean: true };
}

/**
 * Returns the ISR and ELR after an election. The leader is always in the ISR. After an unclean election it is
 * the only member, and the ELR is empty.
 */
function afterElection(
  before: PartitionRegistration,
  { isr, elr }: DesiredState,
  { leader, unclean }: ElectionResult,
): Pick<DesiredState, 'isr' | 'elr'> {
  if (leader === before.leader) return { isr, elr };
  if (unclean) return { isr: [leader], elr: [] };
  return elr.includes(leader)
    ? { isr: [leader], elr: elr.filter((replica) => replica !== leader) }
    : { isr, elr };
}

/**
 * Returns the new value of `lastKnownElr`. It holds the broker that was the leader when the ISR became empty.
 * It is cleared when there is a new leader.
 */
function lastKnownLeader(
  before: PartitionRegistration,
  isr: readonly number[],
  leader: number,
): readonly number[] {
  if (leader !== noLeader) return [];
  const isrBecameEmpty = isr.length === 0 && before.isr.length > 0 && before.leader !== noLeader;
  return isrBecameEmpty ? [before.leader] : before.lastKnownElr;
}

/** @returns -1 if the state does not change */
function recoveryStateAfter(
  before: PartitionRegistration,
  elected: ElectionResult,
  desired = before.leaderRecoveryState,
): number {
  if (desired !== before.leaderRecoveryState) return desired;
  const mayHaveLostData = elected.unclean && elected.leader !== before.leader;
  return mayHaveLostData && before.leaderRecoveryState !== leaderRecovering ? leaderRecovering : -1;
}

/** A PartitionChangeRecord uses null for an unchanged list. */
function nullIfUnchanged(after: readonly number[], before: readonly number[]): readonly number[] | null {
  return arraysEqual(after, before) ? null : after;
}

function arraysEqual(left: readonly number[], right: readonly number[]): boolean {
  return left.length === right.length && left.every((value, index) => value === right[index]);
}

function isEmpty(change: PartitionChange): boolean {
  const { partitionId, topicId, leader, leaderRecoveryState, ...lists } = change;
  const isUnchanged = leader === noLeaderChange && leaderRecoveryState === -1;
  return isUnchanged && Object.values(lists).every((list) => list === null);
}
