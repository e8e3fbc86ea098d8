/** Tests which side is reported to have closed a socket, and the back pressure on a slow reader or disk. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { mock } from 'node:test';
import { Cluster } from '../../../../../src/cluster/broker/cluster.ts';
import { ClientHold } from '../../../../../src/cluster/broker/hold/clientHold.ts';
import type { ServerOptions } from '../../../../../src/cluster/server/control.ts';
import type { KafkaServer } from '../../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../../src/cluster/server/startCluster.ts';
import { Persistence } from '../../../../../src/cluster/server/storage/persistence.ts';
import { encodeRequestFrame, FrameReader } from '../../../../../src/formats/protocol/frames.ts';
import { apiVersionsApi } from '../../../../../src/formats/protocol/messages/apiVersions.ts';
import { createTopicsApi } from '../../../../../src/formats/protocol/messages/createTopics.ts';
import { metadataApi } from '../../../../../src/formats/protocol/messages/metadata.ts';
import { eventually } from '../../../../conformance/support.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';

function start(options: Partial<ServerOptions>): Promise<KafkaServer> {
  const defaults = { ports: [0], autoCreateTopics: false, defaultPartitions: 1, defaultReplicationFactor: 1 };
  return startCluster(
    { ...defaults, memoryLimitMebibytes: 64, topics: [], ...options },
    { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
  );
}

/** Opens a connection, passes it to `close`, and returns `isClosedByClient` as the cluster receives it. */
async function observeClose(close: (socket: Socket) => void, maxIdleMs = 60_000): Promise<unknown> {
  const server = await start({ configs: { 'connections.max.idle.ms': String(maxIdleMs) } });
  const socket = connect(server.listening[0]?.port ?? 0, '127.0.0.1');
  try {
    const result = new Promise((resolve) =>
      mock.method(Cluster.prototype, 'disconnect', (...args: unknown[]) => resolve(args[2])),
    );
    const software = { clientSoftwareName: '', clientSoftwareVersion: '' };
    socket.write(
      Buffer.concat(encodeRequestFrame(apiVersionsApi, 0, { correlationId: 0, clientId: 'a' }, software)),
    );
    await once(socket, 'data');
    close(socket);
    return await result;
  } finally {
    mock.restoreAll();
    socket.destroy();
    await server.close();
  }
}

const wideTopic = { name: 'wide', partitions: 1_000 };
const requestCount = 2_000;

/** The requests arrive in one chunk, and their responses have 50 MB. */
function sendLargeRequests(server: KafkaServer): Socket {
  const socket = connect(server.listening[0]?.port ?? 0, '127.0.0.1');
  const request = encodeRequestFrame(metadataApi, 1, { correlationId: 0, clientId: 'a' }, { topics: null });
  socket.write(Buffer.concat(Array.from({ length: requestCount }, () => request).flat()));
  return socket;
}

function assertHeldBack({ requests: [count = requestCount] }: KafkaServer): void {
  assert.ok(count < requestCount / 2, `${count} requests have started`);
}

async function readAllResponses(socket: Socket): Promise<void> {
  const frames = new FrameReader(2 ** 20);
  let responseCount = 0;
  for await (const chunk of socket) {
    frames.feed(chunk, () => responseCount++);
    if (responseCount === requestCount) break;
  }
  assert.equal(responseCount, requestCount);
}

describe('ClientSockets', () => {
  const directory = temporaryDirectory();

  it('sends the responses that wait for the disk before a clean stop closes the connection', async () => {
    const server = await start({ storage: { directory: directory(), flush: 'os' } });
    const socket = connect(server.listening[0]?.port ?? 0, '127.0.0.1');
    const { whenWritten } = Persistence.prototype;
    try {
      const isHeld = new Promise<void>((resolve) => {
        mock.method(Persistence.prototype, 'whenWritten', function (this: Persistence, send: () => void) {
          whenWritten.call(this, send);
          resolve();
        });
      });
      const topics = [
        { name: 'orders', numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] },
      ];
      const request = { topics, timeoutMs: 60_000, validateOnly: false };
      socket.write(
        Buffer.concat(encodeRequestFrame(createTopicsApi, 4, { correlationId: 0, clientId: 'a' }, request)),
      );
      await isHeld;
    } finally {
      mock.restoreAll();
      await server.close();
    }
    const response = Buffer.concat(await socket.toArray());
    assert.ok(response.includes('orders'), 'the response has arrived');
  });

  it('attributes an ended or reset connection to the client', async () => {
    assert.equal(await observeClose((socket) => socket.end()), true);
    assert.equal(await observeClose((socket) => socket.resetAndDestroy()), true);
  });

  it('does not attribute an idle timeout to the client', async () => {
    assert.equal(await observeClose(() => {}, 500), false);
  });

  it('closes an idle connection only after the hold has ended', async () => {
    const server = await start({ configs: { 'connections.max.idle.ms': '50' } });
    server.setHold('debugger');
    const checks = mock.method(ClientHold.prototype, 'getHeldMs').mock;
    const socket = connect(server.listening[0]?.port ?? 0, '127.0.0.1').resume();
    try {
      await eventually('three idle timeouts', () => checks.calls[2]);
      assert.equal(socket.destroyed, false);
      server.setHold('off');
      await once(socket, 'close');
    } finally {
      mock.restoreAll();
      socket.destroy();
      await server.close();
    }
  });

  it('starts further requests of a client only as it reads the responses', async () => {
    const server = await start({ topics: [wideTopic] });
    const socket = sendLargeRequests(server);
    try {
      await once(socket, 'readable');
      assertHeldBack(server);
      await readAllResponses(socket);
    } finally {
      socket.destroy();
      await server.close();
    }
  });

  it('starts further requests of a client only as the disk releases the responses', async () => {
    const server = await start({ topics: [wideTopic], storage: { directory: directory(), flush: 'os' } });
    const held: (() => void)[] = [];
    mock.method(Persistence.prototype, 'whenWritten', (send: () => void) => held.push(send));
    const socket = sendLargeRequests(server);
    try {
      await eventually('a held response', () => held[0]);
      assertHeldBack(server);
      mock.restoreAll();
      for (const send of held) send();
      await readAllResponses(socket);
    } finally {
      mock.restoreAll();
      socket.destroy();
      await server.close();
    }
  });
});
