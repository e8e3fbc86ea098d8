/**
 * One connection to one broker: socket, TLS, which versions it speaks, the login, and requests with their
 * answers. When it ends, whoever waits for an answer is told why. It does not come back: `wire.ts` opens
 * another.
 */
import { connect as connectPlain, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectTls } from 'node:tls';
import { Reader } from '../../protocol/bytes.ts';
import { errorCodes } from '../../protocol/errors.ts';
import { decodeResponseHeader, encodeRequestFrame, FrameReader } from '../../protocol/frames.ts';
import { apiVersionsApi } from '../../protocol/messages/apiVersions.ts';
import { saslAuthenticateApi } from '../../protocol/messages/saslAuthenticate.ts';
import { saslHandshakeApi } from '../../protocol/messages/saslHandshake.ts';
import type { Api, Decoded, Encodable } from '../../protocol/schema.ts';
import { logIn } from '../auth/login.ts';
import { brokerError, localError, toKafkaError } from '../errors.ts';
import type { ClusterSecurity, SaslOptions } from '../model.ts';
import { tlsOptions } from './tlsOptions.ts';

export interface BrokerAddress {
  readonly host: string;
  readonly port: number;
}

interface ConnectionOptions {
  readonly clientId: string;
  readonly security: ClusterSecurity | undefined;
  /** Milliseconds a broker may take to answer before the connection is given up. */
  readonly requestTimeout: number;
}

/** Milliseconds until the socket stands, TLS included. */
const connectTimeout = 3_000;
/** Milliseconds for each answer until requests may be sent; only those may wait for something. */
const greetingTimeout = 10_000;
/** An answer holds at most what was asked for, and one batch that may be larger. */
const longestAnswer = 1024 ** 3;
/** A login is renewed when so much of its time is over. */
const sessionShare = 0.8;

/** Who asks is told from version 3 on. */
const anybody = { clientSoftwareName: '', clientSoftwareVersion: '' };

/** Stands for the connection itself among the requests that are waited for, which count from 1. */
const connecting = 0;
const nothing = Buffer.alloc(0);

interface Waiting {
  readonly answer: (frame: Buffer) => void;
  readonly fail: (error: Error) => void;
}

export class BrokerConnection {
  /**
   * Resolves when requests may be sent.
   * @throws {KafkaError} `NETWORK`, or `AUTHENTICATION` when the login is refused
   */
  readonly opened: Promise<void>;
  readonly #socket: Socket;
  readonly #options: ConnectionOptions;
  readonly #waiting = new Map<number, Waiting>();
  readonly #frames = new FrameReader(longestAnswer);
  #versions: ReadonlyMap<number, readonly [lowest: number, highest: number]> = new Map();
  #correlationId = 0;
  /** Milliseconds that an answer may take now. */
  #patience: number;
  #ended: Error | undefined;
  /**
   * By the broker's quota nothing is sent before (KIP-219). On a clock that nobody sets back, else it would
   * last as long.
   */
  #quietUntil = 0;
  /** When the broker will want another login (KIP-368). */
  #loginEnds = Number.POSITIVE_INFINITY;

