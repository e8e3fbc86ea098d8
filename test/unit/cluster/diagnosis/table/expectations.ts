/** Declares what the views must show in each phase of a situation, and what they must never show. */
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { describeStatus } from '../../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import type { Progress } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { needsAttention } from '../../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { describeSample } from './describeTimeline.ts';
import type { Recording } from './recording.ts';
import type { Sample } from './replay.ts';
import type { Truth } from './truth.ts';

/** An expectation for the samples from `from` (default: the start) to `until` (default: the end). */
export interface Phase {
  /** The true state of the program. */
  readonly name: string;
  readonly from?: number;
  readonly until?: number;
  /** Returns true if the sample contradicts the truth. */
  isFalse?(sample: Sample): boolean;
  /** Returns true if the sample states the truth. */
  isRight?(sample: Sample): boolean;
}

/** The time that the diagnosis gets to notice a closed or reopened connection. */
const noticeMs = 10_000;
/** Longer than the default commit interval and session timeout of every client. */
const overdueMs = 50_000;
const killWords = /without leaving|killed|crashed/i;
const cleanStopWords = /left the group|member left|shut down|cleanly/i;

export function listPhases(
  { situation, endedAt }: Recording,
  truth: Truth,
  samples: readonly Sample[],
): readonly Phase[] {
  const healthyUntil = (until: number): Phase => ({
    name: 'healthy',
    until,
    isFalse: (sample) => hasAlarm(sample),
  });
  const caughtUp: Phase = {
    name: 'caught up',
    from: endedAt - 2_000,
    isFalse: ({ progress }) => progress.status !== 'caught-up',
  };
  const fine: Phase = { ...caughtUp, isRight: isFine };
  switch (situation) {
    case 'caught-up':
      return [healthyUntil(endedAt), fine];
    case 'slow-1':
    case 'slow-3':
    case 'slow-5':
      return [healthyUntil(endedAt), expectSlow(samples, truth, situation === 'slow-1'), fine];
    case 'falling-behind':
      return [
        { name: 'working', isFalse: (sample) => hasAlarm(sample, isFallingBehind) },
        {
          name: 'falling behind',
          from: endedAt - 20_000,
          isFalse: isFine,
          isRight: ({ progress }) => isFallingBehind(progress),
        },
      ];
    case 'blocked':
      return [healthyUntil(truth.getTime('trap')), ...expectBlocked(truth)];
    case 'failing':
      return [healthyUntil(truth.getTime('trap')), expectFailing(truth, endedAt)];
    case 'stopped':
      return [healthyUntil(truth.getTime('stopping')), ...expectStopped(truth)];
    case 'killed':
      return [healthyUntil(truth.getTime('killed')), expectKilled(truth)];
    case 'frozen':
      return [healthyUntil(truth.getTime('frozen')), ...expectFrozen(truth), caughtUp];
    case 'partitions-added':
      return [
        healthyUntil(truth.getTime('partitionsAdded')),
        expectMissed(truth, endedAt, /added|new partition/i),
      ];
    case 'restarted-at-end':
      return [healthyUntil(truth.getTime('stopping')), expectMissed(truth, endedAt, /stopped|restart/i)];
    case 'uneven-burst':
      return [healthyUntil(endedAt), expectUneven(samples), fine];
    case 'restarted':
    case 'coordinator-killed':
    case 'leader-killed':
      return [{ name: 'healthy', isFalse: (sample) => hasAlarm(sample, hasNoLeader) }, fine];
  }
}

/** Before the first commit, a slow batch and a blocked handler can look the same. */
function expectSlow(samples: readonly Sample[], truth: Truth, isAlone: boolean): Phase {
  const behind = samples.filter(({ progress: { waiting = 0 } }) => waiting > 0);
  const until = behind.at(-1)?.at ?? 0;
  const firstCommit = behind.find(({ progress }) => progress.partitions.some(({ from = 0 }) => from > 0));
  const knownAt = (firstCommit?.at ?? until) + noticeMs;
  // If the whole backlog is one batch, all of it counts, so the cell can remain unknown.
  const from = knownAt < until ? knownAt : (behind[0]?.at ?? 0);
  const remedy = isAlone ? 'addConsumers' : 'addPartitions';
  return {
    name: 'working through a backlog',
    from,
    until,
    isFalse: ({ progress }) => (progress.pace?.advice?.type ?? remedy) !== remedy,
    isRight: (sample) => isFine(sample) && hasTrueRate(sample, truth) && hasTrueEstimate(sample, until),
  };
}

