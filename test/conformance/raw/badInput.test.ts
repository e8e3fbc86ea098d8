/**
 * Malformed input and misbehaving clients. The broker responds or closes the connection as Kafka does, and
 * continues to serve other clients.
 */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { connect as connectTls } from 'node:tls';
import { encodeRequestFrame } from '../../../src/formats/protocol/frames.ts';
import { apiVersionsApi } from '../../../src/formats/protocol/messages/apiVersions.ts';
import { metadataApi } from '../../../src/formats/protocol/messages/metadata.ts';
import { bootstrapServers, captureLog, isEddy, residentBytes } from '../cluster.ts';
import { type CleanUp, cleanUp, eventually } from '../support.ts';
import { connectRaw, type RawConnection, software } from './connection.ts';
import { fetchAll } from './fetching.ts';
import { batchOf, connectLeader, createRawTopic, decodeValues, produce } from './topics.ts';

const header = { correlationId: 1, clientId: 'bad' };
/** Kafka's `socket.request.max.bytes`. */
const maxRequestBytes = 104_857_600;

describe('bad input', () => {
  const clean = cleanUp();
  let log: readonly string[];

  beforeEach(() => {
    log = captureLog(clean, /^eddy: broker \d+ closed the connection/);
  });

  async function expectLogLine(): Promise<void> {
    if (isEddy()) await eventually('the reason in the log', () => log[0]);
  }

  const invalidInputs: readonly (readonly [string, () => Buffer])[] = [
    ['an HTTP request', () => Buffer.from('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n')],
    ['a frame one byte longer than allowed', () => toFrame(Buffer.alloc(16), maxRequestBytes + 1)],
    ['a negative length', () => toFrame(Buffer.alloc(16), -1)],
    ['random bytes in a frame', () => toFrame(Buffer.concat([Buffer.from([0x7f]), randomBytes(63)]))],
    ['an empty frame', () => toFrame(Buffer.alloc(0))],
    ['a truncated header', () => toFrame(Buffer.from([0, 3, 0, 9, 0]))],
    ['an unknown API', () => toFrame(Buffer.from([3, 0xe7, 0, 0, 0, 0, 0, 1, 0xff, 0xff]))],
    ['a controller-only API', () => toFrame(Buffer.from([0, 52, 0, 0, 0, 0, 0, 1, 0xff, 0xff, 0]))],
    ['a version of Metadata that is too new', () => frameWithVersion(3, 99)],
    ['a version of Fetch that was removed', () => frameWithVersion(1, 2)],
    ['a version of Produce that is advertised but not supported', () => frameWithVersion(0, 2)],
    ['a negative version', () => frameWithVersion(3, -1)],
    ['a truncated body', () => metadataRequest((frame) => frame.subarray(0, -3))],
    ['an array of two billion topics', () => metadataRequest((frame) => withHugeArrayLength(frame))],
    [
      'a client id longer than its frame',
      () => toFrame(Buffer.from([0, 3, 0, 1, 0, 0, 0, 1, 0x7f, 0xff, 0x61])),
    ],
  ];
  for (const [description, bytes] of invalidInputs) {
    it(`closes the connection after ${description}`, async () => {
      const connection = await connectRaw(clean);
      connection.write(bytes());
      await connection.closed;
      assert.equal(connection.unreadFrameCount, 0, 'without a response');
      await expectLogLine();
      await assertClusterWorks(clean);
    });
  }

  it('closes the connection after a TLS handshake, and logs that the port has no TLS', async () => {
    const { socket, closed } = await connectRaw(clean);
    connectTls({ socket }).on('error', () => undefined);
    await closed;
    await expectLogLine();
    if (isEddy()) assert.match(log[0] ?? '', /started a TLS handshake, but this port does not use TLS/);
    await assertClusterWorks(clean);
  });

  it('responds to the requests before the malformed one', async () => {
    const connection = await connectRaw(clean);
    const good = connection.send(apiVersionsApi, 0, software);
    connection.write(toFrame(Buffer.from([3, 0xe7, 0, 0, 0, 0, 0, 1, 0xff, 0xff])));
    assert.equal((await good()).errorCode, 0);
    await connection.closed;
    await expectLogLine();
  });

  it('survives a thousand frames of random bytes', async () => {
    for (let round = 0; round < 50; round += 1) {
      const connections = await Promise.all(
        Array.from({ length: 20 }, (_, index) => connectRaw(clean, index % 3)),
      );
      for (const connection of connections)
        connection.write(toFrame(randomBytes(1 + Math.floor(Math.random() * 300))));
      for (const connection of connections) connection.socket.end();
      await Promise.all(connections.map((connection) => connection.closed));
    }
    await assertClusterWorks(clean);
  });

  it('responds to a request that arrives byte by byte', async () => {
    const connection = await connectRaw(clean);
    for (const byte of Buffer.concat(encodeRequestFrame(apiVersionsApi, 0, header, software))) {
      connection.write(Buffer.from([byte]));
      await new Promise((resolve) => setImmediate(resolve));
    }
    const frame = await connection.nextFrame();
    assert.equal(frame.readInt16BE(4), 0);
  });
});

