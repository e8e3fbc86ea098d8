/** Tests the text of the Compose override, and the warning about an outdated one. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import { formatOverride } from '../../../../../src/services/project/compose/composeOverride.ts';
import { loadServices } from '../../../../../src/services/project/compose/loadServices.ts';
import { ProjectFolder } from '../../../../../src/services/project/compose/projectFolder.ts';
import type { Forwarder } from '../../../../../src/services/project/forwarder.ts';
import { oneBroker, useTemporaryProjects } from './temporaryProject.ts';

const ports = [{ port: 29092, loopbackPort: 19092, socketName: 'broker-1.sock' }];

describe('the Compose override', () => {
  const createProject = useTemporaryProjects();

  async function format(compose: string, forwarder: Forwarder = { ports }) {
    const root = createProject({ 'compose.yaml': compose });
    const text = formatOverride({
      forwarders: new Map([['kafka', forwarder]]),
      disabled: ['zookeeper'],
      services: await loadServices(new ProjectFolder(root), [join(root, 'compose.yaml')], new Set()),
      rootPath: '',
      command: 'docker compose up',
      unstoredBrokers: [],
    });
    const tags = text.match(/\w+: !\w+/g) ?? [];
    return { text, tags, services: parseDocument(text).toJS().services };
  }

  it('has tags only for attributes that the service has', async () => {
    assert.deepEqual((await format(oneBroker)).tags, []);
    const { tags } = await format(`${oneBroker}    build: .
    ports: ["9092"]
    environment: { A: b }
    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
    healthcheck: { disable: true }`);
    assert.deepEqual(tags, [
      'healthcheck: !override',
      'volumes: !override',
      'ports: !reset',
      'build: !reset',
    ]);
  });

  it('fails the health check within 10 seconds, except at the start', async () => {
    const { interval, timeout, retries, start_period } = (await format(oneBroker)).services.kafka.healthcheck;
    assert.ok(retries * (Number.parseFloat(interval) + Number.parseFloat(timeout)) < 10);
    assert.match(start_period, /^\d{4}h$/);
  });

  it('replaces ZooKeeper with an idle container, and changes no other service', async () => {
    const { services } = await format(`${oneBroker}  zookeeper: { image: "zookeeper:3.9" }
  app: { image: shop, depends_on: [zookeeper] }
  mirror: { image: apache/kafka }`);
    assert.deepEqual(Object.keys(services), ['kafka', 'zookeeper']);
    assert.deepEqual(services.zookeeper.healthcheck.test, ['CMD-SHELL', 'true']);
    assert.deepEqual(services.zookeeper.volumes, ['/data', '/datalog']);
    assert.equal(services.zookeeper.profiles, undefined);
  });

  it('keeps the anonymous volumes of the file and of the image, and no others', async () => {
    const listVolumes = async (volumes: string) =>
      (await format(`${oneBroker}    volumes: ${volumes}`)).services.kafka.volumes;
    assert.deepEqual(await listVolumes('[/logs, "./keys:/keys"]'), [
      '.:/project:ro',
      '/logs',
      '/var/lib/kafka/data',
    ]);
    assert.deepEqual(await listVolumes('["data:/var/lib/kafka/data"]'), ['.:/project:ro']);
  });

  it("only checks Eddy's ports on the host's network", async () => {
    const { kafka } = (await format(oneBroker, { ports: [], hostPorts: [9092] })).services;
    assert.doesNotMatch(kafka.command[0], /socat/);
    assert.match(kafka.healthcheck.test[1], /TCP4:127\.0\.0\.1:9092/);
  });

  it('keeps the selected published ports', async () => {
    const publishedPorts = [
      { published: 80, target: 8080 },
      { published: 81, target: 8081, hostIp: '::1' },
    ];
    const { services, tags } = await format(`${oneBroker}    ports: ["9092:9092"]`, {
      ports,
      publishedPorts,
    });
    assert.deepEqual(services.kafka.ports, ['80:8080', '[::1]:81:8081']);
    assert.deepEqual(tags, ['ports: !override']);
  });

  it('has no variable that Compose would interpolate', async () => {
    const { text } = await format(`${oneBroker}    volumes: ["/$$data"]`);
    assert.deepEqual(text.match(/\$+/g), ['$$']);
  });
});
