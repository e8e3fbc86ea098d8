/** Tests that an import serves or reports every address of the replaced services, and takes no used port. */
import assert from 'node:assert/strict';
import { parseDocument, stringify } from 'yaml';
import { configRules } from '../../../../../src/cluster/server/configRules.ts';
import type { ClusterFile } from '../../../../../src/services/project/clusterFile.ts';
import { importCompose } from '../../../../../src/services/project/compose/importCompose.ts';
import { listHostPorts } from '../../../../../src/services/project/listHostPorts.ts';
import { useTemporaryProjects } from './temporaryProject.ts';

const broker = (advertised: string, attributes: object = {}, environment: object = {}) => ({
  image: 'apache/kafka',
  ...attributes,
  environment: { KAFKA_ADVERTISED_LISTENERS: advertised, ...environment },
});
const twoListeners = 'IN://kafka:29092,OUT://localhost:9092';
const kafka = broker(twoListeners, { ports: ['9092:9092'] });
const app = (address: string, attributes: object = {}) => ({
  image: 'shop',
  environment: { URL: address },
  ...attributes,
});
const registry = { image: 'confluentinc/cp-schema-registry' };

function useImport() {
  const createProject = useTemporaryProjects();
  return async (services: object, files: Record<string, string> = {}) => {
    const root = createProject({ 'compose.yaml': stringify({ services }), ...files });
    const result = await importCompose(root, ['compose.yaml'], configRules);
    return { ...result, warnings: result.notImported.join('\n') };
  };
}

const readService = (override: string, name: string) => parseDocument(override).toJS().services[name];

/** Returns entries such as `9092 broker-1`. */
function listForwardings(override: string, name: string): string[] {
  const script = String(readService(override, name).command);
  return [...script.matchAll(/LISTEN:(\d+)\S* \S*\/([\w-]+)\.sock/g)].map(
    ([, port, socket]) => `${port} ${socket}`,
  );
}

