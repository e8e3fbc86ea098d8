/** Requests by raw frames, for figures that must not contain a client library's patience. */
import { connect } from 'node:net';
import { Reader } from '../../src/protocol/bytes.ts';
import { decodeResponseHeader, encodeRequestFrame, FrameReader } from '../../src/protocol/frames.ts';
import { type Api, type Decoded, decodeResponse, type Encodable } from '../../src/protocol/schema.ts';

const longestFrame = 64 * 1024 * 1024;

/** One connection, which asks one thing after the other. */
export interface Asker {
  /** @returns undefined when the broker does not answer */
  ask<A extends Api>(
    api: A,
    version: number,
    body: Encodable<A['request']>,
  ): Promise<Decoded<A['response']> | undefined>;
  close(): void;
}

/** @param address `host:port` */
export function askerOf(address: string): Asker {
  const [host = '', port] = address.split(':');
  const socket = connect({ host, port: Number(port), noDelay: true });
  const frames = new FrameReader(longestFrame);
  let isOpen = true;
  let answered: (frame: Buffer | undefined) => void = () => {};
  const end = (): void => {
    isOpen = false;
    answered(undefined);
  };
  socket.on('data', (chunk: Buffer) => frames.feed(chunk, (frame) => answered(frame)));
  socket.on('error', end);
  socket.on('close', end);
  return {
    async ask(api, version, body) {
      if (!isOpen) return undefined;
      const answer = new Promise<Buffer | undefined>((resolve) => {
        answered = resolve;
      });
      socket.cork();
      const header = { correlationId: 1, clientId: 'bench' };
      for (const part of encodeRequestFrame(api, version, header, body)) socket.write(part);
      socket.uncork();
      const frame = await answer;
      if (frame === undefined) return undefined;
      const reader = new Reader(frame);
      decodeResponseHeader(reader, api, version);
      return decodeResponse(api, version, reader) as never;
    },
    close: () => socket.destroy(),
  };
}

/**
 * One request on a connection of its own.
 * @returns undefined when the broker does not answer.
 * @param address `host:port`
 */
export async function ask<A extends Api>(
  address: string,
  api: A,
  version: number,
  body: Encodable<A['request']>,
): Promise<Decoded<A['response']> | undefined> {
  const asker = askerOf(address);
  const answer = await asker.ask(api, version, body);
  asker.close();
  return answer;
}
