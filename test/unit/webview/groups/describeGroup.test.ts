import assert from 'node:assert/strict';
import type { GroupTopicSnapshot, PartitionRow } from '../../../../src/views/dashboard/dashboardProtocol.ts';
import { formatLagCount, NumberFormatter } from '../../../../webview/format/format.ts';
import { describeGroup, explainLag, showsCheckMark } from '../../../../webview/groups/describeGroup.ts';
import { sampleGroupTopicSnapshot } from '../fixtures/sampleData.ts';

const numbers = new NumberFormatter('en');
const sample = sampleGroupTopicSnapshot();
const row = sample.partitions[0] as PartitionRow;
const killedConsumers = sample.consumers.map((consumer) => ({ ...consumer, killed: consumer.practice }));
const behind = {
  kind: 'fallingBehind',
  partition: 1,
  consumedPerSecond: 21.2,
  producedPerSecond: 32,
} as const;

function format(change: Partial<GroupTopicSnapshot>): string {
  return describeGroup({ ...sample, pace: null, ...change }, numbers);
}

describe('describeGroup', () => {
  it('explains growing lag, and suggests a suitable next step', () => {
    assert.equal(
      format({ pace: behind }),
      'Partition 1 is falling behind: Consumer processes 21.2 of the 32.0 messages that arrive per second.',
    );
    assert.match(
      format({ pace: behind, kind: 'share' }),
      /21\.2 of the 32\.0 .* several can read one partition/,
    );
  });

  it('rounds the catch-up time so that the text stays stable', () => {
    const pace = { kind: 'catchingUp', consumedPerSecond: 150, producedPerSecond: 0, seconds: 41.7 } as const;
    assert.match(format({ pace }), /^Catching up in about 40 s: 150 .* no new messages arrive/);
    assert.match(
      format({ pace: { ...pace, seconds: 0.1, producedPerSecond: 20 } }),
      /about 1 s: 150 .* 20\.0 arrive/,
    );
  });

  it('explains removed messages and a commit beyond the end', () => {
    assert.equal(format({}), '');
    assert.match(
      format({ partitions: [{ ...row, removed: 1_050 }] }),
      /^Messages removed .*: 1,050\. auto\.offset/,
    );
    assert.match(format({ partitions: [{ ...row, end: 10 }] }), /^auto\.offset\.reset/);
  });

  it('explains a killed consumer, a rebalance and a missing source topic', () => {
    assert.match(format({ consumers: killedConsumers }), /^practice-2 stopped: .* within 10 s/);
    const reason = { type: 'memberLeft', memberIds: ['practice-2'], clientReason: null } as const;
    const open = { at: 1, kind: 'rebalance', from: 3, to: null, reason, joined: [], left: [] } as const;
    const { progress } = sampleGroupTopicSnapshot({}, { status: 'rebalancing' });
    assert.equal(format({ progress, events: [open] }), 'Reason: practice-2 left.');
    assert.equal(format({ progress, events: [{ ...open, to: 4 }] }), '');
    const subtopology = { id: '0', sourceTopics: ['words'], repartitionTopics: [], changelogTopics: [] };
    assert.match(format({ topology: [{ ...subtopology, missing: ['words'] }] }), /missing\. Create words\./);
  });
});

describe('showsCheckMark', () => {
  it('requires a group that is fine, does not fall behind and has no killed consumer', () => {
    const fine = { ...sample, pace: null };
    const { progress } = sampleGroupTopicSnapshot({}, { isFine: false });
    const changes = [{}, { progress }, { progress: null }, { pace: behind }, { consumers: killedConsumers }];
    assert.deepEqual(
      changes.map((change) => showsCheckMark({ ...fine, ...change })),
      [true, false, false, false, false],
    );
  });
});

describe('explainLag', () => {
  const explain = (change: Partial<PartitionRow>): string =>
    explainLag({ ...row, ...change }, [{ ...row, ...change }], numbers);

  it("explains only a difference from Kafka's arithmetic", () => {
    assert.equal(explain({}), '');
    assert.match(
      explain({ lag: 0, offsetLag: 1 }),
      /^Kafka's tools show lag 1\. They also count transaction markers/,
    );
    assert.match(explain({ committed: null, offsetLag: null }), /no lag without a commit/);
  });

  it('marks an approximate lag', () => {
    assert.match(explain({ isApproximate: true }), /approximate/);
    assert.equal(formatLagCount({ ...row, isApproximate: true }, numbers), '~12');
  });
});
