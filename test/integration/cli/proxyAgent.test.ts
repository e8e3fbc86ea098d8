/** Tests registry requests through a proxy on loopback. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import https from 'node:https';
import { type AddressInfo, connect, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import tls from 'node:tls';
import { promisify } from 'node:util';
import { installProxyAgent, type ProxyOptions } from '../../../src/cli/proxy/proxyAgent.ts';
import { toRequestOptions } from '../../../src/client/auth/requestOptions.ts';
import { sendRegistryRequest } from '../../../src/client/schemas/registryHttp.ts';
import { createCertificate } from '../../../src/services/savedClusters/certificate.ts';

/** 127.0.0.1 never uses a proxy. */
const host = '127.0.0.2';
const originalAgent = https.globalAgent;
const servers: Server[] = [];
const sockets: Socket[] = [];

async function listen(server: Server): Promise<number> {
  servers.push(server.on('connection', (socket) => sockets.push(socket)));
  await once(server.listen(0, host), 'listening');
  return (server.address() as AddressInfo).port;
}

/** The registry requires its own certificate from the client. */
async function startRegistry(name = host) {
  const identity = createCertificate({
    name,
    hosts: [name],
    from: Date.now() - 60_000,
    to: Date.now() + 3_600_000,
  });
  const access = { ...identity, ca: identity.cert };
  const server = https.createServer({ ...access, requestCert: true }, (_, response) =>
    response.setHeader('connection', 'close').end('[]'),
  );
  const port = await listen(server);
  const read = async () =>
    (await sendRegistryRequest({ url: `https://${host}:${port}`, tls: access }, 'GET', '/subjects')).text;
  return { server, port, access, read };
}

/** @param outcome the port to which each tunnel leads, or the proxy's response */
async function startProxy(outcome: number | string, options: Partial<ProxyOptions> = {}) {
  const requests: string[] = [];
  const warnings: string[] = [];
  const server = createServer().on('connect', ({ url, headers }, socket) => {
    requests.push(`${url} ${headers['proxy-authorization']}`);
    socket.write(typeof outcome === 'string' ? outcome : 'HTTP/1.1 200 OK\r\n\r\n');
    if (typeof outcome === 'number') pipeline(socket, connect(outcome, host), socket, () => socket.destroy());
  });
  const proxy = `mina:top%40secret@${host}:${await listen(server)}`;
  installProxyAgent({ proxy, noProxy: '', warn: (message) => warnings.push(message), ...options });
  return { requests, warnings };
}

