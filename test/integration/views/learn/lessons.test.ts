/**
 * Compares the results of all lessons with a real cluster. A result stays on the screen, so a statement about
 * the present must still be true ten seconds later. Lessons mostly wait, so the courses run in parallel.
 */
import assert from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';
import { sum } from '../../../../src/base/collections/sum.ts';
import { startPracticeConsumer } from '../../../../src/client/consume/practiceConsumer.ts';
import { deletePracticeTopics } from '../../../../src/services/admin/topicDeletion.ts';
import { learnGroup, learnTopic } from '../../../../src/views/learn/lesson.ts';
import { ordersWithKeys, publishOrders } from '../../../../src/views/learn/orders.ts';
import { Learner } from './learner.ts';

type Part = (learner: Learner) => Promise<unknown>;

/** Two rounds of the return to the preferred leaders. */
const laterMs = 10_000;
const defaultRate = 50;

const courses: Record<string, readonly Part[]> = {
  'reports true results in lessons 1, 2, 9 and 10': [partitions, keys, zookeeper, names],
  'reports true results in lesson 3, and leaves no lag or speed behind': [
    lag,
    leaveLag,
    openSharing,
    ownConsumer,
  ],
  'shows one, three and five consumers in lesson 4, also after a kill': [leaveKilledConsumer, sharing],
  'reports true results in lessons 5 and 8': [resuming, controller],
  'reports true results in lesson 6, directly after lesson 8': [electController, leader],
  'reports true results in lesson 7, directly after lesson 8': [electController, coordinator],
  'opens lessons while the brokers of lesson 8 are down or starting': [
    openDuringOutage,
    openSharing,
    leaderAfterOutage,
  ],
  "does not evict the user's application or move its offsets": [
    (learner) => openWithMembers(learner, ['order-service']),
  ],
  'does not reset a group that has both the application and a practice consumer': [
    (learner) => openWithMembers(learner, ['order-service', 'practice-1']),
  ],
};

describe('the lessons on a real cluster', function () {
  this.timeout(300_000);
  const runs = new Map<string, Promise<void>>();

  before(() => {
    for (const [title, parts] of Object.entries(courses)) runs.set(title, runCourse(parts));
    // Each test reports the failure of its own course.
    void Promise.allSettled(runs.values());
  });

  after(() => Promise.allSettled(runs.values()));

  for (const title of Object.keys(courses)) it(title, () => runs.get(title));
});

async function runCourse(parts: readonly Part[]): Promise<void> {
  const learner = await Learner.start();
  try {
    for (const part of parts) await part(learner);
  } finally {
    await learner.stop();
  }
}

async function assertStays<Value>(read: () => Promise<Value>, expected: Value): Promise<void> {
  assert.deepEqual(await read(), expected);
  await delay(laterMs);
  assert.deepEqual(await read(), expected);
}

function listRates({ practice }: Learner): readonly number[] {
  return practice.view.consumers.map(({ messagesPerSecond }) => messagesPerSecond);
}

async function readLag(learner: Learner): Promise<number> {
  const ends = await learner.readEndOffsets();
  const group = await learner.readGroup();
  return sum(ends) - sum(group.partitions.map(({ committed }) => committed ?? 0));
}

/** Returns the partitions of each member by its name. */
async function readAssignment(learner: Learner): Promise<ReadonlyMap<string, readonly number[]>> {
  const { members } = await learner.readGroup();
  return new Map(members.map(({ clientId, assignment }) => [clientId, assignment[0]?.partitions ?? []]));
}

async function readShares(learner: Learner): Promise<readonly number[]> {
  return [...(await readAssignment(learner)).values()].map(({ length }) => length).toSorted();
}

async function partitions(learner: Learner): Promise<void> {
  await learner.open('partitions');
  await learner.press(/Create topic/);
  await learner.result(1, /Each of its 3 partitions has one broker/);
  await learner.press(/Publish 12/);
  const counts = await learner.result(2, /(\d+) in partition 0, (\d+) in partition 1, (\d+) in partition 2/);
  await learner.press(/Show messages/);
  await learner.result(3, /starting at 0/);
  await assertStays(() => learner.readEndOffsets(), counts);
}

async function keys(learner: Learner): Promise<void> {
  await learner.open('keys');
  const ends = await learner.readEndOffsets();
  await learner.press(/Publish 3/);
  const [same = -1, first] = await learner.result(
    1,
    /partition (\d), in this order: offsets (\d+), \d+, \d+\./,
  );
  assert.equal(first, ends[same]);
  await learner.press(/Publish 1/);
  const [other] = await learner.result(2, /partition (\d)/);
  await publishOrders(learner.service, ordersWithKeys(['민수']));
  const [own] = await learner.result(3, /민수 always belongs to partition (\d)/);
  const targets = [same, same, same, other, own];
  const expected = ends.map(
    (end, partition) => end + targets.filter((target) => target === partition).length,
  );
  await assertStays(() => learner.readEndOffsets(), expected);
}

