import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import type { ClusterInfo, GroupDetail } from '../../../../../src/client/model.ts';
import type { PartitionProgress } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { summarizeProgress } from '../../../../../src/cluster/diagnosis/progress/summarizeProgress.ts';
import type { GroupTimelineEvent } from '../../../../../src/services/clusters/embedded/clusterEvents.ts';
import { ProgramNames } from '../../../../../src/services/flow/programNames.ts';
import { GroupSampler } from '../../../../../src/views/dashboard/groups/groupSampler.ts';
import { type GroupSource, GroupWatcher } from '../../../../../src/views/dashboard/groups/groupWatcher.ts';
import { LagHistory, type LagSample } from '../../../../../src/views/dashboard/groups/lagHistory.ts';
import { buildLagPoints } from '../../../../../src/views/dashboard/groups/rates.ts';
import { SampleColumns } from '../../../../../src/views/dashboard/groups/sampleColumns.ts';
import { createInput } from '../../../services/flow/flowSamples.ts';
import { detail, topic as sampleTopic } from '../../../webview/fixtures/sampleData.ts';
import { withProgress } from '../withProgress.ts';

/** Each topic has one partition and its own consumer. */
function createGroup(
  lags: Record<string, number>,
  changes: Record<string, Partial<PartitionProgress>> = {},
  end = 1_000,
): GroupDetail {
  const group = withProgress({
    ...detail,
    members: Object.keys(lags).map((topic) => ({
      memberId: topic,
      clientId: topic,
      host: '',
      assignment: [{ topic, partitions: [0] }],
    })),
    partitions: Object.entries(lags).map(([topic, lag]) => ({
      topic,
      partition: 0,
      start: 0,
      end,
      committed: end - lag,
      lag,
      removed: 0,
      memberId: topic,
    })),
  });
  const partitions = group.progress?.partitions.map((item) => ({ ...item, ...changes[item.topic] })) ?? [];
  return { ...group, progress: { ...summarizeProgress(partitions), groupId: group.groupId, partitions } };
}

/** Converts the topics into the partitions of one topic. */
function mergeTopics(group: GroupDetail): GroupDetail {
  const topic = 'orders';
  const move = <Item>(item: Item, partition: number): Item => ({ ...item, topic, partition });
  return {
    ...group,
    members: group.members.map((member, index) => ({
      ...member,
      assignment: [{ topic, partitions: [index] }],
    })),
    partitions: group.partitions.map(move),
    progress: group.progress && { ...group.progress, partitions: group.progress.partitions.map(move) },
  };
}

function createSample(at: number, lags: readonly number[]): LagSample {
  return { at, ends: lags.map(() => 100), committed: [], lags, ages: [] };
}

