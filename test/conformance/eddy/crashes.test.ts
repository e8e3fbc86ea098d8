/**
 * Kills the cluster process repeatedly while clients write. No acknowledged record may be lost. `EDDY_SEED`
 * selects other delays before the kills.
 */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { alterPartitionReassignmentsApi } from '../../../src/formats/protocol/messages/alterPartitionReassignments.ts';
import { findCoordinatorApi } from '../../../src/formats/protocol/messages/findCoordinator.ts';
import { listOffsetsApi } from '../../../src/formats/protocol/messages/listOffsets.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { offsetFetchApi } from '../../../src/formats/protocol/messages/offsetFetch.ts';
import { zeroUuid } from '../../../src/formats/protocol/schema.ts';
import { seededRandom } from '../../simulation/seededRandom.ts';
import { smallCacheEnvironment } from '../../smallCache.ts';
import { isEddy } from '../cluster.ts';
import { connectTo, type RawConnection } from '../raw/connection.ts';
import { fetchOne } from '../raw/fetching.ts';
import { createRetryingProducer } from '../raw/retryingProducer.ts';
import { decodeValues, describeTopic, type RawTopic } from '../raw/topics.ts';
import { type CleanUp, cleanUp, eventually } from '../support.ts';
import { PersistentCluster } from './persistentCluster.ts';

/** `npm test -- soak` sets the variable. */
const kills = process.env.EDDY_SOAK === '1' ? 20 : 4;
const seed = Number(process.env.EDDY_SEED ?? 1);
const groupId = 'crash.group';

describe('a persistent cluster whose process is killed', function () {
  this.timeout(300_000);
  const clean = cleanUp();

  before(function skipUnlessEddy() {
    if (!isEddy()) this.skip();
  });

  it(`recovers its logs without losing or duplicating records in ${kills} crashes under load, seed ${seed}`, async () => {
    const random = seededRandom(seed);
    const cluster = await PersistentCluster.start(clean, '--topic', 'left:1', '--topic', 'right:1');
    const servers = (): readonly string[] => cluster.servers;
    const sent = { left: 0, right: 0 };
    let committed = 0;
    let isDone = false;
    // Without this, the load of a failed test would continue during the next tests.
    clean.defer(async () => {
      isDone = true;
    });
    const write = async (name: 'left' | 'right'): Promise<void> => {
      const producer = await createRetryingProducer(clean, name, servers);
      while (!isDone) {
        const offset = await producer.send(`${sent[name]}`);
        assert.equal(offset, sent[name], 'the offset equals the number of earlier records');
        sent[name] += 1;
      }
    };
    const commit = async (): Promise<void> => {
      while (!isDone) {
        const offset = sent.left;
        if (await commitOffset(clean, cluster, offset)) committed = offset;
        await sleep(5);
      }
    };
    const work = Promise.all([write('left'), write('right'), commit()]);
    for (let kill = 0; kill < kills; kill++) {
      const before = { ...sent };
      // Both writers must advance. Otherwise, the delivery timeout of one record could span several restarts.
      const progress = eventually(
        'records in both topics since the last crash',
        () => (sent.left > before.left && sent.right > before.right) || undefined,
        60_000,
      );
      await Promise.race([progress, work]);
      // Crash at a random point of the load.
      await sleep(random() * 500);
      await cluster.stop('SIGKILL');
      // The later runs read most batches from files.
      if (kill >= kills / 4) cluster.environment = smallCacheEnvironment;
      await cluster.start();
    }
    isDone = true;
    await work;
    for (const name of ['left', 'right'] as const) {
      const expected = Array.from({ length: sent[name] }, (_, index) => `${index}`);
      assert.deepEqual(await readValues(clean, cluster, name), expected);
    }
    assert.ok(committed > 0);
    const stored = await fetchOffset(clean, cluster);
    assert.ok(stored >= committed && stored <= sent.left, `${stored} for ${committed}`);
  });

  it('preserves topics, records and offsets across a restart', async () => {
    const cluster = await PersistentCluster.start(clean, '--topic', 'kept:1', '--flush', 'always');
    const producer = await createRetryingProducer(clean, 'kept', () => cluster.servers);
    for (let value = 0; value < 20; value++) await producer.send(`${value}`);
    // The first commit creates 150 replicas of `__consumer_offsets`. That takes about 500 fsyncs, so its
    // duration depends on the disk.
    const commit = async () => (await commitOffset(clean, cluster, 7, 'kept')) || undefined;
    await eventually('a commit', commit, 120_000);
    await cluster.stop('SIGTERM');
    cluster.environment = smallCacheEnvironment;
    await cluster.start();
    assert.equal((await readValues(clean, cluster, 'kept')).length, 20);
    assert.equal(await fetchOffset(clean, cluster, 'kept'), 7);
    assert.equal(await producer.send('20'), 20);
  });

  it('serves all records from the new leader if the leader changes during a read', async () => {
    const cluster = await PersistentCluster.start(clean, '--topic', 'moved:1');
    const producer = await createRetryingProducer(clean, 'moved', () => cluster.servers);
    await producer.send('0');
    let hasMoved = false;
    const values = await readValues(clean, cluster, 'moved', async (leader) => {
      if (hasMoved) return;
      await moveLeadership(leader);
      hasMoved = true;
    });
    assert.deepEqual({ values, hasMoved }, { values: ['0'], hasMoved: true });
  });
});