describe('the addresses that an import serves', () => {
  const importServices = useImport();

  it('keeps the advertised address of a proxy, and forwards the port behind it', async () => {
    const { content, override, warnings } = await importServices({
      kafka: broker(
        'IN://kafka:9092,SLOW://localhost:8666',
        {},
        { KAFKA_LISTENERS: 'IN://:9092,SLOW://:9095' },
      ),
      toxiproxy: { image: 'toxiproxy', ports: ['8666:8666'] },
    });
    assert.deepEqual(content.containers?.listeners, [{ host: 'localhost', port: 8666 }]);
    assert.ok(listForwardings(override, 'kafka').includes('9095 listener-2-broker-1'));
    assert.equal(warnings, '');
  });

  it('serves localhost in a shared network namespace, and keeps the ports of its other services', async () => {
    const { override, warnings } = await importServices({
      kafka: { ...kafka, ports: ['9092:9092', '3000:3000'] },
      app: app('localhost:9092 localhost:3000', { network_mode: 'service:kafka' }),
    });
    assert.deepEqual(listForwardings(override, 'kafka'), ['29092 broker-1', '9092 listener-2-broker-1']);
    assert.match(JSON.stringify(readService(override, 'kafka').ports), /^(?!.*9092).*3000/);
    assert.equal(warnings, '');
  });

  it('names an advertised localhost address that it does not serve, and keeps the default port', async () => {
    const { content, unservedWarning, warnings } = await importServices({
      kafka: broker('IN://kafka:9092,OUT://localhost:29092'),
    });
    assert.match(unservedWarning ?? '', /localhost:29092\. .*add its port to "listeners"/);
    assert.deepEqual([content.port, content.listeners, warnings], [undefined, undefined, '']);
  });

  it('names an advertised address whose port is published under another number', async () => {
    const { unservedWarning } = await importServices({ kafka: { ...kafka, ports: ['9094:9092'] } });
    assert.match(unservedWarning ?? '', /localhost:9092\./);
  });

  it('names the address of each broker, also if the cluster opens that port for containers', async () => {
    const { unservedWarning } = await importServices({
      a: broker('IN://a:9092,OUT://127.0.0.1:19092'),
      b: broker('IN://b:9092,OUT://127.0.0.1:39092'),
    });
    assert.match(unservedWarning ?? '', /127\.0\.0\.1:19092, 127\.0\.0\.1:39092\./);
  });

  it('names the inter-broker address only if it serves no other localhost address', async () => {
    const importWith = (advertised: string, attributes: object) =>
      importServices({
        kafka: broker(advertised, attributes, { KAFKA_INTER_BROKER_LISTENER_NAME: 'broker' }),
      });
    const served = await importWith('BROKER://localhost:9093,OUT://localhost:9092', { ports: ['9092:9092'] });
    assert.equal(served.unservedWarning, undefined);
    const unserved = await importWith('BROKER://localhost:9093,IN://kafka:9092', {});
    assert.match(unserved.unservedWarning ?? '', /localhost:9093\./);
  });

  it('does not name an address that it serves through "listeners"', async () => {
    const { content, unservedWarning } = await importServices({
      kafka: broker('A://localhost:9092,B://localhost:9094', { ports: ['9092:9092', '9094:9094'] }),
    });
    assert.deepEqual([content.listeners?.length, unservedWarning], [1, undefined]);
  });

  for (const [title, services] of Object.entries({
    'a published port': { kafka },
    'the default port': { kafka: broker(twoListeners) },
    "the host's network": { kafka: broker('OUT://localhost:9094', { network_mode: 'host' }) },
    'a proxy': {
      kafka: broker('IN://kafka:9092,SLOW://localhost:8666'),
      toxiproxy: { image: 'toxiproxy', ports: ['8666:8666'] },
    },
    'a shared network namespace': {
      kafka: broker('IN://kafka:9092,OUT://localhost:29092'),
      app: app('localhost:29092', { network_mode: 'service:kafka' }),
    },
  }))
    it(`does not name a localhost address that is served through ${title}`, async () => {
      assert.equal((await importServices(services)).unservedWarning, undefined);
    });

  it("forwards nothing in the host's network", async () => {
    const { content, override, warnings } = await importServices({
      kafka: broker('PLAINTEXT://localhost:9094', { network_mode: 'host' }),
      app: app('localhost:9094', { network_mode: 'host' }),
    });
    assert.deepEqual([content.port, content.containers, warnings], [9094, undefined, '']);
    assert.deepEqual(listForwardings(override, 'kafka'), []);
  });

  it("serves a client that bootstraps from the host's listener", async () => {
    const { content } = await importServices({ kafka, app: app('kafka:9092') });
    assert.deepEqual(content.containers?.listeners, [{ host: 'kafka', port: 9092 }]);
  });

  it('accepts every name of the registry, and those of a proxy before it', async () => {
    const { content } = await importServices(
      {
        kafka,
        registry: { ...registry, container_name: 'schemas' },
        app: { image: 'shop', links: ['registry:avro'] },
        gate: { image: 'nginx', volumes: ['./gate.conf:/etc/nginx/nginx.conf'] },
      },
      { 'gate.conf': 'proxy_pass http://schemas:8081;' },
    );
    assert.deepEqual(content.containers?.schemaRegistry?.host, ['registry', 'schemas', 'avro', 'gate']);
  });

  it('uses the names of the services if the brokers advertise the same address, or an unknown one', async () => {
    for (const hostname of ['kafka', '$UNSET']) {
      const twin = broker(`IN://${hostname}:9092`, { hostname });
      const { content } = await importServices({ a: twin, b: twin });
      assert.deepEqual(content.containers, { host: ['a', 'b'], port: 9092 });
    }
  });

  it('gives a broker without a published port the one after its neighbour', async () => {
    const a = broker('OUT://localhost:39092', { ports: ['39092:39092'] });
    assert.equal((await importServices({ a, b: broker('OUT://localhost:39092') })).content.port, 39092);
  });

  it('writes the override for a cluster file that has one host name for all brokers', async () => {
    const { formatOverrideFor } = await importServices({
      a: broker('IN://a:9092'),
      b: broker('IN://b:9092'),
    });
    const file: ClusterFile = { brokers: 2, containers: { host: 'a', port: 9092 } };
    assert.deepEqual(listForwardings(formatOverrideFor(file), 'a'), ['9092 broker-1', '9093 broker-2']);
    assert.deepEqual(listForwardings(formatOverrideFor(file), 'b'), ['9092 broker-2']);
  });
});

