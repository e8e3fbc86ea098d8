/** Sample Compose projects, and random changes to their structure and text. */
import * as fc from 'fast-check';
import { isCollection, isScalar, type Node, parseDocument, visit } from 'yaml';

type Files = Readonly<Record<string, string>>;

const script = `#!/bin/bash
source /setup/names.sh
create() { kafka-topics.sh --create --if-not-exists --topic "$1" --partitions \${2:-3} --config retention.ms=5; }
until nc -z kafka 9092; do sleep 1; done
for name in "\${NAMES[@]}"; do create "$name-$(date +%Y)"; create $name 2; done
cat <<END | kafka-console-producer.sh --topic orders
it's text
END
echo "$@" | xargs -r rpk topic create
`;

export const sampleProjects: Readonly<Record<string, Files>> = {
  ZooKeeper: {
    'compose.yaml': `
name: shop
x-broker: &broker { image: confluentinc/cp-kafka, depends_on: [zookeeper], networks: { back: { aliases: [mq] } } }
services:
  zookeeper: { image: confluentinc/cp-zookeeper, volumes: [/data] }
  kafka:
    <<: *broker
    container_name: first
    ports: ["127.0.0.1:\${PORT:-9094}:9094"]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: IN://kafka:9092,OUT://localhost:9094,LOGIN://kafka:9095
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:PLAINTEXT,OUT:PLAINTEXT,LOGIN:SASL_PLAINTEXT
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
  second: { <<: *broker, env_file: [.env], ports: [{ published: 9097, target: 9097 }] }
  registry: { image: confluentinc/cp-schema-registry, ports: ["8081:8081"], profiles: [avro] }
  app:
    image: shop
    links: ["kafka:queue"]
    ports: ["19090-19095:80-85"]
    extra_hosts: ["host.docker.internal:host-gateway"]
    depends_on: { zookeeper: { condition: service_started } }
    environment: ["BROKERS=queue:9092,mq:9095,host.docker.internal:9094", "REGISTRY=http://registry:8081"]`,
    '.env':
      'PORT=9094\nKAFKA_ZOOKEEPER_CONNECT="zookeeper:2181"\nKAFKA_ADVERTISED_LISTENERS=IN://second:9096,OUT://localhost:9097',
  },
  script: {
    'compose.yaml': `
include: [{ path: [base.yaml] }]
services:
  setup:
    extends: { file: base.yaml, service: tool }
    entrypoint: [sh, -c]
    command: ["/setup/run.sh a b"]`,
    'base.yaml': `
services:
  tool: { image: apache/kafka, command: sleep 1, volumes: ["./setup:/setup:ro"], network_mode: "service:kafka" }
  kafka:
    build: { context: setup }
    volumes: [{ type: bind, source: ./setup/server.properties, target: /etc/server.properties }]
    command: kafka-server-start.sh /etc/server.properties --override num.partitions=2
    healthcheck: { test: [CMD-SHELL, "kafka-topics.sh --list"] }`,
    'setup/run.sh': script,
    'setup/names.sh': 'NAMES=(orders "payments")\nNAMES+=(refunds)\n',
    'setup/Dockerfile': 'FROM apache/kafka:4.0.0\nENV KAFKA_LOG_RETENTION_HOURS=1\n',
    'setup/server.properties': 'listeners=A://:9092,\\\n  B://:9093\nadvertised.listeners=A://kafka:9092\n',
  },
  'two clusters': {
    'compose.yaml': `
services:
  panda:
    image: redpandadata/redpanda
    command: [redpanda start, "--advertise-kafka-addr in://panda:9092,out://localhost:19092", "--schema-registry-addr=0.0.0.0:8081"]
    ports: ["19092:19092", "8081:8081", "9644:9644"]
  topics: { image: redpandadata/redpanda, command: "topic create a b -p 2 --brokers panda:9092" }
  old:
    image: wurstmeister/kafka
    environment: { KAFKA_PORT: 9093, KAFKA_ADVERTISED_HOST_NAME: old, KAFKA_CREATE_TOPICS: "c:1:1:compact" }
  ui: { image: provectuslabs/kafka-ui, network_mode: host, environment: { BROKERS: "localhost:19092" } }`,
    'compose.override.yaml': 'services:\n  panda: { ports: !override ["9092:19092"], hostname: !reset null }',
  },
};

