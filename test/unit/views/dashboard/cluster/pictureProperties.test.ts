/**
 * Compares the picture with the brokers after each step of seeded random histories. The expected offsets are
 * counted from the stored messages, the leaders are replayed from the metadata log, and an old leader is
 * recognized by accepting a write.
 */
// @slow

import assert from 'node:assert/strict';
import type { GroupDetail } from '../../../../../src/client/model.ts';
import { ClusterInspector } from '../../../../../src/cluster/broker/clusterInspector.ts';
import type {
  PicturePartition,
  TopicPicture,
} from '../../../../../src/views/dashboard/cluster/pictureProtocol.ts';
import { buildTopicPicture } from '../../../../../src/views/dashboard/cluster/topicPicture.ts';
import { createGroup, createMember, defaultInput, watchGroup } from './pictureFixtures.ts';
import { partitionIds, RandomCluster } from './randomCluster.ts';

const seedCount = 10;
const stepCount = 60;
const brokerCounts = [1, 3, 3, 4, 5];

function describeGroup({ test, coordinator }: RandomCluster): GroupDetail | undefined {
  const [group] = new ClusterInspector(test.cluster).listGroups();
  if (group === undefined) return undefined;
  const members = group.members.map(({ memberId, assignment }) =>
    createMember(memberId, assignment.map(({ partition }) => partition).sort()),
  );
  return createGroup({ type: 'consumer', state: group.state, coordinator, members });
}

async function readPicture(
  { test, metadata }: RandomCluster,
  group: GroupDetail | undefined,
): Promise<TopicPicture> {
  const registrations = metadata.topicsByName.get('orders')?.partitions ?? [];
  return buildTopicPicture({
    ...defaultInput,
    replicas: new ClusterInspector(test.cluster).readReplicas('orders', partitionIds),
    runningBrokers: new Set(test.running.map(({ nodeId }) => nodeId)),
    reassignments: registrations.map(({ addingReplicas: to, removingReplicas: from }, partition) => ({
      topic: 'orders',
      partition,
      to,
      from,
    })),
    growingPartitions: new Set(partitionIds),
    group: group === undefined ? null : await watchGroup(group),
  });
}

function checkOffsets(cluster: RandomCluster, { partition, replicas }: PicturePartition): void {
  const leader = replicas.find(({ role }) => role === 'leader');
  for (const { broker, endOffset, behind } of replicas) {
    assert.equal(
      endOffset,
      cluster.countEndOffset(broker, partition),
      `the end of P${partition} on ${broker}`,
    );
    if (endOffset === null || leader === undefined || leader.endOffset === null) assert.equal(behind, null);
    else assert.equal(behind, leader.endOffset - endOffset);
  }
}

/** Publishes to every replica, which is also the traffic of the history. */
function checkRoles(cluster: RandomCluster, { partition, replicas, isGrowing }: PicturePartition): void {
  const elected = cluster.metadata.topicsByName.get('orders')?.partitions[partition] ?? assert.fail();
  const running = elected.replicas.filter((id) => cluster.test.cluster.broker(id) !== undefined);
  const accepting = running.filter((id) => cluster.publish(id, partition));
  const following = running.filter((id) => id !== elected.leader && !accepting.includes(id));
  const outside = following.filter((id) => !elected.isr.includes(id));
  const expected = {
    offline: elected.replicas.filter((id) => !running.includes(id)),
    leader: running.filter((id) => id === elected.leader),
    oldLeader: accepting.filter((id) => id !== elected.leader),
    follower: following.filter((id) => elected.isr.includes(id)),
    adding: outside.filter((id) => elected.addingReplicas.includes(id)),
    outOfSync: outside.filter((id) => !elected.addingReplicas.includes(id)),
  };
  for (const [role, brokers] of Object.entries(expected)) {
    const shown = replicas.filter((replica) => replica.role === role).map(({ broker }) => broker);
    assert.deepEqual({ partition, [role]: shown }, { partition, [role]: brokers });
  }
  assert.equal(isGrowing, expected.leader.length === 1, 'an arrow requires a running leader');
}

