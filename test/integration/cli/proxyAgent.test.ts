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
import { installProxyAgent } from '../../../src/cli/common/proxyAgent.ts';
import { toRequestOptions } from '../../../src/client/auth/requestOptions.ts';
import { fetchToken } from '../../../src/client/auth/tokenEndpoint.ts';
import { sendRegistryRequest, toRegistryError } from '../../../src/client/schemas/registryHttp.ts';
import { createCertificate } from '../../../src/services/savedClusters/certificate.ts';

/** 127.0.0.1 never uses a proxy. */
const host = '127.0.0.2';
const originalAgent = https.globalAgent;
const originalEnvironment = process.env;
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
async function startProxy(outcome: number | string): Promise<string[]> {
  const requests: string[] = [];
  const server = createServer().on('connect', ({ url, headers }, socket) => {
    requests.push(`${url} ${headers['proxy-authorization']}`);
    socket.write(typeof outcome === 'string' ? outcome : 'HTTP/1.1 200 OK\r\n\r\n');
    if (typeof outcome === 'number') pipeline(socket, connect(outcome, host), socket, () => socket.destroy());
  });
  useProxy(`mina:top%40secret@${host}:${await listen(server)}`);
  return requests;
}

function useProxy(proxy: string): void {
  process.env = { ...originalEnvironment, https_proxy: proxy, no_proxy: '', NO_PROXY: '' };
  installProxyAgent(proxy);
}

async function useStoppedProxy(): Promise<void> {
  const server = createServer();
  useProxy(`mina:secret@${host}:${await listen(server)}`);
  await once(server.close(), 'close');
}

describe('a registry behind a proxy', () => {
  before(function requireSecondLoopbackAddress() {
    if (process.platform === 'darwin') this.skip();
  });

  afterEach(() => {
    https.globalAgent = originalAgent;
    process.env = originalEnvironment;
    for (const socket of sockets.splice(0)) socket.destroy();
    for (const server of servers.splice(0)) server.close();
  });

  it('is reached with a proxy login and a client certificate', async () => {
    const { port, read } = await startRegistry();
    const requests = await startProxy(port);
    assert.equal(await read(), '[]');
    assert.deepEqual(requests, [`${host}:${port} Basic ${btoa('mina:top@secret')}`]);
  });

  it('reuses its tunnel', async () => {
    const { server, port, read } = await startRegistry();
    server.removeAllListeners('request').on('request', (_, response) => response.end('[]'));
    const requests = await startProxy(port);
    assert.deepEqual([await read(), await read(), await read()], ['[]', '[]', '[]']);
    assert.equal(requests.length, 1);
  });

  it('is reached directly if NO_PROXY lists it', async () => {
    const { port, read } = await startRegistry();
    const requests = await startProxy(port);
    process.env.no_proxy = host;
    assert.equal(await read(), '[]');
    assert.deepEqual(requests, []);
  });

  for (const [problem, start, reason] of [
    ['rejects the login', () => startProxy('HTTP/1.1 407 Login\r\n\r\n'), /407.*user:password/],
    ['rejects the host', () => startProxy('HTTP/1.1 403 No\r\n\r\n'), /proxy opened no connection .HTTP 403/],
    ['is not running', useStoppedProxy, /proxy opened no connection .*ECONNREFUSED/],
    ['is not HTTP', () => useProxy(`socks5://mina:secret@${host}`), /not a valid/],
    ['is not a URL', () => useProxy('http://mina:secret@'), /not a valid/],
    ['has its own certificate', async () => startProxy((await startRegistry('proxy')).port), /not trusted/],
  ] as const)
    it(`is not reached directly if the proxy ${problem}`, async () => {
      const { server, read } = await startRegistry();
      let connections = 0;
      server.on('connection', () => connections++);
      await start();
      const message = await read().catch(String);
      assert.match(message, reason);
      assert.match(message, /add 127\.0\.0\.2 to NO_PROXY/);
      assert.doesNotMatch(message, /secret/);
      assert.equal(connections, 0);
    });

  for (const status of [403, 502])
    it(`is not reached directly after the status ${status} through the proxy`, async () => {
      const { port, access } = await startRegistry();
      const rejecting = https.createServer(access, (_, response) => response.writeHead(status).end());
      await startProxy(await listen(rejecting));
      const url = `https://${host}:${port}`;
      const response = await sendRegistryRequest({ url, tls: access }, 'GET', '/subjects');
      assert.equal(response.status, status);
      assert.match(toRegistryError(url, response).message, /NO_PROXY/);
    });

  it('names NO_PROXY if the proxy rejects the token endpoint', async () => {
    const { port } = await startRegistry();
    await startProxy('HTTP/1.1 403 No\r\n\r\n');
    const tokenEndpoint = `https://${host}:${port}`;
    const login = { mechanism: 'OAUTHBEARER', tokenEndpoint, clientId: 'a', clientSecret: 'b' } as const;
    await assert.rejects(fetchToken(login), /HTTP 403.*NO_PROXY/);
  });

  it("is reached through an HTTPS proxy that only the system's CAs trust", async function () {
    // Only Linux takes the system's CAs from SSL_CERT_FILE.
    if (process.platform !== 'linux') this.skip();
    const { port, access } = await startRegistry();
    const server = https.createServer(access).on('connect', (_, socket) => {
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      pipeline(socket, connect(port, host), socket, () => socket.destroy());
    });
    const profile = { url: `https://${host}:${port}`, tls: { ...access, ca: undefined } };
    const source = (path: string): string => JSON.stringify(import.meta.resolve(`../../../src/${path}`));
    const script = `
      import { installProxyAgent } from ${source('cli/common/proxyAgent.ts')};
      import { sendRegistryRequest } from ${source('client/schemas/registryHttp.ts')};
      installProxyAgent('https://${host}:${await listen(server)}');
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
