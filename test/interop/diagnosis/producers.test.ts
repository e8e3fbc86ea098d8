/** The rules about producers, with KafkaJS, Java and librdkafka (kcat and confluent-kafka). */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel, type Message, Partitioners } from 'kafkajs';
import { confluentFrame } from '../../../src/formats/schema/wire.ts';
import { compileJava, javaFlags } from '../javaPrograms.ts';
import { pythonWithClients } from '../pythonEnvironment.ts';
import { type ProgramContext, type ProgramPair, testProgramPairs } from './programPairs.ts';

const orders = { name: 'orders', partitions: 3 };
const compacted = { ...orders, configs: { 'cleanup.policy': 'compact' } };
const keys = Array.from({ length: 30 }, (_, index) => `customer-${index}`);

const pythonConsumer = `
import sys, confluent_kafka
consumer = confluent_kafka.Consumer({'bootstrap.servers': sys.argv[1], 'group.id': 'billing', 'auto.offset.reset': 'earliest'})
consumer.subscribe(sys.argv[2:])
while True: consumer.poll(1)`;

let python = '';
let classPath = '';

/** Resolves when the program has published its first message. */
async function startJava({ spawn, bootstrapServers }: ProgramContext, ...options: string[]): Promise<void> {
  const child = spawn('java', [
    ...javaFlags,
    '-cp',
    classPath,
    'ProducerMistakes',
    bootstrapServers,
    ...options,
  ]);
  assert.ok(child.stdout);
  await once(child.stdout, 'data');
}

/** The client ID is not the default one, so the fix shows whether the library was recognised. */
async function connectProducer({ bootstrapServers }: ProgramContext, transactionalId?: string) {
  const kafka = new Kafka({ clientId: 'shop', brokers: [bootstrapServers], logLevel: logLevel.NOTHING });
  const createPartitioner = Partitioners.DefaultPartitioner;
  const producer = kafka.producer({ createPartitioner, ...(transactionalId && { transactionalId }) });
  await producer.connect();
  return producer;
}

async function send(context: ProgramContext, messages: Message[], topic = 'orders'): Promise<void> {
  const producer = await connectProducer(context);
  await producer.send({ topic, messages }).finally(() => producer.disconnect());
}

async function kcat(context: ProgramContext, lines: readonly string[], ...args: string[]): Promise<void> {
  const child = context.spawn('kcat', ['-b', context.bootstrapServers, '-P', '-t', 'orders', ...args]);
  child.stdin?.on('error', () => {}).end(`${lines.join('\n')}\n`);
  await once(child, 'exit');
}

/** Runs the action until the observation ends. Like a careless application, it ignores errors. */
function repeat({ signal, defer }: ProgramContext, intervalMs: number, action: () => Promise<unknown>): void {
  const loop = async () => {
    for (; !signal.aborted; await sleep(intervalMs)) await action().catch(() => {});
  };
  const finished = loop();
  defer(() => finished);
}

/** Starts ten actions at a time, like a web server, so that a busy machine still reaches the rule's rate. */
function repeatConcurrently(context: ProgramContext, action: () => Promise<unknown>): void {
  repeat(context, 2_000, () => Promise.all(Array.from({ length: 10 }, action)));
}

async function repeatSend(context: ProgramContext, topic: string, message: Message): Promise<void> {
  const producer = await connectProducer(context);
  context.defer(() => producer.disconnect());
  repeat(context, 500, () => producer.send({ topic, messages: [message] }));
}

