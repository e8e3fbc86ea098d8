/**
 * The HTTP and WebSocket server of `eddy ui`. HTTP serves only static files. All data and actions use the
 * WebSocket, which requires the token. The token is never a cookie, because all ports of a host share
 * cookies.
 */

import { randomBytes } from 'node:crypto';
import {
  createServer,
  type IncomingMessage,
  type Server,
  type ServerResponse,
  STATUS_CODES,
} from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import { errorMessage, errorStack } from '../../base/errors.ts';
import { monotonicNow } from '../../base/time/clock.ts';
import { listenOnLoopback } from '../../cluster/server/network/loopback.ts';
import { deriveToken, isSameToken } from './accessToken.ts';
import type { Asset } from './assets.ts';
import { type PageHandler, PageSocket } from './pageSocket.ts';
import { RateLimiter } from './rateLimiter.ts';
import { checkRequest, getSecurityHeaders, originAdvice, type Rejection } from './requestGuards.ts';
import type { UiLimits } from './uiLimits.ts';

export interface UiServerOptions {
  readonly secret: Buffer;
  readonly assets: ReadonlyMap<string, Asset>;
  readonly limits: UiLimits;
  /** An origin to accept in addition to loopback. */
  readonly origin?: string | undefined;
  /** Called for each authenticated WebSocket. The page's language tag and time zone are unchecked. */
  openTab(socket: PageSocket, language: string, zoneName: string): PageHandler;
  /** Returns the message with the texts that a rejected page needs to explain the rejection. */
  getTexts(language: string): object;
  log(message: string): void;
}

const closeCodes = { goingAway: 1001, internalError: 1011, invalidToken: 4401, tooManyTabs: 4429 } as const;
const closeTimeoutMs = 1_000;
const launchLinkLifetimeMs = 120_000;
const launchPrefix = '/open/';
const notFound: Rejection = { status: 404, reason: 'Not found. Open the link that "eddy ui" has printed.' };

export class UiServer {
  readonly #options: UiServerOptions;
  readonly #httpRate: RateLimiter;
  readonly #accepting: WebSocketServer;
  /** A page cannot read the HTTP status of a WebSocket, so a rejection needs a handshake and a close code. */
  readonly #rejecting = new WebSocketServer({ noServer: true, maxPayload: 1 });
  /** The promise of a tab resolves when its handler has closed. */
  readonly #tabs = new Map<WebSocket, Promise<void>>();
  #servers: readonly Server[] = [];
  #port = 0;
  #hasLoggedOrigin = false;
  #launch: { readonly path: string; readonly expiresAtMs: number } | undefined;

  constructor(options: UiServerOptions) {
    this.#options = options;
    this.#httpRate = new RateLimiter(options.limits.httpRate);
    this.#accepting = new WebSocketServer({ noServer: true, maxPayload: options.limits.maxMessageBytes });
  }

  /** The token is in the fragment, which a browser sends neither to a server nor as a referrer. */
  get link(): string {
    return `http://127.0.0.1:${this.#port}/#token=${this.#token}`;
  }

