/** Tests a client that connects as soon as the port opens, while the cluster is still starting. */
import assert from 'node:assert/strict';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { type AddressInfo, connect, type Server } from 'node:net';
import { startRunCluster } from '../../../../src/cli/launch/runCluster.ts';

const listenChannel = 'tracing:net.server.listen:asyncEnd';
/** Metadata v0, for all topics. */
const request = Buffer.from('0000000e0003000000000001000000000000', 'hex');

describe('the first client of a cluster', () => {
  it('sees the initial topics', async () => {
    const responses: Promise<unknown[]>[] = [];
    const requestMetadata = (event: unknown): void => {
      const { address, port } = (event as { server: Server }).server.address() as AddressInfo;
      if (address !== '127.0.0.1') return;
      const socket = connect(port, address);
      socket.write(request);
      responses.push(once(socket, 'data').finally(() => socket.destroy()));
    };
    subscribe(listenChannel, requestMetadata);
    const cluster = await startRunCluster({ topic: ['orders:2'] }).finally(() =>
      unsubscribe(listenChannel, requestMetadata),
    );
    const [_registry, ...brokers] = await Promise.all(responses).finally(() => cluster.close());
    assert.deepEqual(
      brokers.map((response) => String(response).includes('orders')),
      [true, true, true],
    );
  });
});