describe('GroupWatcher', () => {
  let watcher: GroupWatcher;
  let now: number;
  let requestCount: number;
  let topicNames: Set<string>;

  beforeEach(() => {
    watcher = new GroupWatcher(englishFormatter);
    now = 1_000_000;
    requestCount = 0;
    topicNames = new Set();
  });

  async function poll(group: GroupDetail, topic = '', events?: readonly GroupTimelineEvent[]) {
    const configs = [
      { name: 'num.partitions', value: '1' },
      { name: 'offsets.retention.minutes', value: '90' },
    ];
    const request = async () => {
      requestCount++;
      return { periods: [] };
    };
    const source = {
      describeGroup: async () => group,
      offsets: async () => [],
      eddy: async () => ({ request }),
      admin: { describeBrokerConfigs: async () => ({ values: new Map([[group.coordinator, configs]]) }) },
    } as unknown as GroupSource;
    for (const partition of group.partitions) topicNames.add(partition.topic);
    const topics = [...topicNames].map((name) => ({
      ...sampleTopic,
      name,
      partitions: sampleTopic.partitions.filter(({ partition }) =>
        group.partitions.some((item) => item.partition === partition),
      ),
    }));
    const cluster = { topics } as unknown as ClusterInfo;
    now += 1_000;
    const snapshot = await watcher.poll(
      source,
      cluster,
      { group: group.groupId, topic },
      () => new Map(),
      events && { getGroupEvents: () => events },
      () => now,
    );
    return snapshot ?? assert.fail();
  }

  it('shows the total of all topics, and ranks a warning above a larger lag', async () => {
    const fact = { type: 'redelivered', offset: 7, count: 10, at: 0 } as const;
    const { lag, points, topicRows } = await poll(
      createGroup(
        { coupons: 0, orders: 936, refunds: 1 },
        { refunds: { status: 'retrying', isFine: false, fact } },
      ),
    );
    assert.deepEqual([lag, points[0]?.total], [937, 937]);
    assert.deepEqual(
      topicRows.map(({ topic }) => topic),
      ['refunds', 'orders', 'coupons'],
    );
    assert.deepEqual(
      topicRows.map((row) => row.problemPartition),
      [0, undefined, undefined],
    );
  });

  it('blames no partition for a consumer that falls behind', async () => {
    const behind = { status: 'reading', isFine: false, fact: { type: 'lagGrowing', at: 0 } } as const;
    const { topicRows } = await poll(mergeTopics(createGroup({ first: 0, second: 1 }, { second: behind })));
    assert.deepEqual(
      topicRows.map(({ warning, problemPartition }) => [warning, problemPartition]),
      [['falling behind', undefined]],
    );
  });

  it('retains the total while a topic is selected', async () => {
    const { lag, total, isFiltered, points } = await poll(createGroup({ coupons: 2, orders: 9 }), 'coupons');
    assert.deepEqual([lag, points[0]?.total, total.lag, isFiltered], [2, 2, 11, true]);
  });

  it('names the topic of a status that does not apply to the selected topic', async () => {
    const orders = { status: 'reading', isFine: false, fact: { type: 'publishing', at: 0 } } as const;
    const group = createGroup({ coupons: 0, orders: 9 }, { orders });
    const readNote = async (topic: string) => (await poll(group, topic)).progress?.note;
    const note = await readNote('');
    assert.equal(await readNote('orders'), note);
    assert.equal(await readNote('coupons'), `This status applies to orders. ${note}`);
  });

  it('shows all topics of a share group', async () => {
    const group: GroupDetail = { ...createGroup({ coupons: 2, orders: 9 }), type: 'share' };
    const { lag, points, topicRows } = await poll(group);
    assert.deepEqual([lag, points[0]?.total, topicRows.map((row) => row.lag)], [11, 11, [9, 2]]);
  });

  it('shows a group although the leader of its unread partitions is down', async () => {
    const group = createGroup({ orders: 9 });
    const source = {
      describeGroup: async () => group,
      offsets: () => Promise.reject(new Error('connection refused')),
      eddy: async () => undefined,
    } as unknown as GroupSource;
    const cluster = { topics: [{ ...sampleTopic, name: 'orders' }] } as unknown as ClusterInfo;
    const snapshot = await watcher.poll(
      source,
      cluster,
      { group: group.groupId, topic: '' },
      () => new Map(),
      undefined,
      () => now,
    );
    assert.equal(snapshot?.lag, 9);
  });

  it('charts no dip in a growing lag if the recorded lag arrives slowly', async () => {
    const getLag = (agoMs = 0) => now - agoMs;
    const request = async ({ spanMs }: { spanMs: number }) => {
      now += 400;
      const periods = [spanMs, 0].map((agoMs) => ({
        startAgoMs: agoMs,
        endAgoMs: agoMs,
        ends: [1_000],
        committed: [0],
        lags: [getLag(agoMs)],
        received: [null],
        owners: [null],
        oldestAgoMs: [null],
      }));
      return { periods };
    };
    const source = {
      describeGroup: async () => createGroup({ orders: getLag(), refunds: getLag() }),
      offsets: async () => [],
      eddy: async () => ({ request }),
    } as unknown as GroupSource;
    const topics = ['orders', 'refunds'].map((name) => ({ ...sampleTopic, name }));
    await poll(await source.describeGroup(detail.groupId));
    now += 6_000;
    watcher.resend();
    const snapshot = await watcher.poll(
      source,
      { topics } as unknown as ClusterInfo,
      { group: detail.groupId, topic: '' },
      () => new Map(),
      undefined,
      () => now,
    );
    const totals = snapshot?.points.map(({ total }) => total ?? 0) ?? [];
    assert.deepEqual(
      totals,
      totals.toSorted((a, b) => a - b),
    );
    assert.deepEqual([totals.length, totals.at(-1)], [3, snapshot?.lag]);
  });

  it('omits old offsets from the total and from the chart', async () => {
    const { topic, lag, points } = await poll(
      createGroup({ legacy: 50, orders: 9 }, { legacy: { fact: { type: 'unsubscribed', topic: 'legacy' } } }),
    );
    assert.deepEqual([topic, lag, points[0]?.total], ['orders', 9, 9]);
  });

  it('continues the chart when the group gains and loses topics', async () => {
    await poll(createGroup({ orders: 1, refunds: 2 }));
    await poll(createGroup({ coupons: 4, orders: 1, refunds: 2 }));
    watcher.resend();
    const { points } = await poll(createGroup({ coupons: 4, refunds: 2 }));
    assert.deepEqual(
      points.map(({ total }) => total),
      [3, 7, 6],
    );
    assert.equal(points.at(-1)?.produced, 0);
  });

  it('retains a topic without commits during a rebalance', async () => {
    const stable = createGroup({ coupons: 0, orders: 9 });
    await poll(stable);
    const members = stable.members.map((member) => ({ ...member, assignment: [] }));
    const rebalancing: GroupDetail = { ...createGroup({ orders: 9 }), members, state: 'PreparingRebalance' };
    for (const { partitions, reset } of [await poll(rebalancing), await poll(rebalancing)])
      assert.deepEqual([partitions.map(({ topic }) => topic), reset], [['coupons', 'orders'], false]);
    assert.equal((await poll(createGroup({ orders: 9 }))).topic, 'orders');
  });

  it('retains the time of a polled membership change when another topic is selected', async () => {
    const running = createGroup({ coupons: 0, orders: 9 });
    const stopped = { ...running, members: [] };
    await poll(running);
    await poll(running, 'orders');
    const { events } = await poll(stopped, 'orders');
    assert.equal(events.length, 1);
    assert.deepEqual((await poll(stopped)).events, events);
  });

  it('rebuilds the timeline only after a new event or a newly identified process', async () => {
    const programs = new ProgramNames();
    watcher = new GroupWatcher(englishFormatter, programs);
    const group = createGroup({ orders: 1 });
    const member = { memberId: 'kafkajs-1', clientId: 'kafkajs', assignment: [] };
    const hold = {
      type: 'clientHeld',
      at: now,
      id: 'billing',
      deadline: 'session',
      memberId: member.memberId,
      clientId: member.clientId,
    } as GroupTimelineEvent;
    const identify = () => {
      const process = { id: 1, pid: 1, program: 'billing.js', folder: '/tools' };
      const processes = [{ groupId: 'billing', memberId: member.memberId, process }];
      programs.update(
        createInput({}, { topics: {}, groups: [{ groupId: 'billing', processes, members: [member] }] }),
      );
    };
    const [unnamed] = (await poll(group, '', [hold])).events;
    identify();
    const [named] = (await poll(group, '', [hold])).events;
    assert.notDeepEqual(named, unnamed);
    identify();
    assert.equal((await poll(group, '', [hold])).events[0], named);
    assert.equal((await poll(group, '', [hold, { ...hold, at: now }])).events.length, 2);
  });

  it('adds the rates of a slow consumer and of one that keeps up', async () => {
    const pace = { processedPerSecond: 2, arrivingPerSecond: 9, catchUpMs: undefined, advice: undefined };
    await poll(createGroup({ coupons: 0, orders: 500 }, { orders: { pace } }));
    const snapshot = await poll(createGroup({ coupons: 0, orders: 510 }, { orders: { pace } }, 1_010));
    assert.deepEqual([snapshot.publishedPerSecond, snapshot.processedPerSecond], [19, 12]);
  });

  it('charts the rate of the headline if only one consumer of a topic is slow', async () => {
    const pace = { processedPerSecond: 2, arrivingPerSecond: 9, catchUpMs: undefined, advice: undefined };
    const pollAt = (end: number) =>
      poll(mergeTopics(createGroup({ fast: 0, slow: 500 }, { slow: { pace } }, end)));
    await pollAt(1_000);
    await pollAt(1_010);
    const { processedPerSecond, points } = await pollAt(1_020);
    assert.deepEqual([processedPerSecond, points.at(-1)?.consumed], [12, 12]);
  });

  it('measures the last backlog of a group with several topics', async () => {
    await poll(createGroup({ coupons: 0, orders: 0 }));
    for (const lag of [300, 200, 100, 0]) await poll(createGroup({ coupons: lag, orders: lag }, {}, 1_300));
    const { backlogs } = await poll(createGroup({ coupons: 0, orders: 0 }, {}, 1_300));
    assert.equal(backlogs, 'Last backlog: 600 messages in about 3 s, 2 consumers.');
  });

  it('sends no request per topic for a group with hundreds of topics', async () => {
    const lags = Object.fromEntries(Array.from({ length: 300 }, (_, index) => [`tenant-${index}`, 1]));
    const { lag, points, isLagRecorded } = await poll(createGroup(lags));
    assert.deepEqual([lag, points[0]?.lags, requestCount, isLagRecorded], [300, [], 0, false]);
  });

  it('reads the retention of the offsets of a stopped group', async () => {
    assert.equal((await poll({ ...createGroup({ orders: 1 }), members: [] })).retentionMinutes, 90);
  });

  it('omits events that are older than the chart', async () => {
    const request = { type: 'killNode', nodeId: 1 };
    const faults = [0, 900_000].map((at) => ({ type: 'nodeAction', at, request }) as GroupTimelineEvent);
    const { events } = await poll(createGroup({ orders: 1 }), '', faults);
    assert.deepEqual(
      events.map(({ at }) => at),
      [900_000],
    );
  });
});

