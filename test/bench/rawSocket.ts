/**
 * The least that a server in Node can do: cut a stream into frames and answer each with as many bytes as it
 * is told. What Eddy costs beyond this is Kafka. A process of its own: `rawSocket.ts BYTES`.
 */
import { createServer } from 'node:net';
import { FrameReader } from '../../src/protocol/frames.ts';

const response = Buffer.alloc(4 + Number(process.argv[2]));
response.writeInt32BE(response.length - 4);

const server = createServer((socket) => {
  socket.setNoDelay(true);
  const frames = new FrameReader(64 * 1024 * 1024);
  socket.on('error', () => socket.destroy());
  socket.on('data', (chunk: Buffer) => {
    socket.cork();
    frames.feed(chunk, () => socket.write(response));
    socket.uncork();
  });
});
server.listen(0, '127.0.0.1', () => {
  const address = server.address();
  console.log(`ready ${typeof address === 'object' ? address?.port : address}`);
});