describe('a registry behind a proxy', () => {
  before(function requireSecondLoopbackAddress() {
    if (process.platform === 'darwin') this.skip();
  });

  afterEach(() => {
    https.globalAgent = originalAgent;
    for (const socket of sockets.splice(0)) socket.destroy();
    for (const server of servers.splice(0)) server.close();
  });

  it('waits for a slow proxy if the direct connection fails', async () => {
    const { port, access } = await startRegistry();
    const firewall = createServer().on('connection', (socket) => socket.destroy());
    const directAttempt = once(firewall, 'connection');
    const slow = createServer().on('connect', async (_, socket) => {
      await directAttempt;
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      pipeline(socket, connect(port, host), socket, () => socket.destroy());
    });
    const { warnings } = await startProxy('', { proxy: `${host}:${await listen(slow)}`, timeoutMs: 1 });
    const profile = { url: `https://${host}:${await listen(firewall)}`, tls: access };
    assert.equal((await sendRegistryRequest(profile, 'GET', '/subjects')).text, '[]');
    assert.deepEqual(warnings, []);
  });

  it('reports its own 403 without a warning about the proxy', async () => {
    const { server, port, read } = await startRegistry();
    server.removeAllListeners('request').on('request', (_, response) => response.writeHead(403).end('no'));
    const { warnings } = await startProxy(port);
    assert.deepEqual([await read(), warnings], ['no', []]);
  });

  it('is reached with a proxy login and a client certificate', async () => {
    const { port, read } = await startRegistry();
    const proxy = await startProxy(port);
    assert.equal(await read(), '[]');
    assert.deepEqual(proxy, { requests: [`${host}:${port} Basic ${btoa('mina:top@secret')}`], warnings: [] });
  });

  it('reuses its tunnel', async () => {
    const { server, port, read } = await startRegistry();
    server.removeAllListeners('request').on('request', (_, response) => response.end('[]'));
    const { requests } = await startProxy(port);
    assert.deepEqual([await read(), await read(), await read()], ['[]', '[]', '[]']);
    assert.equal(requests.length, 1);
  });

  it('is reached directly if NO_PROXY lists it', async () => {
    const { port, read } = await startRegistry();
    const proxy = await startProxy(port, { noProxy: host });
    assert.equal(await read(), '[]');
    assert.deepEqual(proxy, { requests: [], warnings: [] });
  });

  for (const [problem, start, reason] of [
    ['rejects the login', () => startProxy('HTTP/1.1 407 Login\r\n\r\n'), /407.*user:password/],
    ['does not respond', () => startProxy('', { timeoutMs: 50 }), /no response/],
    ['is not HTTP', () => startProxy('', { proxy: `socks5://mina:secret@${host}` }), /not a valid/],
    ['has its own certificate', async () => startProxy((await startRegistry('proxy')).port), /certificate/],
  ] as const)
    it(`is reached directly, with one warning, if the proxy ${problem}`, async () => {
      const { read } = await startRegistry();
      const { requests, warnings } = await start();
      assert.deepEqual([await read(), await read()], ['[]', '[]']);
      assert.ok(requests.length <= 1);
      assert.equal(warnings.length, 1);
      assert.match(warnings.join(), reason);
      assert.doesNotMatch(warnings.join(), /secret/);
    });

  for (const [title, hasDirectRoute, text] of [
    ["is reached directly if it rejects the proxy's address", true, '[]'],
    ['reports its 403 if there is no direct route', false, 'forbidden'],
  ] as const)
    it(title, async () => {
      const { server, access, read } = await startRegistry();
      const rejecting = https.createServer(access, (_, response) => response.writeHead(403).end('forbidden'));
      const { warnings } = await startProxy(await listen(rejecting));
      if (!hasDirectRoute) server.close();
      assert.deepEqual([await read(), await read()], [text, text]);
      assert.equal(warnings.length, Number(hasDirectRoute));
    });

  for (const status of [502, 503, 504])
    it(`is reached directly if a trusted proxy inspects TLS and responds with ${status}`, async () => {
      const { port, access } = await startRegistry();
      const identity = (await startRegistry()).access;
      const inspecting = https.createServer(identity, (_, response) => response.writeHead(status).end());
      const { warnings } = await startProxy(await listen(inspecting));
      const profile = { url: `https://${host}:${port}`, tls: { ...access, ca: access.ca + identity.ca } };
      assert.equal((await sendRegistryRequest(profile, 'GET', '/subjects')).text, '[]');
      assert.match(warnings.join(), new RegExp(`HTTP ${status}`));
    });

  it('reports its own 503 without a warning about the proxy', async () => {
    const { server, port, read } = await startRegistry();
    let count = 0;
    server
      .removeAllListeners('request')
      .on('request', (_, response) => response.writeHead(503).end(`${++count}`));
    const { warnings } = await startProxy(port);
    assert.deepEqual([await read(), await read()], ['1', '2']);
    assert.deepEqual(warnings, []);
  });

  it('reports an untrusted certificate if there is no direct route', async () => {
    const { server, read } = await startRegistry();
    await startProxy((await startRegistry('proxy')).port);
    server.close();
    await assert.rejects(read(), /not trusted/);
  });

  it("is reached directly with the system's CAs if the proxy closes its tunnel", async function () {
    // Only Linux takes the system's CAs from SSL_CERT_FILE.
    if (process.platform !== 'linux') this.skip();
    const { port, access } = await startRegistry();
    const server = createServer().on('connect', (_, socket) => socket.end('HTTP/1.1 200 OK\r\n\r\n'));
    const profile = { url: `https://${host}:${port}`, tls: { ...access, ca: undefined } };
    const source = (path: string): string => JSON.stringify(import.meta.resolve(`../../../src/${path}`));
    const script = `
      import { installProxyAgent } from ${source('cli/proxy/proxyAgent.ts')};
      import { sendRegistryRequest } from ${source('client/schemas/registryHttp.ts')};
      installProxyAgent({ proxy: '${host}:${await listen(server)}', noProxy: '', warn() {} });
      console.log(await sendRegistryRequest(${JSON.stringify(profile)}, 'GET', '/').then(({ text }) => text, String));`;
    const folder = mkdtempSync(join(tmpdir(), 'eddy-proxy-'));
    const env = { SSL_CERT_FILE: join(folder, 'ca.pem'), ELECTRON_RUN_AS_NODE: '1' };
    writeFileSync(env.SSL_CERT_FILE, access.ca);
    const running = promisify(execFile)(process.execPath, ['--input-type=module', '-e', script], { env });
    const { stdout } = await running.finally(() => rmSync(folder, { recursive: true }));
    assert.equal(stdout, '[]\n');
  });

  it("is verified by its IP address if the agent omits the host, like VS Code's", async () => {
    const handshake = async (name: string) => {
      const { port, access } = await startRegistry(name);
      const options = {
        ...toRequestOptions(new URL(`https://${host}:${port}`), access, { name: 'patched' }),
        host: undefined,
      };
      const socket = tls.connect({ ...options, socket: connect(port, host) });
      await once(socket, 'secureConnect').finally(() => socket.destroy());
    };
    await handshake(host);
    await assert.rejects(handshake('localhost'), { code: 'ERR_TLS_CERT_ALTNAME_INVALID' });
  });
});
