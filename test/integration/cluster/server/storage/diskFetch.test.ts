/** Tests the size and the buffers of Fetch responses from a cluster on disk. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { mock } from 'node:test';
import { LogBufferPool } from '../../../../../src/cluster/broker/log/logBufferPool.ts';
import type { KafkaServer } from '../../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../../src/cluster/server/startCluster.ts';
import { zeroUuid } from '../../../../../src/formats/protocol/bytes.ts';
import { encodeRequestFrame, FrameReader } from '../../../../../src/formats/protocol/frames.ts';
import { fetchApi } from '../../../../../src/formats/protocol/messages/fetch.ts';
import { NumberedTopic } from '../../../../bench/numberedTopic.ts';
import { requestOnce } from '../../../../bench/rawConnection.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';

const mebibyte = 1024 * 1024;
const maxBytes = 50 * mebibyte;
const partitionIndexes = [0, 1, 2, 3];

describe('a Fetch response from a cluster on disk', () => {
  let server: KafkaServer;
  afterEach(() => {
    mock.restoreAll();
    delete process.env.EDDY_SEGMENT_CACHE_BYTES;
    return server.close();
  });
  const directory = temporaryDirectory();

  async function start(brokerCount = 1): Promise<string> {
    process.env.EDDY_SEGMENT_CACHE_BYTES = String(5 * mebibyte);
    server = await startCluster(
      {
        ports: Array.from({ length: brokerCount }, () => 0),
        autoCreateTopics: false,
        fastRejoin: true,
        defaultPartitions: 1,
        defaultReplicationFactor: 1,
        memoryLimitMebibytes: 64,
        topics: [],
        storage: { directory: directory(), flush: 'os' },
      },
      { onFailure: (error) => assert.ifError(error), log: () => {}, memoryChanged: () => {} },
    );
    return server.nodes.map(({ port }) => `127.0.0.1:${port}`).join(',');
  }

  it('has about 4 MiB for all partitions, unless minBytes requires more', async () => {
    const address = await start();
    const topic = await NumberedTopic.create(address, partitionIndexes.length);
    await topic.fillTo(7 * mebibyte);

    assert.equal(Math.round(await fetchMebibytes(address, topic.name, 1)), 4);
    assert.ok((await fetchMebibytes(address, topic.name, 6 * mebibyte)) >= 6);
  });

  it('has the exact bytes for a consumer that stops reading its socket', async () => {
    const topic = await NumberedTopic.create(await start(), partitionIndexes.length);
    // The response is much larger than the buffers of the operating system, and includes recent batches.
    await topic.fillTo(30 * mebibyte);
    const request = createRequest(topic.name, 28 * mebibyte);
    const frame = encodeRequestFrame(fetchApi, 12, { correlationId: 1, clientId: 'slow' }, request);
    const send = (): Socket => {
      const socket = connect(server.nodes[0]?.port ?? 0, '127.0.0.1');
      socket.write(Buffer.concat(frame));
      return socket;
    };
    const expected = await receiveFrame(send());
    assert.ok(expected.length > 30 * mebibyte);
    const stalled = send();
    await once(stalled, 'readable');

    await topic.fillTo(40 * mebibyte);
    await topic.readAll();

    assert.ok((await receiveFrame(stalled)).equals(expected));
  });

  it('releases its buffers after a follower or a consumer has received it', async () => {
    const topic = await NumberedTopic.create(await start(2), partitionIndexes.length);
    const allocations = mock.method(LogBufferPool.prototype, 'allocate').mock;
    for (const transfer of [() => topic.fillTo(40 * mebibyte), () => topic.readAll()]) {
      allocations.resetCalls();
      await transfer();
      const buffers = new Set(allocations.calls.map(({ result }) => result?.buffer));
      assert.ok(buffers.size < allocations.callCount() / 2, `${buffers.size} of ${allocations.callCount()}`);
    }
  });
});

/** Closes the socket after its first frame. */
async function receiveFrame(socket: Socket): Promise<Buffer> {
  const reader = new FrameReader(maxBytes);
  const frames: Buffer[] = [];
  for await (const chunk of socket) {
    reader.feed(chunk, (frame) => frames.push(frame));
    if (frames[0] !== undefined) return frames[0];
  }
  throw new Error('The connection closed before the response was complete');
}

function createRequest(topic: string, minBytes: number) {
  const partitions = partitionIndexes.map((partition) => ({
    partition,
    fetchOffset: 0,
    partitionMaxBytes: maxBytes,
  }));
  const topics = [{ topic, topicId: zeroUuid, partitions }];
  return { maxWaitMs: 500, minBytes, maxBytes, topics, forgottenTopicsData: [] };
}

async function fetchMebibytes(address: string, topic: string, minBytes: number): Promise<number> {
  const request = createRequest(topic, minBytes);
  const results = (await requestOnce(address, fetchApi, 12, request))?.responses[0]?.partitions ?? [];
  return results.reduce((sum, { records }) => sum + (records?.length ?? 0), 0) / mebibyte;
}
