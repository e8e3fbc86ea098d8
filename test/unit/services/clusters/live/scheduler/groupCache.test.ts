import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { toWallTime } from '../../../../../../src/base/time/clock.ts';
import { withLag } from '../../../../../../src/client/groups/groups.ts';
import { type Demand, mergeDemands } from '../../../../../../src/services/clusters/live/demand.ts';
import { GroupCache } from '../../../../../../src/services/clusters/live/scheduler/groupCache.ts';
import type { RoundKind } from '../../../../../../src/services/clusters/live/scheduler/planner.ts';
import { SharedClusterFake } from './sharedClusterFake.ts';

describe('GroupCache', () => {
  const visible: Demand = { groups: ['g99'] };
  let fake: SharedClusterFake;
  let cache: GroupCache;
  let now: number;

  const findGroup = (id = 'g99') => cache.groups.find(({ groupId }) => groupId === id);

  /** Runs a round 8 s after the previous one, and returns the IDs of the groups that it has requested. */
  async function runRound(demand: Demand = {}, kind: RoundKind = 'offsets'): Promise<readonly string[]> {
    now += 8_000;
    fake.calls = [];
    await cache.list(now);
    const states = await cache.read(mergeDemands([demand]), { kind, now, hasReserve: true });
    for (const state of states) cache.store(withLag(state, []), now);
    return fake.calls.filter((call) => /^g\d/.test(call));
  }

  async function startConsumer(): Promise<void> {
    fake.hasMembers = true;
    fake.states.set('g99', 'Stable');
    await runRound();
  }

  beforeEach(async () => {
    // With this many groups, the idle ones take turns, and the complete list is due after 24 s.
    fake = new SharedClusterFake(0, 120);
    cache = new GroupCache(fake.service);
    now = 1_000_000;
    await runRound();
  });

  it('sorts the groups by ID', () => {
    assert.deepEqual(
      cache.groups.map(({ groupId }) => groupId),
      [...fake.states.keys()].sort(),
    );
  });

  it('lists only the active groups between complete lists, and describes no idle group', async () => {
    const describeGroups = mock.method(fake.service.polling, 'describeGroups');
    for (const scope of ['active', 'active', 'all', 'active']) {
      await runRound();
      assert.deepEqual(fake.calls, [`${scope} groups`]);
    }
    assert.equal(describeGroups.mock.callCount(), 0);
  });

  it('reads the opened groups, the visible groups and the readers of opened topics', async () => {
    assert.deepEqual(
      await runRound({ openedGroups: ['g1'], groups: ['g2'], openedTopics: ['t3'], topics: ['t4'] }),
      ['g1', 'g2', 'g3'],
    );
  });

  it('follows a group without members for five minutes after a commit', async () => {
    fake.committed++;
    await runRound(visible);
    now += 280_000;
    assert.deepEqual([await runRound(), await runRound(), await runRound()], [['g99'], ['g99'], []]);
  });

  it('reads a new group with members, also if the budget has no reserve', async () => {
    fake.states.set('g500', 'Stable');
    await cache.list(now);
    const states = await cache.read(mergeDemands([]), { kind: 'offsets', now, hasReserve: false });
    assert.deepEqual(
      states.map(({ groupId }) => groupId),
      ['g500'],
    );
  });

  it('stops following a group after its last member has left', async () => {
    await startConsumer();
    fake.states.set('g99', 'Empty');
    assert.deepEqual([await runRound(), await runRound(), await runRound()], [['g99'], [], []]);
  });

  it('ignores a response that is older than the cached one, or is for an unlisted group', async () => {
    fake.committed = 1;
    cache.store(await fake.service.describeGroup('g99'), now - 1);
    cache.store(await fake.service.describeGroup('g500'), now);
    assert.deepEqual(
      [findGroup()?.partitions[0]?.committed, findGroup()?.at, findGroup('g500')],
      [4, toWallTime(now), undefined],
    );
  });

  describe('the members of a group', () => {
    beforeEach(async () => {
      await startConsumer();
      fake.hasMembers = false;
    });

    it('are reused for 40 s', async () => {
      now += 32_000;
      await runRound();
      assert.equal(findGroup()?.members.length, 1);
      await runRound();
      assert.equal(findGroup()?.members.length, 0);
    });

    it('are reused if the list has no states, as before Kafka 2.6', async () => {
      fake.states.set('g99', '');
      assert.deepEqual([await runRound(), findGroup()?.members.length], [['g99'], 1]);
    });

    const causes: Readonly<Record<string, () => unknown>> = {
      'a full round': () => runRound({}, 'full'),
      'a new state': () => fake.states.set('g99', 'PreparingRebalance'),
      'a new coordinator': () => fake.coordinator++,
      'a description outside a round': async () => cache.store(await fake.service.describeGroup('g99'), now),
      'an error': async () => {
        fake.deniedGroups.add('g99');
        await runRound();
        fake.deniedGroups.clear();
      },
    };
    for (const [cause, apply] of Object.entries(causes)) {
      it(`are current after ${cause}`, async () => {
        await apply();
        await runRound(visible);
        assert.deepEqual([findGroup()?.members, findGroup()?.failure], [[], undefined]);
      });
    }
  });

  describe('a group that cannot be described', () => {
    it('shows a denial in place of its old commits, and is not read in every round', async () => {
      await startConsumer();
      fake.deniedGroups.add('g99');
      await runRound();
      const { failure, isPending, partitions } = findGroup() ?? {};
      assert.deepEqual([failure?.name, isPending, partitions], ['GROUP_AUTHORIZATION_FAILED', false, []]);
      assert.deepEqual(await runRound(), []);
    });

    it('is removed if it is denied and no longer listed', async () => {
      fake.deniedGroups.add('g99');
      await runRound(visible);
      const listed = await fake.service.polling.listGroups('all');
      fake.service.polling.listGroups = async () => listed.filter(({ groupId }) => groupId !== 'g99');
      cache.expireList();
      await runRound();
      assert.equal(findGroup(), undefined);
    });

    it('shows the latest error if it has no last known state', async () => {
      fake.deniedGroups.add('g99');
      await runRound(visible);
      fake.deniedGroups.clear();
      fake.coordinator++;
      await runRound(visible);
      assert.equal(findGroup()?.failure?.name, 'NOT_COORDINATOR');
    });

    it('is read from its new coordinator, also after it has left the screen', async () => {
      fake.coordinator++;
      await runRound(visible);
      assert.deepEqual([await runRound(), findGroup()?.coordinator], [['g99'], 2]);
    });
  });

  describe('a deleted group', () => {
    it('is removed without a look-up if its coordinator reports it as Dead', async () => {
      fake.states.delete('g99');
      cache.expireList();
      await runRound({}, 'full');
      assert.deepEqual([findGroup(), fake.count(/^look-up/)], [undefined, 0]);
    });

    it('is removed if its coordinator omits it', async () => {
      fake.service.polling.describeGroups = async () => [];
      await runRound(visible);
      assert.deepEqual([findGroup(), cache.groups.length], [undefined, 119]);
    });

    it('is looked up if its coordinator has moved, with two look-ups per full round', async () => {
      const listed = await fake.service.polling.listGroups('all');
      fake.service.polling.listGroups = async () => listed.slice(3);
      const { describeGroups } = fake.service.polling;
      fake.service.polling.describeGroups = async (groups) =>
        (await describeGroups(groups)).map((group) => ({ ...group, state: '' }));
      fake.coordinator++;
      fake.states.delete('g0');
      fake.states.delete('g2');
      const listRemaining = () => ['g0', 'g1', 'g2'].filter((id) => findGroup(id)?.lastKnown);
      cache.expireList();
      await runRound();
      assert.deepEqual(listRemaining(), ['g0', 'g1', 'g2']);
      await runRound({}, 'full');
      assert.deepEqual(listRemaining(), ['g1', 'g2']);
      fake.service.describeGroup = () => Promise.reject(new Error('down'));
      await runRound({}, 'full');
      assert.deepEqual(listRemaining(), ['g1', 'g2']);
    });
  });
});
