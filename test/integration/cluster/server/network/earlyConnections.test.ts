/** Tests clients that connect to a port while the cluster is still opening its later ports. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { Server as HttpServer } from 'node:http';
import { type AddressInfo, connect, Server, type Socket } from 'node:net';
import { mock } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { connect as connectTls, Server as TlsServer } from 'node:tls';
import type { ServerOptions } from '../../../../../src/cluster/server/control.ts';
import type { KafkaServer } from '../../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../../src/cluster/server/startCluster.ts';
import { encodeRequestFrame } from '../../../../../src/formats/protocol/frames.ts';
import { metadataApi } from '../../../../../src/formats/protocol/messages/metadata.ts';
import { createCertificate } from '../../../../../src/services/savedClusters/certificate.ts';
import { cleanUp } from '../../../../conformance/support.ts';

const host = '127.0.0.1';
const metadataRequest = Buffer.concat(
  encodeRequestFrame(metadataApi, 1, { correlationId: 0, clientId: 'a' }, { topics: null }),
);
const listeners = [{ brokers: [{ host: 'proxy', port: 7000, loopbackPort: 0 }] }];

describe('a connection that arrives while later ports are opening', () => {
  const clean = cleanUp();
  const now = Date.now();
  const identity = createCertificate({ name: 'broker', hosts: [host], from: now, to: now + 3_600_000 });
  afterEach(() => mock.reset());

  async function start(options: Partial<ServerOptions>): Promise<KafkaServer> {
    const defaults = { autoCreateTopics: true, defaultPartitions: 1, defaultReplicationFactor: 1 };
    const topics = [{ name: 'orders', partitions: 1 }];
    const server = await startCluster(
      { ports: [0], memoryLimitMebibytes: 64, topics, ...defaults, ...options },
      { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
    );
    clean.defer(() => server.close());
    return server;
  }

  /**
   * Sends a request to each port of 127.0.0.1 before the next address opens.
   * @returns a list that receives each response, or "closed" for a connection that ends without one
   */
  function connectEarly(registryHosts: string[] = []): readonly Promise<string>[] {
    const responses: Promise<string>[] = [];
    const sendRequest = async (server: Server): Promise<void> => {
      const { port } = server.address() as AddressInfo;
      const isSecure = server instanceof TlsServer;
      const socket = isSecure ? connectTls({ host, port, ca: identity.cert }) : connect(port, host);
      clean.defer(async () => socket.destroy());
      responses.push(readResponse(socket));
      if (server instanceof HttpServer) {
        socket.write(`GET /subjects HTTP/1.1\r\nHost: ${registryHosts.shift()}\r\n\r\n`);
        await once(server, 'request');
        return;
      }
      const written = new Promise((resolve) => socket.write(metadataRequest, resolve));
      await Promise.all([written, once(server, isSecure ? 'secureConnection' : 'connection')]);
      // The event loop polls the server's socket between these two calls.
      await setImmediate();
      await setImmediate();
    };
    const listen: (port: number, address: string) => Server = Server.prototype.listen;
    let sent = Promise.resolve();
    mock.method(Server.prototype, 'listen', function (this: Server, port: number, address: string) {
      this.once('listening', () => {
        if (address === host) sent = sendRequest(this);
      });
      void sent.then(() => listen.call(this, port, address));
      return this;
    });
    return responses;
  }

  it('gets its response from every broker, after the initial topics exist', async () => {
    const responses = connectEarly();
    await start({ ports: [0, 0, 0] });
    await assertResponses(responses, [/orders/, /orders/, /orders/]);
  });

  it('gets the address of its own listener, with TLS', async () => {
    const responses = connectEarly();
    await start({ listeners, security: { tls: identity } });
    await assertResponses(responses, [/127\.0\.0\.1/, /proxy/]);
  });

  it('gets its response from the registry and from the ports for containers', async () => {
    const responses = connectEarly([host, 'registry']);
    const containers = {
      listeners: [{ brokers: [{ host: 'kafka', port: 29092, loopbackPort: 0, socketName: 'broker.sock' }] }],
      schemaRegistry: [{ host: 'registry', port: 8081, loopbackPort: 0, socketName: 'registry.sock' }],
    };
    await start({ schemaRegistryPort: 0, containers });
    await assertResponses(responses, [/200 OK/, /orders/, /kafka/, /200 OK/]);
  });

  it('gets its response from a broker that restarts', async () => {
    const server = await start({ listeners });
    server.killNode(1);
    const responses = connectEarly();
    await server.startNode(1);
    await assertResponses(responses, [/orders/, /orders/]);
  });

  it('is closed if a later port is in use', async () => {
    const other = await start({});
    const responses = connectEarly();
    await assert.rejects(start({ ports: [0, other.listening[0]?.port ?? 0] }), /is in use/);
    await assertResponses(responses, [/^closed$/]);
  });
});

function readResponse(socket: Socket): Promise<string> {
  return new Promise((resolve) => {
    socket.on('data', (chunk) => resolve(String(chunk)));
    socket.on('error', () => socket.destroy());
    socket.on('close', () => resolve('closed'));
  });
}

async function assertResponses(
  responses: readonly Promise<string>[],
  patterns: readonly RegExp[],
): Promise<void> {
  const texts = await Promise.all(responses);
  for (const [index, pattern] of patterns.entries()) assert.match(texts[index] ?? '', pattern);
}
