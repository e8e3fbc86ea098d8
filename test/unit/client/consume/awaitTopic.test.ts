import assert from 'node:assert/strict';
import { awaitTopic } from '../../../../src/client/consume/awaitTopic.ts';
import { FakeCluster } from '../../dashboard/fakeCluster.ts';
import { useFakeClock } from '../../fakeClock.ts';

describe('waiting for a topic', () => {
  const clock = useFakeClock();

  it('ends when it is there, whatever the cluster answers before', async () => {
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

  it('ends when nobody wants it any more', async () => {
    let isActive = true;
    const waiting = awaitTopic(new FakeCluster().connection.service, 'orders', () => isActive, 5);
    isActive = false;
    await clock.advance(5);
    assert.equal(await waiting, undefined);
  });
});
