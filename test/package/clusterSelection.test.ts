/** Checks that the built commands find the cluster of `exec`, and the one on the port of the cluster file. */
// @slow

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { waitForResult } from '../conformance/eddy/waitForResult.ts';
import { cliPath, connectMcp } from './mcpClient.ts';

describe('the cluster that a command selects', () => {
  let folder: string;
  let broker: ReturnType<typeof start>;
  let servers: string;

  function start(args: readonly string[], variables: NodeJS.ProcessEnv = {}) {
    const env = { ...process.env, EDDY_BOOTSTRAP_SERVERS: '', EDDY_SCHEMA_REGISTRY_URL: '', ...variables };
    return spawn(process.execPath, [cliPath, ...args], { cwd: folder, env });
  }

  const eddy = (...args: readonly string[]) => waitForResult(start(args));
  const inExec = (...args: readonly string[]) => eddy('exec', '--', process.execPath, ...args);

  function writeClusterFile(topics: object): void {
    const content = { brokers: 1, port: Number(servers.split(':')[1]), topics };
    writeFileSync(join(folder, '.eddy/cluster.json'), JSON.stringify(content));
  }

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-selection-'));
    mkdirSync(join(folder, '.eddy'));
    broker = start(['broker', '--port', '0', '--brokers', '1', '--topic', 'selected:1', '--stop-with-stdin']);
    const { value = '' } = await createInterface({ input: broker.stdout })[Symbol.asyncIterator]().next();
    servers = value.slice('ready '.length);
  });
  beforeEach(() => writeClusterFile({ selected: {} }));
  after(async () => {
    const ended = new Promise((resolve) => broker.once('exit', resolve));
    broker.stdin.end();
    await ended;
    rmSync(folder, { recursive: true });
  });

  it('is the one on the port of the cluster file, and the command names it', async () => {
    writeFileSync(join(folder, 'message.txt'), 'hello\n');
    const note = `eddy: using the cluster at ${servers}, from .eddy/cluster.json\n`;
    const published = await eddy('publish', 'selected', 'message.txt');
    assert.deepEqual(published, { code: 0, stdout: '1 message sent to selected\n', stderr: note });
    assert.equal((await eddy('topic', 'create', 'selected.more')).stderr, note);
    assert.equal((await eddy('read', 'selected')).stderr, '');
  });

  it('is a temporary one for run, which names the option for the running one', async () => {
    writeFileSync(join(folder, 'note.kafka'), 'PRODUCER\ntopic: selected\nhello\n');
    const { stderr } = await eddy('run', 'note.kafka');
    assert.match(stderr, /uses a temporary cluster/);
    assert.ok(stderr.includes(`running cluster, add --bootstrap-servers ${servers}\n`), stderr);
    assert.doesNotMatch(
      (await eddy('run', 'note.kafka', '--bootstrap-servers', servers)).stderr,
      /temporary/,
    );
  });

  it('is not changed with --read-only or EDDY_READ_ONLY', async () => {
    writeFileSync(join(folder, 'message.txt'), 'hello\n');
    const published = await eddy('publish', 'typo', 'message.txt', '--read-only');
    assert.equal(published.code, 3);
    assert.match(published.stderr, /remove --read-only/);
    const deleted = await eddy('topic', 'delete', 'selected', '--yes', '--read-only');
    assert.match(deleted.stderr, /remove --read-only/);
    const reset = await waitForResult(start(['reset', '--yes'], { EDDY_READ_ONLY: '1' }));
    assert.equal(reset.code, 3);
    assert.match(reset.stderr, /unset EDDY_READ_ONLY/);
    assert.equal((await waitForResult(start(['topics'], { EDDY_READ_ONLY: 'ture' }))).code, 2);
  });

  async function listenAsOtherKafka() {
    // With another client ID, the broker does not list the control API.
    const proxy = createServer((socket) => {
      const upstream = connect(Number(servers.split(':')[1]), '127.0.0.1').on('error', () =>
        socket.destroy(),
      );
      socket.on('data', (chunk) =>
        upstream.write(chunk.toString('latin1').replace('eddy-control', 'other-client'), 'latin1'),
      );
      upstream
        .pipe(socket)
        .on('error', () => {})
        .on('close', () => upstream.destroy());
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    return proxy;
  }

  it('is changed only on request if another Kafka has the port of the cluster file', async () => {
    const proxy = await listenAsOtherKafka();
    const { port } = proxy.address() as AddressInfo;
    const content = { brokers: 1, port, topics: { declared: {} } };
    writeFileSync(join(folder, '.eddy/cluster.json'), JSON.stringify(content));
    writeFileSync(join(folder, 'message.txt'), 'hello\n');
    try {
      for (const args of [
        ['publish', 'tunnel', 'message.txt'],
        ['publish', 'selected', 'message.txt'],
        ['topic', 'create', 'tunnel'],
        ['topic', 'delete', 'selected', '--yes'],
      ]) {
        const { code, stderr } = await eddy(...args);
        assert.equal(code, 3, stderr);
        assert.match(stderr, new RegExp(`not an Eddy cluster.*--bootstrap-servers 127.0.0.1:${port}`));
      }
      assert.match((await eddy('topics')).stdout, /^(?!.*^tunnel).*^selected/ms);
      assert.equal(
        (await eddy('topic', 'create', 'named', '--bootstrap-servers', `127.0.0.1:${port}`)).code,
        0,
      );
      assert.match((await eddy('apply', '--yes')).stdout, /create topic declared.*Applied/s);
    } finally {
      proxy.close();
    }
  });

  it('gets no schema in the registry of the cluster file if another Kafka has its port', async () => {
    const proxy = await listenAsOtherKafka();
    const registry = createHttpServer((_, response) => response.end('{"id":1}'));
    let requestCount = 0;
    registry.on('request', () => requestCount++);
    await once(registry.listen(0, '127.0.0.1'), 'listening');
    const [port, registryPort] = [proxy, registry].map((server) => (server.address() as AddressInfo).port);
    const content = { brokers: 1, port, schemaRegistry: { port: registryPort } };
    writeFileSync(join(folder, '.eddy/cluster.json'), JSON.stringify(content));
    writeFileSync(join(folder, 'note.avsc'), '"string"');
    const url = `http://127.0.0.1:${registryPort}`;
    try {
      const { code, stderr } = await eddy('schema', 'register', 'notes-value', 'note.avsc');
      assert.deepEqual([code, requestCount], [3, 0], stderr);
      assert.match(stderr, new RegExp(`not an Eddy cluster.*--schema-registry ${url}`));
      await eddy('schema', 'register', 'notes-value', 'note.avsc', '--schema-registry', url);
      assert.ok(requestCount > 0);
    } finally {
      proxy.close();
      registry.close();
    }
  });

  it('is reported once if it is not Eddy, with the offsets that run commits', async () => {
    const proxy = await listenAsOtherKafka();
    const variables = { EDDY_BOOTSTRAP_SERVERS: `127.0.0.1:${(proxy.address() as AddressInfo).port}` };
    const consumer =
      'CONSUMER\ntopic: audited\nfrom: earliest\n-- @group: audit\n-- @expect: value == "one"\n';
    writeFileSync(join(folder, 'commit.kafka'), `PRODUCER\ntopic: audited\none\n\n###\n${consumer}`);
    const { code, stderr } = await waitForResult(start(['run', 'commit.kafka'], variables)).finally(() =>
      proxy.close(),
    );
    assert.equal(code, 0, stderr);
    assert.equal(stderr.match(/which is not an Eddy cluster/g)?.length, 1);
    assert.match(stderr, /The topic "audited" does not exist/);
    assert.match(stderr, /committed offsets of the group audit: .*audited-\d at 1\b/);
  });

  it('is the temporary one inside exec', async () => {
    writeFileSync(join(folder, 'test.kafka'), 'PRODUCER\ntopic: selected\nhello\n');
    for (const args of [
      ['run', 'test.kafka'],
      ['apply', '--yes'],
      ['topic', 'delete', 'selected', '--yes'],
    ]) {
      const { code, stderr } = await inExec(cliPath, ...args);
      assert.equal(code, 0, stderr);
      assert.match(stderr, /using the cluster at 127\.0\.0\.1:\d+, from EDDY_BOOTSTRAP_SERVERS/);
    }
    assert.match((await eddy('topics')).stdout, /^selected\t/m);
  });

  it("is used by an application inside exec, with Spring Boot's registry variable", async () => {
    const { stdout } = await inExec('-p', 'JSON.stringify(process.env)');
    const env = JSON.parse(stdout);
    assert.match(env.SPRING_KAFKA_PROPERTIES_SCHEMA_REGISTRY_URL, /^http:\/\/127\.0\.0\.1:\d+$/);
    assert.equal(env.SPRING_KAFKA_BOOTSTRAP_SERVERS, env.EDDY_BOOTSTRAP_SERVERS);
  });

  it('lets an agent shift and delete offsets, and is reported as a cluster of the user', async () => {
    const mcp = await connectMcp(folder);
    try {
      assert.equal((await mcp.call('cluster', { action: 'start' })).owner, 'user');
      writeFileSync(join(folder, 'bad.txt'), 'bad\n');
      await eddy('publish', 'selected', 'bad.txt');
      const target = { group: 'billing', topic: 'selected' };
      const reset = { ...target, action: 'reset', partition: 0 };
      assert.match(await mcp.fail('group', { ...reset, shift: 1 }), /no committed offset/);
      const time = '2020-03-04 14:05 CST';
      assert.match(await mcp.fail('group', { ...reset, to: time }), /CST is ambiguous/);
      assert.match(await mcp.fail('wait_for', { topic: 'selected', from: time }), /CST is ambiguous/);
      assert.equal((await mcp.call('group', { ...reset, to: 'earliest' })).warning, undefined);
      const [{ from, to }] = (await mcp.call('group', { ...reset, shift: 1 })).offsets;
      assert.deepEqual([from, to], [0, 1]);
      assert.deepEqual((await mcp.call('group', { ...target, action: 'delete' })).deletedPartitions, [0]);
      assert.match(await mcp.fail('group', { ...target, action: 'delete' }), /has no offsets/);
    } finally {
      await mcp.close();
    }
  });

  it("is joined by the MCP server, unless it lacks the project's topics", async () => {
    const startMcp = async (env = {}): Promise<string> => {
      const mcp = await connectMcp(folder, { env });
      return (await mcp.call('cluster', { action: 'start' }).finally(mcp.close)).bootstrapServers.join();
    };
    assert.equal(await startMcp(), servers);
    writeClusterFile({ other: {} });
    assert.notEqual(await startMcp(), servers);
    assert.equal(await startMcp({ EDDY_BOOTSTRAP_SERVERS: servers }), servers);
  });
});
