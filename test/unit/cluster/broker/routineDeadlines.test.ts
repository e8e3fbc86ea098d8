/** Tests that a host that delays routine deadlines wakes less often, and delays no response. */
import assert from 'node:assert/strict';
import { idleIntervalMs } from '../../../../src/cluster/server/alarm.ts';
import { fetchApi } from '../../../../src/formats/protocol/messages/fetch.ts';
import { fetchBody, TestCluster } from './testCluster.ts';

const waitsMs = [1, 70, 500, 333, 5_000, 5_000];

function pollEmptyTopic(routineDelayMs: number) {
  const test = TestCluster.started();
  // Each pair of brokers starts its fetches at another time.
  for (const replicas of [
    [1, 2],
    [1, 3],
    [2, 1],
    [2, 3],
    [3, 1],
    [3, 2],
  ]) {
    test.createTopic(`orders-${replicas.join('')}`, [replicas]);
    test.advance(70);
  }
  const client = test.client(1);
  const body = fetchBody('', 0, test.topicId('orders-12'));
  let wakeUpCount = 0;
  const responseTimesMs = waitsMs.map((maxWaitMs) => {
    const sentAt = test.now;
    const pending = client.sendRequest(fetchApi, { ...body, minBytes: 1, maxWaitMs });
    while (pending.response === undefined) {
      assert.ok(++wakeUpCount < 1_000);
      test.now = Math.ceil(test.cluster.nextDeadline(routineDelayMs) ?? assert.fail());
      test.cluster.advanceTo(test.now);
    }
    return test.now - sentAt;
  });
  return { wakeUpCount, responseTimesMs, nextDeadline: test.cluster.nextDeadline() };
}

describe('routine deadlines', () => {
  it('share wake-ups, while the fetches of a consumer complete on time', () => {
    const exact = pollEmptyTopic(0);
    const delayed = pollEmptyTopic(idleIntervalMs);
    assert.deepEqual(delayed.responseTimesMs, waitsMs);
    assert.equal(delayed.nextDeadline, exact.nextDeadline);
    assert.ok(delayed.wakeUpCount < exact.wakeUpCount / 2, `${delayed.wakeUpCount} of ${exact.wakeUpCount}`);
  });
});
