/** Tests that the lag chart gets the time in which no view was polling. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { englishFormatter } from '../../../../src/base/formattingLocalizer.ts';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { GroupWatcher } from '../../../../src/views/dashboard/groups/groupWatcher.ts';
import { maxSampleGapMs } from '../../../../src/views/dashboard/groups/lagHistory.ts';
import { startInProcessCluster } from '../../../bench/startInProcessCluster.ts';
import { eventually } from '../../../conformance/support.ts';

const [group, topic] = ['billing', 'orders'];

describe('the lag history of a watched group', () => {
  let server: KafkaServer;
  let client: ClusterClient;

  const poll = async (watcher: GroupWatcher) =>
    (await watcher.poll(
      client,
      await client.metadata(),
      { group, topic },
      () => new Map(),
      undefined,
      Date.now,
    )) ?? assert.fail();
  const waitForLag = (lag: number, durationMs = 0) =>
    eventually(`a recorded lag of ${lag}`, () =>
      server.monitor.groups.lag.recorder
        .read(group, topic, 60_000, Date.now())
        .find(({ lags, startAgoMs, endAgoMs }) => lags[0] === lag && startAgoMs - endAgoMs >= durationMs),
    );

  before(async () => {
    server = await startInProcessCluster([{ name: topic, partitions: 1 }]);
    const bootstrapServers = server.nodes.map(({ port }) => `127.0.0.1:${port}`);
    client = new ClusterClient({ profile: { id: 'test', name: 'Test', bootstrapServers } });
    await client.produce(['a', 'b', 'c'].map((value) => ({ topic, value: Buffer.from(value) })));
    await client.admin.alterGroupOffsets(group, [{ topic, partition: 0, offset: 0 }]);
    await waitForLag(3);
  });
  afterEach(() => mock.restoreAll());
  after(async () => {
    await client.close();
    await server.close();
  });

  it('has the lag from before the first poll and between polls, without measuring an idle cluster', async () => {
    const watcher = new GroupWatcher(englishFormatter);
    await client.admin.alterGroupOffsets(group, [{ topic, partition: 0, offset: 2 }]);
    const first = await poll(watcher);
    assert.deepEqual([first.isLagRecorded, first.points[0]?.total], [true, 3]);
    await client.produce([{ topic, value: Buffer.from('d') }]);
    await waitForLag(2, 1);
    const update = mock.method(server.monitor.groups, 'update');
    await waitForLag(2, maxSampleGapMs);
    assert.equal(update.mock.callCount(), 0);
    const { points, reset } = await poll(watcher);
    assert.equal(reset, false);
    assert.ok(points.filter(({ total }) => total === 2).length >= 4, JSON.stringify(points));
  });

  it('starts at the first poll on another Kafka', async () => {
    mock.method(client, 'eddy', async () => undefined);
    const { isLagRecorded, points } = await poll(new GroupWatcher(englishFormatter));
    assert.deepEqual([isLagRecorded, points.length], [false, 1]);
  });
});