describe('the addresses that an import reports', () => {
  const importServices = useImport();
  const named = {
    ...kafka,
    hostname: 'bus',
    container_name: 'shop-bus',
    networks: { default: { aliases: ['queue'] } },
  };

  for (const [source, attributes] of Object.entries({
    'a variable': { environment: { URL: 'http://bus:7071/metrics' } },
    'a pair of variables': { environment: { AGENT_HOST: 'queue', AGENT_PORT: '7071' } },
    'an env file': { env_file: 'app.env' },
    'a command': { command: 'sh -c "nc -z -w 2 shop-bus 7071"' },
    'a health check': { healthcheck: { test: 'curl old:7071' }, links: ['kafka:old'] },
    'a mounted folder': { volumes: ['./config:/config'] },
    "the host's network": { network_mode: 'host', command: 'curl localhost:7071' },
  })) {
    it(`reports an unknown port in ${source}`, async () => {
      const { warnings } = await importServices(
        { kafka: { ...named, ports: ['7071:7071'] }, app: { image: 'shop', ...attributes } },
        {
          'app.env': 'URL=kafka:7071',
          'config/jobs/a.yml': '# kafka:7000\ntargets: [kafka:7071]\nimage: kafka:25.1',
        },
      );
      assert.match(warnings, /^app: connections to [\w-]+:7071 will fail\. Eddy serves only .*$/);
    });
  }

  const panda = {
    image: 'redpandadata/redpanda',
    command: 'redpanda start --advertise-kafka-addr panda:9092',
  };
  const zookeeper = { image: 'zookeeper' };
  for (const [title, services, warning] of [
    ["Redpanda's admin API", { panda, app: app('panda:9644') }, /^app: .*panda:9644 will fail.*admin API/],
    [
      "Redpanda's published HTTP proxy",
      { panda: { ...panda, ports: ['80:8082'] } },
      /host: 80\. .*HTTP proxy/,
    ],
    ['JMX', { kafka: broker(twoListeners, {}, { JMX_PORT: 9999 }), app: app('kafka:9999') }, /no JMX/],
    [
      'a route through the host',
      { kafka, app: app('host.docker.internal:9092') },
      /on Linux.*to kafka:29092\.$/,
    ],
    [
      'a LAN address',
      { kafka: broker('A://10.1.2.3:9092', { ports: ['9092:9092'] }) },
      /10\.1\.2\.3:9092 can fail/,
    ],
    ['TLS', { kafka: broker('PLAINTEXT://kafka:9092,SSL://kafka:9093') }, /TLS will fail.* 9093\./],
    [
      'a client that has only ZooKeeper',
      { kafka, zookeeper, 'kafka-rest': app('zookeeper:2181') },
      /^kafka-rest: cannot work.*kafka:29092\.$/,
    ],
    [
      "a program in the broker's container",
      { kafka: { ...kafka, command: 'sh -c "/etc/kafka/docker/run & sleep 5; python3 seed.py; wait"' } },
      /no longer run.*: python3\./,
    ],
    [
      'a port that two services publish',
      { kafka, app: app('', { ports: ['9092:80'] }) },
      /^app: cannot start.*9092/,
    ],
  ] as const) {
    it(`reports ${title}`, async () => assert.match((await importServices(services)).warnings, warning));
  }

  it('treats a JMX port without a client as harmless', async () => {
    const { warnings, harmlessNotes } = await importServices({
      kafka: broker(twoListeners, { ports: ['9101:9101'] }, { KAFKA_JMX_PORT: 9101 }),
    });
    assert.equal(warnings, '');
    assert.match(harmlessNotes.join(), /9101/);
  });
});

describe('the SASL users of an import', () => {
  const importServices = useImport();
  const secured = (jaas: string, attributes: object = {}) =>
    broker(
      'PLAINTEXT://localhost:9092,SASL_PLAINTEXT://localhost:9093',
      { ports: ['9092-9093:9092-9093'], ...attributes },
      { KAFKA_LISTENER_NAME_SASL__PLAINTEXT_PLAIN_SASL_JAAS_CONFIG: jaas },
    );

  it('serves plaintext and SASL together', async () => {
    const { content, warnings } = await importServices(
      { kafka: secured('user_ann="one";', { volumes: ['./jaas.conf:/jaas.conf'] }) },
      { 'jaas.conf': 'KafkaServer { user_bob="two"; };' },
    );
    const { port, sasl, listeners, users } = content;
    assert.deepEqual([port, sasl, listeners, warnings], [9092, false, [{ port: 9093 }], '']);
    assert.deepEqual(users, { ann: 'one', bob: 'two' });
  });

  it('reads the escapes of a password, or names its user if they are ambiguous', async () => {
    const jaas = String.raw`user_ann="o\"ne" user_cat=\"three\" user_dan="f\\"our" user_eve="fi\\ve";`;
    const { content, warnings } = await importServices(
      { kafka: secured(jaas, { volumes: ['./jaas.conf:/jaas.conf'] }) },
      { 'jaas.conf': String.raw`KafkaServer { user_bob="t\"w\\o"; };` },
    );
    assert.deepEqual(content.users, { ann: 'o"ne', cat: 'three', bob: 't"w\\o' });
    assert.match(warnings, /\(dan, eve\) will fail/);
  });

  it('copies no password from a mounted file or a Compose file that Git ignores', async () => {
    const volumes = ['./private/kafka:/etc/kafka', './jaas.conf:/jaas.conf'];
    const services = { kafka: secured('user_ann="hunter1";', { volumes }) };
    const files = {
      'private/kafka/jaas.conf': 'KafkaServer { user_bob="hunter2"; };',
      'jaas.conf': 'KafkaServer { user_cat="three"; };',
    };
    const mounted = await importServices(services, { ...files, 'private/.gitignore': 'kafka/' });
    assert.deepEqual(mounted.content.users, { ann: 'hunter1', cat: 'three' });
    assert.match(mounted.warnings, /9093 \(bob\) will fail/);
    const both = await importServices(services, { ...files, '.gitignore': 'private\n*.yaml' });
    assert.deepEqual(both.content.users, { cat: 'three' });
    assert.doesNotMatch(JSON.stringify(both), /hunter/);
  });

  it('copies no password from .env, and names the user whose login fails', async () => {
    const result = await importServices(
      { kafka: secured('user_ann="one" user_bob="$BOB";') },
      { '.env': 'BOB=hunter2' },
    );
    assert.doesNotMatch(JSON.stringify(result), /hunter2/);
    assert.deepEqual(result.content.users, { ann: 'one' });
    assert.match(result.warnings, /9093 \(bob\) will fail until you add .*"users"/);
  });
});

