/** Tests that stored batches and queued responses do not share memory with the reused read buffers. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { readSocket } from '../../../../../src/cluster/server/network/readSocket.ts';
import type { KafkaServer } from '../../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../../src/cluster/server/startCluster.ts';
import { fetchApi } from '../../../../../src/formats/protocol/messages/fetch.ts';
import { produceApi } from '../../../../../src/formats/protocol/messages/produce.ts';
import { RawConnection } from '../../../../conformance/raw/connection.ts';
import { decodeValues } from '../../../../conformance/raw/topics.ts';
import { eventually } from '../../../../conformance/support.ts';
import { createBatch, fetchBody, produceBody } from '../../../../unit/cluster/broker/testCluster.ts';

const createValue = (index: number): string => `${index},`.padEnd(900_000, String(index));

describe('readSocket', () => {
  const sockets: Socket[] = [];
  let server: KafkaServer | undefined;
  const open = (port = server?.listening[0]?.port ?? 0): Socket => {
    const socket = connect(port, '127.0.0.1');
    sockets.push(socket);
    return socket;
  };
  afterEach(async () => {
    for (const socket of sockets.splice(0)) socket.destroy();
    await server?.close();
    server = undefined;
  });

  it('reads every chunk into the same memory', async () => {
    const buffers: ArrayBufferLike[] = [];
    const listener = createServer((accepted) => {
      const socket = readSocket(accepted, (chunk) => {
        buffers.push(chunk.buffer);
        socket.end();
      });
    }).listen(0, '127.0.0.1');
    await once(listener, 'listening');
    const { port } = listener.address() as AddressInfo;
    await Promise.all(['a', 'b'].map((text) => once(open(port).end(text).resume(), 'close')));
    listener.close();
    assert.equal(buffers.length, 2);
    assert.equal(buffers[0], buffers[1]);
  });

  it('leaves the responses to a slow consumer intact while their records are deleted', async () => {
    server = await startCluster(
      {
        ports: [0],
        autoCreateTopics: false,
        defaultPartitions: 1,
        defaultReplicationFactor: 1,
        memoryLimitMebibytes: 32,
        diskLimitMebibytes: 0,
        topics: [{ name: 'orders', partitions: 1, configs: { 'retention.bytes': '1000000' } }],
      },
      { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
    );
    const producers = [new RawConnection(open()), new RawConnection(open())];
    const produce = (producer: RawConnection, index: number) =>
      producer.request(produceApi, 9, produceBody('orders', createBatch([createValue(index)], Date.now())));
    const storedCount = 20;
    for (let index = 0; index < storedCount; index++) await produce(producers[0] as RawConnection, index);

    const consumer = new RawConnection(open());
    consumer.socket.pause();
    const requestCount = server.requests[0] ?? 0;
    // One response has all records, because the broker starts no further request while much is unsent.
    const readResponse = consumer.send(fetchApi, 12, fetchBody('orders', 0, undefined, 2 ** 25));
    await eventually('the fetch has arrived', () => server?.requests[0] === requestCount + 1 || undefined);
    for (let index = storedCount; index < 2 * storedCount; index++)
      await Promise.all(producers.map((producer) => produce(producer, index)));
    assert.ok(
      server.memory.logBytes < 2 * storedCount * createValue(0).length,
      'the first records were deleted',
    );

    consumer.socket.resume();
    const values = decodeValues((await readResponse()).responses[0]?.partitions[0]?.records);
    assert.equal(values.length, storedCount);
    for (const [offset, value] of values.entries())
      assert.ok(value === createValue(offset), `the value at offset ${offset}`);
  });
});