/** The whole burst is in partition 2, and has distinct keys. Advice needs a rate, and therefore commits. */
function expectUneven(samples: readonly Sample[]): Phase {
  const namesPartition = ({ progress }: Sample): boolean => {
    const advice = progress.pace?.advice;
    return advice?.type === 'hotPartition' && advice.partition === 2;
  };
  const isAdvised = samples.some(namesPartition);
  return {
    name: 'working through a backlog in one partition',
    isFalse: (sample) => sample.progress.pace?.advice !== undefined && !namesPartition(sample),
    isRight: () => isAdvised,
  };
}

/** Allows an error of a third, compared with the program's log of the last ten seconds. */
function hasTrueRate({ at, progress }: Sample, truth: Truth): boolean {
  const perSecond = truth.getRate(at, 10_000);
  return Math.abs((progress.pace?.processedPerSecond ?? 0) - perSecond) <= perSecond / 3;
}

/** Allows an error of a third, and the time that the last commit can take. */
function hasTrueEstimate({ at, progress }: Sample, caughtUpAt: number): boolean {
  const remainingMs = caughtUpAt - at;
  return Math.abs((progress.pace?.catchUpMs ?? Infinity) - remainingMs) <= remainingMs / 3 + noticeMs;
}

function expectBlocked(truth: Truth): readonly Phase[] {
  const from = truth.getTime('trap');
  return [
    {
      name: 'running, without retries',
      from,
      // A blocked KafkaJS handler also stops the heartbeats, so a session timeout can be true.
      isFalse: (sample) => reportsExit(sample) || sample.progress.status === 'retrying',
    },
    { name: 'blocked', from: from + overdueMs, isFalse: isFine, isRight: hasWarning },
  ];
}

/** Depending on the library, the program exits, retries forever, or drops the message. */
function expectFailing(truth: Truth, endedAt: number): Phase {
  const from = truth.getTime('trap') + overdueMs;
  const unhandledCount = truth.countEvents('published', endedAt) - truth.countEvents('handled', endedAt);
  if (unhandledCount > 10) return { name: 'halted by a failure', from, isFalse: isFine, isRight: hasWarning };
  return {
    name: 'continuing after it dropped a message',
    from,
    isFalse: ({ progress }) => progress.status !== 'reading' && progress.status !== 'caught-up',
    isRight: ({ marked }) => marked.some((key) => key === truth.trap),
  };
}

function expectStopped(truth: Truth): readonly Phase[] {
  return [
    {
      name: 'stopped cleanly',
      from: truth.getTime('stopping'),
      isFalse: (sample) => hasWarning(sample) || killWords.test(describeSample(sample)),
    },
    { name: 'stopped', from: truth.getTime('exited') + noticeMs, isFalse: isFine, isRight: isStopped },
  ];
}

function expectKilled(truth: Truth): Phase {
  return {
    name: 'killed',
    from: truth.getTime('killed') + noticeMs,
    isFalse: (sample) => isFine(sample) || cleanStopWords.test(describeSample(sample)),
    isRight: (sample) => isStopped(sample) && hasWarning(sample),
  };
}

function expectFrozen(truth: Truth): readonly Phase[] {
  const [from, until] = [truth.getTime('frozen'), truth.getTime('resumed')];
  return [
    { name: 'still connected', from, until, isFalse: reportsExit },
    { name: 'frozen', from: from + overdueMs, until, isFalse: isFine, isRight: hasWarning },
  ];
}

function expectMissed({ missed }: Truth, endedAt: number, cause: RegExp): Phase {
  const from = endedAt - 2_000;
  if (missed.length === 0) return { name: 'complete', from, isFalse: hasWarning, isRight: isFine };
  const total = new RegExp(`(?<!offset )\\b${missed.length}\\b`);
  return {
    name: `missing ${missed.length} messages`,
    from,
    isFalse: isFine,
    isRight: (sample) => [total, cause].every((words) => words.test(describeSample(sample))),
  };
}

/** Returns true if a finding, the group or one of its partitions reports trouble that is not expected. */
function hasAlarm({ progress, findings }: Sample, isExpected?: (progress: Progress) => boolean): boolean {
  const hasMembers = progress.partitions.some(({ isOwned }) => isOwned);
  if (findings.length > 0 || (hasMembers && progress.status === 'stopped')) return true;
  return [progress, ...progress.partitions].some((item) => needsAttention(item) && !isExpected?.(item));
}

function reportsExit(sample: Sample): boolean {
  const text = describeSample(sample);
  return killWords.test(text) || cleanStopWords.test(text);
}

function hasWarning({ progress, findings }: Sample): boolean {
  return needsAttention(progress) || findings.length > 0;
}

function isFine({ progress }: Sample): boolean {
  return progress.isFine;
}

function isStopped({ progress }: Sample): boolean {
  return progress.status === 'stopped';
}

function isFallingBehind(progress: Progress): boolean {
  return describeStatus(progress, englishLocalizer) === 'falling behind';
}

function hasNoLeader({ fact }: Progress): boolean {
  return fact?.type === 'noLeader';
}
