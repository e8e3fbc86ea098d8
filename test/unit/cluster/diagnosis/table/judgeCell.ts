/** Judges the whole timeline of a recording against what really happened. */
import { namesMessage } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { findSkippableMessage } from '../../../../../src/cluster/diagnosis/progress/singleOutMessage.ts';
import { describeSample, describeTimeline, formatElapsed } from './describeTimeline.ts';
import { listPhases, type Phase } from './expectations.ts';
import { formatCell, type Recording } from './recording.ts';
import { replay, type Sample, type Timeline } from './replay.ts';
import { Truth } from './truth.ts';

interface Objection {
  readonly grade: 'unknown' | 'false';
  readonly reason: string;
}

export interface Judgement {
  /** One false sample makes a cell false. An unknown cell states nothing false, but omits the truth. */
  readonly grade: 'right' | Objection['grade'];
  /** The cell's name, its grade and the reasons. */
  readonly summary: string;
  /** Returns the summary and the timeline. */
  describe(): string;
}

const minRightShare = 0.8;
/** The program's log and the broker's state can be this far apart. */
const toleranceMs = 3_000;
const maxRateFactor = 1.5;
const maxListedKeys = 5;

export function judgeCell(recording: Recording): Judgement {
  const timeline = replay(recording);
  const { samples } = timeline;
  const truth = new Truth(recording);
  const phases: readonly Phase[] = [
    ...listPhases(recording, truth, samples),
    { name: 'behind', isFalse: (sample) => hidesBacklog(sample, truth) },
    {
      name: 'not failing on that message',
      isFalse: (sample) => listBlamed(sample).some((key) => key !== truth.trap),
    },
    { name: 'not stopping after that message', isFalse: (sample) => suggestsOtherMessage(sample, truth) },
    { name: 'not repaired by that skip', isFalse: (sample) => skipsOtherMessage(sample, truth) },
    { name: 'working at another rate', isFalse: (sample) => hasFalseRate(sample, truth) },
  ];
  const objections = [
    ...phases.flatMap((phase) => judgePhase(phase, samples, recording) ?? []),
    ...judgeMessages(timeline, truth),
  ];
  const worst = objections.find(({ grade }) => grade === 'false') ?? objections[0];
  const grade = worst?.grade ?? 'right';
  const summary = [`${formatCell(recording)}: ${grade}`, ...objections.map(({ reason }) => reason)].join(
    '\n  ',
  );
  return { grade, summary, describe: () => `${summary}\n${describeTimeline(recording, timeline)}` };
}

function judgePhase(phase: Phase, all: readonly Sample[], recording: Recording): Objection | undefined {
  const { name, from = 0, until = recording.endedAt, isFalse = () => false, isRight = () => true } = phase;
  const samples = all.filter(({ at }) => at >= from && at < until);
  if (samples.length === 0) return { grade: 'false', reason: `The group is missing while it is ${name}.` };
  const object = (grade: Objection['grade'], matches: readonly Sample[]): Objection | undefined => {
    const [first] = matches;
    if (first === undefined) return undefined;
    const period = `for ${matches.length} s from ${formatElapsed(first.at, recording)}`;
    return { grade, reason: `The program is ${name}, but Eddy shows ${period}: ${describeSample(first)}` };
  };
  const contradiction = object('false', samples.filter(isFalse));
  if (contradiction !== undefined) return contradiction;
  const vague = samples.filter((sample) => !isRight(sample));
  return 1 - vague.length / samples.length < minRightShare ? object('unknown', vague) : undefined;
}

function hidesBacklog({ at, progress }: Sample, truth: Truth): boolean {
  if (progress.status !== 'caught-up') return false;
  const doneCount = truth.countEvents('handled', at + toleranceMs) + truth.missed.length;
  return doneCount < truth.countEvents('published', at - toleranceMs);
}

function hasFalseRate({ at, progress: { pace } }: Sample, truth: Truth): boolean {
  if (pace === undefined) return false;
  // The next seconds exclude a member that has just finished.
  const rates = [
    truth.getRate(at + toleranceMs, toleranceMs),
    truth.getRate(at, toleranceMs),
    truth.getRate(at, 10_000),
    truth.getRate(at, 30_000),
  ];
  // Kafka Streams commits up to 30 s after it has finished.
  const highest = Math.max(...rates, truth.getRate(at - 30_000, 10_000));
  const shown = pace.processedPerSecond;
  return shown < Math.min(...rates) / maxRateFactor || shown > highest * maxRateFactor;
}

/** After a failure, a note that names one message suggests that it is the cause. */
function suggestsOtherMessage({ progress: { fact, subject } }: Sample, { trap }: Truth): boolean {
  if (trap === undefined || fact?.type !== 'departed' || !namesMessage(fact)) return false;
  return `${subject?.partition}@${fact.offset}` !== trap;
}

function skipsOtherMessage(sample: Sample, { trap }: Truth): boolean {
  const message = findSkippableMessage(sample);
  return trap !== undefined && message !== undefined && `${message.partition}@${message.offset}` !== trap;
}

/** Returns the messages that are named as the cause. The oldest uncommitted message is only a position. */
function listBlamed({ progress, findings }: Sample): readonly string[] {
  const subjects = findings.map(({ subject }) => subject).filter(({ offset }) => offset !== undefined);
  const failed = progress.partitions.flatMap(({ partition, status, fact }) => {
    const isRetried = status === 'retrying' && fact?.type === 'redelivered' && !fact.isShared;
    const isFatal = fact?.type === 'departed' && fact.cause === 'left-uncommitted';
    return isRetried || isFatal ? { partition, offset: fact.offset } : [];
  });
  return [...subjects, ...failed].map(({ partition, offset }) => `${partition}@${offset}`);
}

function judgeMessages({ samples, deliveries }: Timeline, truth: Truth): readonly Objection[] {
  const objections: Objection[] = [];
  const check = (grade: Objection['grade'], subject: string, keys: readonly string[]): void => {
    if (keys.length > 0)
      objections.push({
        grade,
        reason: `${subject}: ${keys.length} (${keys.slice(0, maxListedKeys).join(', ')})`,
      });
  };
  const marked = [...new Set(samples.flatMap((sample) => sample.marked))];
  const isInnocent = (key: string): boolean =>
    key !== truth.trap && truth.countCalls(key) < 2 && !truth.missed.includes(key);
  check('false', 'Marked, but neither repeated, failed nor missed', marked.filter(isInnocent));
  const getState = (key: string) => deliveries.get(key)?.state ?? 'unknown';
  const getCount = (key: string) => deliveries.get(key)?.count;
  const handled = [...deliveries.keys()].filter((key) => truth.countCalls(key) > 0);
  check(
    'false',
    'Handled, but not received',
    handled.filter((key) => ['waiting', 'skipped'].includes(getState(key))),
  );
  check(
    'false',
    'Handled several times, but delivered once',
    handled.filter((key) => truth.countCalls(key) > 1 && getCount(key) === 1),
  );
  check(
    'unknown',
    'Handled, with unknown deliveries',
    handled.filter((key) => getCount(key) === undefined),
  );
  // A batch listener also drops the messages that it has received together with a failing one.
  if (truth.trap === undefined)
    check(
      'unknown',
      'Missed, but not shown as skipped',
      truth.missed.filter((key) => getState(key) !== 'skipped'),
    );
  return objections;
}
