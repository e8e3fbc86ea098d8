/**
 * The HTTP server of the schema registry, on loopback. It rejects requests from web pages. The schema logic
 * is in `registry/`.
 */

import { createHash } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { errorMessage } from '../../base/errors.ts';
import { userAgent } from '../../base/kafka/userAgent.ts';
import { RegistryApiError } from '../registry/registryApiError.ts';
import { handleRegistryRequest, needsSchemaTools, type RegistryRequest } from '../registry/routes.ts';
import type { SchemaTools } from '../registry/schemaInspector.ts';
import type { ContainerListenerOptions, RegistryStatus } from './control.ts';
import { ipv6LoopbackHost, type ListenContext, loopbackHost } from './network/loopback.ts';
import { type OpenPort, openAdditionalPort, openPort } from './network/openPort.ts';
import { PortUnavailableError } from './network/portUnavailableError.ts';
import { RegistryLog, type RegistryLogHost } from './registryLog.ts';

const maxBodyBytes = 4 * 1024 * 1024;

export class RegistryServer {
  readonly #ports: OpenPort<Server>[] = [];
  readonly #listenContext: ListenContext<Server> = {
    createServer: () => createServer((request, response) => void this.#respond(request, response)),
    log: (message) => this.#log(message),
  };
  readonly #hostNames: Set<string>;
  readonly #log: (message: string) => void;
  readonly #logRejection: (message: string) => void;
  readonly #onEddyRequest: (() => void) | undefined;
  #onReady: ((storage: RegistryLog) => void) | undefined;
  /**
   * Resolves when the brokers are ready, and requests wait for it. The registry's port opens before the
   * brokers start, so that the broker configs can include the registry URL.
   */
  readonly #storage = new Promise<RegistryLog>((resolve) => {
    this.#onReady = resolve;
  });
  #registryLog: RegistryLog | undefined;
  #status: RegistryStatus | undefined;

  /** @param hostNames the names that requests may use, in addition to the loopback names */
  constructor(
    hostNames: readonly string[],
    log: (message: string) => void,
    logRejection = log,
    onEddyRequest?: () => void,
  ) {
    this.#hostNames = new Set([loopbackHost, 'localhost', ...hostNames.map((name) => name.toLowerCase())]);
    this.#log = log;
    this.#logRejection = logRejection;
    this.#onEddyRequest = onEddyRequest;
  }

  get status(): RegistryStatus | undefined {
    return this.#status;
  }

  /** While the registry is unavailable, it responds to every request with 503. */
  setAvailable(isAvailable: boolean): void {
    const url = this.#status?.url;
    if (url !== undefined) this.#status = isAvailable ? { url } : { url, isUnavailable: true };
  }

  /**
   * Opens the port and sets `status`. It does not throw, because the brokers work without a registry.
   * @param port 0 selects a free port
   */
  async listen(port: number): Promise<void> {
    try {
      const loopback = await openPort(port, this.#listenContext);
      this.#ports.push(loopback);
      this.#status = { url: `http://${loopbackHost}:${loopback.port}` };
    } catch (error) {
      this.#log(`the schema registry did not start: ${errorMessage(error)}`);
      const denial = error instanceof PortUnavailableError ? error.denial : undefined;
      this.#status = { takenPort: port, ...(denial && { denial }) };
    }
  }

  /**
   * Opens the port and the socket for containers, and accepts the host names that they use.
   * @throws PortUnavailableError if the port is in use or denied
   */
  async listenForContainers({
    schemaRegistry = [],
    socketDirectory,
  }: ContainerListenerOptions): Promise<void> {
    const [address] = schemaRegistry;
    if (address === undefined) return;
    for (const { host } of schemaRegistry) this.#hostNames.add(host.toLowerCase());
    this.#ports.push(await openAdditionalPort(address, socketDirectory, this.#listenContext));
  }

  /** Starts serving requests. Call it once the brokers are ready. */
  serve(brokers: Omit<RegistryLogHost, 'log'>): void {
    this.#registryLog = new RegistryLog({ ...brokers, log: this.#log });
    this.#onReady?.(this.#registryLog);
  }

  hasSchema(id: number): boolean | undefined {
    return this.#registryLog?.hasSchema(id);
  }

  close(): void {
    for (const port of this.#ports.splice(0)) {
      port.close();
      for (const server of port.servers) server.closeAllConnections();
    }
  }

  async #respond(message: IncomingMessage, response: ServerResponse): Promise<void> {
    if (message.headers['user-agent'] === userAgent) this.#onEddyRequest?.();
    try {
      this.#rejectBrowserRequests(message);
      const request = await readRequest(message);
      if (this.#status?.isUnavailable === true)
        throw new RegistryApiError(
          'unavailable',
          'The schema registry is unavailable because of an injected fault. Clear the fault.',
        );
      const tools = needsSchemaTools(request) ? await loadTools() : undefined;
      const storage = await this.#storage;
      send(response, 200, await storage.respond((store) => handleRegistryRequest(request, store, tools)));
    } catch (error) {
      const registryError =
        error instanceof RegistryApiError ? error : new RegistryApiError('internal', String(error));
      // A 404 is routine for clients, and a 503 is an injected fault, so they are not logged.
      if (registryError.status !== 404 && registryError.status !== 503)
        this.#logRejection(
          `the schema registry rejected ${message.method} ${message.url}: ${registryError.message}`,
        );
      send(response, registryError.status, {
        error_code: registryError.code,
        message: registryError.message,
      });
    }
  }

  /**
   * Rejects requests from browsers, because any web page can reach 127.0.0.1, either directly or through DNS
   * rebinding.
   */
  #rejectBrowserRequests({ headers }: IncomingMessage): void {
    if (headers.origin !== undefined)
      throw new RegistryApiError(
        'forbidden',
        'This registry does not accept requests from web pages (with an Origin header).',
      );
    const name = (headers.host ?? loopbackHost).replace(/:\d+$/, '').toLowerCase();
    if (!this.#hostNames.has(name) && name !== `[${ipv6LoopbackHost}]`)
      throw new RegistryApiError(
        'forbidden',
        `This registry does not accept the host name ${name}. Use ${[...this.#hostNames].join(' or ')}.`,
      );
  }
}

async function readRequest(message: IncomingMessage): Promise<RegistryRequest> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  // Read the whole body even if it is too large. A client that is disconnected while sending would not see
  // the error.
  for await (const chunk of message as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes <= maxBodyBytes) chunks.push(chunk);
  }
  if (bytes > maxBodyBytes)
    throw new RegistryApiError('tooLarge', `The request is larger than ${maxBodyBytes} bytes.`);
  const { method = 'GET', url = '/' } = message;
  const [path = ''] = url.split('?');
  const query = new URLSearchParams(url.slice(path.length));
  return { method: method === 'HEAD' ? 'GET' : method, path, query, body: Buffer.concat(chunks).toString() };
}

async function loadTools(): Promise<SchemaTools> {
  const kinds = await import('../../formats/schema/kinds.ts');
  return { kinds, digest: (text) => createHash('sha256').update(text).digest('hex') };
}

function send(response: ServerResponse, status: number, body: unknown): void {
  response.statusCode = status;
  response.setHeader('content-type', 'application/vnd.schemaregistry.v1+json');
  response.end(typeof body === 'string' ? body : JSON.stringify(body));
}
