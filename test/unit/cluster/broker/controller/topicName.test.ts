/** Tests Kafka's rules for topic names. */
import assert from 'node:assert/strict';
import { collisionKey, validateTopicName } from '../../../../../src/cluster/broker/controller/topicName.ts';

describe('topic names', () => {
  for (const name of ['a', 'orders.v1', 'A-b_c.9', '...', '__consumer_offsets', 'x'.repeat(249)]) {
    it(`accepts ${name.slice(0, 20)}`, () => assert.equal(validateTopicName(name), undefined));
  }
  for (const name of ['', '.', '..', 'a b', 'a/b', 'größe', '주문', 'a\n', 'a:b', 'x'.repeat(250)]) {
    it(`rejects ${JSON.stringify(name.slice(0, 20))}`, () =>
      assert.match(validateTopicName(name) ?? '', /illegal/));
  }
  it("treats '.' and '_' as colliding, because they share metric names", () => {
    assert.equal(collisionKey('a.b_c'), collisionKey('a_b.c'));
    assert.notEqual(collisionKey('a.b'), collisionKey('a-b'));
  });
});
