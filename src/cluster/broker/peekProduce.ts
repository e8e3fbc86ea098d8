/** Inspects a request that is still queued. */
import { ProtocolError, Reader } from '../../formats/protocol/bytes.ts';
import { decodeRequestHeader } from '../../formats/protocol/frames.ts';
import { produceApi } from '../../formats/protocol/messages/produce.ts';
import type { ProduceRequest } from './handlers/00-produce.ts';

export function isProduce(frame: Buffer): boolean {
  return frame.length >= 2 && frame.readInt16BE(0) === produceApi.key;
}

/** Decodes a queued frame. Returns undefined unless it is a valid Produce request. */
export function peekProduce(frame: Buffer): ProduceRequest | undefined {
  if (!isProduce(frame)) return undefined;
  try {
    const reader = new Reader(frame);
    const { apiVersion } = decodeRequestHeader(reader, () => produceApi);
    if (apiVersion < produceApi.minVersion || apiVersion > produceApi.maxVersion) return undefined;
    return produceApi.request.read(apiVersion, reader);
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}
