/**
 * Applies `HTTPS_PROXY` to the command line's HTTPS requests. In the editor, VS Code does this. If the proxy
 * fails, the request fails: a direct connection would send a login on a route that the user has not chosen.
 */
import { once } from 'node:events';
import type { ClientRequest } from 'node:http';
import https from 'node:https';
import type { Socket } from 'node:net';
import querystring from 'node:querystring';
import { HttpsProxyAgent } from 'https-proxy-agent';
import { errorCode, errorMessage } from '../../base/errors.ts';
import { isExemptFromProxy } from '../../client/auth/proxySettings.ts';
import { trustSystemAuthorities, withSystemAuthorities } from '../../client/auth/systemAuthorities.ts';

type ConnectOptions = Parameters<HttpsProxyAgent<string>['connect']>[1];

/** The limit for a tunnel. It ends before the 15 s of a registry request. */
const tunnelTimeoutMs = 14_000;

/** @param proxy a URL or `host:port`. Errors never contain it, because it can contain a password. */
export function installProxyAgent(proxy: string): void {
  // With NODE_USE_ENV_PROXY, Node's own agent already uses the proxy.
  if (Object(https.globalAgent.options).proxyEnv) return;
  const address = proxy.includes('://') ? proxy : `http://${proxy}`;
  // An invalid URL fails only the requests that need the proxy.
  const url = new URL(URL.canParse(address) ? address : 'invalid:');
  Object.assign(https, { globalAgent: new ProxyAgent(url) });
}

class ProxyAgent extends HttpsProxyAgent<string> {
  readonly #directAgent = https.globalAgent;

  constructor({ protocol, host, username, password }: URL) {
    // The login is passed as a header, because the library logs its URL if DEBUG is set.
    const login = Buffer.from(querystring.unescape(`${username}:${password}`)).toString('base64');
    const headers = username === '' ? {} : { 'Proxy-Authorization': `Basic ${login}` };
    super(`${protocol}//${host}`, { headers, keepAlive: true, timeout: tunnelTimeoutMs });
  }

  /** The library would otherwise guess the protocol from the stack trace. */
  override isSecureEndpoint(): boolean {
    return true;
  }

  override async connect(request: ClientRequest, options: ConnectOptions): Promise<Socket> {
    // The library delegates the request if the result is an agent.
    if (isExemptFromProxy(options.host ?? 'localhost', Number(options.port)))
      return this.#directAgent as never;
    const socket = await withSystemAuthorities({}, () => this.#openTunnel(request, options)).catch(
      (error: unknown) => {
        throw new Error(`The proxy opened no connection (${errorMessage(error) || errorCode(error)}).`);
      },
    );
    await waitForHandshake(socket);
    return socket;
  }

  async #openTunnel(request: ClientRequest, options: ConnectOptions): Promise<Socket> {
    if (!/^https?:$/.test(this.proxy.protocol)) throw new Error('it is not a valid http:// or https:// URL');
    Object.assign(this.connectOpts, trustSystemAuthorities({}));
    let status = 0;
    request.once('proxyConnect', ({ statusCode }) => {
      status = statusCode;
    });
    const socket = await super.connect(request, options);
    if (status === 200) return socket;
    // The library would present the proxy's response as that of the server.
    socket.destroy();
    throw new Error(status === 407 ? 'HTTP 407: its URL needs a valid user:password@' : `HTTP ${status}`);
  }
}

/** Node.js 26.15 closes a socket with unread data, such as a fast server's part of the handshake. */
async function waitForHandshake(socket: Socket): Promise<void> {
  const fail = (): void => void socket.destroy(new Error('The server did not complete the TLS handshake.'));
  socket.once('timeout', fail);
  await once(socket, 'secureConnect');
  socket.off('timeout', fail);
}
