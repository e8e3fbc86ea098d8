/**
 * Compares `waiting` with what librdkafka receives with `read_committed`, over random transactions,
 * compaction and deleted records. KafkaJS only writes, because it delivers some aborted messages of
 * overlapping transactions.
 */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import * as fc from 'fast-check';
import kafkajs from 'kafkajs';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { ProgressReader } from '../../../src/client/diagnosis/progressReader.ts';
import type { KafkaServer } from '../../../src/cluster/server/server.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';
import { eventually, unique } from '../../conformance/support.ts';
import { asOtherKafka } from '../../integration/client/asOtherKafka.ts';

const anyKeys = fc.array(fc.constantFrom<string>('a', 'b', 'c', 'd', 'e'), { minLength: 1, maxLength: 4 });
const anyWriter = fc.constantFrom(0, 1);
const anyStep = fc.oneof(
  { weight: 2, arbitrary: fc.record({ type: fc.constant('send' as const), keys: anyKeys }) },
  {
    weight: 4,
    arbitrary: fc.record({ type: fc.constant('write' as const), writer: anyWriter, keys: anyKeys }),
  },
  { weight: 3, arbitrary: fc.record({ type: fc.constantFrom('commit', 'abort'), writer: anyWriter }) },
  { weight: 2, arbitrary: fc.record({ type: fc.constant('compact' as const) }) },
  {
    weight: 1,
    arbitrary: fc.record({ type: fc.constant('delete' as const), count: fc.integer({ min: 1, max: 3 }) }),
  },
);
type Step = typeof anyStep extends fc.Arbitrary<infer Value> ? Value : never;

