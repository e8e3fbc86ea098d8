import assert from 'node:assert/strict';
import type { GroupTopicSnapshot, PartitionRow } from '../../../../src/views/dashboard/dashboardProtocol.ts';
import { formatLagCount, NumberFormatter } from '../../../../webview/format/format.ts';
import {
  describeCoverage,
  describeGroup,
  describeMessageLink,
  describeRates,
  explainLag,
  showsCheckMark,
} from '../../../../webview/groups/describeGroup.ts';
import { sampleGroupTopicSnapshot } from '../fixtures/sampleData.ts';

const numbers = new NumberFormatter('en');
const sample = sampleGroupTopicSnapshot();
const row = sample.partitions[0] as PartitionRow;
const killedConsumers = sample.consumers.map((consumer) => ({ ...consumer, killed: consumer.practice }));
const behind = {
  kind: 'fallingBehind',
  partition: 1,
  topic: 'orders',
} as const;

function format(change: Partial<GroupTopicSnapshot>): string {
  return describeGroup({ ...sample, pace: null, ...change }, numbers);
}

describe('describeGroup', () => {
  it('explains growing lag, and suggests a suitable next step', () => {
    assert.equal(format({ pace: behind }), 'Partition 1 is falling behind.');
    assert.match(format({ pace: behind, kind: 'share', topic: '' }), /^Partition orders-1 .* Add a consumer/);
  });

  it('rounds the catch-up time so that the text stays stable', () => {
    assert.equal(format({ pace: { kind: 'catchingUp', seconds: 41.7 } }), 'It catches up in about 40 s.');
    assert.equal(format({ pace: { kind: 'catchingUp', seconds: 0.1 } }), 'It catches up in about 1 s.');
  });

  it('reports the partitions that the total omits', () => {
    const unknown = { ...row, lag: null };
    const texts = [[row], [row, unknown], [unknown], [row, { ...unknown, progress: null }]].map(
      (partitions) => describeCoverage({ ...sample, partitions }),
    );
    assert.deepEqual(texts, ['', 'unknown in 1 of 2 partitions', 'unknown', '']);
  });

  it('shows a low rate with two digits, and omits an unknown rate', () => {
    const rates = { ...sample, publishedPerSecond: 0.1428, processedPerSecond: 1_204.4, timeLagMs: null };
    assert.equal(describeRates(rates, numbers), '0.14/s published · 1,204/s processed');
    assert.equal(describeRates({ ...rates, processedPerSecond: null }, numbers), '0.14/s published');
  });

  it('names the source of removed messages if several topics are shown', () => {
    const purged = { ...row, topic: 'refunds', removed: 6 };
    assert.match(format({ topic: purged.topic, partitions: [purged] }), /^Messages removed before/);
    assert.match(format({ topic: '', partitions: [row, purged, purged] }), /from refunds .*: 12\. auto/);
    assert.match(
      format({ topic: '', partitions: [{ ...row, removed: 1 }, purged] }),
      /from 2 topics .*: 7\./,
    );
  });

  it("explains why the group's total omits the lag of the selected topic", () => {
    const current = sample.topicRows[0] ?? assert.fail();
    const old = { ...current, topic: 'refunds', isOld: true };
    const topicRows = [current, old];
    assert.match(format({ topicRows, topic: old.topic }), /^The group no longer reads the selected topic/);
    assert.equal(format({ topicRows, topic: current.topic }), '');
    assert.equal(format({ topicRows: [old], topic: old.topic }), '');
  });

  it('names the partition of a linked message, and its topic unless that topic is selected', () => {
    const message = { topic: 'refunds', partition: 2, offset: 9 };
    assert.equal(describeMessageLink(message, 'refunds'), 'Show offset 9 of partition 2');
    for (const shownTopic of ['', 'orders'])
      assert.equal(describeMessageLink(message, shownTopic), 'Show offset 9 of refunds, partition 2');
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
      changes.map((change) => showsCheckMark({ ...fine, ...change }, [])),
      [true, false, false, false, false],
    );
  });

  it('is false above the dead letters of a group that has not retried', () => {
    const note = { group: sample.group, text: '', latest: { topic: 'orders-dlt', partition: 0, offset: 0 } };
    assert.equal(showsCheckMark({ ...sample, pace: null }, [note]), false);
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
