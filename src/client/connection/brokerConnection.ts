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
import { toNodeTlsOptions } from './tlsOptions.ts';

export interface BrokerAddress {
  readonly host: string;
  readonly port: number;
}

interface ConnectionOptions {
  readonly clientId: string;
  readonly security: ClusterSecurity | undefined;
  /** Milliseconds a broker may take to answer before the connection is given up. */
  readonly requestTimeoutMs: number;
}

/** Milliseconds until the socket stands, TLS included. */
const connectTimeoutMs = 3_000;
/** Milliseconds for each answer until requests may be sent; only those may wait for something. */
const handshakeTimeoutMs = 10_000;
/** An answer holds at most what was asked for, and one batch that may be larger. */
const maxResponseBytes = 1024 ** 3;
/** A login is renewed when so much of its time is over. */
const sessionRenewalFraction = 0.8;

/** Who asks is told from version 3 on. */
const unnamedSoftware = { clientSoftwareName: '', clientSoftwareVersion: '' };

/** Stands for the connection itself among the requests that are waited for, which count from 1. */
const connectCorrelationId = 0;
const emptyBuffer = Buffer.alloc(0);

interface PendingRequest {
  readonly resolve: (frame: Buffer) => void;
  readonly reject: (error: Error) => void;
}

export class BrokerConnection {
  /**
   * Resolves when requests may be sent.
   * @throws {KafkaError} `NETWORK`, or `AUTHENTICATION` when the login is refused
   */
  readonly opened: Promise<void>;
  readonly #socket: Socket;
  readonly #options: ConnectionOptions;
  readonly #pending = new Map<number, PendingRequest>();
  readonly #frames = new FrameReader(maxResponseBytes);
  #versions: ReadonlyMap<number, readonly [lowest: number, highest: number]> = new Map();
  #correlationId = 0;
  /** Milliseconds that an answer may take now. */
  #responseTimeoutMs: number;
  #closeReason: Error | undefined;
  /**
   * By the broker's quota nothing is sent before (KIP-219). On a clock that nobody sets back, else it would
   * last as long.
   */
  #throttledUntilMs = 0;
  /** When the broker will want another login (KIP-368). */
  #sessionExpiresAtMs = Number.POSITIVE_INFINITY;

  /** Connects at once. @throws the error of TLS settings that cannot be read */
  constructor(address: BrokerAddress, options: ConnectionOptions) {
    this.#options = options;
    this.#responseTimeoutMs = Math.min(handshakeTimeoutMs, options.requestTimeoutMs);
    this.#socket = openSocket(address, options.security, () => {
      this.#socket.setNoDelay(true).setKeepAlive(true);
      this.#settle(connectCorrelationId, emptyBuffer);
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
    return this.#closeReason === undefined && Date.now() < this.#sessionExpiresAtMs;
  }

  /** The highest version of an API that both sides know, or undefined. @param maxVersion that the caller knows */
  version(api: Api, maxVersion = api.maxVersion): number | undefined {
    const [lowest, highest] = this.#versions.get(api.key) ?? [0, -1];
    const version = Math.min(maxVersion, highest);
    return version >= Math.max(lowest, api.minVersion) ? version : undefined;
  }

  /**
   * @param expectsResponse false for a request that brokers do not answer: then it resolves once it is written,
   * with undefined
   * @throws {KafkaError} `NETWORK` when no answer comes
   */
  async request<A extends Api>(
    api: A,
    version: number,
    body: Encodable<A['request']>,
    expectsResponse = true,
  ): Promise<Decoded<A['response']>> {
    const throttled = this.#throttledUntilMs - performance.now();
    if (throttled > 0) await sleep(throttled);
    if (this.#closeReason !== undefined) throw toKafkaError(this.#closeReason);
    this.#correlationId += 1;
    const correlationId = this.#correlationId;
    const parts = encodeRequestFrame(api, version, { correlationId, clientId: this.#options.clientId }, body);
    const pendingFrame = this.#awaitResponse(
      correlationId,
      this.#responseTimeoutMs,
      `The broker did not answer ${api.name}`,
    );
    this.#socket.cork();
    for (const part of parts) this.#socket.write(part);
    // Behind everything else: an error ends the connection, and with it the waiting.
    if (!expectsResponse)
      this.#socket.write(emptyBuffer, (error) => error || this.#settle(correlationId, emptyBuffer));
    this.#socket.uncork();
    const frame = await pendingFrame;
    if (!expectsResponse) return undefined as never;
    const reader = new Reader(frame);
    decodeResponseHeader(reader, api, version);
    const response = api.response.read(version, reader) as Decoded<A['response']>;
    this.#throttledUntilMs = Math.max(
      this.#throttledUntilMs,
      performance.now() + readThrottleTimeMs(response),
    );
    return response;
  }

  /** Whoever still waits for an answer is told. */
  close(reason = localError('CLOSED', 'The connection was closed.')): void {
    this.#end(reason);
  }

  /** Once those who wait have their answers. */
  async closeWhenIdle(): Promise<void> {
    while (this.#pending.size > 0) await sleep(100, undefined, { ref: false });
    this.close();
  }

  /**
   * A broker answers in order, so that one answer that does not come holds up all that follow: the connection
   * ends.
   */
  #awaitResponse(correlationId: number, timeoutMs: number, timeoutMessage: string): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      const deadline = setTimeout(() => {
        this.#end(localError('NETWORK', `${timeoutMessage} within ${timeoutMs / 1000} s.`));
      }, timeoutMs);
      this.#pending.set(correlationId, {
        resolve: (frame) => {
          clearTimeout(deadline);
          resolve(frame);
        },
        reject: (error) => {
          clearTimeout(deadline);
          reject(toKafkaError(error));
        },
      });
    });
  }

  #settle(correlationId: number, frame: Buffer): void {
    const pending = this.#pending.get(correlationId);
    this.#pending.delete(correlationId);
    pending?.resolve(frame);
  }

  #receive(chunk: Buffer): void {
    try {
      this.#frames.feed(chunk, (frame) => this.#settle(new Reader(frame).int32(), frame));
    } catch (error) {
      this.#end(error as Error);
    }
  }

  #end(error: Error): void {
    if (this.#closeReason !== undefined) return;
    this.#closeReason = error;
    this.#socket.destroy();
    const pending = [...this.#pending.values()];
    this.#pending.clear();
    for (const { reject } of pending) reject(error);
  }

  async #open({ host, port }: BrokerAddress): Promise<void> {
    try {
      await this.#awaitResponse(connectCorrelationId, connectTimeoutMs, `${host}:${port} did not answer`);
      await this.#fetchApiVersions();
      const { sasl, tls } = this.#options.security ?? {};
      // Through a tunnel the broker still has the name of its certificate.
      if (sasl !== undefined) await this.#logIn(sasl, tls?.serverName ?? host);
      this.#responseTimeoutMs = this.#options.requestTimeoutMs;
    } catch (error) {
      this.close();
      throw toKafkaError(error);
    }
  }

  /** In version 0, which every broker since 0.10 reads, whatever else it knows. */
  async #fetchApiVersions(): Promise<void> {
    const { errorCode, apiKeys } = await this.request(apiVersionsApi, 0, unnamedSoftware);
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
        this.#sessionExpiresAtMs = Date.now() + answer.sessionLifetimeMs * sessionRenewalFraction;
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
    : connectTls(toNodeTlsOptions(tls, { host, port }), onOpen);
}

function readThrottleTimeMs(response: unknown): number {
  const throttled = (response as { readonly throttleTimeMs?: number }).throttleTimeMs;
  return throttled ?? 0;
}
