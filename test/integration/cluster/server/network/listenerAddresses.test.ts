/** Tests the addresses that a cluster listens on besides 127.0.0.1: ::1, and those for containers. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import {
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs';
import { type AddressInfo, connect, createServer, type NetConnectOpts, type Server } from 'node:net';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import type { ServerOptions } from '../../../../../src/cluster/server/control.ts';
import { listenOnLoopback } from '../../../../../src/cluster/server/network/loopback.ts';
import type { KafkaServer } from '../../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../../src/cluster/server/startCluster.ts';
import { Reader } from '../../../../../src/formats/protocol/bytes.ts';
import { decodeResponseHeader, encodeRequestFrame } from '../../../../../src/formats/protocol/frames.ts';
import { metadataApi } from '../../../../../src/formats/protocol/messages/metadata.ts';
import { cleanUp, eventually } from '../../../../conformance/support.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';

const hasIpv6 = Object.values(networkInterfaces()).some((list) =>
  list?.some(({ address }) => address === '::1'),
);
const describeOnLinux = process.platform === 'linux' ? describe : describe.skip;
const describeWithIpv6 = hasIpv6 ? describe : describe.skip;

describe('the addresses of a cluster', () => {
  const directory = temporaryDirectory();
  const clean = cleanUp();
  let logged: string[] = [];
  const log = (message: string): void => void logged.push(message);
  beforeEach(() => {
    logged = [];
  });

  async function start(options: Partial<ServerOptions>): Promise<KafkaServer> {
    const defaults = {
      autoCreateTopics: true,
      defaultPartitions: 1,
      defaultReplicationFactor: 1,
      topics: [],
    };
    const server = await startCluster(
      { ports: [0], memoryLimitMebibytes: 64, ...defaults, ...options },
      { onFailure: (error) => assert.ifError(error), log, memoryChanged: () => {} },
    );
    clean.defer(() => server.close());
    return server;
  }

  async function occupy(
    address: { readonly host: string; readonly port: number } | { readonly path: string },
  ) {
    const server = createServer().listen(address);
    clean.defer(async () => server.close());
    await once(server, 'listening');
    return (server.address() as AddressInfo).port;
  }

  describe('for programs on the host', () => {
    const listener = (loopbackPort = 0, skipsSasl = false) => ({
      brokers: [{ host: 'proxy', port: 7000, loopbackPort }],
      skipsSasl,
    });
    const sasl = { mechanisms: ['PLAIN' as const], users: [], maxReauthMs: 0 };

    it('gives each listener its own security, and closes it with the broker', async () => {
      const server = await start({ listeners: [listener(0, true), listener()], security: { sasl } });
      const [open = 0, secured = 0] = server.additionalPorts;
      const query = (port = 0) => advertised({ host: '127.0.0.1', port });
      assert.equal(await query(open), 'proxy:7000');
      await assert.rejects(query(secured), /closed/);
      await assert.rejects(query(server.listening[0]?.port), /closed/);
      server.killNode(1);
      await assert.rejects(query(open), { code: 'ECONNREFUSED' });
    });

    it("reports the advertised address in the broker's status", async () => {
      const server = await start({ listeners: [listener()] });
      assert.deepEqual(server.nodes[0]?.additionalAddresses, ['proxy:7000']);
    });

    it('reports a port that another process or the cluster itself uses', async () => {
      const port = await occupy({ host: '127.0.0.1', port: 0 });
      const listeners = [listener(port)];
      await assert.rejects(start({ listeners }), /in use. Eddy needs it for "listeners"/);
      await assert.rejects(start({ listeners, ports: [port] }), /needs port \d+ twice/);
    });
  });

  describeOnLinux('for containers', () => {
    const socketDirectory = (): string => join(directory(), 'sockets');
    const socket = () => ({ path: join(socketDirectory(), 'broker.sock') });
    const containers = (folder = socketDirectory(), loopbackPort = 0) => ({
      listeners: [{ brokers: [{ host: 'kafka', port: 29092, loopbackPort, socketName: 'broker.sock' }] }],
      schemaRegistry: ['Registry', 'schemas'].map((host) => ({
        host,
        port: 8081,
        loopbackPort: 0,
        socketName: 'registry.sock',
      })),
      socketDirectory: folder,
    });

    it('advertises each listener to its own clients, and closes and reopens with the broker', async () => {
      const server = await start({ containers: containers() });
      const port = { host: '127.0.0.1', port: server.additionalPorts[0] ?? 0 };
      const first = { host: '127.0.0.1', port: server.listening[0]?.port ?? 0 };
      assert.equal(await advertised(first), `127.0.0.1:${first.port}`);
      for (const takeDown of [() => server.killNode(1), () => server.stopNode(1)]) {
        assert.deepEqual(
          [await advertised(port), await advertised(socket())],
          ['kafka:29092', 'kafka:29092'],
        );
        await takeDown();
        await assert.rejects(advertised(port), { code: 'ECONNREFUSED' });
        await assert.rejects(advertised(socket()), { code: 'ENOENT' });
        await server.startNode(1);
        await eventually('the broker is ready', () => server.readyNodeIds[0]);
      }
    });

    it('requires the same authentication as the first listener', async () => {
      const sasl = { mechanisms: ['PLAIN' as const], users: [], maxReauthMs: 0 };
      await start({ containers: containers(), security: { sasl } });
      await assert.rejects(advertised(socket()), /closed/);
      assert.match(
        logged.join('\n'),
        /connection of a container: Metadata is not allowed before authentication/,
      );
    });

    it("accepts the registry's names for containers, and no other new name", async () => {
      await start({ containers: containers(), schemaRegistryPort: 0 });
      const registry = { path: join(socketDirectory(), 'registry.sock') };
      assert.match(await getSubjects(registry, 'registry:8081'), /^HTTP\/1.1 200/);
      assert.match(await getSubjects(registry, 'schemas:8081'), /^HTTP\/1.1 200/);
      assert.match(await getSubjects(registry, 'other:8081'), /^HTTP\/1.1 403/);
    });

    it('uses a private folder that Git ignores, even if its path is too long for a socket', async () => {
      const folder = join(directory(), 'long'.repeat(40));
      mkdirSync(folder, { mode: 0o755 });
      const server = await start({ containers: containers(folder) });
      symlinkSync(folder, socketDirectory());
      assert.equal(await advertised(socket()), 'kafka:29092');
      assert.equal(statSync(folder).mode & 0o777, 0o700);
      assert.equal(readFileSync(join(folder, '.gitignore'), 'utf8'), '*\n');
      await server.close();
      assert.deepEqual(readdirSync(folder), ['.gitignore']);
    });

    it('creates the sockets again after their parent folder was deleted and created', async () => {
      const parent = join(directory(), '.eddy');
      const folder = join(parent, 'sockets');
      const server = await start({ containers: containers(folder), schemaRegistryPort: 0 });
      rmSync(parent, { recursive: true });
      mkdirSync(parent);
      await eventually(
        'both sockets are back',
        () => logged.filter((line) => /deleted socket/.test(line))[1],
      );
      assert.equal(await advertised({ path: join(folder, 'broker.sock') }), 'kafka:29092');
      assert.match(await getSubjects({ path: join(folder, 'registry.sock') }, 'registry'), /^HTTP\/1.1 200/);
      await server.close();
      assert.deepEqual(readdirSync(folder), ['.gitignore']);
    });

    it('replaces the socket of an earlier process', async () => {
      const path = join(directory(), 'old.sock');
      await occupy({ path });
      mkdirSync(socketDirectory());
      linkSync(path, socket().path);
      await start({ containers: containers() });
      assert.equal(await advertised(socket()), 'kafka:29092');
    });

    it('leaves the socket to the cluster that has the port', async () => {
      const server = await start({ containers: containers() });
      const second = containers(socketDirectory(), server.additionalPorts[0]);
      await assert.rejects(start({ containers: second }), /is in use. Eddy needs it for containers/);
      assert.equal(await advertised(socket()), 'kafka:29092');
    });

    it('starts without the socket if its folder is a symbolic link', async () => {
      symlinkSync(directory(), socketDirectory());
      await start({ containers: containers() });
      assert.match(logged.join('\n'), /containers of Docker Engine cannot connect/);
      assert.equal(existsSync(socket().path), false);
    });

    it('opens the same data directory with and without the listener', async () => {
      const storage = { directory: join(directory(), 'data'), flush: 'os' as const };
      await (await start({ storage })).close();
      const server = await start({ storage, containers: containers() });
      assert.equal(await advertised(socket()), 'kafka:29092');
      await server.close();
      const port = (await start({ storage })).listening[0]?.port ?? 0;
      assert.equal(await advertised({ host: '127.0.0.1', port }), `127.0.0.1:${port}`);
    });
  });

  describeWithIpv6('on ::1', () => {
    it('serves the brokers and the registry', async () => {
      const server = await start({ schemaRegistryPort: 0 });
      const port = server.listening[0]?.port ?? 0;
      assert.equal(await advertised({ host: '::1', port }), `127.0.0.1:${port}`);
      const response = await fetch(`${server.schemaRegistry?.url?.replace('127.0.0.1', '[::1]')}/subjects`);
      assert.deepEqual(await response.json(), []);
      await server.close();
      await assert.rejects(advertised({ host: '::1', port }), { code: 'ECONNREFUSED' });
    });

    it('starts with a warning if the port is in use only there', async () => {
      const { port, servers } = await listenOnLoopback(0, { createServer, log });
      clean.defer(async () => servers[1]?.close());
      servers[0]?.close();
      await start({ ports: [port] });
      assert.match(logged.join('\n'), new RegExp(`another process uses port ${port} on ::1`));
    });

    it('selects another free port if the first one is in use there', async () => {
      let takenPort: number | undefined;
      let first: Server | undefined;
      const createConflictingServer = (): Server => {
        if (first !== undefined && takenPort === undefined) {
          takenPort = (first.address() as AddressInfo).port;
          void occupy({ host: '::1', port: takenPort });
        }
        const server = createServer();
        first ??= server;
        clean.defer(async () => server.close());
        return server;
      };
      const { port, servers } = await listenOnLoopback(0, { createServer: createConflictingServer, log });
      assert.notEqual(port, takenPort);
      assert.deepEqual([servers.length, first?.listening, logged], [2, false, []]);
    });
  });
});

/** Sends bytes on a new connection, and returns the first chunk of the response. */
function exchange(address: NetConnectOpts, request: Buffer | string): Promise<Buffer> {
  const socket = connect(address, () => socket.write(request));
  return new Promise<Buffer>((resolve, reject) => {
    socket.on('data', resolve).on('error', reject);
    socket.on('close', () => reject(new Error('The connection was closed.')));
  }).finally(() => socket.destroy());
}

/** Returns the broker addresses of a Metadata response. */
async function advertised(address: NetConnectOpts): Promise<string> {
  const request = encodeRequestFrame(metadataApi, 1, { correlationId: 0, clientId: 'test' }, { topics: [] });
  const reader = new Reader((await exchange(address, Buffer.concat(request))).subarray(4));
  decodeResponseHeader(reader, metadataApi, 1);
  return metadataApi.response
    .read(1, reader)
    .brokers.map(({ host, port }) => `${host}:${port}`)
    .join();
}

async function getSubjects(address: NetConnectOpts, host: string): Promise<string> {
  return String(await exchange(address, `GET /subjects HTTP/1.1\r\nHost: ${host}\r\n\r\n`));
}
