/** The shop after days of use. `docs/internals/testing.md` lists its groups and their lags. */
import { randomUUID } from 'node:crypto';
import { type Admin, AssignerProtocol, type Consumer, type PartitionAssigner, type Producer } from 'kafkajs';
import { SceneClients, waitForCommits } from '../sceneClients.ts';
import { createOrder, deadLetterCount, orderCount, ShopScene, shop } from '../shopScene.ts';
import { createMessages } from './createMessages.ts';
import { used } from './names.ts';

const partitions = [0, 1, 2];
const maxParallelGroups = 20;

/**
 * Fills any cluster. The old group, the wide topic and the expired messages exist only if the cluster has
 * started from the data of `recordPast`. No offset changes after `start` has resolved.
 */
export class UsedScene {
  readonly #shop = new ShopScene();
  #clients = new SceneClients([]);

  async start(brokers: readonly string[], { temporaryGroupCount = 60 } = {}): Promise<void> {
    this.#clients = new SceneClients(brokers);
    await this.#shop.start(brokers);
    const admin = this.#clients.createAdmin('storefront');
    const producer = await this.#clients.startProducer('storefront');
    await this.#purgePastCommit(admin, producer);
    await this.#addStoppedGroups(admin, producer, temporaryGroupCount);
    await this.#startGroupsWithBacklog(admin, producer);
  }

  async stop(): Promise<void> {
    await Promise.all([this.#shop.stop(), this.#clients.disconnect()]);
  }

  async #purgePastCommit(admin: Admin, producer: Producer): Promise<void> {
    const topic = used.purgedTopic;
    await admin.createTopics({ topics: [{ topic, numPartitions: 1 }] });
    await producer.send({ topic, messages: createMessages(6, 1) });
    await this.#clients.consumeAndLeave(admin, used.purgedGroup, topic, 6);
    await producer.send({ topic, messages: createMessages(4, 1) });
    await admin.deleteTopicRecords({ topic, partitions: await admin.fetchTopicOffsets(topic) });
    await producer.send({ topic, messages: createMessages(3, 1) });
  }

  async #addStoppedGroups(admin: Admin, producer: Producer, temporaryCount: number): Promise<void> {
    const temporaryGroups = Array.from(
      { length: temporaryCount },
      () => used.temporaryGroupPrefix + randomUUID(),
    );
    const remaining = [...used.handNamedGroups, ...temporaryGroups];
    const addGroup = (groupId: string): Promise<void> =>
      this.#clients.consumeAndLeave(admin, groupId, shop.orders, orderCount);
    while (remaining.length > 0) await Promise.all(remaining.splice(0, maxParallelGroups).map(addGroup));
    // None of these orders becomes a dead letter.
    const messages = [1, 2, 3, 4, 5].map((index) => createOrder(orderCount + index));
    await producer.send({ topic: shop.orders, messages });
    const total = orderCount + messages.length;
    for (const groupId of ['billing', 'mailer']) await waitForCommits(admin, groupId, total);
    for (const groupId of ['shipping', 'loyalty', 'coupons', 'analytics'])
      await waitForCommits(admin, groupId, total - deadLetterCount);
  }

  async #startGroupsWithBacklog(admin: Admin, producer: Producer): Promise<void> {
    const topics = [used.accounts, used.refunds, used.shipments];
    await admin.createTopics({
      topics: topics.map((topic) => ({ topic, numPartitions: partitions.length })),
    });
    let publishedCount = 0;
    const publish = async (topic: string, count: number): Promise<void> => {
      await producer.send({ topic, messages: createMessages(count, partitions.length) });
      publishedCount += count;
    };
    const [singleConsumer, , refunds, shipments] = await Promise.all([
      this.#clients.startConsumer({ groupId: used.singleConsumerGroup }, topics),
      this.#startListener(used.accounts, 1),
      this.#startListener(used.refunds, 2),
      this.#startListener(used.shipments, 3),
    ]);
    for (const topic of topics) await publish(topic, 9);
    await waitForCommits(admin, used.consumerPerTopicGroup, publishedCount);
    refunds.pause([{ topic: used.refunds }]);
    await publish(used.refunds, 12);
    await waitForCommits(admin, used.singleConsumerGroup, publishedCount);
    for (const consumer of [singleConsumer, shipments]) consumer.pause([{ topic: used.shipments }]);
    await publish(used.shipments, 937);
  }

  #startListener(topic: string, number: number): Promise<Consumer> {
    const groupId = used.consumerPerTopicGroup;
    const clientId = `consumer-${groupId}-${number}`;
    return this.#clients.startConsumer({ groupId, clientId, partitionAssigners: [assignBySubscription] }, [
      topic,
    ]);
  }
}

/** Assigns each member all partitions of its topics. The assignor of KafkaJS uses only the leader's topics. */
function assignBySubscription(): ReturnType<PartitionAssigner> {
  const { MemberAssignment, MemberMetadata } = AssignerProtocol;
  const name = 'range';
  const header = { version: 0, userData: Buffer.alloc(0) };
  return {
    name,
    version: header.version,
    protocol: ({ topics }) => ({ name, metadata: MemberMetadata.encode({ ...header, topics }) }),
    assign: async ({ members }) =>
      members.map(({ memberId, memberMetadata }) => {
        const topics = MemberMetadata.decode(memberMetadata)?.topics ?? [];
        const assignment = Object.fromEntries(topics.map((topic) => [topic, partitions]));
        return { memberId, memberAssignment: MemberAssignment.encode({ ...header, assignment }) };
      }),
  };
}
