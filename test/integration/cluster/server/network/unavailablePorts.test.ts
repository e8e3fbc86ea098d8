/** Tests ports that macOS and Windows bind although they are in use, and ports that the system denies. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer, Server, Socket } from 'node:net';
import { mock } from 'node:test';
import type { ServerOptions } from '../../../../../src/cluster/server/control.ts';
import { probePort } from '../../../../../src/cluster/server/network/loopback.ts';
import { startCluster } from '../../../../../src/cluster/server/startCluster.ts';
import { cleanUp } from '../../../../conformance/support.ts';

describe('an unavailable port', () => {
  const clean = cleanUp();
  const realPlatform = process.platform;
  const setPlatform = (value: NodeJS.Platform) => Object.defineProperty(process, 'platform', { value });
  let logged: string[] = [];
  afterEach(() => {
    setPlatform(realPlatform);
    mock.reset();
    logged = [];
  });

  async function start(options: Partial<ServerOptions>) {
    const defaults = {
      autoCreateTopics: true,
      defaultPartitions: 1,
      defaultReplicationFactor: 1,
      topics: [],
    };
    const server = await startCluster(
      { ports: [0], memoryLimitMebibytes: 64, ...defaults, ...options },
      { onFailure: assert.ifError, log: (message) => logged.push(message), memoryChanged: () => {} },
    );
    clean.defer(() => server.close());
    return server;
  }

  async function occupy(port = 0, host = '127.0.0.1'): Promise<number> {
    const server = createServer((socket) => socket.on('error', () => undefined)).listen(port, host);
    clean.defer(async () => server.close());
    await once(server, 'listening');
    return (server.address() as AddressInfo).port;
  }

  const containersAt = (loopbackPort: number) => ({
    listeners: [{ brokers: [{ host: 'kafka', port: 29092, loopbackPort, socketName: 'broker.sock' }] }],
  });

  describe('that another program uses on all addresses', () => {
    beforeEach(() => setPlatform('darwin'));

    /** Makes every bind succeed, as it does on macOS and Windows. */
    function allowBinding(): void {
      const listen: (port: number, host: string) => Server = Server.prototype.listen;
      mock.method(Server.prototype, 'listen', function (this: Server, _port: number, host: string) {
        return listen.call(this, 0, host);
      });
    }

    it('is not taken over by a broker, the listener for containers or the registry', async () => {
      const port = await occupy();
      allowBinding();
      await assert.rejects(start({ ports: [0, port] }), { port, message: /is in use/ });
      await assert.rejects(start({ containers: containersAt(port) }), /in use. Eddy needs it for containers/);
      assert.deepEqual((await start({ schemaRegistryPort: port })).schemaRegistry, { takenPort: port });
    });

    it('is not taken over by a broker that restarts', async () => {
      const server = await start({});
      server.killNode(1);
      const port = await occupy(server.nodes[0]?.port);
      allowBinding();
      await assert.rejects(server.startNode(1), { port, message: /is in use/ });
    });

    it("is not confused with the broker's own port if two restarts overlap", async () => {
      const server = await start({});
      server.killNode(1);
      await Promise.all([server.startNode(1), server.startNode(1)]);
      assert.equal(server.nodes[0]?.state, 'running');
    });

    it('is left to the other program on ::1, with a warning', async function () {
      const port = await occupy(0, '::1').catch(() => this.skip());
      allowBinding();
      await start({ ports: [port] });
      assert.match(logged.join('\n'), /another process uses port \d+ on ::1/);
    });

    it('counts as free if the system does not refuse the connection promptly', async () => {
      const connect = mock.method(Socket.prototype, 'connect', function (this: Socket) {
        return this;
      });
      assert.deepEqual(await probePort(0), []);
      assert.equal(connect.mock.callCount(), 0);
      assert.deepEqual(await probePort(9092), []);
      assert.equal(connect.mock.callCount(), 2);
    });
  });

  describe('that the system denies', () => {
    function deny(deniedPort: number): void {
      const listen: (port: number, host: string) => Server = Server.prototype.listen;
      mock.method(Server.prototype, 'listen', function (this: Server, port: number, host: string) {
        if (port !== deniedPort) return listen.call(this, port, host);
        process.nextTick(() =>
          this.emit('error', Object.assign(new Error('listen EACCES'), { code: 'EACCES' })),
        );
        return this;
      });
      // The probe must not reach a real program on this port.
      mock.method(Socket.prototype, 'connect', function (this: Socket) {
        return this.destroy(new Error('connect ECONNREFUSED'));
      });
    }

    it('is explained as reserved on Windows, for every listener', async () => {
      setPlatform('win32');
      deny(9092);
      const message = /^Port 9092 is reserved by the operating system\..*Hyper-V.*excludedportrange/;
      await assert.rejects(start({ ports: [9092] }), { port: 9092, denial: 'reserved', message });
      await assert.rejects(start({ containers: containersAt(9092) }), /reserved.*needs it for containers/);
      const { schemaRegistry } = await start({ schemaRegistryPort: 9092 });
      assert.deepEqual(schemaRegistry, { takenPort: 9092, denial: 'reserved' });
    });

    it('is explained as privileged below 1024 on other platforms', async () => {
      setPlatform('linux');
      deny(92);
      await assert.rejects(start({ ports: [92] }), { denial: 'privileged', message: /below 1024/ });
    });
  });
});
