// @slow

import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { monotonicNow } from '../../../../../../src/base/time/clock.ts';
import { getNetworkUsage } from '../../../../../../src/client/connection/networkUsage.ts';
import type { Demand } from '../../../../../../src/services/clusters/live/demand.ts';
import type { LiveCluster } from '../../../../../../src/services/clusters/live/liveCluster.ts';
import { useFakeClock } from '../../../../fakeClock.ts';
import { advanceSeconds, LiveHarness } from '../liveHarness.ts';
import { SharedClusterFake } from './sharedClusterFake.ts';

describe('the scheduler of a shared cluster', () => {
  useFakeClock();
  let fake: SharedClusterFake;
  let live: LiveCluster;
  let demand: Demand;

  const findGroup = (id: string) => live.snapshot?.groups.find(({ groupId }) => groupId === id);

  async function start(initial: Demand = {}, topicCount = 1_500, groupCount = 300): Promise<void> {
    fake = new SharedClusterFake(topicCount, groupCount);
    demand = initial;
    ({ live } = new LiveHarness(fake));
    live.watch(() => demand);
    await live.updateDemand();
    fake.calls = [];
  }

  /** Returns after the first round in which `g0` has a member and a backlog. */
  async function startConsumer(): Promise<void> {
    await start({}, 1, 1);
    Object.assign(fake, { hasMembers: true, end: 100 });
    fake.states.set('g0', 'Stable');
    await advanceSeconds(8);
  }

  afterEach(() => live.dispose());

  it('continues to read the lag after the clock is set back, and reports the new time', async () => {
    await start({ groups: ['g0'], topics: ['t0'] }, 3, 3);
    const { now } = Date;
    const elapsed = performance.now;
    Date.now = () => now() - 600_000;
    // The fake clock derives `performance.now` from the date.
    performance.now = () => elapsed() + 600_000;
    try {
      Object.assign(fake, { committed: 7, end: 507 });
      await advanceSeconds(20);
      assert.equal(findGroup('g0')?.partitions[0]?.lag, 500);
      for (const at of [findGroup('g0')?.at, live.snapshot?.at, live.snapshot?.offsetsAt?.get('t0')])
        assert.ok(Math.abs(Date.now() - (at ?? 0)) <= 20_000);
    } finally {
      Date.now = now;
      performance.now = elapsed;
    }
  });

  it('counts the next poll as new after rounds that read the demand twice', async () => {
    await start({}, 5, 1);
    await advanceSeconds(60);
    const { demandReadCount } = live;
    await live.updateDemand();
    assert.ok(live.pollCount > demandReadCount);
  });

  it('reads visible items and groups with members in every round, and no messages', async () => {
    await start({ topics: ['t900'], groups: ['g298'] });
    fake.states.set('g299', 'Stable');
    await advanceSeconds(32);
    const counts = [/^t900$/, /^g298$/, /^g299$/, /^g297$|^t901$|^read$|^topic list$/].map((call) =>
      fake.count(call),
    );
    assert.deepEqual(counts, [4, 4, 4, 0]);
  });

  it('looks up a topic that a view shows as missing, but not a denied one', async () => {
    await start();
    fake.service.admin.listDeniedTopics = async () => ['salaries'];
    const metadata = mock.method(fake.service, 'metadata');
    live.onDidChange(() => ['refunds', 'salaries'].map((name) => live.deniedTopics.has(name)));
    await advanceSeconds(40);
    assert.deepEqual(metadata.mock.calls.at(-1)?.arguments, [['refunds']]);
  });

  it('finds a granted topic and a granted group outside the views with one refresh', async () => {
    await start();
    fake.deniedGroups.add('g150');
    fake.service.admin.listDeniedTopics = async () => ['salaries'];
    live.onDidChange(() => live.deniedTopics.has('salaries'));
    demand = { groups: ['g150'] };
    await advanceSeconds(10);
    const listDenials = () => [live.deniedTopics.has('salaries'), findGroup('g150')?.failure !== undefined];
    assert.deepEqual(listDenials(), [true, true]);
    demand = {};
    fake.deniedGroups.clear();
    fake.service.admin.listDeniedTopics = async () => [];
    await live.refresh();
    await advanceSeconds(0);
    assert.deepEqual(listDenials(), [false, false]);
  });

  it('reads only the missing topic when the demand changes', async () => {
    await start({ topics: ['t900'] });
    demand = { topics: ['t900', 't901'] };
    await live.updateDemand();
    assert.deepEqual(fake.calls, ['t901']);
    assert.equal(live.snapshot?.offsetsAt?.get('t901'), Date.now());
  });

  it('gives every idle group a turn, and reloads the topic list', async () => {
    await start();
    fake.committed = 7;
    fake.topics.push('new');
    await advanceSeconds(300);
    assert.deepEqual(
      new Set(live.snapshot?.groups.map(({ partitions }) => partitions[0]?.lag)),
      new Set([3]),
    );
    assert.equal(live.cluster?.topics.length, 1_501);
  });

  it('reads the idle groups of a small cluster in every round', async () => {
    await start({}, 10, 10);
    await advanceSeconds(16);
    assert.equal(fake.count(/^g\d$/), 20);
  });

  it('lets the rows of a list that exceeds a screen take turns', async () => {
    await start({ topics: Array.from({ length: 200 }, (_, index) => `t${1_000 + index}`) });
    assert.equal(live.snapshot?.offsetsAt?.has('t1199'), true);
    await advanceSeconds(96);
    assert.equal(fake.count(/^t1199$/), 1);
  });

  it('reads a group with members in every round, also in a large focus', async () => {
    await start({ openedGroups: Array.from({ length: 300 }, (_, index) => `g${index}`) });
    fake.states.set('g299', 'Stable');
    await advanceSeconds(24);
    assert.equal(fake.count(/^g299$/), 3);
  });

  it('marks a group as pending until it has been read', async () => {
    await start({}, 600, 600);
    assert.deepEqual([findGroup('g599')?.isPending, findGroup('g599')?.progress], [true, undefined]);
    await advanceSeconds(8);
    assert.deepEqual([findGroup('g599')?.isPending, findGroup('g599')?.partitions[0]?.lag], [undefined, 6]);
  });

  it('notices in the next round that the last member has left', async () => {
    await start();
    for (const state of ['Stable', 'Empty']) {
      fake.states.set('g299', state);
      await advanceSeconds(8);
      assert.equal(findGroup('g299')?.state, state);
    }
  });

  it('reloads both lists on Refresh, but not for a cached topic look-up', async () => {
    await start();
    await advanceSeconds(5);
    fake.topics.push('new');
    fake.states.delete('g299');
    await live.refreshTopics(1_000);
    assert.deepEqual(fake.calls, []);
    await live.refresh();
    assert.deepEqual([live.cluster?.topics.length, findGroup('g299')], [1_501, undefined]);
  });

  it('follows a new leader within the same round', async () => {
    await start({ groups: ['g1'] });
    Object.assign(fake, { leader: 2, committed: 9 });
    await advanceSeconds(8);
    assert.equal(findGroup('g1')?.partitions[0]?.lag, 1);
  });

  it('retains a group as last known until its new coordinator is found', async () => {
    await start({ groups: ['g1'] });
    fake.coordinator = 2;
    await advanceSeconds(8);
    assert.equal(findGroup('g1')?.lastKnown, true);
    await advanceSeconds(8);
    assert.deepEqual([findGroup('g1')?.lastKnown, findGroup('g1')?.coordinator], [undefined, 2]);
  });

  it('reports an outage until a request succeeds', async () => {
    await start();
    fake.isDown = true;
    await advanceSeconds(8);
    await live.updateDemand();
    assert.equal(live.failure?.name, 'NETWORK');
    fake.isDown = false;
    await advanceSeconds(10);
    assert.equal(live.failure, undefined);
  });

  it('repeats a Refresh that has failed', async () => {
    await start();
    fake.isDown = true;
    await live.refresh();
    fake.isDown = false;
    await advanceSeconds(10);
    assert.equal(fake.count(/^topic list$/), 2);
  });

  it('does not count an outage as a wait for a commit', async () => {
    await startConsumer();
    fake.isDown = true;
    await advanceSeconds(120);
    fake.isDown = false;
    await live.updateDemand();
    assert.equal(findGroup('g0')?.progress?.status, 'reading');
    await advanceSeconds(16);
    assert.equal(findGroup('g0')?.progress?.status, 'not-committing');
  });

  it('discards the stall of a topic that was created again', async () => {
    await startConsumer();
    await advanceSeconds(16);
    fake.topicGeneration++;
    await live.refresh();
    assert.equal(findGroup('g0')?.progress?.status, 'reading');
  });

  it('lists the transactions once when an unknown one blocks a group', async () => {
    await startConsumer();
    fake.lastStable = fake.committed;
    await advanceSeconds(48);
    assert.equal(findGroup('g0')?.progress?.status, 'waiting-for-transaction');
    assert.equal(fake.count(/^transactions$/), 1);
  });

  it('runs fewer rounds if they exceed the budget of bytes', async () => {
    await start({}, 10, 1);
    const { polling, profile } = fake.service;
    const { listGroups } = polling;
    polling.listGroups = (scope) => {
      getNetworkUsage(profile).receivedBytes += 750_000;
      return listGroups(scope);
    };
    await advanceSeconds(120);
    fake.calls = [];
    await advanceSeconds(120);
    assert.equal(fake.count(/ groups$/), 4);
  });

  it('requests sizes once per minute, and leaves them unknown after an error', async () => {
    await start({ detailedTopics: ['t1'] });
    assert.deepEqual(live.snapshot?.topicDetails?.get('t1'), {
      at: monotonicNow(),
      sizeBytes: undefined,
      retention: undefined,
    });
    await advanceSeconds(100);
    assert.equal(fake.count(/^sizes$/), 1);
  });
});
