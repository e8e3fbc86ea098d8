/**
 * Tests detecting topics that are re-created after deletion. Each is reported once, with the client if it is
 * known.
 */
import assert from 'node:assert/strict';
import type { TopicInfo } from '../../../../../src/client/model.ts';
import type { ClusterEvent } from '../../../../../src/cluster/server/control.ts';
import { RecreatedTopicDetector } from '../../../../../src/services/clusters/live/recreatedTopicDetector.ts';
import { topic } from '../../../views/sidebar/support.ts';

const deleted: ClusterEvent = { type: 'topic', at: 1, change: 'deleted', topic: 'orders' };
const created: ClusterEvent = { type: 'topic', at: 2, change: 'created', topic: 'orders', again: true };
const before = { ...topic('orders', []), id: 'first' };
const after = { ...before, id: 'second' };

describe('RecreatedTopicDetector', () => {
  let detector: RecreatedTopicDetector;

  const check = (
    topics: readonly TopicInfo[],
    events: readonly ClusterEvent[] | undefined,
    own: readonly string[] = [],
  ) => detector.detect(topics, new Set(own), events);

  beforeEach(() => {
    detector = new RecreatedTopicDetector();
    detector.recordDeleted(['orders'], [before]);
  });

  it("reports the topic once, with the client from the embedded cluster's event", () => {
    const events = [deleted, { ...created, client: 'shop-1' }];
    assert.deepEqual(check([after], events), [{ topic: 'orders', client: 'shop-1' }]);
    assert.deepEqual(check([after], events), []);
  });

  it('waits if the new metadata arrives even before the event of the deletion', () => {
    const first: ClusterEvent = { type: 'topic', at: 0, change: 'created', topic: 'orders' };
    detector.recordDeleted(['orders'], [before], [first]);
    assert.deepEqual(check([after], [first]), []);
    const events = [first, deleted, { ...created, client: 'shop-1' }];
    assert.deepEqual(check([after], events), [{ topic: 'orders', client: 'shop-1' }]);
  });

  it('waits for the creation event and ignores older ones', () => {
    const older = [{ ...created, at: 0, client: 'old' }, deleted];
    assert.deepEqual(check([after], older), []);
    const events = [...older, { ...created, client: 'new' }];
    assert.deepEqual(check([after], events), [{ topic: 'orders', client: 'new' }]);
  });

  it('does not report a topic that was created explicitly', () => {
    assert.deepEqual(check([after], [deleted, created]), []);
    const later = [deleted, created, deleted, { ...created, client: 'shop-1' }];
    assert.deepEqual(check([after], later), []);
  });

  it('detects re-creation on a remote cluster by the topic ID, without a client', () => {
    assert.deepEqual(check([before], undefined), [], 'a broker that lags behind');
    assert.deepEqual(check([], undefined), []);
    assert.deepEqual(check([after], undefined), [{ topic: 'orders', client: undefined }]);
    assert.deepEqual(check([after], undefined), []);
  });

  it('does not report a topic whose ID is unchanged or that this window created', () => {
    assert.deepEqual(check([before], undefined), [], 'every id is the same');
    assert.deepEqual(check([after], undefined, ['orders']), []);
    assert.deepEqual(check([after], undefined), [], 'the topic is no longer tracked');
  });

  it('ignores other topics and their events', () => {
    const other = topic('payments', []);
    detector.recordDeleted(['orders'], [other, before]);
    assert.deepEqual(check([other, before], undefined), []);
    const events = [
      deleted,
      { ...created, client: 'shop-1' },
      { ...created, topic: 'payments', client: 'bank' },
    ];
    assert.deepEqual(check([other, after], events), [{ topic: 'orders', client: 'shop-1' }]);
  });

  it('does not report a topic with the same name on another cluster', () => {
    detector.clear();
    assert.deepEqual(check([after], undefined), []);
  });
});
