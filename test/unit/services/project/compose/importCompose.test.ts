/** Tests the import of Compose files: images, addresses, configs, variables and the override. */
import assert from 'node:assert/strict';
import { parseDocument } from 'yaml';
import { configRules } from '../../../../../src/cluster/server/configRules.ts';
import { importCompose } from '../../../../../src/services/project/compose/importCompose.ts';
import { oneBroker, useTemporaryProjects } from './temporaryProject.ts';

const confluent = `
x-broker: &broker
  image: confluentinc/cp-kafka:7.7.0
  depends_on: [zookeeper]
services:
  zookeeper: { image: confluentinc/cp-zookeeper }
  kafka-1:
    <<: *broker
    ports: ["127.0.0.1:9094:9094"]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: IN://kafka-1:29092,OUT://localhost:9094
      KAFKA_LOG_MESSAGE_TIMESTAMP_AFTER_MAX_MS: 9223372036854775807
      KAFKA_COMPRESSION_TYPE: gzip
  kafka-2:
    <<: *broker
    ports: [{ published: 9099, target: 9099 }]
    environment:
      - KAFKA_ZOOKEEPER_CONNECT=zookeeper:2181
      - KAFKA_ADVERTISED_LISTENERS=IN://kafka-2:29099,OUT://localhost:9099
  registry:
    image: confluentinc/cp-schema-registry
    ports: ["8085:8081"]
    environment: { SCHEMA_REGISTRY_SCHEMA_COMPATIBILITY_LEVEL: full }
  app: { image: shop, depends_on: [zookeeper, kafka-1] }
`;

