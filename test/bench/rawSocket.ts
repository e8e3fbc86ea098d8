/**
 * A minimal Node.js server, as a baseline for the cost of Kafka's protocol. It splits the stream into frames
 * and responds to each with a fixed number of bytes. Usage: `rawSocket.ts BYTES`.
 */
import { createServer } from 'node:net';
import { FrameReader } from '../../src/formats/protocol/frames.ts';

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
