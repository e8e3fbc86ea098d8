/**
 * One client connection: bytes in, responses out, in the order of the requests. As Kafka mutes a channel, the
 * next request is looked at only when the one before is answered, so a long poll holds up what follows it.
 * Only Produce requests in a row are appended together and wait for their replicas together: that is one
 * round of replication for all.
 */
import { ProtocolError, Reader } from '../protocol/bytes.ts';
import { errorByCode, errorCodes } from '../protocol/errors.ts';
import {
  decodeRequestHeader,
  encodeResponseFrame,
  FrameReader,
  type RequestHeader,
} from '../protocol/frames.ts';
import { apiVersionsApi } from '../protocol/messages/apiVersions.ts';
import { fetchApi } from '../protocol/messages/fetch.ts';
import { produceApi } from '../protocol/messages/produce.ts';
import type { Api, Decoded, Encodable } from '../protocol/schema.ts';
import type { Broker } from './broker.ts';
import type { ClientFacts } from './config/clientPattern.ts';
import type { FaultEffect } from './faults.ts';
import type { Handler, RequestContext } from './handlers/handler.ts';
import type { Authenticator } from './sasl/authenticator.ts';
import { handleWithRights } from './security/handleWithRights.ts';
import { everyRight, type Rights } from './security/rights.ts';
import { ResponseQueue, type ResponseSlot } from './turns.ts';

export interface ConnectionHost {
  /** The handlers clients may call, by API key. */
  readonly handlers: ReadonlyMap<number, Handler>;
  readonly broker: Broker;
  readonly maxRequestBytes: number;
  /** Of a listener with logins: nothing else is answered before one is complete. */
  readonly authenticator?: Authenticator | undefined;
  /** A clock for how long work takes, in milliseconds; without it requests take no time. */
  readonly processorMs?: (() => number) | undefined;
  /** A request of this API has arrived: what is to become of it, when that is not what becomes of others. */
  requestArrived?(api: string): FaultEffect | undefined;
  /** Sends bytes to the client; the parts must not change until they are sent. */
  write(parts: readonly Buffer[]): void;
  /**
   * Calls back when what is under way now is done with: an answer may come from the middle of a change of
   * state.
   */
  defer(run: () => void): void;
  /** Cuts the connection. `reason` is for the log. */
  close(reason: string): void;
  /** The backlog is empty again: a host that stopped reading may go on. */
  drained(): void;
}

export interface ConnectedClient {
  /** As Kafka prints it: `/127.0.0.1`. */
  readonly host: string;
  readonly port?: number | undefined;
  /** Whom its TLS certificate is made out to, where it has shown one: `CN=anna,O=Acme`. */
  readonly certificateName?: string | undefined;
}

type Respond = (response: Encodable<Api['response']> | undefined) => void;

export class Connection {
  readonly #host: ConnectionHost;
  readonly #frames: FrameReader;
  readonly #client: ConnectedClient;
  readonly #backlog: Buffer[] = [];
  readonly #responses: ResponseQueue;
  #backlogBytes = 0;
  #isProcessing = false;
  #clientId = '';
  /** What it is made with, as its ApiVersions request says (KIP-511). */
  #software = { clientSoftwareName: '', clientSoftwareVersion: '' };
  #closed = false;
  /** Who wants to know when the client is gone. */
  readonly #closeListeners = new Set<() => void>();
  /** Until then no further request begins: the client has used more than its quota. */
  #mutedUntilMs = 0;

  constructor(host: ConnectionHost, client: ConnectedClient) {
    this.#host = host;
    this.#client = client;
    this.#frames = new FrameReader(host.maxRequestBytes);
    this.#responses = new ResponseQueue(host.write);
  }

  /**
   * Bytes of whole requests that wait for the one before; a host stops reading while this is large. A begun
   * request does not count: only reading on completes it.
   */
  get backlogBytes(): number {
    return this.#backlogBytes;
  }

  /** As its last request has it; empty when that has none. */
  get clientId(): string {
    return this.#clientId;
  }

