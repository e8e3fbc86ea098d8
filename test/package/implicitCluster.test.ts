/** Checks the commands whose cluster or registry comes from the cluster file or the environment. */
// @slow

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { waitForResult } from '../conformance/eddy/waitForResult.ts';
import { cliPath } from './mcpClient.ts';

describe('a command without connection options', () => {
  let folder: string;
  let broker: ReturnType<typeof start>;
  let servers = '';
  let registryUrl = '';

  function start(line: string, variables: NodeJS.ProcessEnv = {}) {
    const env = { ...process.env, EDDY_BOOTSTRAP_SERVERS: '', EDDY_SCHEMA_REGISTRY_URL: '', ...variables };
    const args = line.split(' ').map((word) => (word === 'node' ? process.execPath : word));
    return spawn(process.execPath, [cliPath, ...args], { cwd: folder, env });
  }

  const eddy = (line: string, variables?: NodeJS.ProcessEnv) => waitForResult(start(line, variables));
  const inherit = (line: string) =>
    eddy(line, { EDDY_BOOTSTRAP_SERVERS: servers, EDDY_SCHEMA_REGISTRY_URL: registryUrl });
  const readBytes = async (topic: string) =>
    JSON.parse((await inherit(`read ${topic} --raw --format json`)).stdout).value;
  const getPort = () => Number(servers.split(':')[1]);

  function write(path: string, content: string | object): void {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), typeof content === 'string' ? content : JSON.stringify(content));
  }

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-implicit-'));
    write('shop/count.avsc', '"long"');
    write('count.txt', '64\n');
    const schemas = { 'counts-value': 'count.avsc' };
    write('shop/.eddy/cluster.json', { brokers: 1, topics: { orders: {} }, schemas });
    broker = start('broker --port 0 --file shop/.eddy/cluster.json --stop-with-stdin');
    for await (const line of createInterface({ input: broker.stdout })) {
      const [word, address = ''] = line.split(' ');
      if (word === 'ready') servers = address;
      if (word === 'registry') registryUrl = address;
      if (servers && registryUrl) break;
    }
  });
  beforeEach(() => write('.eddy/cluster.json', { brokers: 1, port: getPort() }));
  after(async () => {
    const ended = new Promise((resolve) => broker.once('exit', resolve));
    broker.stdin.end();
    await ended;
    rmSync(folder, { recursive: true });
  });

  it("types CSV rows from the folder's code, and sets the key, a header and the partition", async () => {
    write(
      'Desk.java',
      `import org.springframework.kafka.annotation.KafkaListener;
      record Loan(String isbn, int days) {}
      class Desk { @KafkaListener(topics = "loans") void lend(Loan loan) {} }`,
    );
    write('loans.csv', 'isbn,days\n978,14\n');
    await inherit('topic create loans --partitions 8');
    const line = 'publish loans loans.csv --key-field isbn --header a=b=c --partition 7';
    assert.match((await eddy(line, { EDDY_CACHE_DIR: join(folder, '.cache') })).stderr, /types of Loan/);
    const { key, value, headers, partition } = JSON.parse((await inherit('read loans --format json')).stdout);
    assert.deepEqual(
      [key, value, headers, partition],
      ['978', '{"isbn":"978","days":14}', [['a', 'b=c']], 7],
    );
  });

  it('needs --no-schema-id if the subject is missing', async () => {
    const line = 'publish bare count.txt --value-schema shop/count.avsc';
    const { code, stderr } = await inherit(line);
    assert.equal(code, 2);
    assert.match(stderr, /not registered in subject "bare-value".*--no-schema-id/);
    assert.equal((await inherit(`${line} --no-schema-id`)).code, 0);
    assert.deepEqual(await readBytes('bare'), { base64: 'gAE=' });
  });

  it('uses an existing subject', async () => {
    write('other.avsc', '"int"');
    const rejected = await inherit('publish counts count.txt --value-schema other.avsc');
    assert.equal(rejected.code, 2);
    assert.match(rejected.stderr, /not registered/);
    const published = await inherit('publish counts count.txt --value-schema shop/count.avsc');
    assert.equal(published.code, 0);
    assert.deepEqual(await readBytes('counts'), { base64: 'AAAAAAGAAQ==' });
  });

  it("compares the schemas of a file with the cluster's own registry if only the brokers are selected", async () => {
    const line = 'apply --file shop/.eddy/cluster.json';
    assert.match((await eddy(`${line} --bootstrap-servers ${servers}`)).stdout, /^No changes/);
  });

  it('keeps a mock registry in exec, and reports a replaced one without its value', async () => {
    const variables = { KAFKA_SCHEMA_REGISTRY_URL: 'mock://a', SCHEMA_REGISTRY_URL: 'secret' };
    const { stdout, stderr } = await eddy('exec -- node -p JSON.stringify(process.env)', variables);
    const env = JSON.parse(stdout);
    assert.equal(env.KAFKA_SCHEMA_REGISTRY_URL, 'mock://a');
    assert.equal(env.SCHEMA_REGISTRY_URL, env.EDDY_SCHEMA_REGISTRY_URL);
    assert.deepEqual(stderr.match(/\w+ was replaced/g), ['SCHEMA_REGISTRY_URL was replaced']);
    assert.doesNotMatch(stderr, /secret/);
  });

  it('names the option for a fresh cluster if a run fails in a shared one', async () => {
    write(
      'once.kafka',
      'PRODUCER\ntopic: once\nhello\n\n###\n\nCONSUMER\ntopic: once\nfrom: earliest\n-- @expect-count: 1\n-- @within: 100ms\n',
    );
    assert.doesNotMatch((await inherit('run once.kafka')).stderr, /--port 0/);
    const { code, stderr } = await inherit('run once.kafka');
    assert.equal(code, 1, stderr);
    assert.match(stderr, /fresh cluster, add --port 0/);
    assert.equal((await inherit('run once.kafka --port 0')).code, 0);
  });

  it('continues with the port of an invalid cluster file', async () => {
    write('.eddy/cluster.json', { port: getPort(), topics: 3 });
    for (const line of ['topics', 'status']) {
      const { code, stderr } = await eddy(line);
      assert.equal(code, 0, stderr);
      assert.equal(stderr.match(/cluster\.json:1: /g)?.length, 1);
    }
  });

  it("does not use the cluster on port 9092 while the file's port is closed", async () => {
    // The hook redirects port 9092 to the test's cluster, and makes the project's port appear closed.
    write(
      'redirect.cjs',
      `const { prototype } = require('node:net').Socket;
      const { connect } = prototype;
      prototype.connect = function (...args) {
        const [options] = args.flat();
        if (options.port === 9092) options.port = ${getPort()};
        if (options.port !== 9091) return connect.apply(this, args);
        return this.destroy(Object.assign(new Error('closed'), { code: 'ECONNREFUSED' }));
      };`,
    );
    const redirect = { NODE_OPTIONS: '--require ./redirect.cjs' };
    for (const [brokers, line] of [
      [1, 'topic delete orders'],
      [1, 'topic purge orders'],
      [1, 'topic alter orders --set retention.ms=1'],
      [1, 'group reset billing --topic orders --to latest'],
      [1, 'group delete billing'],
      [2, 'topic delete orders'],
      [2, 'apply'],
    ] as const) {
      write('.eddy/cluster.json', { brokers, port: 9091 });
      const { code, stderr } = await eddy(`${line} --yes`, redirect);
      assert.match(stderr, /127\.0\.0\.1:9091, the port in \.eddy\/cluster\.json.*--bootstrap-servers/, line);
      assert.equal(code, 3);
    }
    for (const line of ['topics', 'doctor', 'status']) {
      const { stdout, stderr } = await eddy(line, redirect);
      assert.match(stderr, /the port in \.eddy\/cluster\.json.*--bootstrap-servers/, line);
      assert.equal(stdout, '');
    }
    assert.match((await eddy('topics --bootstrap-servers 127.0.0.1:9092', redirect)).stdout, /^orders\t/m);
  });

  it("warns if another project's cluster has the project's own port", async () => {
    const { code, stderr } = await eddy('group reset audit --topic orders --to latest --yes');
    assert.equal(code, 0, stderr);
    assert.match(stderr, /warning: .*belongs to .*shop/);
  });
});