const pairs: readonly ProgramPair[] = [
  {
    rule: 'unknown-topic',
    client: 'KafkaJS',
    topics: [orders],
    start: (context) => repeatSend(context, context.isFaulty ? 'ordres' : 'orders', { value: '{}' }),
    expected: /ordres was created automatically.*orders has a similar name.*producer\.send\(\)/,
  },
  {
    rule: 'unknown-topic',
    client: 'librdkafka',
    topics: [orders],
    async start({ isFaulty, bootstrapServers, spawn, waitForClient }) {
      // Both versions also wait for a topic whose producer has not started.
      spawn(python, ['-c', pythonConsumer, bootstrapServers, isFaulty ? 'ordres' : 'orders', 'refunds']);
      await waitForClient('rdkafka');
    },
    expected: /ordres.*orders has a similar name.*subscribe\(\)/,
  },
  {
    rule: 'mixed-partitioners',
    client: 'KafkaJS and librdkafka',
    topics: [orders],
    async start(context) {
      await send(
        context,
        keys.map((key) => ({ key, value: '{}' })),
      );
      const options = context.isFaulty ? [] : ['-X', 'partitioner=murmur2_random'];
      await kcat(
        context,
        keys.map((key) => `${key}:{}`),
        '-K:',
        ...options,
      );
    },
    expected: /shop uses murmur2.*rdkafka uses CRC32.*partitioner=murmur2_random/,
  },
  {
    rule: 'mixed-formats',
    client: 'KafkaJS and librdkafka',
    topics: [{ name: 'orders', partitions: 1 }],
    async start(context) {
      const key = context.isFaulty ? Buffer.from('000000000000000d', 'hex') : '13';
      await send(
        context,
        keys.map(() => ({ key, value: '{}' })),
      );
      await kcat(
        context,
        keys.map(() => '13:{}'),
        '-K:',
      );
    },
    expected: /8-byte keys from client shop, and also text keys.*key argument of produce\(\)/,
  },
  {
    rule: 'mixed-formats',
    client: 'KafkaJS and the schema registry',
    topics: [orders],
    async start(context) {
      const body = JSON.stringify({ schema: '"string"' });
      const response = await fetch(`${context.registryUrl}/subjects/orders-value/versions`, {
        method: 'POST',
        body,
      });
      assert.equal(response.status, 200);
      const { id } = (await response.json()) as { id: number };
      const value = Buffer.from(confluentFrame(context.isFaulty ? 42 : id, Buffer.from('\x04ok')));
      await repeatSend(context, 'orders', { value });
    },
    expected: /schema ID 42, which is not in the schema registry/,
  },
  {
    rule: 'producer-per-message',
    client: 'KafkaJS',
    topics: [orders],
    async start(context) {
      if (context.isFaulty) repeatConcurrently(context, () => send(context, [{ value: '{}' }]));
      else await repeatSend(context, 'orders', { value: '{}' });
    },
    expected: /shop created \d+ producers.*kafka\.producer\(\)/,
  },
  {
    rule: 'producer-per-message',
    client: 'librdkafka',
    topics: [orders],
    async start(context) {
      if (context.isFaulty) return repeatConcurrently(context, () => kcat(context, ['{}']));
      for (const key of keys.slice(0, 10)) await kcat(context, [key]);
    },
    expected: /rdkafka created \d+ producers.*one Producer/,
  },
  {
    rule: 'rejected-requests',
    client: 'KafkaJS',
    topics: [{ ...orders, configs: { 'max.message.bytes': '1000' } }],
    start: (context) => repeatSend(context, 'orders', { value: 'x'.repeat(context.isFaulty ? 2_000 : 200) }),
    expected: /MESSAGE_TOO_LARGE.*set compression in/,
  },
  {
    rule: 'rejected-requests',
    client: 'KafkaJS transactions',
    topics: [orders],
    async start(context) {
      const first = await connectProducer(context, 'shop-1');
      const second = await connectProducer(context, context.isFaulty ? 'shop-1' : 'shop-2');
      context.defer(() => Promise.all([first.disconnect(), second.disconnect()]));
      const transaction = await first.transaction();
      await second.transaction();
      const publish = () => transaction.send({ topic: 'orders', messages: [{ value: '{}' }] });
      if (context.isFaulty) repeat(context, 500, publish);
      else await publish().then(() => transaction.commit());
    },
    expected: /INVALID_PRODUCER_EPOCH|PRODUCER_FENCED/,
  },
  {
    rule: 'rejected-requests',
    client: 'librdkafka',
    topics: [compacted],
    start: async (context) =>
      repeat(context, 2_000, () => kcat(context, ['a:1', 'b:2'], ...(context.isFaulty ? [] : ['-K:']))),
    expected: /INVALID_RECORD.*requires a key/,
  },
  {
    rule: 'producer-per-message',
    client: 'Java',
    topics: [orders],
    start: (context) => startJava(context, context.isFaulty ? 'new-producers' : 'correct'),
    expected: /producer-\d+ created \d+ producers.*one KafkaProducer/,
  },
  {
    rule: 'rejected-requests',
    client: 'Java',
    topics: [compacted],
    start: (context) => startJava(context, context.isFaulty ? 'no-keys' : 'correct'),
    expected: /producer-1 received INVALID_RECORD.*requires a key/,
  },
];

describe('diagnosis of producers', () => {
  before(async function () {
    this.timeout(300_000);
    [python, classPath] = await Promise.all([pythonWithClients(), compileJava('java-client')]);
  });
  // These programs need CPU time to reach the rule's rate, so they do not run with the others.
  const isBusy = ({ rule }: ProgramPair) => rule === 'producer-per-message';
  describe('with long-lived clients', () => testProgramPairs(pairs.filter((pair) => !isBusy(pair))));
  describe('with short-lived clients', () => testProgramPairs(pairs.filter(isBusy)));
});
