/** Replaces the verdict on a consumer that a debugger has paused, or that left its group during a pause. */
import { isPracticeClientId } from '../../../base/kafka/practiceClientId.ts';
import { hasPollTimeout } from '../clientFamily.ts';
import type { MemberState } from '../clusterState.ts';
import { getSettingName } from '../libraryTerms.ts';
import type { ProgressFact } from './groupProgress.ts';
import { getMaxCommitDelayMs, lossNoteMs, type Verdict } from './judgePartition.ts';
import type { PartitionView } from './measurePartition.ts';
import { backgroundHeartbeatFamilies } from './memberIndex.ts';
import type { Membership } from './membership.ts';

/** A pause explains none of these facts, so it must not hide them. */
const unrelatedFactTypes: ReadonlySet<ProgressFact['type']> = new Set([
  'noLeader',
  'skippedAhead',
  'beyondEnd',
]);

export function judgePause(membership: Membership, view: PartitionView, verdict: Verdict): Verdict {
  if (verdict.fact !== undefined && unrelatedFactTypes.has(verdict.fact.type)) return verdict;
  const fact = findPause(membership, view, verdict) ?? findExit(membership, view, verdict);
  if (fact === undefined) return verdict;
  const isStalled = verdict.status === 'retrying' || verdict.status === 'not-committing';
  return { status: isStalled ? 'reading' : verdict.status, isFine: false, fact };
}

/** Returns the pause of a member for which a rebalance waits. */
export function findAwaitedPause(membership: Membership): ProgressFact | undefined {
  const awaited = membership.group.members.filter(({ isAwaited }) => isAwaited);
  return awaited.flatMap((member) => findSilentPause(membership, member) ?? [])[0];
}

function findPause(
  membership: Membership,
  { owner, readers, history: { wait } }: PartitionView,
  { status, fact }: Verdict,
): ProgressFact | undefined {
  const { group, index, now } = membership;
  if (owner === undefined || status === 'stopped' || status === 'rebalancing') return undefined;
  const silent = findSilentPause(membership, owner);
  const isFetching = readers.some((reader) => reader.isFetching(now));
  if (silent !== undefined && !isFetching) return silent;
  if (index.isSilent(owner.memberId, now)) return undefined;
  // A debugger can suspend only the handler's thread. A slow handler of another process looks the same.
  if (wait === undefined || fact?.type === 'backoff') return undefined;
  if (now - wait.since < getMaxCommitDelayMs(group)) return undefined;
  const isInKnownPause = status === 'reading' && index.pauses.includes(now);
  // Another IDE does not report its pauses. The only sign of one is that the fetches have stopped too.
  const isBlocked = status === 'not-committing' && !isFetching && !isPracticeClientId(owner.clientId);
  const mayBeInUnknownPause = isBlocked && index.mayHaveUnreportedPause(owner.memberId, wait.since, now);
  if (!isInKnownPause && !mayBeInUnknownPause) return undefined;
  return { type: 'possiblyPaused', at: wait.since, settings: listPollLimits(owner) };
}

function findSilentPause({ group, index, now }: Membership, member: MemberState): ProgressFact | undefined {
  const at = index.findPauseStart(member.memberId, now);
  if (at === undefined) return undefined;
  const settings = listPollLimits(member);
  if (member.family === 'librdkafka' && group.kind === 'classic')
    settings.unshift(getSettingName('sessionTimeout', member));
  const holdReason = index.findHoldReason(member.memberId, now);
  // A slow handler cannot stop the heartbeats of a background thread.
  const isSuspended = holdReason === 'process' && backgroundHeartbeatFamilies.includes(member.family);
  if (holdReason === undefined || isSuspended || index.pauses.includes(now))
    return { type: 'paused', at, settings };
  return { type: 'held', at, settings, holdReason };
}

/** Returns no setting for a client that does not limit the time between its polls. */
function listPollLimits(member: MemberState): string[] {
  return hasPollTimeout(member.family) ? [getSettingName('pollInterval', member)] : [];
}

function findExit(
  { index, now }: Membership,
  { history: { consumer } }: PartitionView,
  { status, fact }: Verdict,
): ProgressFact | undefined {
  const exit = consumer && index.findPauseExit(consumer.memberId, now);
  if (consumer === undefined || exit === undefined) return undefined;
  const { at, cause } = exit;
  const settings = [getSettingName(cause, consumer)];
  if (fact?.type === 'departed' && at >= fact.at) return { ...fact, settings };
  if (status !== 'reading' && status !== 'caught-up') return undefined;
  if (index.pauses.getRunningMs({ from: at, until: now }) > lossNoteMs) return undefined;
  // A later problem is more important.
  const hasRetried = fact !== undefined && 'reason' in fact && fact.reason === 'seek';
  if (hasRetried || index.isSilent(consumer.memberId, now)) return undefined;
  return { type: 'rejoinedAfterPause', at, settings };
}
