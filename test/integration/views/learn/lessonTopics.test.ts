/** Tests that the lessons delete only their own data without a question. */
// @slow
import assert from 'node:assert/strict';
import { deletePracticeTopics } from '../../../../src/services/admin/topicDeletion.ts';
import { learnGroup, learnTopic } from '../../../../src/views/learn/lesson.ts';
import { Learner } from './learner.ts';

const invoices = 'billing.invoice.event.sent.v1';
const goodName = 'shop.payment.event.created.v1';

describe('deleting the topics of the lessons', () => {
  let learner: Learner;

  beforeEach(async () => {
    learner = await Learner.start();
  });
  afterEach(() => learner.stop());

  const exists = async (topic: string) =>
    (await learner.service.metadata()).topics.some(({ name }) => name === topic);
  const readQuestions = () => learner.confirmations.map(({ detail = '' }) => detail.split('\n\n')[0]);

  async function fill(topic: string, count: number): Promise<void> {
    await learner.service.produce(Array.from({ length: count }, () => ({ topic, value: Buffer.from('a') })));
  }

  async function create(name: string, count: number): Promise<void> {
    await learner.service.createTopic({ name, partitions: 1, replicationFactor: 1 });
    if (count > 0) await fill(name, count);
  }

  async function publishInFirstLesson(): Promise<void> {
    await learner.open('partitions');
    await learner.press(/Create topic/);
    await learner.press(/Publish 12/);
  }

  async function createInNamesLesson(): Promise<void> {
    await learner.open('names');
    await create('payments', 0);
    await learner.result(1, /./);
    await learner.press(/Create topic/);
    await learner.result(2, /./);
  }

  async function remove(): Promise<void> {
    await learner.controller.removeLessonData();
    assert.equal(learner.controller.failure, undefined);
  }

  it('needs no confirmation for a topic that Eddy has created and filled, and deletes the group', async () => {
    await publishInFirstLesson();
    await learner.service.admin.alterGroupOffsets(learnGroup, [
      { topic: learnTopic, partition: 0, offset: 0 },
    ]);
    await remove();
    assert.deepEqual([readQuestions(), await exists(learnTopic)], [[], false]);
    assert.deepEqual(await learner.service.groups(), []);
  });

  it("confirms the lesson topic if it has one of the user's messages", async () => {
    await publishInFirstLesson();
    await fill(learnTopic, 1);
    await remove();
    assert.deepEqual([readQuestions(), await exists(learnTopic)], [[`${learnTopic} (messages: 13)`], true]);
  });

  it('keeps the topics that an application creates during a lesson, also during its prompt', async () => {
    learner.confirms = true;
    learner.promptForTopic = async (name) => void (await create(name, 5));
    await learner.open('names');
    await learner.press(/Create topic/);
    await learner.result(1, /./);
    await create(invoices, 7);
    await learner.result(3, /./);
    assert.match(learner.controller.run?.done[2]?.task ?? '', /^Keep the topic payments/);
    await remove();
    assert.deepEqual([await exists(invoices), await exists('payments')], [true, true]);
  });

  it('selects the embedded cluster before a button creates or deletes a topic', async () => {
    learner.confirms = true;
    await learner.open('names');
    for (const [index, label] of [/Create/, /Create/, /Delete/].entries()) {
      learner.isEmbeddedSelected = false;
      await learner.press(label);
      await learner.result(index + 1, /./);
    }
    assert.deepEqual([await exists('payments'), learner.controller.topics], [false, [goodName]]);
  });

  it('keeps later topics with the same names, and the offsets of an application in the group', async () => {
    await publishInFirstLesson();
    await createInNamesLesson();
    await deletePracticeTopics(learner.service, [learnTopic, goodName]);
    for (const name of [learnTopic, goodName, invoices]) await create(name, 2);
    await learner.service.admin.alterGroupOffsets(learnGroup, [{ topic: invoices, partition: 0, offset: 1 }]);
    learner.confirms = true;
    await remove();
    assert.deepEqual(
      [await exists(learnTopic), await exists(goodName), learner.controller.topics],
      [true, true, []],
    );
    assert.equal((await learner.readGroup()).partitions[0]?.committed, 1);
  });

  it('opens a lesson on a topic that it has not created, and does not delete it', async () => {
    await learner.service.createTopic({ name: learnTopic, partitions: 3, replicationFactor: 3 });
    await fill(learnTopic, 12);
    await learner.open('keys');
    assert.deepEqual([readQuestions(), learner.controller.topics], [[], []]);
    await remove();
    assert.deepEqual([readQuestions(), await exists(learnTopic)], [[], true]);
  });

  it("confirms before it replaces the user's topic that has too few partitions", async () => {
    await create(learnTopic, 3);
    await learner.open('partitions');
    await learner.waitFor('the offer', () => learner.controller.run?.status.kind === 'offTrack');
    await learner.controller.press('undo');
    assert.deepEqual(
      [readQuestions(), await learner.readEndOffsets()],
      [[`${learnTopic} (messages: 3)`], [3]],
    );
    learner.confirms = true;
    await learner.controller.press('undo');
    assert.equal((await learner.readPartitions()).length, 3);
  });
});
