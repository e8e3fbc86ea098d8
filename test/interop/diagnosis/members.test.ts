/**
 * Tests the rules about how members join a group, with kafka-go, Kafka Streams, librdkafka and Platformatic.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Consumer } from '@platformatic/kafka';
import { eventually } from '../../conformance/support.ts';
import { isInstalled, run } from '../clients/command.ts';
import { compileJava, javaFlags } from '../javaPrograms.ts';
import { pythonFolder, pythonWithClients } from '../pythonEnvironment.ts';
import { type ProgramContext, type ProgramPair, testProgramPairs } from './programPairs.ts';

const groupId = 'billing';
const orders = { name: 'orders', partitions: 2 };
const hasGo = await isInstalled('go', 'version');
let folder = '';
let python = '';
/** One process runs all Streams applications. */
let streamsHost: ChildProcess | undefined;

async function publish({ kafka }: ProgramContext): Promise<void> {
  const producer = kafka.producer();
  await producer.connect();
  await producer.send({ topic: 'orders', messages: [{ partition: 0, key: '1', value: '{}' }] });
  await producer.disconnect();
}

async function createTopic({ kafka }: ProgramContext, topic: string): Promise<void> {
  const admin = kafka.admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic }], waitForLeaders: false });
  await admin.disconnect();
}

/** Resolves when the program has printed its first line. */
async function startProgram(context: ProgramContext, command: string, ...args: string[]): Promise<void> {
  const { stdout } = context.spawn(command, args);
  if (stdout !== null) await once(stdout, 'data');
}

const emptyAssignment: ProgramPair = {
  rule: 'empty-assignment',
  client: 'kafka-go',
  topics: [],
  caughtUpGroupId: groupId,
  expected: /billing joined before topic orders existed.*group\.initial\.rebalance\.delay\.ms/,
  async start(context) {
    if (!context.isFaulty) await createTopic(context, 'orders');
    await startProgram(context, join(folder, 'earlyreader'), context.bootstrapServers);
    await publish(context);
  },
};

function missingSourceTopic(protocol: string): ProgramPair {
  return {
    rule: 'missing-source-topic',
    client: `Kafka Streams and the ${protocol} protocol`,
    topics: [orders],
    caughtUpGroupId: groupId,
    expected: /application billing .* do not exist: refunds\. Create/,
    async start(context) {
      if (!context.isFaulty) await createTopic(context, 'refunds');
      await publish(context);
      const stateFolder = await mkdtemp(join(folder, 'state-'));
      streamsHost?.stdin?.write(`${context.bootstrapServers}\t${protocol}\t${stateFolder}\n`);
      await context.waitForClient('app-StreamThread-1-consumer');
    },
  };
}

function twoMembers(rule: string, protocol: string, expected: RegExp): ProgramPair {
  return {
    rule,
    client: `librdkafka and the ${protocol} protocol`,
    topics: [orders],
    caughtUpGroupId: groupId,
    expected,
    async start(context) {
      await publish(context);
      const args = [context.bootstrapServers, rule, String(context.isFaulty), protocol];
      await startProgram(context, python, join(pythonFolder, 'member_mistakes.py'), ...args);
    },
  };
}

const ignoredCommits: ProgramPair = {
  rule: 'ignored-commits',
  client: '@platformatic/kafka',
  topics: [{ name: 'orders', partitions: 1 }],
  caughtUpGroupId: groupId,
  expected: /committed offset 1 of orders, partition 0, but .* offset 2\..*: 1\. Pass mode: 'committed'/,
  async start(context) {
    const start = async (mode: 'committed' | 'latest') => {
      const consumer = new Consumer({
        clientId: 'app',
        groupId,
        bootstrapBrokers: [context.bootstrapServers],
      });
      const options = { mode, fallbackMode: 'earliest', autocommit: true, maxWaitTime: 500 } as const;
      const stream = await consumer.consume({ topics: ['orders'], ...options });
      // The cluster can stop before the consumer has closed.
      stream.on('error', (error) => context.signal.aborted || console.error(error)).resume();
      return async () => {
        await stream.close();
        await consumer.close();
      };
    };
    await publish(context);
    const stop = await start('committed');
    const admin = context.kafka.admin();
    await eventually('the first commit', async () => {
      const [committed] = await admin.fetchOffsets({ groupId, topics: ['orders'] });
      return committed?.partitions[0]?.offset === '1' || undefined;
    });
    await Promise.all([admin.disconnect(), stop()]);
    await publish(context);
    context.defer(await start(context.isFaulty ? 'latest' : 'committed'));
  },
};

describe('diagnosis of the members of a group', () => {
  before(async function () {
    this.timeout(400_000);
    folder = await mkdtemp(join(tmpdir(), 'eddy-members-'));
    const options = { cwd: join(import.meta.dirname, '../go'), timeoutMs: 290_000 };
    const [classPath, interpreter] = await Promise.all([
      compileJava('java-word-count'),
      pythonWithClients(),
      hasGo && run('go', ['build', '-o', `${folder}/`, './earlyreader'], options),
    ]);
    python = interpreter;
    streamsHost = spawn('java', [...javaFlags, '-cp', classPath, 'SourceTopics'], {
      stdio: ['pipe', 'ignore', 'inherit'],
    });
  });
  after(async () => {
    streamsHost?.kill('SIGKILL');
    if (folder !== '') await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  });

  if (!hasGo) it.skip('empty-assignment: reports the faulty program with kafka-go');
  testProgramPairs([
    ...(hasGo ? [emptyAssignment] : []),
    ...['classic', 'streams'].map(missingSourceTopic),
    twoMembers('blocked-rebalance', 'classic', /for member rdkafka-.*max\.poll\.interval\.ms/),
    twoMembers('blocked-rebalance', 'consumer', /for member rdkafka \(/),
    twoMembers('duplicate-instance-id', 'classic', /ID worker-1\..*FENCED_INSTANCE_ID.*group\.instance\.id/),
    twoMembers('duplicate-instance-id', 'consumer', /ID worker-1\..*UNRELEASED_INSTANCE_ID/),
    ignoredCommits,
  ]);
});
