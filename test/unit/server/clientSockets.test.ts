/** Tests that the cluster is notified which side has closed a socket. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { mock } from 'node:test';
import { Cluster } from '../../../src/broker/cluster.ts';
import { encodeRequestFrame } from '../../../src/protocol/frames.ts';
import { apiVersionsApi } from '../../../src/protocol/messages/apiVersions.ts';
import { startCluster } from '../../../src/server/startCluster.ts';

/** Opens a connection, passes it to `close`, and returns `isClosedByClient` as the cluster receives it. */
async function observeClose(close: (socket: Socket) => void, maxIdleMs = 60_000): Promise<unknown> {
  const server = await startCluster(
    {
      ports: [0],
      autoCreateTopics: false,
      defaultPartitions: 1,
      defaultReplicationFactor: 1,
      memoryLimitMebibytes: 64,
      topics: [],
      configs: { 'connections.max.idle.ms': String(maxIdleMs) },
    },
    { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
  );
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

describe('ClientSockets', () => {
  it('attributes an ended or reset connection to the client', async () => {
    assert.equal(await observeClose((socket) => socket.end()), true);
    assert.equal(await observeClose((socket) => socket.resetAndDestroy()), true);
  });

  it('does not attribute an idle timeout to the client', async () => {
    assert.equal(await observeClose(() => {}, 500), false);
  });
});
