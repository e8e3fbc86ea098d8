/** Tests that the used scene has the groups, offsets and times that its documentation lists. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type Admin, AssignerProtocol } from 'kafkajs';
import { eventually } from '../conformance/support.ts';
import { SceneClients } from './sceneClients.ts';
import { shop } from './shopScene.ts';
import { TestBed } from './testBed.ts';
import { used } from './usedScene/names.ts';
import { recordPast } from './usedScene/recordPast.ts';
import { UsedScene } from './usedScene/usedScene.ts';

const topics = [used.accounts, used.refunds, used.shipments];

function sumOffsets(partitions: readonly { readonly offset: string }[]): number {
  return partitions.reduce((sum, { offset }) => sum + Number(offset), 0);
}

describe('the used scene', () => {
  const scene = new UsedScene();
  let clients: SceneClients;
  let admin: Admin;
  after(() => Promise.all([scene.stop(), clients?.disconnect()]));
  const bed = new TestBed();

  before('start the cluster', async () => {
    const past = await recordPast(join(bed.folder, 'past'));
    const { brokers } = await bed.startCluster('--data-dir', past.dataDirectory);
    await scene.start(brokers);
    clients = new SceneClients(brokers);
    admin = clients.createAdmin('test');
  });

  async function readCommitted(groupId: string, topic: string): Promise<number> {
    const offsets = await admin.fetchOffsets({ groupId, topics: [topic] });
    return sumOffsets(offsets.flatMap(({ partitions }) => partitions));
  }

  async function readLag(groupId: string, topic: string): Promise<number> {
    return sumOffsets(await admin.fetchTopicOffsets(topic)) - (await readCommitted(groupId, topic));
  }

  /** Reads one topic at a time, because concurrent calls of a KafkaJS admin overwrite each other's metadata. */
  async function readLags(groupId: string): Promise<number[]> {
    const lags: number[] = [];
    for (const topic of topics) lags.push(await readLag(groupId, topic));
    return lags;
  }

  async function readRanges(topic: string): Promise<number[][]> {
    return (await admin.fetchTopicOffsets(topic)).map(({ low, high }) => [Number(low), Number(high)]);
  }

  /** Returns the assigned topics of each member. */
  async function readMembers(groupId: string): Promise<string[][]> {
    const { groups } = await admin.describeGroups([groupId]);
    return groups
      .flatMap(({ members }) => members)
      .map(({ memberAssignment }) => AssignerProtocol.MemberAssignment.decode(memberAssignment))
      .map((decoded) => Object.keys(decoded?.assignment ?? {}).sort())
      .sort();
  }

  it('has a group with one consumer for three topics', async () => {
    const groupId = used.singleConsumerGroup;
    assert.deepEqual(await readMembers(groupId), [topics]);
    assert.deepEqual(await readLags(groupId), [0, 0, 937]);
  });

  it('has a group with one consumer for each topic', async () => {
    const groupId = used.consumerPerTopicGroup;
    assert.deepEqual(await readMembers(groupId), [[used.accounts], [used.refunds], [used.shipments]]);
    assert.deepEqual(await readLags(groupId), [0, 12, 937]);
  });

  it('has 70 stopped groups with a lag, of which 60 are temporary', async () => {
    const { groups } = await admin.listGroups();
    const temporaryGroups = groups.filter(({ groupId }) => groupId.startsWith(used.temporaryGroupPrefix));
    assert.equal(temporaryGroups.length, 60);
    for (const groupId of [...temporaryGroups.map((group) => group.groupId), ...used.handNamedGroups]) {
      assert.deepEqual(await readMembers(groupId), []);
      assert.equal(await readLag(groupId, shop.orders), 5);
    }
  });

  it('has a group that stopped three days ago, on 24 partitions', async () => {
    assert.deepEqual(await readMembers(used.oldGroup), []);
    assert.equal((await readRanges(used.wideTopic)).length, 24);
    assert.equal(await readLag(used.oldGroup, used.wideTopic), 48);
    let writtenAt: number | undefined;
    await clients.startConsumer({ groupId: 'test' }, ['__consumer_offsets'], async ({ message }) => {
      if (message.key?.includes(used.oldGroup)) writtenAt = Number(message.timestamp);
    });
    const ageMs = Date.now() - (await eventually("the coordinator's records", () => writtenAt));
    assert.equal(Math.round(ageMs / 3_600_000), 72);
  });

  it('has a topic whose messages have expired', async () => {
    assert.deepEqual(await readRanges(used.expiredTopic), [[20, 20]]);
  });

  it('has a topic that was purged past a commit', async () => {
    assert.deepEqual(await readRanges(used.purgedTopic), [[10, 13]]);
    assert.equal(await readCommitted(used.purgedGroup, used.purgedTopic), 6);
  });
});