interface LeaderConnection {
  readonly topic: RawTopic;
  readonly connection: RawConnection;
}

/**
 * Reads the whole partition, and starts again at the current leader after an error. The leader can change
 * at any time, because the controller elects the preferred leaders 5 seconds after a restart.
 * @param beforeFetch runs when the end offset is known
 */
async function readValues(
  clean: CleanUp,
  cluster: PersistentCluster,
  name: string,
  beforeFetch?: (leader: LeaderConnection) => Promise<void>,
): Promise<readonly string[]> {
  const readFromLeader = async (): Promise<readonly string[]> => {
    const leader = await connectToLeader(clean, cluster, name);
    const endOffset = await fetchEndOffset(leader);
    await beforeFetch?.(leader);
    const values: string[] = [];
    while (values.length < endOffset) {
      const offset = values.length;
      const { errorCode, records } = await fetchOne(leader.connection, leader.topic, { offset });
      assert.equal(errorCode, errorCodes.NONE, `Fetch at offset ${offset} returned error ${errorCode}`);
      values.push(...decodeValues(records));
      assert.ok(values.length > offset, `no records at offset ${offset} of ${endOffset}`);
    }
    return values;
  };
  return await eventually(`the records of ${name}`, readFromLeader);
}

/** Unlike Fetch, ListOffsets returns an error while the high watermark of a new leader is stale (KIP-207). */
async function fetchEndOffset({ topic, connection }: LeaderConnection): Promise<number> {
  const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0, timestamp: -1 }] }];
  const response = await connection.request(listOffsetsApi, 5, { replicaId: -1, topics });
  const partition = response.topics[0]?.partitions[0];
  assert.ok(partition?.errorCode === errorCodes.NONE, `ListOffsets returned error ${partition?.errorCode}`);
  return partition.offset;
}

/** Reassigns the partition to the followers. The connection to the former leader stays open. */
async function moveLeadership({ topic, connection }: LeaderConnection): Promise<void> {
  const replicas = [1, 2, 3].filter((nodeId) => nodeId !== topic.partitions[0]?.leaderId);
  const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0, replicas }] }];
  await connection.request(alterPartitionReassignmentsApi, 0, { topics });
  await eventually('NOT_LEADER_OR_FOLLOWER from the former leader', async () => {
    const { errorCode } = await fetchOne(connection, topic);
    return errorCode === errorCodes.NOT_LEADER_OR_FOLLOWER || undefined;
  });
}

async function connectToLeader(
  clean: CleanUp,
  cluster: PersistentCluster,
  name: string,
): Promise<LeaderConnection> {
  const bootstrap = await connectTo(clean, cluster.servers[0] ?? '');
  const topic = await describeTopic(bootstrap, name, 1);
  assert.ok(topic !== undefined, `${name} has no leader`);
  return { topic, connection: await connectTo(clean, topic.partitions[0]?.leader ?? '') };
}

/**
 * Returns true if the commit succeeded, and false if it failed, for example because the process or the
 * coordinator is down.
 */
async function commitOffset(
  clean: CleanUp,
  cluster: PersistentCluster,
  offset: number,
  topic = 'left',
): Promise<boolean> {
  const partitions = [{ partitionIndex: 0, committedOffset: offset, committedMetadata: null }];
  const topics = [{ name: topic, topicId: zeroUuid, partitions }];
  const request = { groupId, generationIdOrMemberEpoch: -1, memberId: '', topics };
  try {
    const connection = await connectToCoordinator(clean, cluster);
    const response = await connection.request(offsetCommitApi, 8, request);
    connection.socket.destroy();
    return response.topics[0]?.partitions[0]?.errorCode === 0;
  } catch {
    return false;
  }
}

async function fetchOffset(clean: CleanUp, cluster: PersistentCluster, topic = 'left'): Promise<number> {
  return eventually('the committed offset', async () => {
    const connection = await connectToCoordinator(clean, cluster);
    const request = { groupId, topics: [{ name: topic, partitionIndexes: [0] }] };
    const response = await connection.request(offsetFetchApi, 5, request);
    return response.errorCode === 0 ? response.topics[0]?.partitions[0]?.committedOffset : undefined;
  });
}

async function connectToCoordinator(clean: CleanUp, cluster: PersistentCluster): Promise<RawConnection> {
  const bootstrap = await connectTo(clean, cluster.servers[0] ?? '');
  const response = await bootstrap.request(findCoordinatorApi, 4, { coordinatorKeys: [groupId] });
  bootstrap.socket.destroy();
  const [result] = response.coordinators;
  if (result?.errorCode !== 0) throw new Error('there is no coordinator yet');
  return connectTo(clean, `${result.host}:${result.port}`);
}