/** Each is inserted as it is, and also repeated. */
const fragments = [
  ...'"\'`\\$(){}[]<>|&;#*!:,=-_./@ \t\n\0a9é'.split(''),
  ...['$(', '${', '${A:-', '$$', '"$(', '{ a: ', '- ', '../', '://', 'a=(', '<<A\n', '\\\n', 'sh -c ', '-c '],
  ...['for a in 1 2 3; do ', 'f() { f; f; }; f;', 'A=$A$A$A;', '. /setup/run.sh;', '{1..999999999} '],
  ...['kafka:9092,', 'A://a:1,', '*broker ', '&broker ', '!reset ', '---\n'],
];

/** Values in YAML's flow style, with wrong types, cycles, extreme numbers and reserved names. */
const values = [
  ...['null', 'true', '""', '[]', '{}', '[[a]]', '[null]', '[{}]', '{ a: { b: c } }', '{ toString: a }'],
  ...[
    '-1',
    '0',
    '65535',
    '65536',
    '1e99',
    '"1-65535:1-65535"',
    '"65535:9092"',
    '"9-1:2"',
    '"A://kafka:65535"',
  ],
  ...['__proto__', 'constructor', 'kafka', 'setup', 'tool', 'compose.yaml', '.', '..', '"a\\0b"', '"$UNSET"'],
  ...['"service:tool"', '&self [*self]', '&self { <<: *self }', '&self { extends: *self }', '!reset null'],
  ...['{ file: compose.yaml, service: setup }', '{ path: { toString: a } }', '!override [a]'],
];

const keys = `image build extends include ports command entrypoint environment env_file volumes networks links
  depends_on network_mode profiles hostname healthcheck post_start services name << __proto__`.split(/\s+/);

/** A position is reduced to the size of its target. Without bias, all positions are equally likely. */
const position = fc.noBias(fc.nat(99_999));
const repetitions = fc.constantFrom(1, 1, 2, 60, 3_000);

export const mutation = fc.record({
  kind: fc.constantFrom('insert', 'delete', 'insertInValue', 'replaceValue', 'addKey'),
  file: position,
  position,
  fragment: fc.constantFrom(...fragments),
  repetitions,
  key: fc.constantFrom(...keys),
  value: fc.constantFrom(...values),
});

type Mutation = typeof mutation extends fc.Arbitrary<infer Value> ? Value : never;

export function applyMutations(files: Files, mutations: readonly Mutation[]): Files {
  const result = { ...files };
  const paths = Object.keys(files);
  // Changes to the structure come first, because they need valid YAML.
  const isTextual = ({ kind }: Mutation) => kind === 'insert' || kind === 'delete';
  for (const change of mutations.toSorted((a, b) => Number(isTextual(a)) - Number(isTextual(b)))) {
    const path = paths[change.file % paths.length] ?? '';
    const mutate = path.endsWith('.yaml') && !isTextual(change) ? mutateStructure : mutateText;
    result[path] = mutate(result[path] ?? '', change);
  }
  return result;
}

function mutateText(text: string, { kind, position, fragment, repetitions }: Mutation): string {
  const index = position % (text.length + 1);
  if (kind === 'delete') return text.slice(0, index) + text.slice(index + repetitions);
  return text.slice(0, index) + fragment.repeat(repetitions) + text.slice(index);
}

function mutateStructure(text: string, change: Mutation): string {
  const document = parseDocument(text);
  const nodes: Node[] = [];
  visit(document, {
    Node(key, node) {
      const fits =
        change.kind === 'addKey' ? isCollection(node) : isScalar(node) || change.kind === 'replaceValue';
      if (key !== 'key' && fits) nodes.push(node);
    },
  });
  const node = nodes[change.position % nodes.length];
  const [start = 0, end = 0] = node?.range ?? [];
  const before = text.slice(0, start);
  const source = text.slice(start, end);
  if (change.kind === 'insertInValue' && isScalar(node))
    return before + JSON.stringify(mutateText(String(node.value), change)) + text.slice(end);
  if (change.kind !== 'addKey')
    return `${before}${change.value}${source.endsWith('\n') ? '\n' : ''}${text.slice(end)}`;
  const entry = `${change.key}: ${change.value}`;
  if (/^[[{]/.test(source)) return `${before}${source[0]}${entry}, ${text.slice(start + 1)}`;
  const indent = ' '.repeat(start - before.lastIndexOf('\n') - 1);
  return `${before}${entry}\n${indent}${text.slice(start)}`;
}
