/**
 * A client connection. It reads requests and writes the responses in request order. As in Kafka, a request
 * starts only after the previous one is complete, so a long poll delays the requests behind it. Consecutive
 * Produce requests are the exception: their records are appended and replicated together. One replication
 * round then serves all of them, and the client still sees appends and responses in request order.
 */

import { isBackgroundRequest } from '../../formats/faults/backgroundRequest.ts';
import type { Fault } from '../../formats/faults/fault.ts';
import { BufferPool } from '../../formats/protocol/bufferPool.ts';
import { ProtocolError, Reader } from '../../formats/protocol/bytes.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import {
  decodeRequestHeader,
  encodeResponseFrame,
  FrameReader,
  type RequestHeader,
} from '../../formats/protocol/frames.ts';
import { apiVersionsApi } from '../../formats/protocol/messages/apiVersions.ts';
import { fetchApi } from '../../formats/protocol/messages/fetch.ts';
import { produceApi } from '../../formats/protocol/messages/produce.ts';
import type { Api, Decoded, Encodable } from '../../formats/protocol/schema.ts';
import { type AdvertisedEndpoints, withAdvertisedEndpoints } from './advertisedEndpoints.ts';
import type { Broker } from './broker.ts';
import { CloseListeners } from './closeListeners.ts';
import type { ClientAttributes } from './config/clientPattern.ts';
import { FaultableRequest } from './faultableRequest.ts';
import type { Handler, RequestContext } from './handlers/handler.ts';
import { getLease } from './log/bufferLease.ts';
import { observeRequest } from './observeRequest.ts';
import { isProduce, peekProduce } from './peekProduce.ts';
import type { FaultTarget } from './requestFaults.ts';
import { ResponseQueue, type ResponseSlot, type WriteResponse } from './responseQueue.ts';
import type { Authenticator, SaslMode } from './sasl/authenticator.ts';
import { handleAuthorized } from './security/handleAuthorized.ts';
import { allPermissions, type ClientPermissions } from './security/permissions.ts';

export interface ConnectionHost {
  /** The handlers that clients may call, by API key. */
  readonly handlers: ReadonlyMap<number, Handler>;
  readonly broker: Broker;
  readonly maxRequestBytes: number;
  /**
   * Set if the listener uses SASL. Until the client has authenticated, only the requests needed for
   * authentication are allowed.
   */
  readonly authenticator?: Authenticator | undefined;
  /** A clock that measures processing time, in milliseconds. Without it, requests take no time. */
  readonly processingClockMs?: (() => number) | undefined;
  /** Called for every request. Returns the injected fault to apply, if there is one. */
  requestArrived?(request: FaultTarget, isBackground: boolean): Fault | undefined;
  /** Sends bytes to the client. The buffers must not be modified until they are sent. */
  readonly write: WriteResponse;
  /** While the client has too many unread responses, no request starts until the next `receive`. */
  isCongested?(): boolean;
  /**
   * Runs the callback after the current work has finished. The connection uses this to start the next
   * request. A response can be sent in the middle of a state change, and starting a request at that point is
   * not safe.
   */
  defer(run: () => void): void;
  /** Closes the connection. `reason` is logged. */
  close(reason: string): void;
  /**
   * Called when no requests are waiting to start. A host that has paused reading from the socket can then
   * resume.
   */
  drained(): void;
}

export interface ConnectedClient {
  /** The address in Kafka's format, such as `/127.0.0.1`. */
  readonly host: string;
  readonly port?: number | undefined;
  /** The subject of the client's TLS certificate, if it presented one, such as `CN=anna,O=Acme`. */
  readonly certificateName?: string | undefined;
  /** The addresses of the listener that the client connected to, unless that is the first listener. */
  readonly advertisedEndpoints?: AdvertisedEndpoints | undefined;
  /** The mode of the listener that the client connected to. Defaults to `required`. */
  readonly saslMode?: SaslMode;
}

type Respond = (response: Encodable<Api['response']> | undefined) => void;

/** Shared by all connections, so that an idle connection holds no buffer. */
const framePool = new BufferPool();

export class Connection {
  readonly #host: ConnectionHost;
  readonly #frames: FrameReader;
  readonly #client: ConnectedClient;
  readonly #backlog: Buffer[] = [];
  readonly #responses: ResponseQueue;
  #backlogBytes = 0;
  #isProcessing = false;
  #clientId = '';
  #software = { name: '', version: '' };
  #closed = false;
  readonly #closeListeners = new CloseListeners();
  /** No request starts before this time, because of the client's quota. */
  #mutedUntilMs = 0;