function checkGroup({ members }: GroupDetail, { group, partitions }: TopicPicture): void {
  if (partitions.length === 0) return;
  assert.deepEqual(
    new Map(group?.consumers.map(({ name, partitions }) => [name, partitions])),
    new Map(members.map(({ clientId, assignment }) => [clientId, assignment[0]?.partitions ?? []])),
  );
  assert.deepEqual(
    partitions.map(({ lag }) => lag),
    [1, 2, 4],
    'the lag does not depend on the replicas',
  );
}

/** Returns the states that the histories must reach, so that the test cannot pass without them. */
function detectStates(
  cluster: RandomCluster,
  { partitions, group }: TopicPicture,
  before: readonly PicturePartition[],
) {
  const replicas = partitions.flatMap(({ partition, replicas }) =>
    replicas.map((replica) => ({
      ...replica,
      previous: before[partition]?.replicas.find(({ broker }) => broker === replica.broker),
    })),
  );
  const {
    running,
    cluster: { nodeIds },
  } = cluster.test;
  return {
    allDown: running.length === 0,
    noQuorum: running.length > 0 && running.length <= nodeIds.length / 2,
    offlineWithMessages: replicas.some(({ role, endOffset }) => role === 'offline' && Number(endOffset) > 0),
    unknownOffset: replicas.some(({ endOffset }) => endOffset === null),
    followerBehind: replicas.some(({ role, behind }) => role === 'follower' && Number(behind) > 0),
    outOfSync: replicas.some(({ role }) => role === 'outOfSync'),
    adding: replicas.some(({ role }) => role === 'adding'),
    oldLeaderAhead: replicas.some(({ role, behind }) => role === 'oldLeader' && Number(behind) < 0),
    truncated: replicas.some(
      ({ endOffset, previous }) =>
        previous?.role === 'oldLeader' &&
        Number(endOffset) > 0 &&
        Number(endOffset) < Number(previous.endOffset),
    ),
    deletedLogRemains: replicas.some(
      ({ role, endOffset, previous }) =>
        role === 'offline' && endOffset === null && Number(previous?.endOffset) > 0,
    ),
    rebalancing: group?.state === 'rebalancing',
    idleConsumer: group?.state === 'stable' && group.idleCount > 0,
  };
}

async function checkPicture(cluster: RandomCluster): Promise<TopicPicture> {
  const group = describeGroup(cluster);
  const picture = await readPicture(cluster, group);
  assert.equal(
    picture.partitions.length,
    cluster.metadata.topicsByName.get('orders')?.partitions.length ?? 0,
  );
  if (group !== undefined) checkGroup(group, picture);
  for (const partition of picture.partitions) checkOffsets(cluster, partition);
  for (const partition of picture.partitions) checkRoles(cluster, partition);
  return picture;
}

describe('the picture of a topic in random histories', () => {
  it('agrees with the logs of the brokers, in memory and on disk', async () => {
    const reached = new Map<string, boolean>();
    for (let seed = 1; seed <= seedCount; seed++) {
      const cluster = new RandomCluster(seed, brokerCounts[seed % brokerCounts.length] ?? 3, seed % 2 === 0);
      let before: readonly PicturePartition[] = [];
      for (let step = 1; step <= stepCount; step++) {
        const action = cluster.step();
        const picture = await checkPicture(cluster).catch((cause) => {
          throw new Error(`seed ${seed}, step ${step} (${action})`, { cause });
        });
        for (const [state, isReached] of Object.entries(detectStates(cluster, picture, before)))
          reached.set(state, isReached || reached.get(state) === true);
        before = picture.partitions;
      }
    }
    assert.deepEqual(
      [...reached.keys()].filter((state) => !reached.get(state)),
      [],
    );
  });
});
