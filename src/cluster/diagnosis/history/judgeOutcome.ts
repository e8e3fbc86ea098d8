/**
 * Decides what became of one message in one group. No outcome is a success, because a consumer also commits
 * a message whose error it has only logged.
 */
import type { DeadLetterLink } from './deadLetterLinks.ts';
import type { GroupDelivery } from './messageHistory.ts';

/** `pending` has no evidence of a failure, and no commit by a consumer. */
export type OutcomeSeverity = 'warning' | 'pending' | 'neutral';

/** The states, from the most serious to the least serious. */
const severities = {
  /** The group has published a dead letter, or another copy that Eddy cannot follow. */
  forwarded: 'warning',
  stuck: 'warning',
  /** The group has stopped after it reached the message, and before it committed it. */
  interrupted: 'warning',
  /** The group has committed the message after seeking back to it, so it may have dropped it. */
  retried: 'warning',
  /** The commit was overdue, and then came only with a later message. */
  passedOver: 'warning',
  /** A copy in a retry topic is not known to be committed. */
  retrying: 'warning',
  /** The group has committed the message after a crash or a timeout had repeated it. */
  repeated: 'warning',
  stuckEarlier: 'warning',
  /** An offset reset has passed the received message. */
  skipped: 'pending',
  /** The group is past the message without having received it. */
  missed: 'pending',
  waiting: 'pending',
  stopped: 'pending',
  /** All copies in retry topics are committed, and there is no dead letter. */
  recovered: 'neutral',
  committed: 'neutral',
} as const satisfies Record<string, OutcomeSeverity>;

const states = Object.keys(severities);

export interface Outcome {
  readonly state: keyof typeof severities;
  /** The dead letter or retry copy that has the group's reason. */
  readonly copy?: DeadLetterLink | undefined;
  /** The number of copies in retry topics. */
  readonly retryCount?: number | undefined;
}

export function judgeOutcome(delivery: GroupDelivery): Outcome {
  const { copies = [] } = delivery;
  const deadLetters = copies.filter(({ link }) => link.kind === 'deadLetter');
  // After a single delivery, a further dead letter is a failure of the first one's reader.
  const deadLetter = deadLetters.at(delivery.repeat === undefined ? 0 : -1);
  const failure = deadLetter ?? copies.findLast(({ link }) => link.kind === 'unknown');
  if (failure !== undefined) return { state: 'forwarded', copy: failure.link };
  const retries = copies.map(({ link, retry }) => ({
    state: judgeRetry(retry),
    copy: link,
    retryCount: copies.length,
  }));
  return retries.reverse().sort(compareOutcomes)[0] ?? { state: judgeDelivery(delivery) };
}

export function getSeverity({ state }: Outcome): OutcomeSeverity {
  return severities[state];
}

/** Sorts the most serious outcome first. */
export function compareOutcomes(a: Outcome, b: Outcome): number {
  return states.indexOf(a.state) - states.indexOf(b.state);
}

function judgeDelivery(delivery: GroupDelivery): Outcome['state'] {
  const { state, count, repeat, isExceptional } = delivery;
  if (state === 'skipped') return count === 0 ? 'missed' : 'skipped';
  if (state !== 'committed') return isExceptional ? 'stuck' : 'waiting';
  if (delivery.wasPassedOver) return 'passedOver';
  if (!isExceptional || repeat === undefined) return 'committed';
  return repeat.reason === 'seek' ? 'retried' : 'repeated';
}

function judgeRetry(retry: GroupDelivery | undefined): Outcome['state'] {
  if (retry?.state === 'skipped') return 'forwarded';
  if (retry?.state !== 'committed') return 'retrying';
  const state = judgeDelivery(retry);
  return state === 'committed' ? 'recovered' : state;
}
