/**
 * Compares the history of every message with the records of real consumers, after each step of a seeded
 * sequence. `EDDY_SEED` selects other sequences.
 */
import assert from 'node:assert/strict';
import kafkajs, { type Producer } from 'kafkajs';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { HistoryReader } from '../../../../src/client/history/historyReader.ts';
import type { DeliveryState } from '../../../../src/cluster/diagnosis/history/messageHistory.ts';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { startInProcessCluster } from '../../../bench/startInProcessCluster.ts';
import { type CleanUp, cleanUp, eventually } from '../../../conformance/support.ts';
import { seededRandom } from '../../../simulation/seededRandom.ts';
import { partitions, type RecordedMessage, RecordingGroup, sessionTimeoutMs } from './recordingGroup.ts';

/** The name of the topic and of the group. */
const topic = 'orders';
const publisher = 'shop';
const firstSeed = Number(process.env.EDDY_SEED ?? 1);

interface Run {
  readonly server: KafkaServer;
  readonly reader: HistoryReader;
  readonly group: RecordingGroup;
  readonly admin: ClusterClient['admin'];
  readonly producer: Producer;
  readonly transactional: Producer;
  readonly log: string[];
  /** Returns a whole number below `limit`. */
  pick(limit: number): number;
}

const steps: Readonly<Record<string, (run: Run) => Promise<void>>> = {
  async commit(run) {
    const { partition, offset } = await publishAndSettle(run);
    await run.group.commit(partition, offset + 1);
  },
  async seek(run) {
    run.group.cause = 'seek';
    await publish(run, run.producer, { failures: 1 + run.pick(4) });
  },
  async rebalance(run) {
    run.group.cause = 'rebalance';
    await run.group.addMember();
    await publishAndSettle(run);
    await compare(run);
    await run.group.stopMember();
  },
  async restart(run) {
    run.group.cause = 'restart';
    await run.group.stopMember();
    await publish(run, run.producer);
    await compare(run);
    await run.group.addMember();
  },
  async kill({ group, server }) {
    group.cause = 'restart';
    await group.killMember();
    await expireSession(server);
    await group.addMember();
  },
  async freeze({ group, server }) {
    group.cause = 'sessionTimeout';
    await group.killMember(async () => {
      await expireSession(server);
      await group.addMember();
    });
  },
  async skip(run) {
    const { group, admin } = run;
    group.cause = 'restart';
    await group.stopMember();
    const { partition, offset } = await publish(run, run.producer);
    await admin.alterGroupOffsets(topic, [{ topic, partition, offset: offset + 1 }]);
    for (const message of group.messages) {
      const isPassed = message.partition === partition && message.offset <= offset;
      if (isPassed && !group.isCommitted(message)) message.isSkipped = true;
    }
    group.committed[partition] = offset + 1;
    await group.addMember();
  },
  commitTransaction: (run) => transact(run, false),
  abortTransaction: (run) => transact(run, true),
};

describe('the history of messages', () => {
  const clean = cleanUp();

  for (const seed of [firstSeed, firstSeed + 1, firstSeed + 2]) {
    it(`matches what the consumers have recorded, with seed ${seed}`, async () => {
      const run = await start(seed, clean);
      // A new user often publishes before the group exists.
      if (seed % 2 === 1) await publish(run, run.producer);
      await run.group.addMember();
      await compare(run);
      const remaining = [...Object.entries(steps), ...Object.entries(steps)];
      while (remaining.length > 0) {
        const [name, step] = remaining.splice(run.pick(remaining.length), 1)[0] ?? assert.fail();
        run.log.push(name);
        // The first step can meet an empty topic.
        if (run.log.length > 1) await publishAndSettle(run);
        await step(run);
        await run.group.settle();
        await compare(run);
      }
    });
  }
});

