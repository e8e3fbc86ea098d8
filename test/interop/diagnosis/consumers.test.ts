/** Tests the rules about consumers with Java, librdkafka and KafkaJS. */
import { type ChildProcess, spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { compileJava, javaFlags } from '../javaPrograms.ts';
import { pythonFolder, pythonWithClients } from '../pythonEnvironment.ts';
import { type ProgramContext, type ProgramPair, testProgramPairs } from './programPairs.ts';

type Start = (context: ProgramContext, rule: string) => Promise<void>;

/** One process for each language runs all of its consumers. */
const hosts = new Map<'java' | 'python', ChildProcess>();

/** Publishes messages with 8-byte keys. For `stuck-consumer`, the fifth has a text key. */
async function publish({ kafka }: ProgramContext, rule: string): Promise<void> {
  // With the consumer protocol, a late commit can succeed. A second eviction then needs more messages.
  const count = rule === 'poll-timeout' ? 30 : 6;
  const producer = kafka.producer();
  await producer.connect();
  const messages = Array.from({ length: count }, (_, index) => ({
    key: rule === 'stuck-consumer' && index === 4 ? '42' : Buffer.alloc(8, index),
    value: '{}',
  }));
  await producer.send({ topic: 'orders', messages });
  await producer.disconnect();
}

function startIn(language: 'java' | 'python', protocol = 'classic'): Start {
  return async ({ bootstrapServers, isFaulty, defer, waitForClient }, rule) => {
    const input = hosts.get(language)?.stdin;
    input?.write(`start ${bootstrapServers} ${rule} ${isFaulty} ${protocol}\n`);
    defer(() => input?.write(`stop ${bootstrapServers}\n`));
    await waitForClient('app');
  };
}

const startKafkaJs: Start = async ({ kafka, isFaulty, defer, signal }, rule) => {
  const isMistake = (id: string) => isFaulty && rule === id;
  const start = async (onLastMessage = () => {}) => {
    const consumer = kafka.consumer({
      groupId: 'payment',
      sessionTimeout: 6_000,
      heartbeatInterval: 500,
      maxWaitTimeInMs: 500,
      retry: { restartOnFailure: async () => !signal.aborted },
    });
    defer(() => consumer.disconnect());
    await consumer.subscribe({ topic: 'orders', fromBeginning: true });
    await consumer.run({
      autoCommit: !isMistake('never-commits') && !isMistake('commit-off-by-one'),
      async eachMessage({ topic, partition, message: { key, offset }, heartbeat }) {
        if (isMistake('stuck-consumer')) key?.readBigInt64BE();
        if (isMistake('commit-off-by-one')) await consumer.commitOffsets([{ topic, partition, offset }]);
        for (let step = 0; rule === 'poll-timeout' && offset === '0' && step < 7; step++) {
          await sleep(1_000);
          if (!isFaulty) await heartbeat();
        }
        if (offset === '5') onLastMessage();
      },
    });
    return consumer;
  };
  if (rule === 'never-commits') {
    const progress = new EventEmitter();
    const [first] = await Promise.all([start(() => progress.emit('end')), once(progress, 'end')]);
    await first.disconnect();
  }
  await start();
};

const messages = {
  'stuck-consumer': 'offset 4, .* a 2-byte text key, while 5 other messages have 8-byte keys',
  'commit-off-by-one': 'committed its offset, 5, instead of 6',
  'poll-timeout': '2 times',
  'never-commits': 'again from offset 0',
};

function pair(rule: keyof typeof messages, client: string, start: Start, fix: string): ProgramPair {
  return {
    rule,
    client,
    topics: [{ name: 'orders', partitions: 1 }],
    caughtUpGroupId: 'payment',
    expected: new RegExp(`${messages[rule]}.*${fix}`),
    async start(context) {
      await publish(context, rule);
      await start(context, rule);
    },
  };
}

describe('diagnosis of consumers', () => {
  before(async function () {
    this.timeout(400_000);
    const [classPath, python] = await Promise.all([compileJava('java-client'), pythonWithClients()]);
    const launch = (command: string, ...args: string[]) =>
      spawn(command, args, { stdio: ['pipe', 'ignore', 'inherit'] });
    hosts.set('java', launch('java', ...javaFlags, '-cp', classPath, 'ConsumerMistakes'));
    hosts.set('python', launch(python, join(pythonFolder, 'consumer_mistakes.py')));
  });
  after(() => {
    for (const host of hosts.values()) host.kill('SIGKILL');
  });

  testProgramPairs([
    pair('stuck-consumer', 'Java', startIn('java'), 'ErrorHandlingDeserializer'),
    pair('commit-off-by-one', 'Java', startIn('java'), 'OffsetAndMetadata'),
    pair('poll-timeout', 'Java', startIn('java'), 'max.poll.records'),
    pair('poll-timeout', 'Java and the consumer protocol', startIn('java', 'consumer'), 'max.poll.records'),
    pair('never-commits', 'Java', startIn('java'), 'commitSync'),
    pair('stuck-consumer', 'librdkafka', startIn('python'), 'poll loop'),
    pair('commit-off-by-one', 'librdkafka', startIn('python'), 'Pass the message'),
    pair('poll-timeout', 'librdkafka', startIn('python'), 'max.poll.interval.ms'),
    pair('never-commits', 'librdkafka', startIn('python'), 'enable.auto.offset.store'),
    pair('stuck-consumer', 'KafkaJS', startKafkaJs, 'eachMessage'),
    pair('commit-off-by-one', 'KafkaJS', startKafkaJs, 'commitOffsets'),
    pair('poll-timeout', 'KafkaJS', startKafkaJs, 'sessionTimeout'),
    pair('never-commits', 'KafkaJS', startKafkaJs, 'autoCommit'),
  ]);
});
