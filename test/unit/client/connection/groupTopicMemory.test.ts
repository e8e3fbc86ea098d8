/** Tests the offsets that polls return, and the denials that they cause, on a broker that hides topics. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { ConnectionPool, parseBrokerAddress } from '../../../../src/client/connection/connectionPool.ts';
import { inBackground } from '../../../../src/client/connection/inBackground.ts';
import { describeAtCoordinator } from '../../../../src/client/groups/groups.ts';
import { zeroUuid } from '../../../../src/formats/protocol/bytes.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { offsetCommitApi } from '../../../../src/formats/protocol/messages/offsetCommit.ts';
import { offsetFetchApi } from '../../../../src/formats/protocol/messages/offsetFetch.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

for (const version of [7, 9]) {
  describe(`the polls of committed offsets, with OffsetFetch v${version}`, () => {
    let broker: FakeBroker;
    let pool: ConnectionPool;
    /** The partitions in which every group has a commit. */
    let commits: Record<string, number[]>;
    let assigned: string[];
    let assignedPartition: number;
    let state: string;
    let hidden: string[];
    let log: string[];

    function fetchOffsets(
      requested: readonly { name: string; partitionIndexes: readonly number[] }[] | null,
    ) {
      const all = Object.entries(commits).map(([name, partitionIndexes]) => ({ name, partitionIndexes }));
      return (requested ?? all).flatMap(({ name, partitionIndexes }) => {
        const isHidden = hidden.includes(name);
        if (isHidden) log.push(name);
        if (isHidden && requested === null) return [];
        const partitions = partitionIndexes.map((partitionIndex) => ({
          partitionIndex,
          committedOffset: !isHidden && commits[name]?.includes(partitionIndex) ? 5 : -1,
          metadata: null,
          errorCode: isHidden ? errorCodes.TOPIC_AUTHORIZATION_FAILED : errorCodes.NONE,
        }));
        return [{ name, topicId: zeroUuid, partitions }];
      });
    }

    /** Returns the committed partitions of the first group. */
    async function read(groupCount = 1): Promise<string | undefined> {
      const assignment = assigned.map((topic) => ({ topic, partitions: [assignedPartition] }));
      const groups = Array.from({ length: groupCount }, (_, index) => {
        const groupId = `g${index}`;
        return {
          groupId,
          type: 'classic',
          description: { groupId, state, members: [{ assignment }] } as never,
        } as const;
      });
      const address = parseBrokerAddress(broker.address);
      const [group] = await describeAtCoordinator(pool, address, 1, groups, assert.ifError);
      return group?.committed.map(({ topic, partition }) => `${topic}-${partition}`).join();
    }

    const poll = (groupCount = 1) => inBackground(() => read(groupCount));

    beforeEach(async () => {
      [commits, assigned, hidden, log] = [{ pots: [0], wages: [0] }, [], ['wages'], []];
      [assignedPartition, state] = [0, 'Stable'];
      broker = await FakeBroker.start(
        handleApi(metadataApi, 7, () => broker.metadata('pots', 200)),
        handleApi(offsetCommitApi, 8, () => ({ topics: [] })),
        handleApi(offsetFetchApi, version, ({ topics, groups }) => ({
          topics: fetchOffsets(topics),
          groups: groups.map((group) => ({ groupId: group.groupId, topics: fetchOffsets(group.topics) })),
        })),
      );
      pool = new ConnectionPool(
        { id: 'x', name: 'x', bootstrapServers: [broker.address] },
        { clientId: 'test' },
      );
      await pool.request(metadataApi, 'any', { topics: null });
      pool.denialMemory.record({ operation: 'Describe' }, errorCodes.CLUSTER_AUTHORIZATION_FAILED);
    });

    afterEach(() => {
      mock.timers.reset();
      pool.close();
      broker.close();
    });

    it('causes one denial per group in ten minutes, with many groups and partitions', async () => {
      mock.timers.enable({ apis: ['Date'], now: Date.now() });
      assigned = ['wages'];
      await poll(30);
      commits.lids = [0];
      mock.timers.tick(599_000);
      assert.deepEqual([await poll(30), log.length], ['pots-0', 30]);
      mock.timers.tick(1_000);
      assert.deepEqual([await poll(30), log.length], ['pots-0,lids-0', 60]);
    });

    it('finds the first commit in an assigned topic, and in an unassigned partition', async () => {
      [commits, assigned] = [{ wages: [0] }, ['pots']];
      await poll();
      commits.pots = [0, 199];
      assert.deepEqual([await poll(), log.length], ['pots-0,pots-199', 1]);
    });

    it('returns the commit of a new topic together with its assignment', async () => {
      await poll();
      commits.lids = [0];
      assigned = ['lids'];
      assert.deepEqual([await poll(), await poll(), log.length], ['pots-0,lids-0', 'pots-0,lids-0', 2]);
    });

    it('finds the commits in added partitions, although the metadata is outdated', async () => {
      assigned = ['pots'];
      await poll();
      assignedPartition = 200;
      commits.pots = [200];
      assert.equal(await poll(), 'pots-200');
      assignedPartition = 201;
      await poll();
      commits.pots = [200, 201];
      await pool.request(metadataApi, 'any', { topics: null });
      assert.deepEqual([await poll(), log.length], ['pots-200,pots-201', 3]);
    });

    it('finds the first commit in a recreated topic', async () => {
      pool.denialMemory.clear();
      await poll();
      commits = {};
      await poll();
      commits.pots = [1];
      assert.equal(await poll(), 'pots-1');
    });

    for (const previous of ['Dead', 'PreparingRebalance']) {
      it(`finds the commit of a consumer that ran between two polls of a ${previous} group`, async () => {
        [commits, state] = [{}, previous];
        await poll();
        [commits, state] = [{ pots: [0], wages: [0] }, 'Empty'];
        assert.deepEqual([await poll(), await poll(), log], ['pots-0', 'pots-0', ['wages']]);
      });
    }

    it('finds an offset that Eddy has committed', async () => {
      commits = {};
      await poll();
      const topics = [{ name: 'pots', topicId: zeroUuid, partitions: [] }];
      await pool.request(offsetCommitApi, 'any', { groupId: 'g0', memberId: '', topics });
      commits.pots = [3];
      assert.equal(await poll(), 'pots-3');
    });

    it('requests all offsets for the user, and after the group is selected', async () => {
      await poll();
      commits.lids = [1];
      assert.equal(await read(), 'pots-0,lids-1');
      hidden = [];
      pool.denialMemory.forgetGroup('g0');
      assert.equal(await poll(), 'pots-0,wages-0,lids-1');
    });

    it('stops naming a topic whose permission was revoked', async () => {
      await poll();
      hidden.push('pots');
      assert.deepEqual([await poll(), await poll(), log], ['', '', ['wages', 'pots']]);
    });

    it('finds a new topic immediately if nothing is denied', async () => {
      pool.denialMemory.clear();
      await poll();
      commits.lids = [0];
      assert.equal(await poll(), 'pots-0,lids-0');
    });

    it('repeats no denial for a group with only hidden topics, although no denial is known', async () => {
      pool.denialMemory.clear();
      commits = { wages: [0] };
      assert.deepEqual([await poll(), await poll(), log], ['', '', ['wages']]);
    });
  });
}
