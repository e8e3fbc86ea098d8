import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import type { PartitionProgress } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { findCommitHint } from '../../../../../src/views/dashboard/groups/findCommitHint.ts';
import type { LagSample } from '../../../../../src/views/dashboard/groups/lagHistory.ts';
import { detail, topicName } from '../../../webview/fixtures/sampleData.ts';
import { withProgress } from '../withProgress.ts';

const batch = { at: 0, ends: [50, 50], committed: [0, 0], lags: [50, 50], received: [50, 50], ages: [] };

function findHint(progress: Partial<PartitionProgress>, last: Partial<LagSample> = {}, clientId = 'billing') {
  const members = detail.members.map((member) => ({ ...member, clientId }));
  const group = withProgress({ ...detail, members }, { family: 'java', ...progress });
  return findCommitHint(group, topicName, [batch, { ...batch, at: 10_000, ...last }], englishFormatter);
}

describe('findCommitHint', () => {
  for (const [family, clientId, advice] of [
    ['java', 'billing', 'spring.kafka.listener.ack-mode=record'],
    ['java', 'billing-StreamThread-1-consumer', 'commit.interval.ms'],
    ['java', 'connector-consumer-archive-0', 'offset.flush.interval.ms'],
    ['kafkajs', 'billing', 'set autoCommitInterval'],
    ['kafkajs', 'nestjs-consumer-server', 'options.run.autoCommitInterval'],
    ['python', 'billing', 'max_poll_records'],
    ['unknown', 'billing', 'smaller batches'],
  ] as const) {
    it(`suggests "${advice}" for the ${family} client ${clientId}`, () => {
      assert.ok(findHint({ family }, {}, clientId)?.includes(advice));
    });
  }

  it('has no hint between automatic commits, or after a commit in another partition', () => {
    assert.equal(findHint({}, { at: 5_000 }), undefined);
    assert.equal(findHint({}, { committed: [0, 1] }), undefined);
  });

  it('has no hint while the consumer has not reconnected after the failure of a broker', () => {
    assert.equal(findHint({ isFine: false, fact: { type: 'notReconnected' } }), undefined);
  });

  it('has no hint without a received batch', () => {
    assert.equal(findHint({}, { received: [1, 0] }), undefined);
    assert.equal(findHint({}, { received: undefined }), undefined);
  });

  it('has no hint for a known rate, a warning or a practice consumer', () => {
    const pace = { processedPerSecond: 4, arrivingPerSecond: 0, catchUpMs: 1_000, advice: undefined };
    assert.equal(findHint({ pace }), undefined);
    assert.equal(findHint({ status: 'not-committing', isFine: false }), undefined);
    assert.equal(findHint({ family: 'eddy' }), undefined);
  });
});
