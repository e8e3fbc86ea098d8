/** Encodes and decodes every message between nodes, so that nodes never share objects or record buffers. */
import { getLease } from '../../src/cluster/broker/log/bufferLease.ts';
import type { MessageSerializer } from '../../src/cluster/broker/peers.ts';
import { decodeRequest, decodeResponse, encodeRequest, encodeResponse } from '../apiCodecs.ts';

export const serializingCarrier: MessageSerializer = {
  request: (api, version, body) =>
    decodeRequest(api, version, concatUnpooled(encodeRequest(api, version, body as never))) as never,
  response: (api, version, response) => {
    const bytes = concatUnpooled(encodeResponse(api, version, response as never));
    getLease(response as object)?.release();
    return decodeResponse(api, version, bytes) as never;
  },
};

/**
 * Concatenates into a new allocation. With Node's shared buffer pool, the memory usage of logs would depend
 * on earlier runs.
 */
function concatUnpooled(parts: readonly Buffer[]): Buffer {
  const bytes = Buffer.alloc(parts.reduce((sum, { length }) => sum + length, 0));
  let position = 0;
  for (const part of parts) position += part.copy(bytes, position);
  return bytes;
}