  constructor(host: ConnectionHost, client: ConnectedClient) {
    this.#host = host;
    this.#client = client;
    this.#frames = new FrameReader(host.maxRequestBytes, framePool);
    this.#responses = new ResponseQueue(host.write);
  }

  get brokerId(): number {
    return this.#host.broker.nodeId;
  }

  /**
   * The total size of the fully received requests that are waiting to start. The host pauses reading from the
   * socket while this is large. A partially received request is not counted, because the host must keep
   * reading to receive the rest of it.
   */
  get backlogBytes(): number {
    return this.#backlogBytes;
  }

  /** True if a received request has no response yet. */
  get hasPendingRequests(): boolean {
    return this.#backlog.length > 0 || !this.#responses.isEmpty;
  }

  /** The client ID of the last request, or an empty string if it had none. */
  get clientId(): string {
    return this.#clientId;
  }

  /** The client library, as reported in the ApiVersions request (KIP-511). */
  get software(): { readonly name: string; readonly version: string } {
    return this.#software;
  }

  /**
   * Processes the next bytes from the client, in chunks of any size. Malformed input closes the connection.
   * @param chunk the received bytes. The connection neither modifies nor retains them.
   */
  receive(chunk: Buffer): void {
    if (this.#closed) return;
    const backlog = this.#backlog;
    let receivedCount = 0;
    try {
      this.#frames.feed(chunk, (frame) => {
        receivedCount += 1;
        backlog.push(frame);
        this.#backlogBytes += frame.length;
      });
    } catch (error) {
      this.#fail(error);
      return;
    }
    this.#processBacklog();
    // The requests that could not start yet outlive the chunk.
    for (let index = Math.max(0, backlog.length - receivedCount); index < backlog.length; index++)
      backlog[index] = Buffer.from(backlog[index] as Buffer);
    this.#frames.releaseFrames();
  }

  /** Cancels all pending requests after the connection has closed. */
  close(isClosedByClient = false): void {
    if (isClosedByClient) this.#appendUnacknowledged();
    const cause = this.#closeListeners.getCause(isClosedByClient, this.#host.broker.timers.now);
    if (!this.#closed) this.#host.broker.observer.connectionClosed?.(this, cause);
    this.#closed = true;
    this.#host.broker.hold.presence.onClosed(this);
    this.#responses.cancelAll();
    this.#backlog.length = 0;
    this.#backlogBytes = 0;
    this.#closeListeners.notify(cause);
  }

  /** A producer with `acks=0` exits as soon as it has sent its requests, so they may still be queued. */
  #appendUnacknowledged(): void {
    for (const frame of this.#backlog.splice(0)) {
      if (!this.#closed && peekProduce(frame)?.acks === 0) this.#startRequest(frame);
    }
  }

  /**
   * Starts as many queued requests as possible. It uses a loop, because starting the next request from each
   * response callback would overflow the stack with many small requests.
   */
  #processBacklog(): void {
    if (this.#isProcessing) return;
    this.#isProcessing = true;
    while (this.#canStartRequest()) {
      // The purgatory retries its delayed operations only once, after all these requests have started. The
      // retry may complete some requests, so the outer loop checks whether more can start.
      this.#host.broker.purgatory.batch(() => {
        while (this.#canStartRequest()) this.#startRequest(this.#backlog.shift() as Buffer);
      });
    }
    this.#isProcessing = false;
    if (!this.#closed && this.#backlog.length === 0) this.#host.drained();
  }

  #canStartRequest(): boolean {
    const next = this.#backlog[0];
    const isMuted = this.#mutedUntilMs > 0 && this.#host.broker.timers.now < this.#mutedUntilMs;
    if (next === undefined || isMuted || this.#host.isCongested?.() === true) return false;
    return this.#responses.canStart(isProduce(next));
  }

  #startRequest(frame: Buffer): void {
    this.#backlogBytes -= frame.length;
    this.#closeListeners.recordRequest(this.#host.broker.timers.now);
    try {
      // The frame's memory is reused. Only the Produce handler copies the bytes that it retains.
      this.#handle(isProduce(frame) ? frame : Buffer.from(frame), this.#responses.enqueue(frame.length));
    } catch (error) {
      this.#fail(error);
    }
  }

  #handle(frame: Buffer, slot: ResponseSlot): void {
    const { authenticator, broker, handlers } = this.#host;
    if (authenticator?.expectsRawToken === true) {
      this.#handleRawSaslToken(authenticator, frame, slot);
      return;
    }
    const reader = Reader.forRequest(frame);
    // The client ID has the same position in every header, so it is readable even if the API is unknown.
    const header = decodeRequestHeader(
      reader,
      (key) => handlers.get(key)?.api ?? { key, flexibleFrom: Infinity },
    );
    this.#clientId = header.clientId ?? '';
    const handler = handlers.get(header.apiKey);
    if (handler === undefined) {
      broker.observer.requestUnsupported?.(this, header, undefined);
      throw new ProtocolError(`unknown API key ${header.apiKey}`);
    }
    const { api } = handler;
    if (authenticator !== undefined && !authenticator.allows(api.key, broker.timers.now)) {
      const reason = authenticator.rejectionReason ?? `${api.name} is not allowed before authentication`;
      throw new ProtocolError(reason);
    }
    if (header.apiVersion < api.minVersion || header.apiVersion > api.maxVersion) {
      this.#rejectVersion(api, header, slot);
      return;
    }
    const stopwatch = this.#startStopwatch();
    const request = api.request.read(header.apiVersion, reader);
    if (api === apiVersionsApi) {
      const { clientSoftwareName, clientSoftwareVersion } = request as Decoded<typeof apiVersionsApi.request>;
      this.#software = { name: clientSoftwareName, version: clientSoftwareVersion };
    }
    const notifyObserver = observeRequest(broker, {
      connection: this,
      client: this.#client,
      header,
      api,
      request,
    });
    const respond: Respond = (response) => {
      notifyObserver(response);
      if (this.#closed) return;
      const { apiVersion, correlationId } = header;
      const handlerThrottleMs = getThrottleTimeMs(response);
      const throttleTimeMs = Math.max(handlerThrottleMs, this.#recordQuotaUsage(api, context, frame.length));
      if (throttleTimeMs > 0) this.#mute(throttleTimeMs);
      if (response === undefined) this.#sendResponse(slot);
      else {
        slot.lease = getLease(response);
        const body = withAdvertisedEndpoints(api, response, this.#client.advertisedEndpoints);
        const finalResponse = throttleTimeMs === handlerThrottleMs ? body : { ...body, throttleTimeMs };
        this.#sendResponse(slot, encodeResponseFrame(api, apiVersion, correlationId, finalResponse));
      }
    };
    const context = this.#createContext(header, slot, stopwatch.elapsedMs);
    const target = new FaultableRequest(broker, handler, request, context);
    const isBackground = isBackgroundRequest(api.name, context.clientId, header.correlationId);
    const fault = this.#host.requestArrived?.(target, isBackground);
    if (fault !== undefined) this.#closeListeners.recordFault(fault, broker.timers.now);
    if (fault === undefined) {
      slot.canPipeline = api === produceApi;
      handleAuthorized(handler, broker, request, context, respond);
    } else target.apply(fault, respond, (reason) => this.#disconnect(reason));
    stopwatch.stop();
  }

  /** Measures the processing time of a request, excluding any time that it waits. */
  #startStopwatch(): { elapsedMs(): number; stop(): void } {
    const { processingClockMs = () => 0 } = this.#host;
    const startMs = processingClockMs();
    let totalMs: number | undefined;
    const elapsedMs = (): number => totalMs ?? processingClockMs() - startMs;
    return {
      elapsedMs,
      stop: () => {
        totalMs = elapsedMs();
      },
    };
  }

  /** After SaslHandshake v0, SASL tokens are exchanged as raw frames without a request header. */
  #handleRawSaslToken(authenticator: Authenticator, frame: Buffer, slot: ResponseSlot): void {
    const { timers, configs } = this.#host.broker;
    const result = authenticator.authenticate(frame, timers.now);
    if (result.errorCode !== errorCodes.NONE) {
      const reason = result.reason ?? 'authentication failed';
      const delayMs = configs.number('connection.failed.authentication.delay.ms');
      timers.schedule(timers.now + delayMs, () => this.#disconnect(reason));
      return;
    }
    const length = Buffer.alloc(4);
    length.writeInt32BE(result.authBytes.length);
    this.#sendResponse(slot, [length, result.authBytes]);
  }

  /**
   * Rejects a request with an unsupported version. For ApiVersions, it sends a version 0 response, so that
   * any client can read the supported versions (KIP-511). For other APIs, it throws.
   */
  #rejectVersion(api: Api, header: RequestHeader, slot: ResponseSlot): void {
    if (header.apiKey !== apiVersionsApi.key) {
      this.#host.broker.observer.requestUnsupported?.(this, header, api);
      throw new ProtocolError(`version ${header.apiVersion} of API ${header.apiKey} is not supported`);
    }
    const { minVersion, maxVersion } = apiVersionsApi;
    const body = {
      errorCode: errorCodes.UNSUPPORTED_VERSION,
      apiKeys: [{ apiKey: apiVersionsApi.key, minVersion, maxVersion }],
      throttleTimeMs: 0,
    };
    this.#sendResponse(slot, encodeResponseFrame(apiVersionsApi, 0, header.correlationId, body));
  }

  /** @param parts omitted if the client expects no response */
  #sendResponse(slot: ResponseSlot, parts: readonly Buffer[] = []): void {
    this.#responses.complete(slot, parts);
    if (!this.hasPendingRequests) this.#closeListeners.recordIdle(this.#host.broker.timers.now);
    if (!this.#isProcessing && this.#backlog.length > 0) this.#host.defer(() => this.#processBacklog());
  }

  #createContext(header: RequestHeader, slot: ResponseSlot, processingMs: () => number): RequestContext {
    return {
      apiVersion: header.apiVersion,
      origin: 'client',
      clientId: header.clientId ?? '',
      clientHost: this.#client.host,
      clientAttributes: () => this.#clientAttributes(header),
      authenticator: this.#host.authenticator,
      permissions: this.#permissions(),
      user: this.#user,
      processingMs,
      onClose: (cancel) => {
        slot.cancel = cancel;
      },
      connection: this,
      watchConnection: (listener) => this.#closeListeners.add(listener),
      closeConnection: (reason = 'a request that expects no response failed') => this.#disconnect(reason),
    };
  }

  #clientAttributes({ clientId }: RequestHeader): ClientAttributes {
    const { host, port } = this.#client;
    return {
      client_id: clientId ?? '',
      client_software_name: this.#software.name || 'unknown',
      client_software_version: this.#software.version || 'unknown',
      client_source_address: host.replace('/', ''),
      client_source_port: port?.toString(),
    };
  }

  get #user(): string {
    return this.#host.authenticator?.principal ?? this.#client.certificateName ?? 'ANONYMOUS';
  }

  #permissions(): ClientPermissions {
    const { authorizer } = this.#host.broker;
    return authorizer?.permissionsFor(`User:${this.#user}`, this.#client.host.slice(1)) ?? allPermissions;
  }

  /**
   * Records the request against the client's quotas and returns the throttle time. The Fetch handler applies
   * its quotas itself.
   */
  #recordQuotaUsage(api: Api, context: RequestContext, requestBytes: number): number {
    if (api === fetchApi) return 0;
    const { quotaManager, timers } = this.#host.broker;
    const bandwidthThrottleMs =
      api === produceApi ? quotaManager.recordProduce(context, requestBytes, timers.now) : 0;
    return Math.max(
      bandwidthThrottleMs,
      quotaManager.recordRequestTime(context, context.processingMs(), timers.now),
    );
  }

  /**
   * Pauses request processing for the throttle time. The response that reports this time is sent immediately
   * (KIP-219).
   */
  #mute(throttleTimeMs: number): void {
    const { timers } = this.#host.broker;
    this.#mutedUntilMs = Math.max(this.#mutedUntilMs, timers.now + throttleTimeMs);
    timers.schedule(this.#mutedUntilMs, () => this.#host.defer(() => this.#processBacklog()));
  }

  /** Closes the connection after a malformed request. Other errors are bugs and are rethrown. */
  #fail(error: unknown): void {
    if (!(error instanceof ProtocolError)) throw error;
    this.#disconnect(error.message);
  }

  #disconnect(reason: string): void {
    if (this.#closed) return;
    this.close();
    this.#host.close(reason);
  }
}

/** Returns the throttle time that is already set in a response, for example by the controller. */
function getThrottleTimeMs(response: Parameters<Respond>[0]): number {
  const { throttleTimeMs = 0 } = (response ?? {}) as { readonly throttleTimeMs?: number };
  return throttleTimeMs;
}
