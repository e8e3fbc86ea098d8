/** Compares the outcome of each test message, in every second, with the log of a real Spring program. */
import assert from 'node:assert/strict';
import type { Outcome } from '../../../../../src/cluster/diagnosis/history/judgeOutcome.ts';
import { readRecordingFile } from './recording.ts';
import { type OutcomeSample, replayOutcomes } from './replayOutcomes.ts';
import {
  type HandlerAttempt,
  healthyGroup,
  type SetupName,
  type SpringRecording,
  setupNames,
  springRecordingName,
} from './springRecording.ts';

type State = Outcome['state'];

const invalidOffset = 1;
const correctedOffset = 2;
const views = ['history', 'messages'] as const;
/** A line of the program's log can arrive after the request that followed it. */
const toleranceMs = 250;
const failure = 'failed: IllegalArgumentException: the weight is not a number';

/** The last text for the invalid message, after its correction was sent. */
const finalTexts: Readonly<Record<SetupName, string>> = {
  'default-handler': 'committed, but may have dropped a message',
  recoverer: failure,
  'retryable-failure': failure,
  'retryable-success': 'committed it after one retry',
  deserializer: 'may be stuck',
  'wrapped-deserializer': 'committed it',
  caught: 'committed it',
  'forgotten-ack': 'committed it only with a later message',
  batch: 'committed it',
  transaction: 'committed, but may have dropped a message',
  slow: 'committed it',
};

/** These listeners send the same requests for a failed message as for a handled one. */
const hiddenFailures: readonly string[] = ['wrapped-deserializer', 'caught', 'batch'] satisfies SetupName[];

describe("the outcome of a test message with Spring's error set-ups", () => {
  let attempts: readonly HandlerAttempt[] = [];
  let samples: readonly OutcomeSample[] = [];
  before(() => {
    const recording = readRecordingFile<SpringRecording>(springRecordingName);
    attempts = recording.attempts;
    samples = replayOutcomes(recording);
  });
  after(() => {
    samples = [];
  });

  for (const setup of setupNames) {
    describe(setup, () => {
      const listTimeline = (
        view: OutcomeSample['view'],
        group: string,
        offset: number,
      ): readonly OutcomeSample[] =>
        samples.filter(
          (sample) => sample.view === view && isSameDelivery(sample, { topic: setup, group, offset }),
        );

      it("never contradicts the program's log", () => {
        const contradiction = samples.find((sample) => sample.topic === setup && !isTrue(sample, attempts));
        assert.equal(contradiction, undefined);
      });

      it(`ends with "${finalTexts[setup]}"`, () => {
        const [history, messages] = views.map(
          (view) => listTimeline(view, setup, invalidOffset).at(-1)?.text,
        );
        assert.equal(history, finalTexts[setup]);
        assert.equal(messages, history);
      });

      it('shows a stall in both views at the same time', () => {
        const [history, messages] = views.map((view) =>
          listTimeline(view, setup, invalidOffset)
            .filter(({ outcome }) => outcome.state === 'stuck')
            .map(({ at }) => at),
        );
        assert.deepEqual(messages, history);
      });

      it('withdraws a warning only if the handler has completed the message', () => {
        for (const view of views) {
          let hasWarned = false;
          for (const sample of listTimeline(view, setup, invalidOffset)) {
            if (hasWarned && !sample.isWarning)
              assert.ok(readLog(sample, attempts).isHandled, JSON.stringify(sample));
            hasWarned ||= sample.isWarning;
          }
        }
      });

      it('does not blame the corrected message', () => {
        const last = listTimeline('history', setup, correctedOffset).at(-1);
        assert.equal(last?.outcome.state, setup === 'deserializer' ? 'stuckEarlier' : 'committed');
      });

      it('never warns about the healthy group', () => {
        for (const view of views) {
          for (const offset of [invalidOffset, correctedOffset]) {
            const timeline = listTimeline(view, healthyGroup, offset);
            assert.equal(
              timeline.find(({ isWarning }) => isWarning),
              undefined,
            );
            assert.equal(timeline.at(-1)?.text, 'committed it');
          }
        }
      });
    });
  }
});

/** Returns true if the program's log, up to the time of the sample, supports the outcome. */
function isTrue(sample: OutcomeSample, attempts: readonly HandlerAttempt[]): boolean {
  const { group, offset, outcome } = sample;
  const { failureCount, isHandled } = readLog(sample, attempts);
  const hasFailed = failureCount > 0;
  const isEverHandled = readLog({ ...sample, at: Infinity }, attempts).isHandled;
  const isUnacknowledged = group === 'forgotten-ack' && offset === invalidOffset;
  const isDelayed = hasFailed || isUnacknowledged || (group === 'slow' && offset === invalidOffset);
  // The program never stops, and no offset is reset, so every other state is false.
  const conditions: Partial<Record<State, boolean>> = {
    waiting: true,
    committed: hasFailed ? hiddenFailures.includes(group) : isHandled && !isUnacknowledged,
    recovered: isHandled && outcome.retryCount === failureCount,
    retrying: hasFailed,
    forwarded: hasFailed && !isEverHandled,
    retried: failureCount > 1,
    passedOver: isUnacknowledged,
    stuck: isDelayed,
    stuckEarlier: offset === correctedOffset && (group === 'deserializer' || group === 'slow'),
  };
  return conditions[outcome.state] ?? false;
}

function readLog(
  sample: OutcomeSample,
  attempts: readonly HandlerAttempt[],
): { readonly failureCount: number; readonly isHandled: boolean } {
  const own = attempts.filter(
    (attempt) => isSameDelivery(attempt, sample) && attempt.at <= sample.at + toleranceMs,
  );
  const failureCount = own.filter(({ hasFailed }) => hasFailed).length;
  return { failureCount, isHandled: own.length > failureCount };
}

function isSameDelivery(a: Pick<HandlerAttempt, 'topic' | 'group' | 'offset'>, b: typeof a): boolean {
  return a.topic === b.topic && a.group === b.group && a.offset === b.offset;
}
