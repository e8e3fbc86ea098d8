/** Reads `HTTPS_PROXY` and `NO_PROXY`. */
import { matchesNoProxy } from './matchesNoProxy.ts';

const loopbackHosts = 'localhost,127.0.0.1,::1';

/** @param host in lower case, and without the brackets of an IPv6 address */
export function isExemptFromProxy(host: string, port: number): boolean {
  const noProxy = process.env.no_proxy || process.env.NO_PROXY || '';
  return matchesNoProxy(`${loopbackHosts},${noProxy}`, host, port);
}

/** Appends the way around the proxy to an error message, if requests to the URL use a proxy. */
export function withProxyAdvice(message: string, address: string): string {
  if (!(process.env.https_proxy || process.env.HTTPS_PROXY) || !URL.canParse(address)) return message;
  const { protocol, hostname, port } = new URL(address);
  const host = hostname.replace(/^\[|\]$/g, '');
  if (protocol !== 'https:' || isExemptFromProxy(host, Number(port || 443))) return message;
  return `${message.replace(/\.?$/, '.')} HTTPS_PROXY is set. To connect directly, add ${host} to NO_PROXY.`;
}
