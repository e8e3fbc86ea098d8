/**
 * A connection to one broker: socket, TLS, version negotiation, SASL login and request correlation. When it
 * closes, pending requests fail with the reason. It never reconnects: `ConnectionPool` opens a new one.
 */

import { connect as connectPlain, type OnReadOpts, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectTls } from 'node:tls';
import { monotonicNow } from '../../base/time/clock.ts';
import { backgroundCorrelationBase } from '../../formats/faults/backgroundRequest.ts';
import { Reader } from '../../formats/protocol/bytes.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import { decodeResponseHeader, encodeRequestFrame, FrameReader } from '../../formats/protocol/frames.ts';
import { apiVersionsApi } from '../../formats/protocol/messages/apiVersions.ts';
import { saslAuthenticateApi } from '../../formats/protocol/messages/saslAuthenticate.ts';
import { saslHandshakeApi } from '../../formats/protocol/messages/saslHandshake.ts';
import type { Api, Decoded, Encodable } from '../../formats/protocol/schema.ts';
import { logIn } from '../auth/login.ts';
import { toNodeTlsOptions } from '../auth/tlsOptions.ts';
import { brokerError, type KafkaError, localError, toKafkaError } from '../errors.ts';
import type { ClusterSecurity, SaslOptions } from '../model.ts';
import { decodeMetadata } from './decodeMetadata.ts';
import { isInBackground } from './inBackground.ts';
import { carriesMessages, countRequest, type NetworkUsage } from './networkUsage.ts';
import type { ResponseBuffers } from './responseBuffers.ts';
import { watchSilence } from './watchSilence.ts';

export interface BrokerAddress {
  readonly host: string;
  readonly port: number;
}

interface ConnectionOptions {
  readonly clientId: string;
  readonly security: ClusterSecurity | undefined;
  /** The connection is closed if a response is due and no byte arrives for this long. */
  readonly requestTimeoutMs: number;
  /** Runs when the socket is open, before the login. If it rejects, the connection fails. */
  readonly verify?: (() => Promise<void>) | undefined;
  /** The counters that this connection adds to. */
  readonly usage?: NetworkUsage;
  readonly buffers?: ResponseBuffers;
}

/** The timeout for the TCP and TLS handshakes. */
const connectTimeoutMs = 3_000;
/**
 * The response timeout for ApiVersions and SASL requests. Brokers respond to these requests immediately.
 * Other requests can take longer, so they use `requestTimeoutMs`.
 */
const handshakeTimeoutMs = 10_000;
/**
 * The limit is high, because a broker exceeds the requested response size if a single batch is larger than
 * that size.
 */
const maxResponseBytes = 1024 ** 3;
/** The client logs in again after this fraction of the session lifetime. */
const sessionRenewalFraction = 0.8;
/**
 * Azure's load balancers and many NAT gateways drop a connection that is idle for 240 seconds, without
 * notifying either side. By default, the operating system sends its first keep-alive only after two hours.
 */
const keepAliveDelayMs = 60_000;
/**
 * A connection is not reused after this time without a request. Keep-alives are not enough, because a proxy
 * does not forward them and a suspended computer sends none.
 */
const maxIdleMs = 180_000;

/**
 * Empty values for the client software fields of ApiVersions. These fields exist only since v3, and this
 * connection uses v0.
 */
const unnamedSoftware = { clientSoftwareName: '', clientSoftwareVersion: '' };

/** The pseudo correlation ID for the connect attempt. Real requests start at 1. */
const connectCorrelationId = 0;
const emptyBuffer = Buffer.alloc(0);
const readBufferBytes = 64 * 1024;

interface PendingRequest {
  readonly resolve: (frame: Buffer) => void;
  readonly reject: (error: Error) => void;
}

export class BrokerConnection {
  /**
   * Resolves when the connection is ready for requests.
   * @throws {KafkaError} `NETWORK`, or `AUTHENTICATION` or `TOO_MANY_CONNECTS` if the login is rejected
   */
  readonly opened: Promise<void>;
  readonly address: BrokerAddress;
  readonly #socket: Socket;
  readonly #options: ConnectionOptions;
  readonly #pending = new Map<number, PendingRequest>();
  readonly #frames = new FrameReader(maxResponseBytes);
  #versions: ReadonlyMap<number, readonly [lowest: number, highest: number]> = new Map();
  #correlationId = 0;
  #responseTimeoutMs: number;
  #closeReason: Error | undefined;
  /**
   * The time until which the broker throttles this client because of a quota (KIP-219). No request is sent
   * before then. The time is from the monotonic clock, so setting the system clock back cannot extend the
   * wait.
   */
  #throttledUntilMs = 0;
  /** The time at which a new login is due (KIP-368). */
  #sessionExpiresAtMs = Number.POSITIVE_INFINITY;
  /** From the system clock, because the monotonic clock can stop while the computer is suspended. */
  #lastRequestAtMs = monotonicNow();
  #lastReceivedAtMs = 0;
  #lastResponseId = 0;
  /** The missing part of the response that is being received. */
  #restOfFrame: Buffer | undefined;

