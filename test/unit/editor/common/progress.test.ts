/** Tests that only long work gets a progress notification. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mock } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { longWorkMs } from '../../../../src/views/dashboard/host/progress.ts';
import { EventEmitter, window } from '../fakeVscode.ts';

const { withProgress } = await import('../../../../src/editor/common/progress.ts');

describe('withProgress', () => {
  const cancelled = new EventEmitter<void>();
  /** The steps that each notification has shown. */
  let notifications: unknown[][];

  beforeEach(() => {
    notifications = [];
    mock.timers.enable({ apis: ['setTimeout'] });
    mock.method(window, 'withProgress', (options: object, run: (...args: unknown[]) => unknown) => {
      const steps: unknown[] = [];
      if ('cancellable' in options) notifications.push(steps);
      return run(
        { report: (step: unknown) => steps.push(step) },
        { onCancellationRequested: cancelled.event },
      );
    });
  });
  afterEach(() => mock.reset());

  it('shows no notification for fast work, even if it fails', async () => {
    assert.equal(await withProgress('Sending', async () => 1), 1);
    await assert.rejects(
      withProgress('Sending', () => Promise.reject(new Error('denied'))),
      /denied/,
    );
    assert.deepEqual(notifications, []);
  });

  it('shows the earlier progress of long work in a notification that cancels it', async () => {
    const work = withProgress('Sending', (signal, progress) => {
      for (const message of ['1', '2']) progress.report({ message, increment: 20 });
      return once(signal, 'abort');
    });
    mock.timers.tick(longWorkMs);
    await setImmediate();
    assert.deepEqual(notifications, [[{ message: '2', increment: 40 }]]);
    cancelled.fire();
    await work;
  });
});
