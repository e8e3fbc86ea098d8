/** Tests the bounded history of topic changes by metadata offset. */
import assert from 'node:assert/strict';
import { TopicChangeHistory } from '../../../../../src/cluster/broker/controller/topicChangeHistory.ts';

describe('TopicChangeHistory', () => {
  it('returns each topic that changed after an offset once, in order of first change', () => {
    const history = new TopicChangeHistory(4);
    for (const [offset, topicId] of [
      [5, 'a'],
      [6, 'b'],
      [7, 'a'],
      [9, 'c'],
    ] as const) {
      history.record(topicId, offset);
    }
    assert.deepEqual([...(history.since(4) ?? [])], ['a', 'b', 'c']);
    assert.deepEqual([...(history.since(6) ?? [])], ['a', 'c']);
    assert.deepEqual([...(history.since(9) ?? [])], []);
    assert.equal(history.since(3), undefined);
  });

  it('returns undefined for an offset whose entries were evicted', () => {
    const history = new TopicChangeHistory(-1);
    for (let offset = 0; offset < 10_000; offset += 1) history.record(`topic-${offset}`, offset);
    assert.equal(history.since(10), undefined);
    assert.deepEqual([...(history.since(9_997) ?? [])], ['topic-9998', 'topic-9999']);
  });
});