  /**
   * Starts connecting immediately.
   * @throws if the TLS settings are invalid
   */
  constructor(address: BrokerAddress, options: ConnectionOptions) {
    this.address = address;
    this.#options = options;
    this.#responseTimeoutMs = Math.min(handshakeTimeoutMs, options.requestTimeoutMs);
    this.#socket = openSocket(address, options.security, this.#createDirectReader(), () => {
      this.#socket.setNoDelay(true).setKeepAlive(true, keepAliveDelayMs);
      this.#settle(connectCorrelationId, emptyBuffer);
    });
    this.#socket.on('data', (chunk: Buffer) => this.#receive(chunk));
    this.#socket.on('error', (error) => this.#end(error));
    this.#socket.on('close', () => this.#end(localError('NETWORK', 'The broker closed the connection.')));
    this.opened = this.#open(address);
    // Avoids an unhandled rejection if no caller awaits the promise.
    this.opened.catch(() => undefined);
  }

  /** True if the connection is open or opening, has not been idle too long, and no new login is due. */
  get isUsable(): boolean {
    const usableUntilMs = Math.min(this.#sessionExpiresAtMs, this.#lastRequestAtMs + maxIdleMs);
    // On Windows, `close` is emitted several turns of the event loop after the broker has ended the stream.
    if (this.#socket.readableEnded) return false;
    return this.#closeReason === undefined && monotonicNow() < usableUntilMs;
  }

  /**
   * Returns the highest version of an API that both sides support, or undefined if there is none.
   * @param maxVersion the highest version that the caller supports
   */
  version(api: Api, maxVersion = api.maxVersion): number | undefined {
    const [lowest, highest] = this.#versions.get(api.key) ?? [0, -1];
    const version = Math.min(maxVersion, highest);
    return version >= Math.max(lowest, api.minVersion) ? version : undefined;
  }

  /**
   * @param expectsResponse false if the broker sends no response. The call then resolves with undefined once
   * the request is written.
   * @throws {KafkaError} `NETWORK` if no response arrives
   */
  async request<A extends Api>(
    api: A,
    version: number,
    body: Encodable<A['request']>,
    expectsResponse = true,
  ): Promise<Decoded<A['response']>> {
    this.#lastRequestAtMs = monotonicNow();
    const throttleDelayMs = this.#throttledUntilMs - performance.now();
    if (throttleDelayMs > 0) await sleep(throttleDelayMs);
    if (this.#closeReason !== undefined) throw toKafkaError(this.#closeReason);
    this.#correlationId += 1;
    const correlationId = this.#correlationId;
    const base = isInBackground() ? backgroundCorrelationBase : 0;
    const header = { correlationId: base + correlationId, clientId: this.#options.clientId };
    const parts = encodeRequestFrame(api, version, header, body);
    const pendingFrame = this.#awaitResponse(
      correlationId,
      this.#responseTimeoutMs,
      `The broker did not respond to ${api.name}`,
    );
    const { usage } = this.#options;
    if (usage !== undefined) countRequest(usage, api, parts);
    this.#socket.cork();
    for (const part of parts) this.#socket.write(part);
    // The callback of this empty write runs after the request has been written, and resolves `pendingFrame`.
    // A write error closes the connection, which rejects `pendingFrame`.
    if (!expectsResponse)
      this.#socket.write(emptyBuffer, (error) => error || this.#settle(correlationId, emptyBuffer));
    this.#socket.uncork();
    const frame = await pendingFrame;
    if (!expectsResponse) return undefined as never;
    if (usage !== undefined && carriesMessages(api)) usage.messageBytes += frame.length;
    const reader = new Reader(frame);
    decodeResponseHeader(reader, api, version);
    const response =
      api.name === 'Metadata' ? await decodeMetadata(version, reader) : api.response.read(version, reader);
    this.#throttledUntilMs = Math.max(
      this.#throttledUntilMs,
      performance.now() + readThrottleTimeMs(response),
    );
    return response as Decoded<A['response']>;
  }

  /** Closes the connection and rejects all pending requests. */
  close(reason = localError('CLOSED', 'The connection was closed.')): void {
    this.#end(reason);
  }

  /** Closes the connection after all pending requests have completed. */
  async closeWhenIdle(): Promise<void> {
    while (this.#pending.size > 0) await sleep(100, undefined, { ref: false });
    this.close();
  }

  /**
   * A timeout closes the connection, because brokers respond in order and a missing response blocks all later
   * ones. Each received byte restarts the timeout, because a large response takes long on a slow link.
   */
  #awaitResponse(correlationId: number, timeoutMs: number, timeoutMessage: string): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      const cancelTimeout = watchSilence(
        timeoutMs,
        // After the response to a later request, further bytes cannot belong to this one.
        () => (this.#lastResponseId > correlationId ? 0 : this.#lastReceivedAtMs),
        () => this.#end(localError('NETWORK', `${timeoutMessage} within ${timeoutMs / 1000} s.`)),
      );
      this.#pending.set(correlationId, {
        resolve: (frame) => {
          cancelTimeout();
          resolve(frame);
        },
        reject: (error) => {
          cancelTimeout();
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

  /** Lets the operating system write the rest of a large response directly into its frame. */
  #createDirectReader(): OnReadOpts {
    const readBuffer = Buffer.allocUnsafeSlow(readBufferBytes);
    return {
      buffer: () => this.#restOfFrame ?? readBuffer,
      callback: (length) => {
        // Frames share the memory of their chunk, so a chunk in the reused buffer is copied.
        this.#receive(this.#restOfFrame?.subarray(0, length) ?? Buffer.from(readBuffer.subarray(0, length)));
        return true;
      },
    };
  }

  #receive(chunk: Buffer): void {
    const { usage, buffers } = this.#options;
    const nowMs = performance.now();
    // Before the ApiVersions response, the peer may be another kind of server that never stops sending.
    const isBroker = this.#versions.size > 0;
    if (isBroker) this.#lastReceivedAtMs = nowMs;
    if (usage !== undefined) {
      usage.receivedBytes += chunk.length;
      usage.lastReceivedAtMs = nowMs;
    }
    try {
      this.#frames.feed(chunk, (frame) => {
        this.#lastResponseId = new Reader(frame).int32() % backgroundCorrelationBase;
        this.#settle(this.#lastResponseId, frame);
      });
      if (isBroker && buffers !== undefined)
        this.#restOfFrame = this.#frames.reserveRest((sizeBytes) => buffers.take(sizeBytes));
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
      await this.#awaitResponse(connectCorrelationId, connectTimeoutMs, `${host}:${port} did not respond`);
      await this.#fetchApiVersions();
      await this.#options.verify?.();
      const { sasl, tls } = this.#options.security ?? {};
      // If the connection goes through a tunnel, `host` is the tunnel's address. The TLS server name is then
      // the broker's real name.
      if (sasl !== undefined) await this.#logIn(sasl, tls?.serverName ?? host);
      this.#responseTimeoutMs = this.#options.requestTimeoutMs;
    } catch (error) {
      this.close();
      throw toKafkaError(error);
    }
  }

  /** Uses version 0, which every broker since Kafka 0.10 supports. */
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
        `The broker does not support ${mechanism}. Enabled mechanisms: ${offered}.`,
      );
    }
    const version = this.version(saslAuthenticateApi) ?? 0;
    await logIn(sasl, host, async (authBytes) => {
      const response = await this.request(saslAuthenticateApi, version, { authBytes });
      if (response.errorCode !== errorCodes.NONE)
        throw toLoginError(response.errorCode, response.errorMessage);
      if (response.sessionLifetimeMs > 0) {
        this.#sessionExpiresAtMs = monotonicNow() + response.sessionLifetimeMs * sessionRenewalFraction;
      }
      return response.authBytes;
    });
  }
}

/** Amazon MSK reports its connection rate limit with the error code for wrong credentials. */
function toLoginError(code: number, detail: string | null): KafkaError {
  if (!detail?.includes('Too many connects')) return brokerError(code, detail);
  return localError(
    'TOO_MANY_CONNECTS',
    `The broker limits new connections per second, and rejected this one: ${detail}. Try again later, or reduce how often other clients connect.`,
  );
}

/**
 * @param onread receives the bytes of a plaintext connection. A TLS connection emits `data` instead.
 * @param onOpen called after the TCP and TLS handshakes
 */
function openSocket(
  { host, port }: BrokerAddress,
  security: ClusterSecurity | undefined,
  onread: OnReadOpts,
  onOpen: () => void,
): Socket {
  const tls = security?.tls;
  return tls === undefined
    ? connectPlain({ host, port, onread }, onOpen)
    : connectTls(toNodeTlsOptions(tls, { host, port }), onOpen);
}

function readThrottleTimeMs(response: unknown): number {
  const throttleTimeMs = (response as { readonly throttleTimeMs?: number }).throttleTimeMs;
  return throttleTimeMs ?? 0;
}
