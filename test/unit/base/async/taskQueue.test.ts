import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { TaskQueue } from '../../../../src/base/async/taskQueue.ts';

describe('TaskQueue', () => {
  it('starts a task after the previous one has ended', async () => {
    const queue = new TaskQueue();
    const events: string[] = [];
    void queue.run(async () => {
      await setImmediate();
      events.push('slow');
    });
    void queue.run(() => events.push('fast'));
    await queue.settled();
    assert.deepEqual(events, ['slow', 'fast']);
  });

  it('reports an error only to the caller of the failed task', async () => {
    const queue = new TaskQueue();
    const failed = queue.run(() => Promise.reject(new Error('failed')));
    const settled = queue.settled();
    const next = queue.run(() => 'result');
    await assert.rejects(failed, /failed/);
    await settled;
    assert.equal(await next, 'result');
  });
});
