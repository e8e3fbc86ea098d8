/** Topics that come back after somebody has deleted them: told once, and only as far as it is known. */
import assert from 'node:assert/strict';
import type { TopicInfo } from '../../../../src/client/model.ts';
import { RecreatedTopicDetector } from '../../../../src/clusters/live/recreatedTopicDetector.ts';
import type { ClusterEvent } from '../../../../src/server/control.ts';
import { topic } from '../../sidebar/support.ts';

const deleted: ClusterEvent = { type: 'topic', at: 1, change: 'deleted', topic: 'orders' };
const created: ClusterEvent = { type: 'topic', at: 2, change: 'created', topic: 'orders', again: true };
const before = { ...topic('orders', []), id: 'first' };
const after = { ...before, id: 'second' };

describe('a deleted topic that comes back', () => {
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

  it('is told with the client that the embedded cluster names, once', () => {
    const events = [deleted, { ...created, client: 'shop-1' }];
    assert.deepEqual(check([after], events), [{ topic: 'orders', client: 'shop-1' }]);
    assert.deepEqual(check([after], events), []);
  });

  it('waits until the event has come, and goes by no older one', () => {
    const older = [{ ...created, at: 0, client: 'old' }, deleted];
    assert.deepEqual(check([after], older), []);
    const events = [...older, { ...created, client: 'new' }];
    assert.deepEqual(check([after], events), [{ topic: 'orders', client: 'new' }]);
  });

  it('is no news when somebody has created it on purpose', () => {
    assert.deepEqual(check([after], [deleted, created]), []);
    const later = [deleted, created, deleted, { ...created, client: 'shop-1' }];
    assert.deepEqual(check([after], later), []);
  });

  it('is known elsewhere by another id, and nobody knows by whom', () => {
    assert.deepEqual(check([before], undefined), [], 'a broker that lags behind');
    assert.deepEqual(check([], undefined), []);
    assert.deepEqual(check([after], undefined), [{ topic: 'orders', client: undefined }]);
    assert.deepEqual(check([after], undefined), []);
  });

  it('is not told where topics have no ids, nor when it was created here', () => {
    assert.deepEqual(check([before], undefined), [], 'every id is the same');
    assert.deepEqual(check([after], undefined, ['orders']), []);
    assert.deepEqual(check([after], undefined), [], 'the topic is no longer tracked');
  });
});