  /**
   * Takes the next bytes of the client, of any length. Malformed ones end the connection.
   * @param chunk is not written to, and must not be reused while `backlogBytes` is above zero
   */
  receive(chunk: Buffer): void {
    if (this.#closed) return;
    try {
      this.#frames.feed(chunk, (frame) => {
        this.#backlog.push(frame);
        this.#backlogBytes += frame.length;
      });
    } catch (error) {
      this.#fail(error);
      return;
    }
    this.#processBacklog();
  }

  /** The client is gone: what it waits for is forgotten. */
  close(): void {
    this.#closed = true;
    this.#responses.cancelAll();
    this.#backlog.length = 0;
    this.#backlogBytes = 0;
    for (const listener of [...this.#closeListeners]) listener();
    this.#closeListeners.clear();
  }

  /** A loop rather than a call from each answer, so that many small requests do not grow the stack. */
  #processBacklog(): void {
    if (this.#isProcessing) return;
    this.#isProcessing = true;
    while (this.#canStartRequest()) {
      // Whoever waits for records hears once of those of all requests; that may answer them, and then more
      // may begin.
      this.#host.broker.purgatory.together(() => {
        while (this.#canStartRequest()) this.#startRequest(this.#backlog.shift() as Buffer);
      });
    }
    this.#isProcessing = false;
    if (!this.#closed && this.#backlog.length === 0) this.#host.drained();
  }

  #canStartRequest(): boolean {
    const next = this.#backlog[0];
    const isMuted = this.#mutedUntilMs > 0 && this.#host.broker.timers.now < this.#mutedUntilMs;
    return next !== undefined && !isMuted && this.#responses.canStart(isProduce(next));
  }

  #startRequest(frame: Buffer): void {
    this.#backlogBytes -= frame.length;
    try {
      this.#handle(frame, this.#responses.enqueue(frame.length));
    } catch (error) {
      this.#fail(error);
    }
  }

  #handle(frame: Buffer, slot: ResponseSlot): void {
    const { authenticator, broker } = this.#host;
    if (authenticator?.takesBareTokens === true) {
      this.#handleRawSaslToken(authenticator, frame, slot);
      return;
    }
    const reader = new Reader(frame);
    const header = decodeRequestHeader(reader, (key) => this.#host.handlers.get(key)?.api);
    this.#clientId = header.clientId ?? '';
    const handler = this.#host.handlers.get(header.apiKey) as Handler;
    const { api } = handler;
    if (authenticator !== undefined && !authenticator.allows(api.key, broker.timers.now)) {
      throw new ProtocolError(`${api.name} is not answered before a login`);
    }
    if (header.apiVersion < api.minVersion || header.apiVersion > api.maxVersion) {
      this.#rejectVersion(header, slot);
      return;
    }
    const stopwatch = this.#startStopwatch();
    const request = api.request.read(header.apiVersion, reader);
    if (api === apiVersionsApi) this.#software = request as Decoded<typeof apiVersionsApi.request>;
    const recordTrace = this.#startTrace(header, api.name);
    const respond: Respond = (response) => {
      recordTrace?.(response);
      if (this.#closed) return;
      const { apiVersion, correlationId } = header;
      const handlerThrottleMs = getThrottleTimeMs(response);
      const throttleTimeMs = Math.max(handlerThrottleMs, this.#recordQuotaUsage(api, context, frame.length));
      if (throttleTimeMs > 0) this.#mute(throttleTimeMs);
      if (response === undefined) this.#sendResponse(slot);
      else {
        const throttled = throttleTimeMs === handlerThrottleMs ? response : { ...response, throttleTimeMs };
        this.#sendResponse(slot, encodeResponseFrame(api, apiVersion, correlationId, throttled));
      }
    };
    const context = this.#createContext(header, slot, stopwatch.elapsedMs);
    const execute = (onResponse: Respond): void =>
      handleWithRights(handler, broker, request, context, onResponse);
    const fault = this.#host.requestArrived?.(api.name);
    if (fault === undefined) {
      slot.canPipeline = api === produceApi;
      execute(respond);
    } else if (fault.kind !== 'error') {
      this.#applyFault(fault, api.name, slot, execute, respond);
    } else {
      const errorResponse = handler.failed(request, errorCodes[fault.error], header.apiVersion);
      if (errorResponse === undefined) this.#disconnect(`a fault refuses ${api.name}`);
      else respond(errorResponse);
    }
    stopwatch.stop();
  }

  /** Measures the work on a request until all is done that does not wait. */
  #startStopwatch(): { elapsedMs(): number; stop(): void } {
    const { processorMs = () => 0 } = this.#host;
    const startMs = processorMs();
    let totalMs: number | undefined;
    const elapsedMs = (): number => totalMs ?? processorMs() - startMs;
    return {
      elapsedMs,
      stop: () => {
        totalMs = elapsedMs();
      },
    };
  }

  /** What a fault that somebody has injected does to a request. */
  #applyFault(
    fault: Exclude<FaultEffect, { readonly kind: 'error' }>,
    api: string,
    slot: ResponseSlot,
    execute: (respond: Respond) => void,
    respond: Respond,
  ): void {
    const { timers } = this.#host.broker;
    if (fault.kind === 'cut') this.#disconnect(`a fault cuts ${api}`);
    else if (fault.kind === 'lostAnswer')
      execute(() => this.#disconnect(`a fault loses the answer to ${api}`));
    else {
      const timer = timers.schedule(timers.now + fault.delayMs, () => execute(respond));
      slot.cancel = () => timer.cancel();
    }
  }

  /** After SaslHandshake v0 tokens come as bare frames, and are answered as such. */
  #handleRawSaslToken(authenticator: Authenticator, frame: Buffer, slot: ResponseSlot): void {
    const { timers, configs } = this.#host.broker;
    const result = authenticator.authenticate(frame, timers.now);
    if (result.errorCode !== errorCodes.NONE) {
      const reason = result.reason ?? 'the login was refused';
      const delayMs = configs.number('connection.failed.authentication.delay.ms');
      timers.schedule(timers.now + delayMs, () => this.#disconnect(reason));
      return;
    }
    const length = Buffer.alloc(4);
    length.writeInt32BE(result.authBytes.length);
    this.#sendResponse(slot, [length, result.authBytes]);
  }

  /** undefined while nobody wants to know. */
  #startTrace(header: RequestHeader, api: string): Respond | undefined {
    const { broker } = this.#host;
    const report = broker.observer.requestCompleted;
    if (report === undefined) return undefined;
    const receivedAtMs = broker.timers.now;
    return (response) =>
      report({
        at: receivedAtMs,
        nodeId: broker.nodeId,
        api,
        version: header.apiVersion,
        clientId: header.clientId ?? '',
        clientHost: this.#client.host,
        waitedMs: broker.timers.now - receivedAtMs,
        error: errorByCode(findFirstErrorCode(response)).name,
      });
  }

  /**
   * An unknown version of ApiVersions is answered in version 0, so that any client learns what to use
   * (KIP-511).
   */
  #rejectVersion(header: RequestHeader, slot: ResponseSlot): void {
    if (header.apiKey !== apiVersionsApi.key) {
      throw new ProtocolError(`version ${header.apiVersion} of API ${header.apiKey} is not served`);
    }
    const { minVersion, maxVersion } = apiVersionsApi;
    const body = {
      errorCode: errorCodes.UNSUPPORTED_VERSION,
      apiKeys: [{ apiKey: apiVersionsApi.key, minVersion, maxVersion }],
      throttleTimeMs: 0,
    };
    this.#sendResponse(slot, encodeResponseFrame(apiVersionsApi, 0, header.correlationId, body));
  }

  /** @param parts undefined where the client expects no answer */
  #sendResponse(slot: ResponseSlot, parts: readonly Buffer[] = []): void {
    this.#responses.complete(slot, parts);
    if (!this.#isProcessing && this.#backlog.length > 0) this.#host.defer(() => this.#processBacklog());
  }

  #createContext(header: RequestHeader, slot: ResponseSlot, workMs: () => number): RequestContext {
    return {
      apiVersion: header.apiVersion,
      askedBy: 'client',
      clientId: header.clientId ?? '',
      clientHost: this.#client.host,
      clientFacts: () => this.#clientAttributes(header),
      authenticator: this.#host.authenticator,
      rights: this.#permissions(),
      user: this.#user,
      workMs,
      onClose: (cancel) => {
        slot.cancel = cancel;
      },
      watchConnection: (listener) => {
        this.#closeListeners.add(listener);
        return () => this.#closeListeners.delete(listener);
      },
      closeConnection: (reason = 'the request failed and wants no answer') => this.#disconnect(reason),
    };
  }

  #clientAttributes({ clientId }: RequestHeader): ClientFacts {
    const { host, port } = this.#client;
    return {
      client_id: clientId ?? '',
      client_software_name: this.#software.clientSoftwareName || 'unknown',
      client_software_version: this.#software.clientSoftwareVersion || 'unknown',
      client_source_address: host.replace('/', ''),
      client_source_port: port?.toString(),
    };
  }

  get #user(): string {
    return this.#host.authenticator?.principal ?? this.#client.certificateName ?? 'ANONYMOUS';
  }

  #permissions(): Rights {
    const { authorizer } = this.#host.broker;
    return authorizer?.rightsOf(`User:${this.#user}`, this.#client.host.slice(1)) ?? everyRight;
  }

  /**
   * @returns for how long the client is not to be served; a fetch has been looked at before it was answered
   */
  #recordQuotaUsage(api: Api, context: RequestContext, requestBytes: number): number {
    if (api === fetchApi) return 0;
    const { quotaManager, timers } = this.#host.broker;
    const bandwidthThrottleMs =
      api === produceApi ? quotaManager.produced(context, requestBytes, timers.now) : 0;
    return Math.max(bandwidthThrottleMs, quotaManager.worked(context, context.workMs(), timers.now));
  }

  /** The answer goes out at once, and says how long the client is not served; then it is not (KIP-219). */
  #mute(throttleTimeMs: number): void {
    const { timers } = this.#host.broker;
    this.#mutedUntilMs = Math.max(this.#mutedUntilMs, timers.now + throttleTimeMs);
    timers.schedule(this.#mutedUntilMs, () => this.#host.defer(() => this.#processBacklog()));
  }

  /** Malformed requests end their connection; a bug of ours must not hide as one. */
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

/** What a quota has said before: the controller's, for instance. */
function getThrottleTimeMs(response: Parameters<Respond>[0]): number {
  const { throttleTimeMs = 0 } = (response ?? {}) as { readonly throttleTimeMs?: number };
  return throttleTimeMs;
}

function isProduce(frame: Buffer): boolean {
  return frame.length >= 2 && frame.readInt16BE(0) === produceApi.key;
}

/** The first error that an answer tells: of the whole, or of any part of it. */
function findFirstErrorCode(response: unknown): number {
  if (typeof response !== 'object' || response === null || ArrayBuffer.isView(response))
    return errorCodes.NONE;
  for (const [name, value] of Object.entries(response)) {
    const code = name === 'errorCode' && typeof value === 'number' ? value : findFirstErrorCode(value);
    if (code !== errorCodes.NONE) return code;
  }
  return errorCodes.NONE;
}