async function lag(learner: Learner): Promise<void> {
  await learner.open('lag');
  await learner.press(/Start traffic/);
  const [arrived = 0] = await learner.result(1, /(\d+) messages arrived in \d+ s/);
  const waiting = sum(await learner.readEndOffsets());
  assert.ok(arrived <= waiting);
  await learner.press(/Start a slow consumer/);
  assert.deepEqual(listRates(learner), [10]);
  const [from = 0, to = 0] = await learner.result(2, /The lag grew from (\d+) to (\d+)/);
  const published = sum(await learner.readEndOffsets()) - waiting;
  assert.ok(to - from <= published, `The lag grew by ${to - from}, with ${published} new messages.`);
  learner.practice.setRate(null, 200);
  await learner.result(3, /caught up/);
  await delay(laterMs);
  await learner.waitFor('a small lag', async () => (await readLag(learner)) < from);
}

async function leaveLag(learner: Learner): Promise<void> {
  learner.practice.setRate(null, 1);
  await learner.waitFor('a lag', async () => (await readLag(learner)) > 50);
}

async function leaveKilledConsumer(learner: Learner): Promise<void> {
  await learner.open('resuming');
  await learner.waitFor('a member', async () => (await learner.readGroup()).state === 'Stable');
  await learner.practice.kill('practice-1');
  await learner.waitFor('a lag', async () => (await readLag(learner)) > 0);
}

async function openSharing(learner: Learner): Promise<void> {
  await learner.open('sharing');
  assert.deepEqual([await readLag(learner), await readShares(learner), listRates(learner)], [0, [], []]);
  await learner.press(/Run 1 consumer/);
  assert.deepEqual(listRates(learner), [20]);
}

async function ownConsumer(learner: Learner): Promise<void> {
  const starter = { profile: learner.service.profile, start: startPracticeConsumer };
  await learner.practice.set(starter, { group: 'own', topic: learnTopic }, 1);
  assert.deepEqual(listRates(learner), [defaultRate]);
  await learner.open('resuming');
  assert.deepEqual(listRates(learner), [defaultRate]);
}

/** Opens a lesson while the group has lag, and members that this window has not started. */
async function openWithMembers(learner: Learner, clientIds: readonly string[]): Promise<void> {
  const { service, controller } = learner;
  const orders = ordersWithKeys([...'abcdefgh']);
  await learner.open('keys');
  await publishOrders(service, orders);
  // This lesson commits the end offsets, because the group has no member yet.
  await learner.open('sharing');
  await controller.close();
  await publishOrders(service, orders);

  const readState = async () => {
    const { members, partitions } = await learner.readGroup();
    return {
      memberIds: members.map(({ memberId }) => memberId).toSorted(),
      offsets: new Map(partitions.map(({ partition, committed }) => [partition, committed])),
    };
  };
  // At this rate, the members do not move the offsets themselves.
  const options = {
    profile: service.profile,
    groupId: learnGroup,
    topics: [learnTopic],
    messagesPerSecond: 0,
  };
  const consumers = clientIds.map((clientId) => startPracticeConsumer({ ...options, clientId }));
  try {
    await learner.waitFor('all members', async () => {
      const { state, members } = await learner.readGroup();
      return state === 'Stable' && members.length === clientIds.length;
    });
    assert.equal(await readLag(learner), orders.length);
    const before = await readState();
    await learner.open('sharing');
    assert.deepEqual(await readState(), before);
  } finally {
    await Promise.all(consumers.map((consumer) => consumer.close()));
  }
}

async function sharing(learner: Learner): Promise<void> {
  await openSharing(learner);
  const [reached = 0] = await learner.result(1, /fell behind. The lag reached (\d+)/);
  assert.ok(reached >= 100);
  assert.deepEqual(await readShares(learner), [3]);
  await learner.press(/Run 3 consumers/);
  const [from = 0, to = 0] = await learner.result(2, /The lag fell from (\d+) to (\d+)/);
  assert.ok(from >= reached && to <= 40);
  assert.deepEqual(listRates(learner), [20, 20, 20]);
  assert.deepEqual(await readShares(learner), [1, 1, 1]);
  await learner.press(/Run 5 consumers/);
  await learner.result(3, /2 of 5 consumers stayed idle/);
  assert.deepEqual(await readShares(learner), [0, 0, 1, 1, 1]);
  await learner.press(/Kill practice/);
  const [owner, partition = -1] = await learner.result(4, /practice-(\d) got partition (\d)/);
  await assertStays(async () => (await readAssignment(learner)).get(`practice-${owner}`), [partition]);
  await learner.controller.close();
  assert.deepEqual(new Set(listRates(learner)), new Set([defaultRate]));
}

async function resuming(learner: Learner): Promise<void> {
  await learner.open('resuming');
  await learner.press(/Stop all consumers/);
  const [partition, offset] = await learner.result(1, /in partition (\d) was (\d+)/);
  assert.notEqual(offset, 0);
  const readCommitted = async () =>
    (await learner.readGroup()).partitions.find((entry) => entry.partition === partition)?.committed;
  await assertStays(readCommitted, offset);
  await learner.press(/Run 1 consumer/);
  assert.deepEqual(await learner.result(2, /at offset (\d+) of partition (\d)/), [offset, partition]);
  await learner.press(/Kill practice/);
  await learner.press(/Run 1 consumer/);
  await learner.result(3, /read twice/);
}

