import assert from 'node:assert/strict';
import { awaitTopic } from '../../../../src/client/consume/awaitTopic.ts';
import { useFakeClock } from '../../fakeClock.ts';
import { FakeCluster } from '../../views/dashboard/fakeCluster.ts';

describe('awaitTopic', () => {
  const clock = useFakeClock();

  it('resolves when the topic exists, ignoring earlier errors', async () => {
    const cluster = new FakeCluster();
    cluster.isDown = true;
    const waiting = awaitTopic(cluster.connection.service, 'orders', () => true, 5);
    await clock.advance(20);
    cluster.isDown = false;
    await clock.advance(20);
    cluster.topics.set('orders', [0, 0]);
    await clock.advance(5);
    assert.equal((await waiting)?.partitions.length, 2);
  });

  it('returns undefined when it is cancelled', async () => {
    let isActive = true;
    const waiting = awaitTopic(new FakeCluster().connection.service, 'orders', () => isActive, 5);
    isActive = false;
    await clock.advance(5);
    assert.equal(await waiting, undefined);
  });
});