  /** @throws {PortUnavailableError} */
  async listen(port: number): Promise<void> {
    const context = { createServer: () => this.#createServer(), log: this.#options.log };
    ({ port: this.#port, servers: this.#servers } = await listenOnLoopback(port, context));
  }

  /**
   * Returns a link that redirects to `link` once. It is for the browser's command line, which stays visible
   * in process lists and logs.
   */
  createLaunchLink(): string {
    const path = launchPrefix + randomBytes(24).toString('hex');
    this.#launch = { path, expiresAtMs: monotonicNow() + launchLinkLifetimeMs };
    return `http://127.0.0.1:${this.#port}${path}`;
  }

  async close(): Promise<void> {
    for (const server of this.#servers) server.close().closeAllConnections();
    for (const socket of this.#tabs.keys()) closeSocket(socket, closeCodes.goingAway);
    await Promise.all(this.#tabs.values());
  }

  get #token(): string {
    return deriveToken(this.#options.secret, this.#port);
  }

  #createServer(): Server {
    const { maxHeaderBytes, maxConnections, idleTimeoutMs } = this.#options.limits;
    const server = createServer({
      maxHeaderSize: maxHeaderBytes,
      headersTimeout: idleTimeoutMs,
      requestTimeout: idleTimeoutMs,
      connectionsCheckingInterval: idleTimeoutMs,
    });
    server.maxConnections = maxConnections;
    server.timeout = idleTimeoutMs;
    server.on('request', (request, response) => this.#respond(request, response));
    server.on('upgrade', (request, stream, head) => this.#upgrade(request, stream, head));
    return server;
  }

  /** The requests of other origins do not count against the rate limit, so they cannot lock the user out. */
  #check(request: IncomingMessage, isUpgrade: boolean): Rejection | undefined {
    const rejection = checkRequest(request, isUpgrade, this.#options.origin);
    // A page cannot show why its script or WebSocket was rejected.
    if (rejection?.status === 403 && !this.#hasLoggedOrigin) {
      this.#hasLoggedOrigin = true;
      this.#options.log(`rejected a request from another web address. ${originAdvice}`);
    }
    if (rejection !== undefined || this.#httpRate.tryAcquire()) return rejection;
    return { status: 429, reason: 'Too many requests. Try again in a few seconds.' };
  }

  #respond(request: IncomingMessage, response: ServerResponse): void {
    const rejection = this.#check(request, false);
    if (rejection !== undefined) {
      sendRejection(response, rejection);
      return;
    }
    const { path } = splitTarget(request);
    const headers = getSecurityHeaders(request.headers.host);
    const asset = this.#options.assets.get(path);
    if (asset !== undefined)
      response.writeHead(200, { ...headers, 'Content-Type': asset.contentType }).end(asset.body);
    else if (this.#redeemLaunchLink(path)) response.writeHead(303, { ...headers, Location: this.link }).end();
    else sendRejection(response, notFound);
  }

  #redeemLaunchLink(path: string): boolean {
    const launch = this.#launch;
    if (launch === undefined || !isSameToken(path, launch.path)) return false;
    this.#launch = undefined;
    return monotonicNow() < launch.expiresAtMs;
  }

  #upgrade(request: IncomingMessage, stream: Duplex, head: Buffer): void {
    stream.on('error', () => stream.destroy());
    const { path, query } = splitTarget(request);
    const { status } = this.#check(request, true) ?? (path === '/socket' ? {} : notFound);
    if (status !== undefined) {
      stream.end(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nConnection: close\r\n\r\n`, () =>
        stream.destroy(),
      );
      return;
    }
    const language = query.get('language') ?? '';
    const zoneName = query.get('timeZone') ?? '';
    // A browser cannot set other headers on a WebSocket, and a URL would appear in its console.
    const token = /token\.([\w-]+)/.exec(request.headers['sec-websocket-protocol'] ?? '')?.[1];
    const closeCode = this.#checkTab(token ?? '');
    if (closeCode === undefined)
      this.#accepting.handleUpgrade(request, stream, head, (socket) =>
        this.#openTab(socket, language, zoneName),
      );
    else
      this.#rejecting.handleUpgrade(request, stream, head, (socket) =>
        this.#rejectTab(socket, language, closeCode),
      );
  }

  /** Returns the close code if the tab must be rejected. */
  #checkTab(token: string): number | undefined {
    if (!isSameToken(token, this.#token)) return closeCodes.invalidToken;
    return this.#tabs.size >= this.#options.limits.maxTabs ? closeCodes.tooManyTabs : undefined;
  }

  #rejectTab(socket: WebSocket, language: string, closeCode: number): void {
    socket.on('error', () => socket.terminate());
    try {
      socket.send(JSON.stringify(this.#options.getTexts(language)));
    } catch (error) {
      this.#options.log(`cannot load the translations: ${errorMessage(error)}`);
    }
    closeSocket(socket, closeCode);
  }

  /** The failure of one tab must not end the process, which may also run a cluster. */
  #openTab(socket: WebSocket, language: string, zoneName: string): void {
    const { limits, log, openTab } = this.#options;
    const fail = (error: unknown): void => {
      log(`the session of a page failed: ${errorStack(error)}`);
      closeSocket(socket, closeCodes.internalError);
    };
    const run = async (): Promise<void> => {
      const page = new PageSocket(socket, limits, log);
      const handler = openTab(page, language, zoneName);
      page.listen((message) => {
        try {
          handler.receive(message);
        } catch (error) {
          fail(error);
        }
      });
      await new Promise((resolve) => socket.once('close', resolve));
      await handler.close();
    };
    const closed = run().catch(fail);
    this.#tabs.set(socket, closed);
    void closed.then(() => this.#tabs.delete(socket));
  }
}

function splitTarget({ url = '' }: IncomingMessage): { path: string; query: URLSearchParams } {
  const [path = ''] = url.split('?', 1);
  return { path, query: new URLSearchParams(url.slice(path.length)) };
}

function sendRejection(response: ServerResponse, { status, reason }: Rejection): void {
  const headers = {
    ...getSecurityHeaders(),
    'Content-Type': 'text/plain; charset=utf-8',
    Connection: 'close',
  };
  response.writeHead(status, headers).end(`${reason}\n`);
}

function closeSocket(socket: WebSocket, code: number): void {
  socket.close(code);
  setTimeout(() => socket.terminate(), closeTimeoutMs).unref();
}
