/** Tests the text, the severity and the rank of every outcome. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import {
  describeEarlierFailure,
  describeOutcome,
} from '../../../../../src/cluster/diagnosis/history/describeOutcome.ts';
import {
  compareOutcomes,
  getSeverity,
  type Outcome,
  type OutcomeSeverity,
} from '../../../../../src/cluster/diagnosis/history/judgeOutcome.ts';

type Expectation = readonly [severity: OutcomeSeverity, single: string, several?: string];

/** The most serious outcome is first. */
const expectations: Readonly<Record<Outcome['state'], Expectation>> = {
  forwarded: ['warning', 'failed'],
  stuck: ['warning', 'may be stuck'],
  interrupted: ['warning', 'stopped before it committed'],
  retried: ['warning', 'committed, but may have dropped a message'],
  passedOver: [
    'warning',
    'committed it only with a later message',
    'committed a message only with a later one',
  ],
  retrying: ['warning', 'scheduled a retry'],
  repeated: ['warning', 'received a message more than once'],
  stuckEarlier: ['warning', 'may be stuck on an earlier message'],
  skipped: ['pending', 'skipped it', 'skipped a message'],
  missed: ['pending', 'did not receive it', 'did not receive all of them'],
  waiting: ['pending', 'has not committed it yet', 'has not committed all of them yet'],
  stopped: ['pending', 'has no running consumers'],
  recovered: ['neutral', 'committed it after one retry', 'committed them after retries'],
  committed: ['neutral', 'committed it', 'committed them'],
};
const outcomes = Object.keys(expectations).map((state) => ({ state }) as Outcome);

describe('describeOutcome', () => {
  for (const outcome of outcomes) {
    const [severity, single, several = single] = expectations[outcome.state];
    it(`describes ${outcome.state} for one message and for several`, () => {
      assert.equal(describeOutcome(outcome, englishLocalizer), single);
      assert.equal(describeOutcome(outcome, englishLocalizer, false), several);
      assert.equal(describeEarlierFailure(outcome, englishLocalizer), undefined);
      assert.equal(getSeverity(outcome), severity);
    });
  }

  it('ranks the outcomes', () => {
    assert.deepEqual(outcomes.toReversed().sort(compareOutcomes), outcomes);
  });

  it('shows the reason of a failure exactly once', () => {
    const copy = {
      topic: 'a-retry',
      partition: 0,
      offset: 0,
      kind: 'retry',
      group: 'a',
      reason: 'busy',
    } as const;
    for (const [state, text, earlier] of [
      ['forwarded', 'failed: busy', undefined],
      ['retrying', 'scheduled a retry: busy', undefined],
      ['recovered', 'committed it after 2 retries', 'Earlier failure: busy'],
    ] as const) {
      const outcome = { state, copy, retryCount: 2 };
      assert.equal(describeOutcome(outcome, englishLocalizer), text);
      assert.equal(describeEarlierFailure(outcome, englishLocalizer), earlier);
    }
  });
});
