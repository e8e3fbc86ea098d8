/**
 * Runs correct applications of each client and framework. `consumers.test.ts` covers the Java client and
 * KafkaJS. Kafka Streams also has a faulty version, whose join has inputs with different partitioners.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import kafkajs from 'kafkajs';
import { isInstalled, run } from '../clients/command.ts';
import { compileJava, javaFlags } from '../javaPrograms.ts';
import { installNodePackages } from '../nodePackages.ts';
import { pythonFolder, pythonWithClients, pythonWithFrameworks } from '../pythonEnvironment.ts';
import {
  type HealthyProgram,
  type ProgramContext,
  testHealthyPrograms,
  testProgramPairs,
} from './programPairs.ts';

const topics = ['orders', 'payments', 'quotes', 'quotes.reply'].map((name) => ({ name, partitions: 2 }));
const nestFolder = join(import.meta.dirname, '../node-nestjs');
const hasGo = await isInstalled('go', 'version');
const paths = { temporary: '', clients: '', frameworks: '', nest: '', spring: '', streams: '' };

async function publish(
  { kafka }: ProgramContext,
  topic: string,
  createPartitioner = kafkajs.Partitioners.DefaultPartitioner,
): Promise<void> {
  const producer = kafka.producer({ createPartitioner });
  await producer.connect();
  const messages = Array.from({ length: 90 }, (_, index) => ({ key: `customer-${index}`, value: '{}' }));
  await producer.send({ topic, messages });
  await producer.disconnect();
}

const createStateFolder = () => mkdtemp(join(paths.temporary, 'state-'));

/** @param clientId a client ID that connects when the program has started */
function program(
  client: string,
  clientId: string,
  groupIds: readonly string[],
  getCommand: (servers: string, stateFolder: string) => readonly [string, ...string[]],
): HealthyProgram {
  return {
    client,
    topics,
    groupIds,
    async start(context) {
      await publish(context, 'orders');
      const [command, ...args] = getCommand(context.bootstrapServers, await createStateFolder());
      context.spawn(command, args).stdout?.resume();
      await context.waitForClient(clientId);
    },
  };
}

const framework = (name: string) => (servers: string, stateFolder: string) =>
  [paths.frameworks, join(pythonFolder, 'healthy_frameworks.py'), name, servers, stateFolder] as const;

const programs = [
  program('Quix Streams', 'rdkafka', ['billing'], framework('quix')),
  program('Faust', 'faust-0.15.6', ['billing'], framework('faust')),
  program('NestJS', 'mobile-client', ['billing-server', 'web-client', 'mobile-client'], (servers) => [
    process.execPath,
    join(nestFolder, 'application.mjs'),
    paths.nest,
    servers,
  ]),
  program(
    'confluent-kafka, kafka-python and aiokafka',
    'retry',
    ['gauge', 'retry', 'kafka-python', 'aiokafka'],
    (servers) => [paths.clients, join(pythonFolder, 'healthy_clients.py'), servers],
  ),
  program('kcat', 'rdkafka', ['billing'], (servers) => [
    'kcat',
    ...`-b ${servers} -X auto.offset.reset=earliest -G billing orders`.split(' '),
  ]),
  // The application keeps waiting, because it expects more orders.
  program('Spring Boot', 'spring-0', ['billing'], (servers) => [
    'java',
    ...javaFlags,
    '-cp',
    paths.spring,
    'orders.Application',
    ...['topic=orders', 'copies=payments', 'count=1000', 'group=billing'].map(
      (option) => `--orders.${option}`,
    ),
    ...[
      `bootstrap-servers=${servers}`,
      'consumer.client-id=spring',
      'consumer.auto-offset-reset=earliest',
    ].map((option) => `--spring.kafka.${option}`),
  ]),
];
if (hasGo)
  programs.push(
    program('franz-go and kafka-go', 'kgo', ['franz-go', 'kafka-go'], (servers) => [
      join(paths.temporary, 'healthy'),
      servers,
    ]),
  );

describe('diagnosis of healthy applications', () => {
  before(async function () {
    this.timeout(600_000);
    paths.temporary = await mkdtemp(join(tmpdir(), 'eddy-healthy-'));
    [paths.clients, paths.frameworks, paths.nest, paths.spring] = await Promise.all([
      pythonWithClients(),
      pythonWithFrameworks(),
      installNodePackages(nestFolder),
      compileJava('java-spring'),
    ]);
    paths.streams = await compileJava('java-word-count');
    const options = { cwd: join(import.meta.dirname, '../go'), timeoutMs: 290_000 };
    if (hasGo) await run('go', ['build', '-o', `${paths.temporary}/`, './healthy'], options);
  });
  after(() => rm(paths.temporary, { recursive: true, force: true, maxRetries: 3 }));

  testHealthyPrograms(programs);
  if (!hasGo) it.skip('reports nothing for franz-go and kafka-go');
  testProgramPairs([
    {
      rule: 'mixed-partitioners',
      client: 'a join in Kafka Streams',
      topics,
      caughtUpGroupId: 'billing',
      expected: /billing reads orders and payments.*uses LegacyPartitioner.*DefaultPartitioner/,
      async start(context) {
        await publish(context, 'orders');
        await publish(
          context,
          'payments',
          context.isFaulty ? kafkajs.Partitioners.LegacyPartitioner : undefined,
        );
        const args = ['Join', context.bootstrapServers, await createStateFolder()];
        context.spawn('java', [...javaFlags, '-cp', paths.streams, ...args]).stdout?.resume();
        await context.waitForClient('billing-StreamThread-1-consumer');
      },
    },
  ]);
});
