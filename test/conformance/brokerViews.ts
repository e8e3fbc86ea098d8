/**
 * Finds out which brokers each broker considers alive. It sends one Metadata request on a new connection,
 * because a client library would retry, cache or prefer the controller.
 */
import { connect } from 'node:net';
import { Reader } from '../../src/formats/protocol/bytes.ts';
import { decodeResponseHeader, encodeRequestFrame, FrameReader } from '../../src/formats/protocol/frames.ts';
import { metadataApi } from '../../src/formats/protocol/messages/metadata.ts';
import { decodeResponse } from '../apiCodecs.ts';

const version = 1;
const timeoutMs = 2000;

/**
 * Returns the broker IDs in the metadata of each broker that responds.
 * @param addresses `host:port`
 */
export async function fetchBrokerViews(
  addresses: readonly string[],
): Promise<readonly (readonly number[])[]> {
  const views = await Promise.all(addresses.map((address) => fetchBrokerView(address)));
  return views.filter((view) => view !== undefined);
}

/** Returns undefined if the broker does not respond. */
async function fetchBrokerView(address: string): Promise<readonly number[] | undefined> {
  const [host, port] = address.split(':');
  const socket = connect({ host: host ?? '', port: Number(port) });
  socket.setTimeout(timeoutMs);
  const header = { correlationId: 1, clientId: 'view' };
  socket.write(Buffer.concat(encodeRequestFrame(metadataApi, version, header, { topics: [] })));
  try {
    return await new Promise((resolve) => {
      const reader = new FrameReader(1 << 20);
      socket.on('data', (chunk: Buffer) => reader.feed(chunk, (frame) => resolve(decodeBrokerIds(frame))));
      socket.on('error', () => resolve(undefined));
      socket.on('close', () => resolve(undefined));
      socket.on('timeout', () => resolve(undefined));
    });
  } finally {
    socket.destroy();
  }
}

function decodeBrokerIds(frame: Buffer): readonly number[] {
  const reader = new Reader(frame);
  decodeResponseHeader(reader, metadataApi, version);
  return decodeResponse(metadataApi, version, reader).brokers.map(({ nodeId }) => nodeId);
}
