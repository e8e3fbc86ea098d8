/** What changed lately is told by offset, and what was too long ago is not guessed. */
import assert from 'node:assert/strict';
import { TopicChangeHistory } from '../../../../src/broker/controller/topicChangeHistory.ts';

describe('RecentTopics', () => {
  it('tells those that changed behind an offset, each once, the first to change first', () => {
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

  it('forgets the oldest, and says so', () => {
    const history = new TopicChangeHistory(-1);
    for (let offset = 0; offset < 10_000; offset += 1) history.record(`topic-${offset}`, offset);
    assert.equal(history.since(10), undefined);
    assert.deepEqual([...(history.since(9_997) ?? [])], ['topic-9998', 'topic-9999']);
  });
});
