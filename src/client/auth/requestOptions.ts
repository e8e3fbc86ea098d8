/** Converts a URL and TLS settings to the connection options of an HTTP or HTTPS request. */
import { isIP } from 'node:net';
import { type ConnectionOptions, checkServerIdentity } from 'node:tls';
import type { TlsOptions } from '../model.ts';
import { toNodeTlsOptions } from './tlsOptions.ts';

/** @param request the function that receives the options: Node's own, or VS Code's replacement */
export function toRequestOptions(
  url: URL,
  tls: TlsOptions,
  request: { readonly name: string },
): ConnectionOptions {
  const host = url.hostname.replace(/^\[|\]$/g, '');
  if (url.protocol !== 'https:') return { host, port: Number(url.port || 80) };
  const options = toNodeTlsOptions(tls, { host, port: Number(url.port || 443) });
  const name = options.servername ?? host;
  // Node's own function needs no custom check, and would not reuse a connection that has one.
  if (isIP(name) === 0 || request.name === 'request') return options;
  // VS Code's proxy agent omits `host`. Without a server name, Node would then verify `localhost`.
  return { checkServerIdentity: (_, certificate) => checkServerIdentity(name, certificate), ...options };
}
