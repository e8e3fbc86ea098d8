/** Tests when followers receive a new high watermark. */
import assert from 'node:assert/strict';
import { TestCluster } from '../testCluster.ts';

/** Produces `count` messages with a pause before each, and returns the cluster. */
function produce(count: number, pauseMs: number): TestCluster {
  const test = TestCluster.started();
  test.createTopic('orders', [[1, 2, 3]]);
  for (let index = 0; index < count; index++) {
    test.advance(pauseMs);
    assert.equal(test.produce(1, 'orders', ['a'])?.baseOffset, index);
  }
  return test;
}

const getHighWatermarks = (test: TestCluster): readonly number[] =>
  [1, 2, 3].map((nodeId) => test.replica(nodeId, 'orders').highWatermark);

describe('HighWatermarkLinger', () => {
  it('does not delay the high watermark after a few appends, or after appends with pauses', () => {
    assert.deepEqual(getHighWatermarks(produce(7, 1)), [7, 7, 7]);
    assert.deepEqual(getHighWatermarks(produce(20, 10)), [20, 20, 20]);
  });

  it('sends the high watermark with the next records during a burst, and 10 ms after its end', () => {
    const test = produce(20, 1);
    assert.deepEqual(getHighWatermarks(test), [20, 19, 19]);
    test.advance(10);
    assert.deepEqual(getHighWatermarks(test), [20, 20, 20]);
  });
});