async function leader(learner: Learner): Promise<void> {
  const readLeader = async () => (await learner.readPartitions())[0]?.leader;
  await learner.open('leader');
  await learner.waitForPreferredLeaders();
  const [killed] = await learner.press(/Kill broker (\d)/);
  const [next] = await learner.result(1, /Broker (\d) became the leader/);
  await learner.waitFor('the metadata', async () => (await readLeader()) === next);
  const published = sum(await learner.readEndOffsets());
  await assertStays(readLeader, next);
  await learner.waitFor('traffic', async () => sum(await learner.readEndOffsets()) > published);
  assert.equal(learner.controller.run?.done.length, 1, "The traffic is not the learner's message.");
  await learner.press(/Publish 1 message/);
  await learner.result(2, /2 of 3 replicas were in sync/);
  await learner.press(/Start broker/);
  assert.deepEqual(await learner.result(3, /Broker (\d) copied .* the leader again/), [killed]);
  await assertStays(readLeader, killed);
}

async function coordinator(learner: Learner): Promise<void> {
  const readCoordinator = async () => (await learner.readGroup()).coordinator;
  await learner.open('coordinator');
  // A consumer sends LeaveGroup only once, so the request is lost if the coordinator moves at that time.
  await learner.waitForPreferredLeaders();
  await learner.press(/Run 3 consumers/);
  await learner.press(/Stop 1 consumer/);
  assert.deepEqual(await learner.result(1, /broker (\d) started a rebalance/), [await readCoordinator()]);
  await learner.waitFor('two members', async () => String(await readShares(learner)) === '1,2');
  const [killed] = await learner.press(/Kill broker (\d)/);
  const [next] = await learner.result(2, /Broker (\d) took over/);
  await assertStays(readCoordinator, next);
  await learner.press(/Start broker/);
  assert.deepEqual(await learner.result(3, /Broker (\d) became the coordinator again/), [killed]);
  await assertStays(readCoordinator, killed);
}

async function loseMajority(learner: Learner): Promise<void> {
  await learner.open('controller');
  const killed = await learner.press(/Kill broker (\d)/);
  assert.notDeepEqual(await learner.result(1, /Broker (\d) was elected/), killed);
  await learner.press(/Kill broker/);
  await learner.result(2, /1 of 3 is not a majority/);
}

async function electController(learner: Learner): Promise<number | undefined> {
  await loseMajority(learner);
  await learner.press(/Start all brokers/);
  const [elected] = await learner.result(3, /The majority elected broker (\d)/);
  return elected;
}

async function controller(learner: Learner): Promise<void> {
  const elected = await electController(learner);
  await assertStays(async () => (await learner.service.metadata()).controllerId, elected);
}

async function openDuringOutage(learner: Learner): Promise<void> {
  await loseMajority(learner);
  await learner.open('sharing');
  await learner.controller.close();
  await learner.controller.press('notice');
  await learner.controller.press('notice');
}

async function leaderAfterOutage(learner: Learner): Promise<void> {
  await learner.waitForPreferredLeaders();
  await loseMajority(learner);
  await learner.open('leader');
  const { controller } = learner;
  await learner.waitFor('all brokers', async () => {
    await controller.press('undo');
    return controller.snapshot?.nodes.every(({ state }) => state === 'running') === true;
  });
  await learner.waitForPreferredLeaders();
  assert.deepEqual(controller.snapshot?.written, []);
  await learner.waitFor("the learner's messages in each partition", async () => {
    await publishOrders(learner.service, ordersWithKeys([...'abcdefgh']));
    return new Set(controller.snapshot?.written.map(({ partition }) => partition)).size === 3;
  });
}

async function zookeeper(learner: Learner): Promise<void> {
  await learner.open('zookeeper');
  learner.shown.comparedPartitions = 1_000;
  await learner.result(1, /compares this cluster/);
  await learner.press(/Kill broker/);
  await learner.result(2, /it would read [1-9]\d* entries/);
  learner.shown.comparedPartitions = 100_000;
  await learner.press(/Start broker/);
  await learner.result(4, /All brokers are running/);
  await delay(laterMs);
  await learner.waitFor('three brokers', async () => (await learner.service.metadata()).brokers.length === 3);
}

async function names(learner: Learner): Promise<void> {
  const { service } = learner;
  const goodName = 'shop.payment.event.created.v1';
  await learner.open('names');
  await service.createTopic({ name: 'payments', partitions: 1, replicationFactor: 1 });
  await learner.result(1, /accepts this name/);
  await service.createTopic({ name: goodName, partitions: 1, replicationFactor: 1 });
  await learner.result(2, /who owns the topic/);
  assert.equal(learner.controller.run?.done[1]?.parts.map(({ label }) => label).join('.'), goodName);
  await deletePracticeTopics(service, ['payments']);
  await learner.result(3, /cannot rename/);
  await delay(laterMs);
  const existing = (await service.metadata()).topics.map(({ name }) => name);
  assert.deepEqual(
    existing.filter((name) => name.includes('payment')),
    [goodName],
  );
}
