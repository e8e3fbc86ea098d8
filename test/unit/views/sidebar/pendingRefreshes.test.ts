/** Tests that the refreshes of a slow tree do not queue up. */
import assert from 'node:assert/strict';
import { PendingRefreshes } from '../../../../src/views/sidebar/pendingRefreshes.ts';

const topic = { id: 'topic' };
const group = { id: 'group' };

describe('pending refreshes of a tree', () => {
  it('requests a row again only after VS Code has read it', () => {
    const pending = new PendingRefreshes();
    assert.deepEqual(pending.request([topic], 0), [topic]);
    assert.deepEqual(pending.request([topic, group], 1_000), [group]);
    pending.markRead(topic);
    assert.deepEqual(pending.request([topic, group], 2_000), [topic]);
  });

  it('repeats a request that was lost', () => {
    const pending = new PendingRefreshes();
    pending.request([topic], 0);
    assert.deepEqual(pending.request([topic], 9_999), []);
    assert.deepEqual(pending.request([topic], 10_000), [topic]);
  });
});
