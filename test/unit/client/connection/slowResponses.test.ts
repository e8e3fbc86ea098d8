/** Tests a link that delivers a response slowly, or stops in the middle of it. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { ConnectionPool, parseBrokerAddress } from '../../../../src/client/connection/connectionPool.ts';
import { describeCluster } from '../../../../src/client/connection/metadata.ts';
import { getNetworkUsage } from '../../../../src/client/connection/networkUsage.ts';
import { cleanUp } from '../../../conformance/support.ts';
import { useFakeClock } from '../../fakeClock.ts';
import { FakeBroker } from '../fakeBroker.ts';

const requestTimeoutMs = 100;

describe('a slow response', () => {
  const clock = useFakeClock();
  const clean = cleanUp();

  /** Sends a request whose response arrives only through `deliver`. */
  async function sendRequest() {
    const broker = await FakeBroker.start();
    const upstream = connect(parseBrokerAddress(broker.address));
    const proxy = createServer((socket) => socket.pipe(upstream).pipe(socket));
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    const { port } = proxy.address() as AddressInfo;
    const profile = { id: 'x', name: 'x', bootstrapServers: [`127.0.0.1:${port}`] };
    const pool = new ConnectionPool(profile, { clientId: 'x', requestTimeoutMs });
    clean.defer(async () => {
      await pool.close();
      upstream.destroy();
      proxy.close();
      broker.close();
    });
    const [accepted] = await Promise.all([once(proxy, 'connection'), describeCluster(pool, null)]);
    const socket: Socket = accepted[0];
    upstream.unpipe(socket);
    const result = describeCluster(pool, null).then(
      ({ cluster }) => cluster.topics[0]?.name,
      (error: Error) => error.message,
    );
    const [response] = await once(upstream.resume(), 'data');
    const usage = getNetworkUsage(profile);
    const deliver = async (start: number, end?: number): Promise<void> => {
      socket.write(response.subarray(start, end));
      while (usage.receivedBytes < socket.bytesWritten && !socket.destroyed) await nextTurn();
    };
    return { result, deliver, usage, socket };
  }

  it('may take longer than the timeout while its bytes arrive, and is counted', async () => {
    const { result, deliver, usage, socket } = await sendRequest();
    for (let index = 0; index < 5; index++) {
      await clock.advance(requestTimeoutMs - 1);
      await deliver(index, index + 1);
    }
    await deliver(5);
    assert.equal(await result, 't');
    assert.deepEqual(
      [usage.requests, usage.sentBytes, usage.receivedBytes],
      [3, socket.bytesRead, socket.bytesWritten],
    );
  });

  it('fails one timeout after its last byte', async () => {
    const { result, deliver } = await sendRequest();
    await clock.advance(30);
    await deliver(0, 10);
    await clock.advance(requestTimeoutMs);
    assert.equal(await result, 'The broker did not respond to Metadata within 0.1 s.');
  });
});