describe('the history of several topics', () => {
  it('aligns recorded samples whose responses arrived at different times', () => {
    const orders = [createSample(0, [1]), createSample(1_000, [2]), createSample(2_000, [3])];
    const refunds = [createSample(1_020, [10]), createSample(1_990, [20])];
    const samples = new SampleColumns().joinHistories(new Map(Object.entries({ orders, refunds })));
    assert.deepEqual(
      samples.map(({ lags }) => lags),
      [[1], [2, 10], [3, 20], [3, 20]],
    );
  });

  it('omits the times at which a charted topic has no recorded sample', () => {
    const columns = new SampleColumns();
    columns.join(new Map([['refunds', createSample(0, [10])]]), 0);
    const orders = [createSample(1_000, [1]), createSample(2_000, [2])];
    const refunds = [createSample(2_000, [10])];
    const [first] = columns.joinHistories(new Map(Object.entries({ orders, refunds })));
    assert.deepEqual(first?.lags, [10, 2]);
  });

  it('computes the rate of a sparse sample since the previous one', () => {
    const samples = [0, 500, 520].map((end, index) => ({
      ...createSample(index * 10_000, [1]),
      ends: [end],
      isConnected: true,
    }));
    assert.equal(buildLagPoints(samples, 0).at(-1)?.produced, 2);
  });

  it('starts again, but only once, after thousands of partitions were removed', () => {
    const sampler = new GroupSampler(true);
    const old = createSample(
      0,
      Array.from({ length: 3_000 }, () => 1),
    );
    sampler.history.add(sampler.columns?.join(new Map([['legacy', old]]), 0) ?? assert.fail());
    for (const at of [1_000, 2_000])
      sampler.add({ detail, topics: [sampleTopic], ends: [], at, isScheduled: false });
    assert.deepEqual(
      sampler.history.samples.map(({ at }) => at),
      [1_000, 2_000],
    );
  });

  it('retains few samples of thousands of partitions, and preserves a gap', () => {
    const history = new LagHistory();
    const lags = Array.from({ length: 3_000 }, () => 1);
    for (let second = 0; second < 900; second++)
      if (second < 400 || second >= 410) history.add(createSample(second * 1_000, lags));
    const { samples } = history;
    const breaks = samples.filter(
      ({ at, isConnected }, index) => !isConnected && at - (samples[index - 1]?.at ?? 0) > 1_000,
    );
    assert.ok(samples.length < 70, String(samples.length));
    assert.deepEqual([samples[0]?.at, breaks.map(({ at }) => at)], [0, [410_000]]);
  });
});