async function start(seed: number, clean: CleanUp): Promise<Run> {
  const configs = { 'group.initial.rebalance.delay.ms': '0' };
  const server = await startInProcessCluster([{ name: topic, partitions: partitions.length }], configs);
  clean.defer(() => server.close());
  const brokers = server.nodes.map(({ port }) => `127.0.0.1:${port}`);
  const client = new ClusterClient({ profile: { id: 'test', name: 'Test', bootstrapServers: brokers } });
  clean.defer(() => client.close());
  const kafka = new kafkajs.Kafka({ clientId: publisher, brokers, logLevel: kafkajs.logLevel.NOTHING });
  const [producer, transactional] = [kafka.producer(), kafka.producer({ transactionalId: publisher })];
  for (const sender of [producer, transactional]) {
    clean.defer(() => sender.disconnect());
    await sender.connect();
  }
  const group = new RecordingGroup(brokers, topic);
  clean.defer(() => group.close());
  const random = seededRandom(seed);
  const pick = (limit: number): number => Math.floor(random() * limit);
  const reader = new HistoryReader(client);
  return { server, reader, group, admin: client.admin, producer, transactional, log: [], pick };
}

async function expireSession(server: KafkaServer): Promise<void> {
  // The clock moves in steps, so that the broker first handles closed sockets and requests in flight.
  await eventually('the session timeout', () => {
    server.advance(sessionTimeoutMs / 2);
    return server.monitor.groups.readProgress(topic)[0]?.partitions.find(({ isOwned }) => !isOwned);
  });
}

/** Sends one batch, and returns one of its messages. Only that message has the failures. */
async function publish(
  { group, pick }: Run,
  sender: Pick<Producer, 'send'>,
  { failures = 0, isAborted = false } = {},
): Promise<RecordedMessage> {
  const partition = pick(partitions.length);
  const batch = Array.from(
    { length: 1 + pick(4) },
    (): RecordedMessage => ({ partition, isAborted, offset: -1, failures: 0, calls: [] }),
  );
  const chosen = batch[pick(batch.length)] ?? assert.fail();
  chosen.failures = failures;
  const messages = batch.map((_, index) => ({ partition, value: String(group.messages.length + index) }));
  group.messages.push(...batch);
  const [result] = await sender.send({ topic, messages });
  for (const [index, message] of batch.entries()) message.offset = Number(result?.baseOffset) + index;
  return chosen;
}

async function publishAndSettle(run: Run): Promise<RecordedMessage> {
  const message = await publish(run, run.producer);
  await run.group.settle();
  return message;
}

/** Publishes messages and commits an offset in one transaction. */
async function transact(run: Run, isAborted: boolean): Promise<void> {
  const { partition, offset } = await publishAndSettle(run);
  const transaction = await run.transactional.transaction();
  const topics = [{ topic, partitions: [{ partition, offset: String(offset + 1) }] }];
  await transaction.sendOffsets({ consumerGroupId: topic, topics });
  await publish(run, transaction, { isAborted });
  await compare(run);
  if (isAborted) return await transaction.abort();
  await transaction.commit();
  run.group.committed[partition] = offset + 1;
  // The coordinator responds before the transaction's markers are written.
  await eventually('the offset of the transaction', async () => {
    const [progress] = run.server.monitor.groups.readProgress(topic);
    return progress?.partitions.find((item) => item.partition === partition && item.from === offset + 1);
  });
}

async function compare({ group, reader, log }: Run): Promise<void> {
  const { messages } = group;
  const histories = await reader.readHistories(
    messages.map(({ partition, offset }) => ({ topic, partition, offset })),
  );
  for (const [index, message] of messages.entries()) {
    const { partition, offset, calls, isAborted } = message;
    const history = histories[index] ?? assert.fail();
    const context = `${partition}:${offset} after ${log}. Calls: ${calls}. History: ${JSON.stringify(history)}`;
    const [delivery] = history.deliveries;
    assert.equal(history.publisher, publisher, context);
    if (isAborted) {
      assert.deepEqual(
        [calls.length, delivery?.count ?? 0, delivery?.isExceptional ?? false],
        [0, 0, false],
        context,
      );
      continue;
    }
    assert.equal(delivery?.state, getExpectedState(group, message), context);
    assert.equal(delivery.count, calls.length, context);
    assert.equal(delivery.repeat?.reason, calls.slice(1).at(-1), context);
  }
}

function getExpectedState(group: RecordingGroup, message: RecordedMessage): DeliveryState {
  if (message.isSkipped) return 'skipped';
  if (message.calls.length === 0) return group.isCommitted(message) ? 'skipped' : 'waiting';
  return group.isCommitted(message) ? 'committed' : 'received';
}
