/** Tests that the importer reads the settings of each image in the way that the image's start script does. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { configRules } from '../../../../../src/cluster/server/configRules.ts';
import {
  convertBrokerConfigs,
  convertTopics,
} from '../../../../../src/services/project/compose/clusterSettings.ts';
import { isHarmless } from '../../../../../src/services/project/compose/harmless.ts';
import { loadServices } from '../../../../../src/services/project/compose/loadServices.ts';
import {
  type ImportNotes,
  ProjectFolder,
} from '../../../../../src/services/project/compose/projectFolder.ts';
import { classifyServices } from '../../../../../src/services/project/compose/serviceRoles.ts';
import { unknownText } from '../../../../../src/services/project/compose/variables.ts';
import { useTemporaryProjects } from './temporaryProject.ts';

describe('the conventions of broker images', () => {
  const createProject = useTemporaryProjects();

  async function classify(definitions: Record<string, object>, files: Record<string, string> = {}) {
    const root = createProject({ 'compose.yaml': JSON.stringify({ services: definitions }), ...files });
    const project = new ProjectFolder(root);
    const notes: ImportNotes = new Set();
    const loaded = await loadServices(project, [join(root, 'compose.yaml')], notes);
    const services = classifyServices(loaded, project, notes);
    const brokers = services.filter(({ role }) => role === 'broker');
    convertBrokerConfigs(brokers, configRules, notes);
    const topics = convertTopics(services, brokers.length, configRules, notes);
    const format = (harmless: boolean) =>
      [...notes].filter((note) => isHarmless(note) === harmless).map((note) => note(englishLocalizer));
    return { services, topics, warnings: format(false), harmlessNotes: format(true) };
  }

  const mixedVariables = { KAFKA_LOG_ROLL_MS: '1', KAFKA_CFG_LOG_ROLL_HOURS: '2' };
  const mountedFile = { 'conf/server.properties': 'num.partitions = 7\nlog.roll.ms=8\nssl.key.password=abc' };
  const cases: [string, object, Record<string, string | undefined>][] = [
    [
      'Apache ignores the variables of Bitnami',
      { image: 'apache/kafka-native:4.0.0', environment: { ...mixedVariables, KAFKA_A_B__C___D: 'x' } },
      { 'log.roll.ms': '1', 'log.roll.hours': undefined, 'a.b_c-d': 'x' },
    ],
    [
      'Confluent listens on the advertised ports',
      {
        image: 'mirror:5000/confluentinc/cp-kafka',
        environment: { KAFKA_ADVERTISED_LISTENERS: 'A://k:1,B://h:2' },
      },
      { listeners: 'A://0.0.0.0:1,B://0.0.0.0:2' },
    ],
    [
      'confluent-local has two default listeners',
      { image: 'confluentinc/confluent-local' },
      { 'advertised.listeners': 'PLAINTEXT://localhost:29092,PLAINTEXT_HOST://localhost:9092' },
    ],
    [
      'Bitnami accepts only some variables without CFG, and prefers those',
      {
        image: 'bitnamilegacy/kafka:3.7',
        environment: { ...mixedVariables, KAFKA_MAX_MESSAGE_BYTES: '3', KAFKA_CFG_MESSAGE_MAX_BYTES: '4' },
      },
      { 'log.roll.ms': undefined, 'log.roll.hours': '2', 'message.max.bytes': '3' },
    ],
    [
      'wurstmeister builds the listeners from a host and two ports',
      {
        image: 'wurstmeister/kafka',
        environment: { KAFKA_PORT: '9095', KAFKA_ADVERTISED_HOST_NAME: 'mq', KAFKA_ADVERTISED_PORT: '9096' },
      },
      { listeners: 'PLAINTEXT://:9095', 'advertised.listeners': 'PLAINTEXT://mq:9096' },
    ],
    [
      'wurstmeister advertises the published port if it can query the engine',
      {
        image: 'wurstmeister/kafka',
        ports: ['9099:9092'],
        volumes: ['/var/run/docker.sock:/var/run/docker.sock'],
        environment: { KAFKA_ADVERTISED_HOST_NAME: 'localhost' },
      },
      { 'advertised.listeners': 'PLAINTEXT://localhost:9099' },
    ],
    [
      'wurstmeister computes placeholders at startup',
      {
        image: 'wurstmeister/kafka',
        environment: { KAFKA_ADVERTISED_LISTENERS: 'A://_{HOSTNAME_COMMAND}:1' },
      },
      { 'advertised.listeners': `A://${unknownText}:1` },
    ],
    [
      'Debezium has variables without a prefix',
      {
        image: 'quay.io/debezium/kafka:2.7',
        environment: { ZOOKEEPER_CONNECT: 'z:1', ADVERTISED_HOST_NAME: 'mq' },
      },
      { 'zookeeper.connect': 'z:1', 'advertised.listeners': 'PLAINTEXT://mq:9092' },
    ],
    [
      'Lenses has variables for the host and the port',
      { image: 'lensesio/fast-data-dev', environment: { ADV_HOST: '127.0.0.1', BROKER_PORT: '9099' } },
      { listeners: 'PLAINTEXT://:9099', 'advertised.listeners': 'PLAINTEXT://127.0.0.1:9099' },
    ],
    [
      'an unknown image accepts both prefixes',
      { image: 'example/kafka', environment: mixedVariables },
      { 'log.roll.ms': '1', 'log.roll.hours': '2' },
    ],
    [
      'Apache adds the variables to a mounted file',
      { image: 'apache/kafka', volumes: ['./conf:/mnt/shared/config'], environment: mixedVariables },
      { 'num.partitions': '7', 'log.roll.ms': '1', 'ssl.key.password': unknownText },
    ],
    [
      'Bitnami ignores the variables if a file is mounted',
      { image: 'bitnami/kafka', volumes: ['./conf:/bitnami/kafka/config'], environment: mixedVariables },
      { 'num.partitions': '7', 'log.roll.hours': undefined },
    ],
    [
      'Strimzi reads only the file and the overrides of its command',
      {
        image: 'quay.io/strimzi/kafka',
        volumes: ['./conf:/opt/kafka/config'],
        command: 'bin/kafka-server-start.sh config/server.properties --override log.roll.ms=9',
        environment: { KAFKA_LOG_ROLL_HOURS: '2' },
      },
      { 'num.partitions': '7', 'log.roll.ms': '9', 'log.roll.hours': undefined },
    ],
    [
      'an unknown image reads any mounted server.properties',
      { image: 'example/kafka', volumes: ['./conf/server.properties:/srv/server.properties'] },
      { 'num.partitions': '7' },
    ],
  ];
  for (const [title, kafka, expected] of cases) {
    it(title, async () => {
      const [service] = (await classify({ kafka }, mountedFile)).services;
      assert.equal(service?.role, 'broker');
      const actual = Object.keys(expected).map((name) => [name, service?.configs.get(name)]);
      assert.deepEqual(Object.fromEntries(actual), expected);
    });
  }

  it('applies the conventions of the base of a locally built image', async () => {
    const { services } = await classify(
      { queue: { build: '.', image: 'shop-queue', environment: mixedVariables } },
      { Dockerfile: 'FROM maven AS plugin\nCMD mvn\nFROM --platform=linux/amd64 bitnami/kafka:3.7' },
    );
    assert.deepEqual(
      [services[0]?.role, [...(services[0]?.configs ?? [])]],
      ['broker', [['log.roll.hours', '2']]],
    );
  });

  it('reads the start script and the properties that a Dockerfile copies', async () => {
    const { services } = await classify(
      { queue: { build: '.' } },
      {
        ...mountedFile,
        'run.sh': 'zookeeper-server-start.sh zk &\nkafka-server-start.sh /srv/server.properties',
        Dockerfile:
          'FROM debian\nWORKDIR /srv\nCOPY --chmod=755 run.sh conf/server.properties ./\nCMD ["./run.sh"]',
      },
    );
    assert.deepEqual([services[0]?.role, services[0]?.configs.get('num.partitions')], ['broker', '7']);
  });

  it("finds the topics of commands that rely on the image's entry point", async () => {
    const { topics, services } = await classify({
      kafka: { image: 'debezium/kafka', environment: { CREATE_TOPICS: 'a:2:1' } },
      first: { image: 'redpandadata/redpanda', command: ['topic create', 'b', '-p 3'] },
      second: { image: 'debezium/kafka', command: 'create-topic -p 4 -c compact c' },
    });
    assert.deepEqual(topics, {
      a: { partitions: 2 },
      b: { partitions: 3 },
      c: { partitions: 4, configs: { 'cleanup.policy': 'compact' } },
    });
    assert.deepEqual(
      services.map(({ role }) => role),
      ['broker', undefined, undefined],
    );
  });

  it('lists the variables that the image ignores, without a warning', async () => {
    const environment = { ...mixedVariables, KAFKA_CREATE_TOPICS: 'a:1:1' };
    const { topics, warnings, harmlessNotes } = await classify({
      kafka: { image: 'apache/kafka', environment },
    });
    assert.deepEqual([topics, warnings], [{}, []]);
    assert.match(harmlessNotes.join(), /^kafka: KAFKA_CFG_LOG_ROLL_HOURS, KAFKA_CREATE_TOPICS, which/);
  });

  it('reports only the configs whose absence a client can notice', async () => {
    const environment = {
      KAFKA_NUM_IO_THREADS: '4',
      KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE: 'false',
      KAFKA_DELETE_TOPIC_ENABLE: 'true',
      KAFKA_COMPRESSION_TYPE: 'gzip',
    };
    const volumes = ['./data:/mnt/shared/config'];
    const result = await classify({ kafka: { image: 'apache/kafka', environment, volumes } });
    assert.match(
      [...result.warnings, ...result.harmlessNotes].join('\n'),
      /^kafka: [^:]*: compression\.type\.$/,
    );
  });

  it("warns that a command in the broker's container no longer runs", async () => {
    const command = ['sh', '-c', '/etc/kafka/docker/run & kafka-acls.sh --add'];
    const { warnings } = await classify({ kafka: { image: 'apache/kafka', command } });
    assert.match(warnings.join(), /"kafka-acls" command no longer runs/);
  });

  it('warns about an authorizer, because only the ACLs of the cluster file turn it on', async () => {
    const environment = {
      KAFKA_AUTHORIZER_CLASS_NAME: 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    };
    const { warnings } = await classify({ kafka: { image: 'apache/kafka', environment } });
    assert.match(warnings.join(), /^kafka: the authorizer\./);
  });

  it('warns about a config file that it cannot read', async () => {
    const volumes = ['./redpanda.yaml:/etc/redpanda/redpanda.yaml'];
    const kafka = { image: 'redpandadata/redpanda', volumes };
    const { warnings } = await classify({ kafka }, { 'redpanda.yaml': 'redpanda: {}' });
    assert.match(warnings.join(), /redpanda\.yaml was not read/);
  });

  it('does not take an application that shares the env file of the broker for a broker', async () => {
    const { services } = await classify(
      {
        app: { image: 'shop', env_file: 'all.env' },
        kafka: { image: 'apache/kafka', env_file: 'all.env' },
        ui: { image: 'ghcr.io/kafbat/kafka-ui', env_file: 'all.env' },
      },
      { 'all.env': 'KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9092' },
    );
    assert.deepEqual(
      services.map(({ role, isKafkaUi }) => [role, isKafkaUi]),
      [
        [undefined, false],
        ['broker', false],
        [undefined, true],
      ],
    );
  });
});