  /** Connects at once. @throws the error of TLS settings that cannot be read */
  constructor(address: BrokerAddress, options: ConnectionOptions) {
    this.#options = options;
    this.#patience = Math.min(greetingTimeout, options.requestTimeout);
    this.#socket = openSocket(address, options.security, () => {
      this.#socket.setNoDelay(true).setKeepAlive(true);
      this.#settle(connecting, nothing);
    });
    this.#socket.on('data', (chunk: Buffer) => this.#receive(chunk));
    this.#socket.on('error', (error) => this.#end(error));
    this.#socket.on('close', () => this.#end(localError('NETWORK', 'The broker closed the connection.')));
    this.opened = this.#open(address);
    // Nobody may be waiting for it any more.
    this.opened.catch(() => undefined);
  }

  /** Whether requests may go on: it is open or about to be, and no new login is due. */
  get isUsable(): boolean {
    return this.#ended === undefined && Date.now() < this.#loginEnds;
  }

  /** The highest version of an API that both sides know, or undefined. @param newest that the caller knows */
  version(api: Api, newest = api.maxVersion): number | undefined {
    const [lowest, highest] = this.#versions.get(api.key) ?? [0, -1];
    const version = Math.min(newest, highest);
    return version >= Math.max(lowest, api.minVersion) ? version : undefined;
  }

  /**
   * @param isAnswered false for a request that brokers do not answer: then it resolves once it is written,
   * with undefined
   * @throws {KafkaError} `NETWORK` when no answer comes
   */
  async request<A extends Api>(
    api: A,
    version: number,
    body: Encodable<A['request']>,
    isAnswered = true,
  ): Promise<Decoded<A['response']>> {
    const throttled = this.#quietUntil - performance.now();
    if (throttled > 0) await sleep(throttled);
    if (this.#ended !== undefined) throw toKafkaError(this.#ended);
    this.#correlationId += 1;
    const correlationId = this.#correlationId;
    const parts = encodeRequestFrame(api, version, { correlationId, clientId: this.#options.clientId }, body);
    const answer = this.#wait(correlationId, this.#patience, `The broker did not answer ${api.name}`);
    this.#socket.cork();
    for (const part of parts) this.#socket.write(part);
    // Behind everything else: an error ends the connection, and with it the waiting.
    if (!isAnswered) this.#socket.write(nothing, (error) => error || this.#settle(correlationId, nothing));
    this.#socket.uncork();
    const frame = await answer;
    if (!isAnswered) return undefined as never;
    const reader = new Reader(frame);
    decodeResponseHeader(reader, api, version);
    const response = api.response.read(version, reader) as Decoded<A['response']>;
    this.#quietUntil = Math.max(this.#quietUntil, performance.now() + throttleOf(response));
    return response;
  }

  /** Whoever still waits for an answer is told. */
  close(reason = localError('CLOSED', 'The connection was closed.')): void {
    this.#end(reason);
  }

  /** Once those who wait have their answers. */
  async retire(): Promise<void> {
    while (this.#waiting.size > 0) await sleep(100, undefined, { ref: false });
    this.close();
  }

  /**
   * A broker answers in order, so that one answer that does not come holds up all that follow: the connection
   * ends.
   */
  #wait(what: number, milliseconds: number, silence: string): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      const deadline = setTimeout(() => {
        this.#end(localError('NETWORK', `${silence} within ${milliseconds / 1000} s.`));
      }, milliseconds);
      this.#waiting.set(what, {
        answer: (frame) => {
          clearTimeout(deadline);
          resolve(frame);
        },
        fail: (error) => {
          clearTimeout(deadline);
          reject(toKafkaError(error));
        },
      });
    });
  }

  #settle(what: number, frame: Buffer): void {
    const waiting = this.#waiting.get(what);
    this.#waiting.delete(what);
    waiting?.answer(frame);
  }

  #receive(chunk: Buffer): void {
    try {
      this.#frames.feed(chunk, (frame) => this.#settle(new Reader(frame).int32(), frame));
    } catch (error) {
      this.#end(error as Error);
    }
  }

  #end(error: Error): void {
    if (this.#ended !== undefined) return;
    this.#ended = error;
    this.#socket.destroy();
    const waiting = [...this.#waiting.values()];
    this.#waiting.clear();
    for (const { fail } of waiting) fail(error);
  }

  async #open({ host, port }: BrokerAddress): Promise<void> {
    try {
      await this.#wait(connecting, connectTimeout, `${host}:${port} did not answer`);
      await this.#greet();
      const { sasl, tls } = this.#options.security ?? {};
      // Through a tunnel the broker still has the name of its certificate.
      if (sasl !== undefined) await this.#logIn(sasl, tls?.serverName ?? host);
      this.#patience = this.#options.requestTimeout;
    } catch (error) {
      this.close();
      throw toKafkaError(error);
    }
  }

  /** In version 0, which every broker since 0.10 reads, whatever else it knows. */
  async #greet(): Promise<void> {
    const { errorCode, apiKeys } = await this.request(apiVersionsApi, 0, anybody);
    if (errorCode !== errorCodes.NONE) throw brokerError(errorCode);
    this.#versions = new Map(
      apiKeys.map(({ apiKey, minVersion, maxVersion }) => [apiKey, [minVersion, maxVersion]]),
    );
  }

  async #logIn(sasl: SaslOptions, host: string): Promise<void> {
    const { mechanism } = sasl;
    const handshake = await this.request(saslHandshakeApi, 1, { mechanism });
    if (handshake.errorCode !== errorCodes.NONE) {
      const offered = handshake.mechanisms.join(', ') || 'none';
      throw brokerError(
        handshake.errorCode,
        `The broker does not offer ${mechanism}. It offers: ${offered}.`,
      );
    }
    const version = this.version(saslAuthenticateApi) ?? 0;
    await logIn(sasl, host, async (authBytes) => {
      const answer = await this.request(saslAuthenticateApi, version, { authBytes });
      if (answer.errorCode !== errorCodes.NONE) throw brokerError(answer.errorCode, answer.errorMessage);
      if (answer.sessionLifetimeMs > 0) {
        this.#loginEnds = Date.now() + answer.sessionLifetimeMs * sessionShare;
      }
      return answer.authBytes;
    });
  }
}

/** @param onOpen called when it stands, TLS included */
function openSocket(
  { host, port }: BrokerAddress,
  security: ClusterSecurity | undefined,
  onOpen: () => void,
): Socket {
  const tls = security?.tls;
  return tls === undefined
    ? connectPlain({ host, port }, onOpen)
    : connectTls(tlsOptions(tls, { host, port }), onOpen);
}

function throttleOf(response: unknown): number {
  const throttled = (response as { readonly throttleTimeMs?: number }).throttleTimeMs;
  return throttled ?? 0;
}
