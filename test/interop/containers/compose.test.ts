/**
 * Imports a Compose project, and runs it in a real Docker Engine with the command that `eddy init` prints.
 * The tests are the steps of one session. No image is pulled: all images are stand-ins.
 */
import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { errorMessage } from '../../../src/base/errors.ts';
import { overridePath } from '../../../src/services/project/compose/composeOverride.ts';
import { eventually } from '../../conformance/support.ts';
import { splitLines } from '../clients/command.ts';
import { DockerEngine, standInImage } from './dockerEngine.ts';
import type { BackgroundProcess } from './networkNamespace.ts';

const cli = join(
  import.meta.dirname,
  '../../..',
  process.env.EDDY_CLUSTER === 'dist' ? 'dist/cli.cjs' : 'src/cli/cli.ts',
);

const kafkaImage = 'confluentinc/cp-kafka:7.6.0';
const zooKeeperImage = 'confluentinc/cp-zookeeper:7.6.0';
/** Kafka's image declares an anonymous volume for this folder. */
const kafkaData = '/var/lib/kafka/data';
const composeFile = `
name: shop
services:
  zookeeper:
    image: ${zooKeeperImage}
    pull_policy: never
  kafka:
    image: ${kafkaImage}
    pull_policy: never
    depends_on: [zookeeper]
    ports: ["9092:9092"]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT
      KAFKA_ADVERTISED_LISTENERS: INSIDE://kafka:29092,OUTSIDE://localhost:9092
  schema-registry:
    image: confluentinc/cp-schema-registry:7.6.0
    pull_policy: never
    depends_on: [kafka]
    ports: ["8081:8081"]
  app:
    image: ${standInImage}
    init: true
    command: [sh, -c, "echo started | kcat -b kafka:29092 -P -t orders && touch /tmp/sent && exec sleep 600"]
    healthcheck: { test: [CMD, test, -e, /tmp/sent], interval: 1s, retries: 60 }
    depends_on:
      zookeeper: { condition: service_started }
      kafka: { condition: service_healthy }
      schema-registry: { condition: service_healthy }
`;
const app = 'shop-app-1';
const forwarders = ['shop-kafka-1', 'shop-schema-registry-1'];
const kcat = ['kcat', '-b', 'kafka:29092'];
const readOrders = ['-C', '-q', '-e', '-t', 'orders'];

