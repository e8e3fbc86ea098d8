/** A service that waits for the port of a cluster connects while it starts. */
import assert from 'node:assert/strict';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { type AddressInfo, connect, type Server } from 'node:net';
import { startRunCluster } from '../../../src/cli/runCluster.ts';

const listened = 'tracing:net.server.listen:asyncEnd';
/** Metadata v0, for all topics. */
const request = Buffer.from('0000000e0003000000000001000000000000', 'hex');

describe('the first client of a cluster', () => {
  it('finds the topics that the cluster starts with', async () => {
    const answers: Promise<unknown[]>[] = [];
    const ask = (event: unknown): void => {
      const { port } = (event as { server: Server }).server.address() as AddressInfo;
      const socket = connect(port, '127.0.0.1');
      socket.write(request);
      answers.push(once(socket, 'data').finally(() => socket.destroy()));
    };
    subscribe(listened, ask);
    const cluster = await startRunCluster({ topic: ['orders:2'] }).finally(() => unsubscribe(listened, ask));
    const [_registry, ...brokers] = await Promise.all(answers).finally(() => cluster.close());
    assert.deepEqual(
      brokers.map((answer) => String(answer).includes('orders')),
      [true, true, true],
    );
  });
});
