/** Keeps other web sites away from `eddy ui`: the checks of a request, and the headers of each response. */
import type { IncomingMessage } from 'node:http';

export interface Rejection {
  readonly status: number;
  readonly reason: string;
}

/** Matches any port, because a forwarded port can have another number. */
const loopbackHostPattern = /^(127\.0\.0\.1|localhost|\[::1\])(:\d{1,5})?$/;

export const originAdvice =
  'If you use a reverse proxy, pass its address to "eddy ui --origin" or "eddy broker --ui-origin"';

/**
 * Checks `Host` against DNS rebinding, and `Origin` against the pages of other sites and ports. Browsers omit
 * `Origin` when they load a page or its assets, but always send it for a WebSocket.
 * @param namedOrigin the address of a reverse proxy, which may or may not rewrite either header
 */
export function checkRequest(
  request: IncomingMessage,
  isUpgrade: boolean,
  namedOrigin: string | undefined,
): Rejection | undefined {
  const { host = '', origin } = request.headers;
  const isLoopback = loopbackHostPattern.test(host);
  const isNamed = namedOrigin !== undefined && host === new URL(namedOrigin).host;
  if (!isLoopback && !isNamed)
    return { status: 403, reason: `This server does not accept this host name. ${originAdvice}.` };
  const origins = isLoopback ? [`http://${host}`, `https://${host}`] : [];
  if (namedOrigin !== undefined) origins.push(namedOrigin);
  if ((isUpgrade || origin !== undefined) && !origins.includes(origin ?? ''))
    return { status: 403, reason: 'This server accepts requests only from its own page.' };
  if (request.method !== 'GET' && request.method !== 'HEAD')
    return { status: 405, reason: 'This server accepts only GET and HEAD.' };
  const { 'content-length': length = '0', 'transfer-encoding': encoding } = request.headers;
  if (length !== '0' || encoding !== undefined)
    return { status: 413, reason: 'This server accepts no request body.' };
  return undefined;
}

/** @param host a checked `Host` header. Without it, the page can open no WebSocket in older browsers. */
export function getSecurityHeaders(host?: string): Readonly<Record<string, string>> {
  const policy = [
    `default-src 'none'`,
    `script-src 'self'`,
    // The hash of the empty text. The toolkit adds an empty <style> to detect support for :focus-visible.
    `style-src 'self' 'sha256-47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU='`,
    `font-src 'self'`,
    `img-src 'self'`,
    host === undefined ? `connect-src 'self'` : `connect-src 'self' ws://${host} wss://${host}`,
    // The Flow view starts its layout worker from a blob.
    'worker-src blob:',
    `base-uri 'none'`,
    `form-action 'none'`,
    `frame-ancestors 'none'`,
  ];
  return {
    'Content-Security-Policy': policy.join('; '),
    'Cross-Origin-Opener-Policy': 'same-origin',
    'Cross-Origin-Resource-Policy': 'same-origin',
    'Referrer-Policy': 'no-referrer',
    'X-Content-Type-Options': 'nosniff',
    'Cache-Control': 'no-store',
  };
}