describe('the messages that wait for a group', function () {
  this.timeout(180_000);
  let server: KafkaServer;
  let client: ClusterClient;
  let plain: kafkajs.Producer;
  let writers: readonly kafkajs.Producer[];
  const transactions = new Map<number, kafkajs.Transaction>();

  before(async () => {
    const defaults = { autoCreateTopics: false, defaultPartitions: 1, defaultReplicationFactor: 1 };
    const options = { ...defaults, ports: [0], memoryLimitMebibytes: 64, topics: [] };
    server = await startCluster(options, { onFailure: assert.ifError, log() {}, memoryChanged() {} });
    const brokers = [`127.0.0.1:${server.nodes[0]?.port}`];
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: brokers } });
    const kafka = new kafkajs.Kafka({
      brokers,
      logLevel: kafkajs.logLevel.NOTHING,
      retry: { initialRetryTime: 20, retries: 10 },
    });
    const createPartitioner = kafkajs.Partitioners.DefaultPartitioner;
    plain = kafka.producer({ createPartitioner });
    writers = ['first', 'second'].map((transactionalId) =>
      kafka.producer({ createPartitioner, transactionalId, idempotent: true, transactionTimeout: 900_000 }),
    );
    for (const producer of [plain, ...writers]) await producer.connect();
  });

  after(async () => {
    for (const producer of [plain, ...writers]) await producer.disconnect();
    await client.close();
    await server.close();
  });

  async function readRange(topic: string) {
    const [range] = await client.offsets([topic], { isolation: 'read_committed' });
    return range ?? assert.fail(`${topic} has no offsets`);
  }

  async function apply(topic: string, step: Step): Promise<void> {
    const messages = 'keys' in step ? step.keys.map((key) => ({ key, value: key })) : [];
    if (step.type === 'send') await plain.send({ topic, messages });
    else if (step.type === 'compact') server.advance('2s');
    else if (step.type === 'delete') {
      const { low, high } = await readRange(topic);
      await client.admin.deleteRecords([{ topic, partition: 0, offset: Math.min(high, low + step.count) }]);
    } else if (step.type === 'write') {
      const transaction = transactions.get(step.writer) ?? (await writers[step.writer]?.transaction());
      transactions.set(step.writer, transaction ?? assert.fail());
      await transaction?.send({ topic, messages });
    } else {
      await transactions.get(step.writer)?.[step.type]();
      transactions.delete(step.writer);
    }
  }

  /** Returns the offsets that a consumer receives, up to the last stable offset. */
  async function consume(topic: string): Promise<readonly number[]> {
    const settings = ['-X', 'isolation.level=read_committed', '-X', 'fetch.wait.max.ms=10'];
    const args = ['-b', `127.0.0.1:${server.nodes[0]?.port}`, '-t', topic, '-Ceq', '-f', '%o\n', ...settings];
    const { stdout } = await promisify(execFile)('kcat', args, { timeout: 30_000 });
    return stdout.split('\n').filter(Boolean).map(Number);
  }

  /** Returns the number of committed messages that compaction has removed. */
  async function check(steps: readonly Step[]): Promise<number> {
    const topic = unique('waiting');
    const configs = {
      'cleanup.policy': 'compact,delete',
      'segment.ms': '1',
      'min.cleanable.dirty.ratio': '0',
    };
    await client.createTopic({ name: topic, partitions: 1, replicationFactor: 1, configs });
    const reader = new ProgressReader(client);
    let [previousCount, compactedCount] = [0, 0];
    for (const step of steps) {
      await apply(topic, step);
      // Counting after each step extends the cluster's index piece by piece.
      const [{ count = 0 } = {}] = await reader.countMessages([await readRange(topic)]);
      if (step.type !== 'delete') compactedCount += Math.max(0, previousCount - count);
      previousCount = count;
    }
    await client.admin.alterTopicConfigs(topic, { set: { 'cleanup.policy': 'delete' } });
    // A round of the cleaner that has already started would change the log between the count and the read.
    server.advance('2s');
    await eventually('the markers of the ended transactions', async () => {
      const open = await client.admin.describeOpenTransactions(0);
      return open.length === transactions.size || undefined;
    });
    const { high } = await readRange(topic);
    const commits = Array.from({ length: high + 1 }, (_, offset) => offset);
    const groupIds = commits.map((offset) => `${topic}.${offset}`);
    await Promise.all(
      groupIds.map((id, offset) => client.admin.alterGroupOffsets(id, [{ topic, partition: 0, offset }])),
    );
    const groups = await Promise.all(groupIds.map((id) => client.describeGroup(id)));
    const onEddy = await reader.addProgress(groups);
    const otherKafka = asOtherKafka(client);
    const onOtherKafka = await Promise.all(
      groups.map((group) => new ProgressReader(otherKafka).addProgress([group])),
    );
    const received = await consume(topic);
    const hasOpenTransaction = transactions.size > 0;
    for (const writer of [0, 1] as const) await apply(topic, { type: 'abort', writer });
    await eventually('the markers of the aborted transactions', async () => {
      const open = await client.admin.describeOpenTransactions(0);
      return open.length === 0 || undefined;
    });
    // The messages behind an open transaction also wait, but the consumer receives them only now.
    const waiting = await consume(topic);
    const expected = commits.map((commit) => ({
      waiting: waiting.filter((offset) => offset >= commit).length,
      next: received.find((offset) => offset >= commit),
      isApproximate: false,
    }));
    const [eddyResults, otherResults] = [onEddy, onOtherKafka.flat()].map((result) =>
      result.map(({ progress }) => {
        const { waiting, next, isApproximate } = progress?.partitions[0] ?? {};
        return { waiting, next, isApproximate };
      }),
    );
    assert.deepEqual(eddyResults, expected);
    // On another Kafka, the count behind an open transaction is an upper bound.
    for (const [index, exact] of expected.entries()) {
      const result = otherResults?.[index];
      if (hasOpenTransaction && result?.isApproximate) {
        assert.ok((result.waiting ?? -1) >= exact.waiting);
        assert.equal(result.next, exact.next);
      } else assert.deepEqual(result, exact);
    }
    return compactedCount;
  }

  it('are those that a read_committed consumer then receives', async () => {
    let compactedCount = 0;
    const property = fc.property(fc.array(anyStep, { minLength: 12, maxLength: 24 }), async (steps) => {
      compactedCount += await check(steps);
    });
    await fc.assert(property, { numRuns: 30, endOnFailure: true });
    assert.ok(compactedCount > 0, 'no history had compaction');
  });
});
