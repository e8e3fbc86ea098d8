/**
 * Tests real clients that reach `eddy broker` through the forwarder commands of the Compose override. Eddy
 * and the clients run in separate network namespaces, so the fixed ports cannot conflict with the machine's.
 */
import assert from 'node:assert/strict';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { errorMessage } from '../../../src/base/errors.ts';
import { type ClusterFile, clusterFilePath } from '../../../src/services/project/clusterFile.ts';
import { listContainerPorts } from '../../../src/services/project/containerAccess.ts';
import {
  type Forwarder,
  formatForwarderScript,
  formatHealthTest,
} from '../../../src/services/project/forwarder.ts';
import { startupMarkerName } from '../../../src/services/project/startupMarker.ts';
import { eventually } from '../../conformance/support.ts';
import { run, splitLines } from '../clients/command.ts';
import { type BackgroundProcess, NetworkNamespace } from './networkNamespace.ts';

const cli = join(
  import.meta.dirname,
  '../../..',
  process.env.EDDY_CLUSTER === 'dist' ? 'dist/cli.cjs' : 'src/cli/cli.ts',
);
const file: ClusterFile = {
  brokers: 3,
  topics: { orders: { partitions: 3 }, payments: { partitions: 1 } },
  schemaRegistry: true,
  containers: { host: 'kafka', port: 29092, schemaRegistry: { host: 'schema-registry', port: 8085 } },
};
const forwarders = ['kafka', 'schema-registry'].map((host) => ({
  host,
  ports: listContainerPorts(file).filter((port) => port.host === host),
}));
const bootstrap = 'kafka:29092';
const kcat = ['kcat', '-b', bootstrap];