describe('an imported project in Docker Engine', () => {
  let startedEngine: DockerEngine | undefined;
  let root: string | undefined;
  let upCommand: string;
  let forwarderImage: string;
  let eddy: BackgroundProcess;

  function engine(): DockerEngine {
    assert.ok(startedEngine);
    return startedEngine;
  }

  const inProject = (...command: string[]) => engine().run(command, { cwd: root ?? '' });
  const docker = async (...args: string[]) => splitLines(await inProject('docker', ...args));
  const inspectForwarders = (format: string) => docker('inspect', `--format=${format}`, ...forwarders);

  async function startEddy(): Promise<void> {
    eddy = engine().start([process.execPath, cli, 'broker'], root ?? '');
    await eddy.waitFor(/^containers /m);
  }

  async function waitForHealth(status: string): Promise<void> {
    const check = async () => {
      assert.deepEqual(await inspectForwarders('{{.State.Health.Status}}'), [status, status]);
      return true;
    };
    await eventually(`the forwarders are ${status}`, check, 45_000);
  }

  /** Creates an image whose containers only wait for their end. */
  async function createIdleImage(name: string, volume: string): Promise<void> {
    const [container = ''] = await docker(
      'create',
      standInImage,
      'sh',
      '-c',
      'trap exit TERM; sleep 600 & wait',
    );
    await docker('commit', `--change=VOLUME ${volume}`, container, name);
    await docker('rm', container);
  }

  /** Publishes a message from the application's container, and returns the values of the topic. */
  async function publishAndRead(user: string, value: string): Promise<readonly string[]> {
    const exec = ['exec', '--interactive', `--user=${user}`, app, ...kcat];
    await engine().run(['docker', ...exec, '-P', '-t', 'orders'], { input: value });
    return await docker(...exec, ...readOrders);
  }

  before(async function importProject() {
    // The sum of the timeouts of a failing start must not exceed this one.
    this.timeout(480_000);
    try {
      startedEngine = await DockerEngine.start();
    } catch (error) {
      const needs = 'root, micromamba, and the Debian packages docker.io, busybox-static, socat and kcat';
      console.log(`    Skipped: Docker Engine did not start. It needs ${needs}. ${errorMessage(error)}`);
      this.skip();
    }
    root = await mkdtemp(join(tmpdir(), 'eddy-compose-'));
    await writeFile(join(root, 'compose.yaml'), composeFile);
    const output = await inProject(process.execPath, cli, 'init');
    upCommand = /^ *(docker compose .* up)$/m.exec(output)?.[1] ?? assert.fail(output);
    const override = await readFile(join(root, overridePath), 'utf8');
    forwarderImage = /^ *image: (\S+)$/m.exec(override)?.[1] ?? assert.fail(override);
    await docker('tag', standInImage, forwarderImage);
    // The project has run with Kafka before.
    await createIdleImage(kafkaImage, kafkaData);
    await createIdleImage(zooKeeperImage, '/var/lib/zookeeper/data');
    await docker('compose', 'up', '--detach', 'kafka');
    await docker('compose', 'exec', 'kafka', 'touch', `${kafkaData}/segment`);
    await docker('compose', 'stop', 'kafka');
  });

  after(async () => {
    await startedEngine?.close();
    if (root !== undefined) await rm(root, { recursive: true });
  });

  it('waits for Eddy, and then starts the services without Kafka and ZooKeeper', async () => {
    const startEddyAfterForwarders = async () => {
      await waitForHealth('starting');
      await startEddy();
    };
    await Promise.all([inProject('sh', '-c', `${upCommand} --wait`), startEddyAfterForwarders()]);
    const images = await docker('inspect', '--format={{.Config.Image}}', ...forwarders, 'shop-zookeeper-1');
    assert.deepEqual(new Set(images), new Set([forwarderImage]));
  });

  it('publishes and reads in a container, also without root', async () => {
    assert.deepEqual(await publishAndRead('0', 'root'), ['started', 'root']);
    assert.deepEqual(await publishAndRead('1000:1000', 'user'), ['started', 'root', 'user']);
  });

  it('serves the same messages on the published port', async () => {
    assert.equal(await inProject('kcat', '-b', 'localhost:9092', ...readOrders), 'started\nroot\nuser\n');
  });

  it('reaches the registry from a container', async () => {
    assert.deepEqual(await docker('exec', app, 'wget', '-qO-', 'http://schema-registry:8081/subjects'), [
      '[]',
    ]);
  });

  it('is unhealthy after Eddy stops', async () => {
    await eddy.kill('SIGINT');
    await waitForHealth('unhealthy');
  });

  it('works again after Eddy restarts, with the same containers', async () => {
    const startTimes = await inspectForwarders('{{.State.StartedAt}}');
    await startEddy();
    await waitForHealth('healthy');
    assert.deepEqual(await publishAndRead('1000:1000', 'again'), ['again']);
    assert.deepEqual(await inspectForwarders('{{.State.StartedAt}}'), startTimes);
  });

  it("returns to Kafka with Kafka's data", async () => {
    await eddy.kill('SIGINT');
    await docker('compose', 'up', '--detach', 'kafka');
    assert.deepEqual(await docker('compose', 'exec', 'kafka', 'ls', kafkaData), ['segment']);
  });

  it('leaves no container or network after down', async () => {
    await inProject('sh', '-c', upCommand.replace(/up$/, 'down'));
    assert.deepEqual(await docker('ps', '--all', '--quiet'), []);
    assert.deepEqual(await docker('network', 'ls', '--quiet', '--filter=type=custom'), []);
  });
});