describe('the ports of an import', () => {
  const importServices = useImport();

  it('avoids the ports and ranges of other services, and stores its choice', async () => {
    const { content, warnings } = await importServices({
      kafka: broker('IN://kafka:9092'),
      registry,
      app: app('', { ports: ['8081:80', '9090-9094:9090-9094', '19090-19099:80'] }),
    });
    assert.deepEqual(listHostPorts(content).sort(), [19100, 19101, 8082, 9095]);
    assert.equal(warnings, '');
  });
});

describe('the import of a project with two clusters', () => {
  const importServices = useImport();
  const member = (name: string, environment: object) => broker(`IN://${name}:9092`, {}, environment);
  const job = (host: string, topic: string) => ({
    image: 'apache/kafka',
    command: `kafka-topics.sh --bootstrap-server ${host}:9092 --create --if-not-exists --topic ${topic}`,
  });

  it('imports the cluster with more clients, and leaves the other with its ZooKeeper and topics', async () => {
    const { content, override, warnings, needsContainers } = await importServices({
      zk1: { image: 'zookeeper' },
      zk2: { image: 'zookeeper' },
      east: member('east', { KAFKA_ZOOKEEPER_CONNECT: 'zk1:2181' }),
      west: member('west', { KAFKA_ZOOKEEPER_CONNECT: 'zk2:2181' }),
      eastJob: job('east', 'a'),
      westJob: job('west', 'b'),
      app: app('west:9092'),
    });
    assert.deepEqual(Object.keys(parseDocument(override).toJS().services).sort(), ['west', 'zk2']);
    assert.deepEqual([content.brokers, content.topics, needsContainers], [1, { b: {} }, true]);
    assert.match(warnings, /^east: not in the same cluster as west\..*$/);
  });

  for (const [title, a, b, brokers] of [
    [
      'one quorum',
      { KAFKA_CONTROLLER_QUORUM_VOTERS: '1@a:9093' },
      { KAFKA_CONTROLLER_QUORUM_VOTERS: '1@a:9093' },
      2,
    ],
    [
      'a quorum on localhost each',
      { KAFKA_CONTROLLER_QUORUM_VOTERS: '1@localhost:9093' },
      { KAFKA_CONTROLLER_QUORUM_VOTERS: '1@localhost:9093' },
      1,
    ],
    [
      'two chroot paths',
      { KAFKA_ZOOKEEPER_CONNECT: 'zk:2181/a' },
      { KAFKA_ZOOKEEPER_CONNECT: 'zk:2181/b' },
      1,
    ],
  ] as const) {
    it(`imports ${brokers} of two brokers with ${title}`, async () =>
      assert.equal(
        (await importServices({ a: member('a', a), b: member('b', b) })).content.brokers,
        brokers,
      ));
  }

  it('needs no containers for Kafka, its registry, a UI and a job that creates topics', async () => {
    const services = {
      kafka: member('kafka', {}),
      registry,
      ui: { image: 'kafbat/kafka-ui' },
      job: job('kafka', 'a'),
    };
    assert.equal((await importServices(services)).needsContainers, false);
    assert.equal((await importServices({ ...services, db: { image: 'postgres' } })).needsContainers, true);
  });
});
