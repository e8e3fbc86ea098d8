import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import { Emitter } from '../../../../src/base/async/emitter.ts';
import { DashboardPoller } from '../../../../src/views/dashboard/dashboardPoller.ts';
import { createDeferred, type Deferred } from '../../deferred.ts';

describe('DashboardPoller', () => {
  let polls: Deferred[];
  let localPollCount: number;
  let clusterChanged: Emitter;
  let poller: DashboardPoller;

  async function advance(durationMs: number): Promise<void> {
    await settle();
    mock.timers.tick(durationMs);
  }

  beforeEach(() => {
    mock.timers.enable({ apis: ['setTimeout', 'setInterval'] });
    [polls, localPollCount, clusterChanged] = [[], 0, new Emitter()];
    const session = {
      setVisible: () => undefined,
      pollLocal: async () => void localPollCount++,
      poll() {
        const poll = createDeferred();
        polls.push(poll);
        return poll.promise;
      },
    };
    poller = new DashboardPoller(session, { onDidChange: clusterChanged.event });
    poller.setVisible(true);
  });

  afterEach(() => {
    poller.dispose();
    mock.timers.reset();
  });

  it('waits for a slow poll, and meanwhile posts the local state', async () => {
    await advance(3_000);
    assert.deepEqual([polls.length, localPollCount], [1, 3]);
    polls[0]?.resolve();
    await advance(1_000);
    assert.equal(polls.length, 2);
  });

  it('polls immediately when the cluster changes, unless the page is hidden', async () => {
    await advance(1);
    clusterChanged.fire();
    await advance(1);
    poller.setVisible(false);
    clusterChanged.fire();
    await advance(3_000);
    assert.deepEqual([polls.length, localPollCount], [2, 0]);
  });

  it('does not continue after a poll that outlives it', async () => {
    await advance(1);
    poller.dispose();
    polls[0]?.resolve();
    await advance(3_000);
    assert.equal(polls.length, 1);
  });
});
