/**
 * Serves the browser workbench at an address that contains a secret, because its terminal has the user's
 * permissions. code-server cannot read a secret from an address. It therefore requires a session cookie, and
 * a proxy adds that cookie to each request whose path starts with the secret.
 *
 * The browser never receives the cookie, because it would send it to every other port of the same host.
 */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse, request as sendRequest } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { type Duplex, pipeline } from 'node:stream';
import { pathToFileURL } from 'node:url';
import { isSameToken } from '../src/cli/ui/accessToken.ts';
import { type CodeServer, type CodeServerOptions, getSessionHeaders, startCodeServer } from './codeServer.ts';

const host = '127.0.0.1';

export interface PrivateWorkbench extends Pick<CodeServer, 'stop'> {
  /** The address of the proxy, including the secret. */
  readonly url: string;
  /** The address of code-server, which rejects requests without the session cookie. */
  readonly upstreamUrl: string;
}

interface UpstreamRequest extends Pick<IncomingMessage, 'method' | 'headers'> {
  readonly host: string;
  readonly port: number;
  readonly path: string;
}

/** @param port 0 selects a free port */
export async function startPrivateWorkbench(
  port: number,
  options: CodeServerOptions,
): Promise<PrivateWorkbench> {
  const secret = randomBytes(16).toString('hex');
  const sessionKey = randomBytes(32).toString('hex');
  const upstream = await startCodeServer({ ...options, sessionKey });
  const upstreamPort = Number(new URL(upstream.url).port);

  const authorize = ({ url = '', method, headers }: IncomingMessage): UpstreamRequest | undefined => {
    const [, received, path] = /^\/(\w+)(\/.*)$/.exec(url) ?? [];
    if (received === undefined || path === undefined || !isSameToken(received, secret)) return undefined;
    // `Host` is unchanged. The workbench derives its address from it, which differs behind a forwarded port.
    return {
      host,
      port: upstreamPort,
      path,
      method,
      headers: { ...headers, ...getSessionHeaders(sessionKey) },
    };
  };
  const proxy = createServer((request, response) => {
    const target = authorize(request);
    if (target === undefined) rejectRequest(response);
    else forwardRequest(target, request, response);
  });
  proxy.on('upgrade', (request, socket, head) => {
    const target = authorize(request);
    if (target === undefined) socket.destroy();
    else forwardUpgrade(target, socket, head);
  });

  const stop = async (): Promise<void> => {
    proxy.close().closeAllConnections();
    await upstream.stop();
  };
  try {
    await once(proxy.listen(port, host), 'listening');
  } catch (error) {
    await stop();
    throw error;
  }
  const address = proxy.address() as AddressInfo;
  return { url: `http://${host}:${address.port}/${secret}`, upstreamUrl: upstream.url, stop };
}

/** Returns the address that opens the folder. */
export function getFolderUrl({ url }: PrivateWorkbench, folder: string): string {
  // The path of a file URL is encoded, and has forward slashes on Windows too. A query must also encode & and +.
  const path = pathToFileURL(folder).pathname.replaceAll(/[&+]/g, encodeURIComponent);
  return `${url}/?folder=${path}`;
}

function rejectRequest(response: ServerResponse): void {
  response.writeHead(403, { 'Content-Type': 'text/plain; charset=utf-8', 'Cache-Control': 'no-store' });
  response.end(
    'Open the complete address that "npm start" printed in the terminal. It contains a secret that changes with each start.\n' +
      'If you use a forwarded port, change only the host and the port of that address.\n',
  );
}

function forwardRequest(target: UpstreamRequest, request: IncomingMessage, response: ServerResponse): void {
  // A pooled connection could be closed by code-server just when a request reuses it.
  const forwarded = sendRequest({ ...target, agent: false }, (upstreamResponse) => {
    response.writeHead(upstreamResponse.statusCode ?? 502, upstreamResponse.headers);
    pipeline(upstreamResponse, response, () => forwarded.destroy());
  });
  forwarded.on('error', () => response.destroy());
  response.on('close', () => forwarded.destroy());
  request.pipe(forwarded);
}

function forwardUpgrade(
  { port, method, path, headers }: UpstreamRequest,
  socket: Duplex,
  head: Buffer,
): void {
  const upstream = connect({ host, port, noDelay: true });
  const headerLines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  upstream.write(`${method} ${path} HTTP/1.1\r\n${headerLines.join('')}\r\n`, 'latin1');
  upstream.write(head);
  pipeline(socket, upstream, socket, () => {
    socket.destroy();
    upstream.destroy();
  });
}
