import assert from 'node:assert/strict';
import { produceApi } from '../../../../src/formats/protocol/messages/produce.ts';
import { createBatch, produceBody, TestCluster } from './testCluster.ts';

const dayMs = 24 * 3600 * 1000;

describe('cluster clock', () => {
  for (const [what, ms] of [
    ['the thread was blocked briefly', 300],
    ['the thread was blocked for seconds', 4_000],
    ['the machine slept', dayMs],
  ] as const) {
    it(`fences no broker when ${what}`, () => {
      const test = TestCluster.started();
      test.createTopic('orders', [[1, 2, 3]]);
      const { controllerId } = test;
      const offsets = test.running.map(({ image }) => image.offset);

      for (let time = 0; time < 10; time += 1) {
        test.now += ms;
        test.cluster.advanceTo(test.now);
        test.advance(130);
      }

      assert.equal(test.controllerId, controllerId);
      assert.deepEqual(
        test.running.map(({ image }) => image.offset),
        offsets,
        'no broker was fenced, no leader changed',
      );
      test.createTopic('later', [[1]]);
      assert.ok(test.produce(1, 'later', ['a'])?.errorCode === 0);
    });
  }

  it('does not catch up on the compaction steps that a pause has delayed', () => {
    const test = TestCluster.started({ nodes: 1, configs: { 'log.cleaner.backoff.ms': '100' } });
    test.createTopic('orders', [[1]], { 'cleanup.policy': 'compact', 'segment.bytes': '1048576' });
    for (let count = 0; count < 10; count++) {
      const batch = createBatch(['v'.repeat(300_000)], test.now, {}, 'key');
      test.request(1, produceApi, produceBody('orders', batch), 12);
    }
    const { log } = test.replica(1, 'orders');

    test.now += 400;
    test.cluster.advanceTo(test.now);
    assert.equal(log.firstDirtyOffset, 0);
    assert.equal(test.cluster.hasPendingSteps, true);

    test.advance(200);
    assert.equal(log.firstDirtyOffset, 9);
    assert.equal(test.cluster.hasPendingSteps, false);
  });

  it('still detects a dead broker after a pause', () => {
    const test = TestCluster.started();
    test.createTopic('orders', [[1, 2, 3]]);
    test.cluster.killNode(1);
    test.now += dayMs;
    test.cluster.advanceTo(test.now);
    test.until('another leads', () => test.replica(2, 'orders').leader !== 1, 5_000);
  });
});

describe('time jump', () => {
  it('applies retention without fencing any broker', () => {
    const test = TestCluster.started();
    test.createTopic('orders', [[1, 2, 3]], { 'retention.ms': String(dayMs) });
    test.createTopic('kept', [[1, 2, 3]], { 'retention.ms': '-1' });
    for (const topic of ['orders', 'kept']) assert.equal(test.produce(1, topic, ['a'])?.errorCode, 0);
    const { controllerId } = test;
    const offsets = test.running.map(({ image }) => image.offset);
    const logStartOffsets = (topic: string) =>
      test.cluster.nodeIds.map((id) => test.replica(id, topic).log.logStartOffset);

    test.leap(dayMs - 60_000);
    assert.deepEqual(logStartOffsets('orders'), [0, 0, 0]);
    test.leap(10 * 60_000);
    assert.deepEqual(logStartOffsets('orders'), [1, 1, 1]);
    test.leap(3_650 * dayMs);
    assert.deepEqual(logStartOffsets('kept'), [0, 0, 0]);

    test.advance(10_000);
    assert.equal(test.controllerId, controllerId);
    assert.deepEqual(
      test.running.map(({ image }) => image.offset),
      offsets,
      'no broker was fenced, no leader changed',
    );
    assert.equal(test.produce(1, 'kept', ['b'])?.baseOffset, 1);
  });

  it('compacts superseded records', () => {
    const test = TestCluster.started({ nodes: 1 });
    const configs = { 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0', 'segment.ms': '60000' };
    test.createTopic('prices', [[1]], configs);
    const { log } = test.replica(1, 'prices');
    const producePrice = (value: string): void => {
      const response = test.request(
        1,
        produceApi,
        produceBody('prices', createBatch([value], test.now, {}, 'apple')),
        12,
      );
      assert.equal(response.responses[0]?.partitionResponses[0]?.errorCode, 0);
    };
    producePrice('a price that is replaced '.repeat(100));
    test.leap(dayMs);
    producePrice('1');
    test.leap(dayMs);
    // This record rolls the previous segment.
    producePrice('2');
    assert.ok(log.sizeBytes > 2_000);
    test.leap(60_000);
    assert.ok(log.sizeBytes < 500);
  });
});
