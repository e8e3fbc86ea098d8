/** Tests when a `LiveCluster` polls, and that the data of one connection never appears in the next. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import type { LiveCluster } from '../../../../../src/services/clusters/live/liveCluster.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { advanceSeconds, holdNextResponse, LiveHarness } from './liveHarness.ts';
import { SharedClusterFake } from './scheduler/sharedClusterFake.ts';

describe('the lifecycle of a LiveCluster', () => {
  useFakeClock();
  let fake: SharedClusterFake;
  let harness: LiveHarness;
  let live: LiveCluster;

  const listCommits = () => live.snapshot?.groups.map(({ partitions }) => partitions[0]?.committed);

  beforeEach(() => {
    fake = new SharedClusterFake(2, 2);
    harness = new LiveHarness(fake);
    ({ live } = harness);
  });
  afterEach(() => live.dispose());

  describe('the first poll', () => {
    it('logs in to a remote cluster while the topic list is loading, and only once', async () => {
      const connect = mock.method(fake.service.polling, 'connect');
      const release = holdNextResponse(fake.service, 'metadata');
      await harness.show();
      assert.equal(connect.mock.callCount(), 1);
      await release();
      await live.refresh();
      assert.equal(connect.mock.callCount(), 1);
    });

    it('does not repeat the logins after a failure, and backs off', async () => {
      const connect = mock.method(fake.service.polling, 'connect', () => Promise.reject(new Error('down')));
      fake.isDown = true;
      await harness.show();
      await advanceSeconds(20);
      assert.deepEqual([connect.mock.callCount(), fake.count(/^topic list$/)], [1, 3]);
    });

    it('does not log in early to a local cluster, and reports no denied topics there', async () => {
      const connect = mock.method(fake.service.polling, 'connect');
      harness.remote = undefined;
      await harness.show();
      assert.deepEqual([connect.mock.callCount(), live.deniedTopics.has('salaries')], [0, false]);
    });

    it('shows the offsets of a shared cluster without waiting for the sizes', async () => {
      holdNextResponse(fake.service.admin, 'describeLogDirs');
      await harness.show({ detailedTopics: ['t0'] });
      assert.deepEqual(listCommits(), [4, 4]);
    });

    it('reports a silent cluster until it responds', async () => {
      const release = holdNextResponse(fake.service, 'metadata');
      await harness.show();
      await advanceSeconds(6);
      assert.equal(live.failure?.message, 'The cluster has not responded for 5 s.');
      await release();
      assert.equal(live.failure, undefined);
    });
  });

  describe('later polls', () => {
    for (const [kind, remote, clusterId, expected] of [
      ['a local cluster', undefined, 'company', { complete: 17, sizes: 9, transactions: 5, changes: 17 }],
      ['a remote Eddy', {}, 'Eddy-1', { complete: 4, sizes: 1, transactions: 4, changes: 4 }],
    ] as const) {
      it(`read everything from ${kind}, at its own intervals`, async () => {
        harness.remote = remote;
        Object.assign(fake, { clusterId, committed: fake.end });
        let changes = 0;
        live.onDidChange(() => changes++);
        await harness.show({ detailedTopics: ['t0'] });
        await advanceSeconds(16);
        const [complete, sizes, transactions] = [/every group/, /sizes/, /transactions/].map((call) =>
          fake.count(call),
        );
        assert.deepEqual({ complete, sizes, transactions, changes }, expected);
      });
    }

    it('notify the views of a shared cluster once per round', async () => {
      await harness.show();
      const listener = mock.fn();
      live.onDidChange(listener);
      await advanceSeconds(16);
      assert.deepEqual([listener.mock.callCount(), live.snapshot?.at], [2, Date.now()]);
    });

    it('back off while a shared cluster is down', async () => {
      await harness.show();
      fake.isDown = true;
      await advanceSeconds(8);
      fake.calls = [];
      await advanceSeconds(20);
      assert.deepEqual(fake.calls, ['topic list', 'topic list']);
    });

    it('continue until the last view closes, and a Refresh then reads only the topics', async () => {
      const watcher = live.watch();
      live.watch().dispose();
      await advanceSeconds(8);
      assert.equal(fake.count(/^g0$/), 2);
      watcher.dispose();
      fake.calls = [];
      await live.updateDemand();
      await advanceSeconds(20);
      await live.refresh();
      assert.deepEqual(fake.calls, ['topic list']);
    });

    it('stop after dispose', async () => {
      await harness.show();
      live.dispose();
      fake.calls = [];
      harness.select(fake);
      await advanceSeconds(20);
      assert.deepEqual(fake.calls, []);
    });

    it('read the sizes again on Refresh', async () => {
      await harness.show({ detailedTopics: ['t0'] });
      await live.refresh();
      assert.equal(fake.count(/^sizes$/), 2);
    });

    it('follow a new pin immediately', async () => {
      const listener = mock.fn();
      live.onDidChange(listener);
      await live.focus.setPinned(['t0'], true);
      assert.equal(listener.mock.callCount(), 1);
      live.watch((topics, groups) => live.focus.getDemand(topics, groups));
      await advanceSeconds(1);
      assert.deepEqual(
        fake.topics.map((topic) => live.isWatchedTopic(topic)),
        [true, false],
      );
      await live.focus.setPinned(['t1'], true);
      await advanceSeconds(0);
      assert.equal(live.isWatchedTopic('t1'), true);
    });
  });

  describe('refreshTopics', () => {
    it('shares a request in flight, unless the maximum age is 0', async () => {
      await Promise.all([live.refreshTopics(1_000), live.refreshTopics(1_000)]);
      assert.equal(fake.calls.length, 1);
      await Promise.all([live.refreshTopics(0), live.refreshTopics(0)]);
      assert.equal(fake.calls.length, 3);
    });

    it('sends a new request after a failure, and when the topics are too old', async () => {
      fake.isDown = true;
      await assert.rejects(live.refreshTopics(1_000), { name: 'NETWORK' });
      fake.isDown = false;
      await live.refreshTopics(1_000);
      fake.topics.push('new');
      await advanceSeconds(1);
      await live.refreshTopics(1_000);
      assert.equal(live.cluster?.topics.length, 3);
    });

    it('lets the next poll read the offsets of a new topic', async () => {
      await harness.show({ topics: ['new'] });
      fake.topics.push('new');
      await live.refreshTopics(0);
      await live.updateDemand();
      assert.equal(live.snapshot?.offsetsAt?.has('new'), true);
    });
  });

  describe('describeGroup', () => {
    it('updates only that group, and the next poll does not restore the old state', async () => {
      await harness.show();
      fake.committed = 9;
      await live.describeGroup('g1');
      assert.deepEqual(listCommits(), [4, 9]);
      await live.updateDemand();
      assert.deepEqual(listCommits(), [4, 9]);
    });

    it('returns the progress without a view, and creates no partial snapshot', async () => {
      await live.refresh();
      const { progress } = await live.describeGroup('g1');
      assert.deepEqual([progress?.groupId, live.snapshot], ['g1', undefined]);
    });
  });

  describe('after another cluster is selected', () => {
    let next: SharedClusterFake;

    beforeEach(() => {
      next = Object.assign(new SharedClusterFake(1, 1), { clusterId: 'next', committed: 7 });
    });

    it('discards all data, and polls only the new cluster', async () => {
      await harness.show({ openedTopics: ['t0'], detailedTopics: ['t0'] });
      const { progressReader } = live;
      const releaseGroups = holdNextResponse(next.service.polling, 'listGroups');
      fake.calls = [];
      harness.select(next);
      assert.deepEqual([live.cluster?.clusterId, live.isWatchedTopic('t0')], [undefined, false]);
      await advanceSeconds(1);
      assert.deepEqual([live.cluster?.clusterId, listCommits()], ['next', undefined]);
      holdNextResponse(next.service.admin, 'describeLogDirs');
      await releaseGroups();
      assert.deepEqual([listCommits(), live.snapshot?.topicDetails?.size, fake.calls], [[7], 0, []]);
      assert.notEqual(live.progressReader, progressReader);
    });

    for (const isDown of [false, true]) {
      it(`ignores a late ${isDown ? 'error' : 'topic list'}`, async () => {
        fake.isDown = isDown;
        const release = holdNextResponse(fake.service, 'metadata');
        await harness.show();
        const shown = new Set<unknown>();
        harness.select(next);
        live.onDidChange(() => shown.add(live.failure ?? live.cluster?.clusterId));
        await release();
        assert.deepEqual([[...shown], listCommits(), fake.calls], [['next'], [7], ['topic list']]);
      });
    }

    it('ignores late offsets', async () => {
      const release = holdNextResponse(fake.service.polling, 'listOffsets');
      await harness.show();
      harness.select(next);
      await live.refreshTopics(0);
      holdNextResponse(next.service.polling, 'listGroups');
      await release();
      await advanceSeconds(1);
      assert.equal(live.snapshot, undefined);
    });

    it('ignores a late description of a group', async () => {
      await harness.show();
      const release = holdNextResponse(fake.service, 'describeGroup');
      const described = live.describeGroup('g0');
      harness.select(next);
      await advanceSeconds(1);
      await Promise.all([release(), described]);
      assert.deepEqual(listCommits(), [7]);
    });

    it('does not share a topic request with the previous cluster', async () => {
      fake.isDown = true;
      const previous = assert.rejects(live.refreshTopics(1_000), { name: 'NETWORK' });
      harness.select(next);
      await Promise.all([previous, live.refreshTopics(1_000)]);
      assert.equal(live.cluster?.clusterId, 'next');
    });

    it('reports no failure without a connection, but cannot describe a group', async () => {
      harness.select(undefined);
      await live.refresh();
      await live.refreshTopics(0);
      assert.deepEqual([live.failure, live.progressReader], [undefined, undefined]);
      await assert.rejects(live.describeGroup('g0'), { name: 'CLOSED' });
    });
  });
});