describe('idle and stalled connections', () => {
  const clean = cleanUp();

  it('do not block the cluster with incomplete frames', async () => {
    const connections = await openMany(clean, 100);
    for (const connection of connections) connection.write(toFrame(Buffer.from([0, 3, 0]), 1000));
    await assertClusterWorks(clean);
  });

  it('are closed after the client half-closes them', async () => {
    const connections = await openMany(clean, 50);
    const responses = connections.map((connection) => connection.send(apiVersionsApi, 0, software));
    for (const response of responses) assert.equal((await response()).errorCode, 0);
    for (const connection of connections) connection.socket.end();
    await Promise.all(connections.map((connection) => connection.closed));
    await assertClusterWorks(clean);
  });

  it('do not block the cluster when there are 1,000 of them', async () => {
    const connections = await openMany(clean, 1000);
    await assertClusterWorks(clean);
    const [first, last] = [connections[0], connections[999]];
    assert.equal((await first?.request(apiVersionsApi, 0, software))?.errorCode, 0);
    assert.equal((await last?.request(apiVersionsApi, 0, software))?.errorCode, 0);
    for (const connection of connections) connection.socket.destroy();
    await assertClusterWorks(clean);
  });

  it('do not block the cluster when a client never reads its responses', async () => {
    const connection = await connectRaw(clean);
    connection.socket.pause();
    const request = Buffer.concat(encodeRequestFrame(metadataApi, 1, header, { topics: null }));
    for (let round = 0; round < 2000; round += 1) connection.write(request);
    await assertClusterWorks(clean);
    connection.socket.destroy();
    await assertClusterWorks(clean);
  });

  /**
   * Apache Kafka allocates the whole frame when it reads the length, and would run out of its small test
   * heap.
   */
  it('use no memory for a declared frame size until the bytes arrive', async function () {
    if (!isEddy()) this.skip();
    const before = residentBytes();
    const connections = await openMany(clean, 200);
    for (const connection of connections) connection.write(toFrame(randomBytes(100), maxRequestBytes));
    await assertClusterWorks(clean);
    const grown = residentBytes() - before;
    assert.ok(grown < 200 * 1024 * 1024, `resident memory grew by ${grown} bytes`);
  });
});

/** Asserts that every broker responds, and that a new client can produce and fetch. */
async function assertClusterWorks(clean: CleanUp): Promise<void> {
  for (const broker of bootstrapServers().keys()) {
    const connection = await connectRaw(clean, broker);
    assert.equal((await connection.request(apiVersionsApi, 0, software)).errorCode, 0);
    connection.socket.destroy();
  }
  const topic = await createRawTopic(clean);
  const leader = await connectLeader(clean, topic);
  assert.equal((await produce(leader, topic, batchOf(['still here']))).errorCode, 0);
  assert.deepEqual(decodeValues(await fetchAll(leader, topic)), ['still here']);
}

async function openMany(clean: CleanUp, count: number): Promise<readonly RawConnection[]> {
  const connections: RawConnection[] = [];
  while (connections.length < count) {
    const batch = Array.from({ length: Math.min(50, count - connections.length) }, () => connectRaw(clean));
    connections.push(...(await Promise.all(batch)));
  }
  return connections;
}

/**
 * Adds the length prefix to a body.
 * @param length the declared length, by default the actual one
 */
function toFrame(body: Buffer, length = body.length): Buffer {
  const prefix = Buffer.alloc(4);
  prefix.writeInt32BE(length);
  return Buffer.concat([prefix, body]);
}

function frameWithVersion(apiKey: number, version: number): Buffer {
  const body = Buffer.alloc(20);
  body.writeInt16BE(apiKey, 0);
  body.writeInt16BE(version, 2);
  body.writeInt32BE(1, 4);
  body.writeInt16BE(-1, 8);
  return toFrame(body);
}

/** Encodes a Metadata v1 request for one topic, applies `change` to it, and corrects the length prefix. */
function metadataRequest(change: (body: Buffer) => Buffer): Buffer {
  const topics = [{ name: 'some-topic', topicId: '' }];
  const frame = Buffer.concat(encodeRequestFrame(metadataApi, 1, header, { topics }));
  return toFrame(change(frame.subarray(4)));
}

function withHugeArrayLength(body: Buffer): Buffer {
  const copy = Buffer.from(body);
  copy.writeInt32BE(0x7fffffff, 10 + header.clientId.length);
  return copy;
}
