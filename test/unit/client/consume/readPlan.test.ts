/** The offset ranges that `eddy read` selects. */
import assert from 'node:assert/strict';
import type { ReadArguments } from '../../../../src/cli/read/readArguments.ts';
import type { ClusterService } from '../../../../src/client/clusterService.ts';
import { planRead } from '../../../../src/client/consume/readPlan.ts';
import { FakeCluster } from '../../views/dashboard/fakeCluster.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

describe('planRead', () => {
  let cluster: FakeCluster;

  beforeEach(async () => {
    cluster = new FakeCluster();
    cluster.topics.set('orders', [0, 0]);
    // Partition 0 has the gaps of a compacted log.
    await cluster.add([
      record(0, { timestamp: 10 }),
      record(5, { timestamp: 30 }),
      record(9, { timestamp: 50 }),
      record(0, { partition: 1, timestamp: 20 }),
      record(1, { partition: 1, timestamp: 40 }),
    ]);
  });

  function plan(change: Partial<ReadArguments>): ReturnType<typeof planRead> {
    const query = { topics: ['orders'], from: { kind: 'earliest' }, to: { kind: 'latest' }, ...change };
    const offsetsForTime: ClusterService['offsetsForTime'] = async (partitions, time) =>
      partitions.map(({ topic, partition }) => ({
        topic,
        partition,
        offset: cluster.stored.find((stored) => stored.partition === partition && stored.timestamp >= time)
          ?.offset,
      }));
    const service: Partial<ClusterService> = { ...cluster.connection.service, offsetsForTime };
    return planRead(service as ClusterService, query as ReadArguments);
  }

  const cases: readonly (readonly [string, Partial<ReadArguments>, string])[] = [
    ['covers every partition by default', {}, '0: 0-10, 1: 0-2'],
    ['plans empty ranges from the latest offset', { from: { kind: 'latest' } }, '0: 10-10, 1: 2-2'],
    ['does not start beyond the end', { from: { kind: 'offset', offset: 5 } }, '0: 5-10, 1: 2-2'],
    ['does not stop beyond the end', { to: { kind: 'offset', offset: 5 } }, '0: 0-5, 1: 0-2'],
    [
      'skips a partition without a message after the time',
      { from: { kind: 'time', time: 45 } },
      '0: 9-10, 1: 2-2',
    ],
    [
      'counts the newest messages, not their offsets',
      { from: { kind: 'newest', count: 3 } },
      '0: 5-10, 1: 1-2',
    ],
    ['covers only the selected partitions', { partitions: new Set([1]) }, '1: 0-2'],
  ];
  for (const [title, change, expected] of cases) {
    it(title, async () => {
      const { ranges } = await plan(change);
      assert.equal(
        ranges.map(({ partition, offset, until }) => `${partition}: ${offset}-${until}`).join(', '),
        expected,
      );
    });
  }

  it('lists a partition without a leader separately', async () => {
    cluster.leaderless.add(1);
    const { ranges, leaderless } = await plan({});
    assert.deepEqual(
      [ranges.map(({ partition }) => partition), leaderless],
      [[0], [{ topic: 'orders', partition: 1 }]],
    );
  });

  it('rejects epoch seconds, unless they are an offset of the topic', async () => {
    const position = { kind: 'offset', offset: Math.floor(Date.now() / 1_000) } as const;
    for (const change of [{ from: position }, { to: position }])
      await assert.rejects(plan(change), new RegExp(`time in seconds, use ${position.offset}000 or 2`));
    await cluster.add([record(position.offset)]);
    assert.equal((await plan({ from: position })).ranges[0]?.offset, position.offset);
  });

  it('has a hint for a date that is read as an offset, and for a start in the future', async () => {
    const hint = async (change: Partial<ReadArguments>): Promise<string> => (await plan(change)).hints.join();
    for (const name of ['from', 'to'])
      assert.match(await hint({ [name]: { kind: 'offset', offset: 20_261_230 } }), /write 2026-12-30/);
    assert.match(await hint({ from: { kind: 'time', time: Date.now() + 60_000 } }), /in the future/);
    assert.equal(
      await hint({ from: { kind: 'offset', offset: 10 }, to: { kind: 'offset', offset: 99 } }),
      '',
    );
  });

  it('rejects an unknown topic or partition', async () => {
    await assert.rejects(plan({ topics: ['orders', 'missing'] }), /topic not found: missing/);
    await assert.rejects(
      plan({ partitions: new Set([1, 7]) }),
      /orders has no partition 7 \(partition count: 2\)/,
    );
  });
});