describe('importCompose', () => {
  const createProject = useTemporaryProjects();
  const importText = (text: string, files: Record<string, string> = {}) =>
    importCompose(createProject({ 'compose.yaml': text, ...files }), ['compose.yaml'], configRules);
  const readServices = (override: string) => parseDocument(override).toJS().services;

  it("carries over the image's defaults", async () => {
    const { content, notImported, command } = await importText(oneBroker);
    assert.deepEqual(content, {
      brokers: 1,
      configs: { 'num.partitions': 1 },
      containers: { host: 'kafka', port: 9092 },
    });
    assert.deepEqual(notImported, []);
    assert.equal(command, 'docker compose -f compose.yaml -f .eddy/compose.override.yaml up');
  });

  for (const [settings, expected] of [
    ['KAFKA_CFG_ZOOKEEPER_CONNECT: zk', true],
    ['KAFKA_CFG_ZOOKEEPER_CONNECT: ""', undefined],
    ['KAFKA_CFG_ZOOKEEPER_CONNECT: zk, KAFKA_CFG_PROCESS_ROLES: broker', undefined],
  ] as const) {
    it(`selects the response to topic creation for ${settings}`, async () => {
      const { content } = await importText(
        `services: { kafka: { image: bitnami/kafka, environment: { ${settings} } } }`,
      );
      assert.equal(content.configs?.['eddy.zookeeper.topic.creation'], expected);
    });
  }

  it('quotes a path so that both POSIX shells and PowerShell accept the command', async () => {
    for (const quoted of [`'my compose.yaml'`, `"team's compose.yaml"`]) {
      const path = quoted.slice(1, -1);
      const { command } = await importCompose(createProject({ [path]: oneBroker }), [path], configRules);
      assert.equal(command, `docker compose -f ${quoted} -f .eddy/compose.override.yaml up`);
    }
  });

  it('imports several brokers and a registry, and lists the rest', async () => {
    const { content, notImported } = await importText(confluent);
    assert.deepEqual(content, {
      brokers: 2,
      listeners: [{ port: [9094, 9099] }],
      configs: {
        'num.partitions': 1,
        'default.replication.factor': 1,
        'min.insync.replicas': 1,
        'eddy.zookeeper.topic.creation': true,
        'log.message.timestamp.after.max.ms': '9223372036854775807',
      },
      schemaRegistry: { port: 8085, compatibility: 'FULL' },
      containers: {
        host: ['kafka-1', 'kafka-2'],
        port: [29092, 29099],
        schemaRegistry: { host: 'registry', port: 8081 },
      },
    });
    assert.match(notImported.join('\n'), /^kafka-1: .*compression\.type\.$/);
  });

  it('replaces the brokers and the registry, and turns off ZooKeeper', async () => {
    const { override } = await importText(confluent);
    const services = readServices(override);
    assert.match(services['kafka-1'].command[0], /LISTEN:29092\S* \S*broker-1\.sock/);
    assert.match(services['kafka-2'].command[0], /LISTEN:29099\S* \S*broker-2\.sock/);
    assert.match(services.registry.command[0], /LISTEN:8081\S* \S*registry\.sock/);
    assert.match(services.zookeeper.image, /socat/);
  });

  it('keeps ZooKeeper for a service that connects to it', async () => {
    const { override, notImported } = await importText(
      `${confluent}  locks: { image: locks, environment: ["ZK=zookeeper:2181"] }`,
    );
    assert.doesNotMatch(override, /zookeeper/);
    assert.ok(notImported.some((note) => note.startsWith('zookeeper: still starts for locks')));
  });

  it("reads Bitnami's variables, and selects the listener that the clients use", async () => {
    const { content } = await importText(`
services:
  queue:
    image: bitnami/kafka
    hostname: kafka
    environment:
      - KAFKA_CFG_ADVERTISED_LISTENERS=A://kafka:9093,B://kafka:9092
      - KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=A:SASL_PLAINTEXT,B:PLAINTEXT
      - KAFKA_CFG_NUM_PARTITIONS=6
  app: { image: shop, environment: { BROKERS: "kafka:9092" } }`);
    assert.deepEqual(
      [content.containers, content.configs],
      [
        { host: 'kafka', port: 9092, sasl: false, listeners: [{ host: 'kafka', port: 9093 }] },
        { 'num.partitions': 6 },
      ],
    );
  });

  it("reads wurstmeister's topic list", async () => {
    const { content } = await importText(`
services:
  kafka: { image: wurstmeister/kafka, environment: { KAFKA_CREATE_TOPICS: "a:3:1, b:1:1:compact" } }`);
    assert.deepEqual(content.topics, {
      a: { partitions: 3 },
      b: { partitions: 1, configs: { 'cleanup.policy': 'compact' } },
    });
  });

  it("reads Strimzi's overrides, and distinguishes its ZooKeeper", async () => {
    const { content } = await importText(`
services:
  zk: { image: quay.io/strimzi/kafka, command: [sh, -c, bin/zookeeper-server-start.sh zk.properties] }
  kafka:
    image: quay.io/strimzi/kafka:latest-kafka-3.7.0
    command: sh -c "bin/kafka-server-start.sh x --override advertised.listeners=$$ADDRESS --override num.partitions=2"
    environment: { ADDRESS: "PLAINTEXT://kafka:9192" }`);
    assert.deepEqual(content, {
      brokers: 1,
      configs: { 'num.partitions': 2 },
      containers: { host: 'kafka', port: 9192 },
    });
  });

  it("reads Redpanda's flags and its built-in registry", async () => {
    const { content, override } = await importText(`
services:
  panda:
    image: docker.redpanda.com/redpandadata/redpanda:v24.1.1
    command:
      - redpanda start
      - --advertise-kafka-addr in://panda:9092,out://localhost:19092
      - --schema-registry-addr=in://0.0.0.0:8081,out://0.0.0.0:18081
      - --set redpanda.auto_create_topics_enabled=false
    ports: ["18081:18081", "19092:19092"]`);
    assert.deepEqual(content, {
      brokers: 1,
      port: 19092,
      configs: { 'num.partitions': 1, 'auto.create.topics.enable': false },
      schemaRegistry: { port: 18081 },
      containers: { host: 'panda', port: 9092, schemaRegistry: { host: 'panda', port: 8081 } },
    });
    assert.match(readServices(override).panda.command[0], /LISTEN:9092.*LISTEN:8081/s);
  });

  it('resolves .env, env_file, defaults and the variables of a Dockerfile', async () => {
    const { content } = await importText(
      `${oneBroker}    build: .
    env_file: kafka.env
    ports: ["\${PORT:-\${OTHER:-9095}}:9092"]
    environment: [KAFKA_NUM_PARTITIONS]`,
      {
        '.env': 'COUNT=4 # comment\r\nPORT=\r\nexport KAFKA_NUM_PARTITIONS="$COUNT"',
        'kafka.env': 'KAFKA_LOG_RETENTION_HOURS=$COUNT',
        Dockerfile: 'FROM apache/kafka\nENV KAFKA_MESSAGE_MAX_BYTES=5000 \\\n  KAFKA_NUM_PARTITIONS=9',
      },
    );
    assert.equal(content.port, 9095);
    assert.deepEqual(content.configs, {
      'num.partitions': 4,
      'message.max.bytes': 5000,
      'log.retention.hours': 4,
    });
  });

  it('writes no secret, and no topic with an unset variable', async () => {
    const result = await importText(
      `${oneBroker.replace('apache', 'wurstmeister')}    environment:
      KAFKA_CREATE_TOPICS: a-$DB_PASSWORD:1:1,$UNSET.b:1:1
      KAFKA_SASL_JAAS_CONFIG: hunter2
      KAFKA_NUM_PARTITIONS: $API_KEY`,
      { '.env': 'DB_PASSWORD=hunter2\nAPI_KEY=4711' },
    );
    assert.doesNotMatch(JSON.stringify(result), /hunter2|4711/);
    assert.equal(result.content.topics, undefined);
    assert.match(result.notImported.join(), /"a-\*".*"\*\.b".*num\.partitions/);
  });

  it('follows include and extends, and mounts .eddy relative to the Compose file', async () => {
    const root = createProject({
      'docker/app.yaml': 'include: [infra/kafka.yaml]',
      'docker/infra/kafka.yaml':
        'services:\n  queue: { extends: { file: base.yaml, service: kafka }, ports: ["9097:9092"] }',
      'docker/infra/base.yaml': oneBroker,
    });
    const { content, override } = await importCompose(root, ['docker/app.yaml'], configRules);
    assert.equal(content.port, 9097);
    assert.equal(readServices(override).queue.volumes[0], '..:/project:ro');
  });

  it('adds the files that Compose would load without -f', async () => {
    const automatic = await importText(oneBroker, { 'compose.override.yaml': 'services: {}' });
    assert.deepEqual(automatic.files, ['compose.yaml', 'compose.override.yaml']);
    const listed = await importText('services: {}', {
      '.env': 'COMPOSE_FILE=compose.yaml:a b.yaml',
      'a b.yaml': oneBroker,
    });
    assert.match(listed.command, /-f compose\.yaml -f 'a b\.yaml' -f/);
  });

  it('adds the base file of a layer', async () => {
    const root = createProject({
      'compose.yaml': 'services:\n  app: { image: shop }',
      'compose.kafka.yaml': `${oneBroker}  app: { depends_on: [kafka] }`,
    });
    const { files } = await importCompose(root, ['compose.kafka.yaml'], configRules);
    assert.deepEqual(files, ['compose.yaml', 'compose.kafka.yaml']);
  });

  it('reads a file whose lines end with a carriage return', async () => {
    assert.equal((await importText(oneBroker.replaceAll('\n', '\r'))).content.brokers, 1);
  });

  it('reads the env files of 500 services', async () => {
    const services = Array.from(
      { length: 499 },
      (_, index) => `  s${index}: { build: ., env_file: [a, a] }\n`,
    );
    assert.deepEqual((await importText(oneBroker + services.join(''), { a: 'A=b' })).notImported, []);
  });

  const manyBrokers = Array.from({ length: 9 }, (_, index) => `  b${index}: { image: apache/kafka }\n`).join(
    '',
  );
  for (const [title, text, message] of [
    [
      'invalid YAML',
      'services:\n  a: "hunter2\n',
      /compose\.yaml:\d: invalid YAML\. A closing quote[a-z ,]+\.$/,
    ],
    ['a YAML key without a colon', 'services:\n  a: 1\n  b\n  c: 2\n', /:3: invalid YAML\. .*colon/],
    ['an alias without an anchor', 'services: *missing', /alias has no anchor/],
    [
      'a file without a broker',
      'services:\n  ui: { image: provectuslabs/kafka-ui }',
      /no service is a Kafka/,
    ],
    ['a circular include', 'include: [compose.yaml]', /circular/],
    ['a circular extends', 'services:\n  a: { extends: a }', /circular/],
    [
      'a file outside the project',
      'services:\n  a: { extends: { file: ../x.yaml, service: kafka } }',
      /outside the project/,
    ],
    ['ten brokers', oneBroker + manyBrokers, /cannot be imported.*brokers/],
    ['a large file', `# ${'x'.repeat(1024 * 1024)}`, /larger than 1 MiB/],
  ] as const) {
    it(`rejects ${title}`, () => assert.rejects(importText(text, { '../x.yaml': oneBroker }), message));
  }
});
