/** Opens a tunnel through an HTTP proxy with CONNECT (RFC 9110, 9.3.6). */
import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import type { Socket } from 'node:net';
import querystring from 'node:querystring';
import { toRequestOptions } from '../../client/auth/requestOptions.ts';
import { withSystemAuthorities } from '../../client/auth/systemAuthorities.ts';

/**
 * @param proxy a URL or `host:port`. Errors never contain it, because it can contain a password.
 * @param target `host:port`
 */
export async function openTunnel(
  proxy: string,
  target: string,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<Socket> {
  const address = proxy.includes('://') ? proxy : `http://${proxy}`;
  if (!/^https?:/i.test(address) || !URL.canParse(address))
    throw new Error('it is not a valid http:// or https:// URL');
  const [{ statusCode }, socket] = await withSystemAuthorities({}, () => {
    signal.throwIfAborted();
    const request = createRequest(new URL(address), target).end();
    const timer = setTimeout(
      () => request.destroy(new Error(`no response in ${timeoutMs / 1000} s`)),
      timeoutMs,
    );
    const cancel = (): void => void request.destroy(signal.reason);
    signal.addEventListener('abort', cancel);
    return once(request, 'connect').finally(() => {
      clearTimeout(timer);
      signal.removeEventListener('abort', cancel);
    });
  });
  if (statusCode >= 200 && statusCode < 300) return socket;
  socket.destroy();
  if (statusCode === 407) throw new Error('HTTP 407: its URL needs a valid user:password@');
  throw new Error(`HTTP ${statusCode}`);
}

function createRequest(proxy: URL, target: string): http.ClientRequest {
  const headers: Record<string, string> = { host: target };
  if (proxy.username !== '') {
    const login = querystring.unescape(`${proxy.username}:${proxy.password}`);
    headers['proxy-authorization'] = `Basic ${Buffer.from(login).toString('base64')}`;
  }
  const options = { ...toRequestOptions(proxy, {}, https.request), method: 'CONNECT', path: target, headers };
  if (proxy.protocol === 'http:') return http.request(options);
  // Without a server name, Node would take the target's name from the Host header.
  return https.request({ servername: '', ...options, agent: new https.Agent() });
}