describe('clients in containers', () => {
  const namespaces: NetworkNamespace[] = [];
  let root: string | undefined;
  let machine: NetworkNamespace;
  let container: NetworkNamespace;
  let eddy: BackgroundProcess;

  const inRoot = (path: string): string => join(root ?? '', path);

  async function createNamespace(name: string, hostNames: string): Promise<NetworkNamespace> {
    await writeFile(inRoot(name), `127.0.0.1 localhost ${hostNames}\n`);
    const namespace = await NetworkNamespace.create(inRoot(name));
    namespaces.push(namespace);
    return namespace;
  }

  function startEddy(): Promise<string> {
    eddy = machine.start([process.execPath, cli, 'broker'], inRoot('.'));
    return eddy.waitFor(/^containers .*\n/m);
  }

  const checkHealth = (namespace: NetworkNamespace, forwarder: Forwarder, cwd: string) =>
    namespace.run(['/bin/sh', '-c', formatHealthTest(forwarder)], { cwd });

  function startForwarders(namespace: NetworkNamespace, cwd: string): void {
    for (const forwarder of forwarders)
      namespace.start(['/bin/sh', '-c', formatForwarderScript(forwarder)], cwd);
  }

  async function waitUntilHealthy(namespace: NetworkNamespace, cwd: string): Promise<void> {
    for (const forwarder of forwarders)
      await eventually(`${forwarder.host} is healthy`, () => checkHealth(namespace, forwarder, cwd));
  }

  /** Publishes one message to each partition, and returns the sorted values of the whole topic. */
  async function publishAndRead(namespace: NetworkNamespace, value: string): Promise<string> {
    for (const partition of ['0', '1', '2'])
      await namespace.run([...kcat, '-P', '-t', 'orders', '-p', partition], { input: value });
    const output = await namespace.run([...kcat, '-C', '-q', '-e', '-t', 'orders']);
    return [...splitLines(output)].sort().join('');
  }

  function listSubjects(namespace: NetworkNamespace): Promise<string> {
    const script = "fetch('http://schema-registry:8085/subjects').then((r) => r.text()).then(console.log)";
    return namespace.run([process.execPath, '-e', script]);
  }

  before(async function createNamespaces() {
    try {
      await Promise.all([run('socat', ['-V']), NetworkNamespace.checkSupport()]);
    } catch (error) {
      console.log(`    Skipped: these tests need socat, iproute2 and namespaces. ${errorMessage(error)}`);
      this.skip();
    }
    // The sockets' absolute paths exceed the limit of 108 bytes.
    root = await mkdtemp(join(tmpdir(), `eddy-${'long-'.repeat(20)}`));
    await mkdir(inRoot('.eddy'));
    await writeFile(inRoot(clusterFilePath), JSON.stringify(file));
    machine = await createNamespace('machine-hosts', 'kafka schema-registry host.docker.internal');
    container = await createNamespace('container-hosts', 'kafka schema-registry');
    // Compose may start before Eddy.
    startForwarders(container, inRoot('.'));
    await startEddy();
    await waitUntilHealthy(container, inRoot('.'));
  });

  after(async () => {
    await Promise.all(namespaces.map((namespace) => namespace.close()));
    if (root !== undefined) await rm(root, { recursive: true });
  });

  it('prints the route after the other addresses, and listens only on loopback', async () => {
    assert.match(
      await eddy.waitFor(/containers/),
      /^ready .*\nregistry .*\ncontainers kafka:29092 via 127\.0\.0\.1:19092\n/,
    );
    const sockets = splitLines(await machine.run(['ss', '--listening', '--tcp', '--numeric', '--no-header']));
    const hosts = sockets.map((line) => line.split(/\s+/)[3]?.replace(/:\d+$/, ''));
    assert.deepEqual(
      [...new Set(hosts)].filter((host) => host !== '[::1]'),
      ['127.0.0.1'],
    );
  });

  it('is unhealthy while the startup marker exists', async () => {
    const marker = inRoot(`.eddy/${startupMarkerName}`);
    await writeFile(marker, '');
    try {
      for (const forwarder of forwarders)
        await assert.rejects(checkHealth(container, forwarder, inRoot('.')));
    } finally {
      await rm(marker);
    }
  });

  it('reaches every broker and the registry through the sockets', async () => {
    assert.equal(await publishAndRead(container, 'a'), 'aaa');
    assert.equal(await listSubjects(container), '[]\n');
  });

  it('commits and aborts transactions, and reads them in a group', async () => {
    const application = join(import.meta.dirname, 'transactions.ts');
    assert.equal(await container.run([process.execPath, application, bootstrap, 'payments']), 'commit\n');
  });

  it('keeps a consumer working while a broker fails and returns', async () => {
    const consume = [...kcat, '-q', '-u', '-X', 'auto.offset.reset=earliest', '-G', 'readers', 'orders'];
    const consumer = container.start(consume, '/');
    await consumer.waitFor(/(a\n.*){3}/s);
    eddy.child.stdin.write('kill 2\n');
    await eventually(
      'broker 2 is fenced',
      async () => /2 brokers/.exec(await container.run([...kcat, '-L']))?.[0],
    );
    assert.equal(await publishAndRead(container, 'b'), 'aaabbb');
    await consumer.waitFor(/(b\n.*){3}/s);
    eddy.child.stdin.write('start 2\n');
    await eventually('broker 2 is reachable', () =>
      container.run(['kcat', '-b', 'kafka:29093', '-L', '-m', '1']),
    );
    await consumer.kill();
  });

  it('is unhealthy while Eddy is down, and works again after its restart', async () => {
    await eddy.kill();
    for (const forwarder of forwarders) await assert.rejects(checkHealth(container, forwarder, inRoot('.')));
    await startEddy();
    await waitUntilHealthy(container, inRoot('.'));
    assert.equal(await publishAndRead(container, 'c'), 'ccc');
  });

  it("reports Eddy's health on the host's network", async () => {
    await checkHealth(machine, { ports: [], hostPorts: [9092] }, inRoot('.'));
    await assert.rejects(checkHealth(machine, { ports: [], hostPorts: [9000] }, inRoot('.')));
  });

  it('uses host.docker.internal where there are no sockets', async () => {
    // Docker Desktop maps that name to the machine's loopback interface.
    startForwarders(machine, '/');
    await waitUntilHealthy(machine, '/');
    assert.match(await machine.run([...kcat, '-L']), /broker 3 at kafka:29094/);
    assert.match(await publishAndRead(machine, 'd'), /ddd$/);
    assert.equal(await listSubjects(machine), '[]\n');
  });
});
