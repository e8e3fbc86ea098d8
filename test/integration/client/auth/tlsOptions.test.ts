/** Tests that the system's CAs are trusted. A child process gets its system store from `SSL_CERT_FILE`. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TLSSocket } from 'node:tls';
import { promisify } from 'node:util';
import { fixture } from '../../../unit/services/savedClusters/keyStore/support.ts';

const source = (path: string): string =>
  JSON.stringify(import.meta.resolve(`../../../../src/client/${path}`));

/** Returns the variables that run `code` in each thread that reads the system's store. */
function onStoreRead(folder: string, code: string): NodeJS.ProcessEnv {
  const path = join(folder, 'preload.cjs');
  writeFileSync(
    path,
    `
    const tls = require('node:tls');
    const { isMainThread } = require('node:worker_threads');
    const read = tls.getCACertificates;
    tls.getCACertificates = (kind) => {
      if (kind === 'system') { ${code} }
      return read(kind);
    };`,
  );
  return { NODE_OPTIONS: `--require ${JSON.stringify(path)}` };
}
const printThread = `require('node:fs').writeSync(1, isMainThread ? 'main ' : 'worker ');`;

describe('system CAs', () => {
  const pem = readFileSync(fixture('broker.pem'), 'utf8');
  let server: Server;
  let folder: string;

  before(async function () {
    // macOS and Windows have their own stores, which a test must not change.
    if (process.platform !== 'linux') this.skip();
    const ca = readFileSync(fixture('root.pem'));
    const options = { cert: pem, key: pem, ca, requestCert: true, rejectUnauthorized: false };
    server = createServer(options, ({ socket }, response) => {
      response.end(
        JSON.stringify({ access_token: (socket as TLSSocket).authorized ? 'client' : 'anonymous' }),
      );
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
  });
  after(() => server?.close());
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-ca-'));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  async function run(code: string, systemStore: string, variables = {}): Promise<string> {
    const { port } = server.address() as AddressInfo;
    const script = `
      import { fetchToken } from ${source('auth/tokenEndpoint.ts')};
      import { ConnectionPool } from ${source('connection/connectionPool.ts')};
      import { probeConnection } from ${source('probeConnection.ts')};
      import { sendRegistryRequest } from ${source('schemas/registryHttp.ts')};
      const [port, url, pem] = ${JSON.stringify([port, `https://127.0.0.1:${port}`, pem])};
      const profile = (tls) => ({ bootstrapServers: ['127.0.0.1:' + port], security: { tls } });
      const createPool = (tls) => new ConnectionPool(profile(tls), { clientId: 'test' });
      // The server is not a broker, so the request fails even after a successful handshake.
      const broker = (tls) => createPool(tls).supports({}).catch(({ message }) =>
        message.includes('certificate') ? 'rejected' : 'connected');
      const probe = async () => (await probeConnection(profile({})))[0].kind;
      const registry = async (tls) => (await sendRegistryRequest({ url, tls }, 'GET', '/')).json.access_token;
      const token = () => fetchToken({ tokenEndpoint: url, clientId: 'a', clientSecret: 'b' });
      for (const call of ${code}) console.log(await call().catch(() => 'rejected'));`;
    const env = { ...process.env, SSL_CERT_FILE: systemStore, ...variables };
    const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', script], {
      env,
    });
    return stdout.trim().replaceAll('\n', ' ');
  }

  it('trusts them for brokers, the registry and token endpoints', async () => {
    const calls = '[() => broker({}), () => registry({}), token]';
    assert.equal(await run(calls, fixture('root.pem')), 'connected anonymous anonymous');
    assert.equal(await run(calls, fixture('none.pem')), 'rejected rejected rejected');
  });

  const concurrentCalls = `[async () => (await Promise.all([broker({}), probe(), registry({}), token()])).join(' ')]`;

  it('reads them once, in a worker thread', async () => {
    const output = await run(concurrentCalls, fixture('root.pem'), onStoreRead(folder, printThread));
    assert.equal(output, 'worker connected notKafka anonymous anonymous');
  });

  it('does not read them if the default CAs are sufficient', async () => {
    const variables = { ...onStoreRead(folder, printThread), NODE_EXTRA_CA_CERTS: fixture('root.pem') };
    assert.equal(
      await run(concurrentCalls, fixture('none.pem'), variables),
      'connected notKafka anonymous anonymous',
    );
  });

  it('reports a store that cannot be read', async () => {
    const calls = '[() => registry({}).catch(String)]';
    const output = await run(calls, fixture('root.pem'), onStoreRead(folder, `throw new Error('locked');`));
    assert.match(output, /system's CAs could not be read \(locked\)/);
  });

  it('stops waiting for them when the pool closes', async () => {
    const calls = `[() => {
      const pool = createPool({});
      process.once('worker', () => pool.close());
      return pool.supports({}).catch(({ name }) => { console.log(name); process.exit(); });
    }]`;
    const block = 'if (!isMainThread) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);';
    assert.equal(await run(calls, fixture('root.pem'), onStoreRead(folder, block)), 'CLOSED');
  });

  it('sends a client certificate only for the profile that has it', async () => {
    const calls = '[() => registry({}), () => registry({ cert: pem, key: pem }), () => registry({}), token]';
    assert.equal(await run(calls, fixture('root.pem')), 'anonymous client anonymous anonymous');
  });

  it('ignores them if a CA is configured', async () => {
    const calls = `[async () => broker({ ca: (await import('node:tls')).rootCertificates[0] })]`;
    assert.equal(await run(calls, fixture('root.pem')), 'rejected');
  });
});
