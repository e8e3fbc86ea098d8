/** Fetches a token for OAUTHBEARER with client credentials (RFC 6749, 4.4). */
import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import { errorMessage } from '../../base/errors.ts';
import { tryParseJson } from '../../base/json/tryParseJson.ts';
import { userAgent } from '../../base/kafka/userAgent.ts';
import { KafkaError, localError, RejectedClientError } from '../errors.ts';
import type { SaslOptions } from '../model.ts';
import { maskCredentials, omitUrlCredentials } from './maskCredentials.ts';
import { withProxyAdvice } from './proxySettings.ts';
import { toRequestOptions } from './requestOptions.ts';
import { withSystemAuthorities } from './systemAuthorities.ts';

const tooManyRequests = 429;
/** RFC 6749 (5.2). Other statuses can come from a gateway, for example while the VPN is down. */
const rejectionStatuses = [400, 401];
const timeoutMs = 10_000;
const maxResponseBytes = 2 ** 20;

type TokenEndpoint = Extract<SaslOptions, { readonly tokenEndpoint: string }>;

/**
 * Returns the reason why an endpoint cannot be used, if any. RFC 6749 (3.2) requires TLS, because the client
 * secret and the token are otherwise sent in plain text. Loopback addresses are exempt.
 */
export function endpointProblem(address: string): 'invalidUrl' | 'unencrypted' | undefined {
  const url = URL.canParse(address) ? new URL(address) : undefined;
  if (url?.protocol === 'https:') return undefined;
  if (url?.protocol !== 'http:') return 'invalidUrl';
  return isLoopbackHost(url.hostname) ? undefined : 'unencrypted';
}

/**
 * @throws {KafkaError} `AUTHENTICATION` if the endpoint is insecure or returns no token. The error is
 * retriable if the endpoint is unavailable.
 */
export async function fetchToken(endpoint: TokenEndpoint): Promise<string> {
  const { tokenEndpoint, clientId, clientSecret, scope, headerUrlencode = true } = endpoint;
  assertSecureEndpoint(tokenEndpoint);
  const body = new URLSearchParams({
    grant_type: 'client_credentials',
    ...(scope === undefined ? {} : { scope }),
  });
  // RFC 6749 (2.3.1) requires the client ID and secret to be URL-encoded. The encoding is optional here,
  // because many endpoints do not support it.
  const encode = headerUrlencode ? encodeURIComponent : String;
  const credentials = `${encode(clientId)}:${encode(clientSecret)}`;
  const basicLogin = Buffer.from(credentials).toString('base64');
  const authorization = `Basic ${basicLogin}`;
  const post = () => postForm(new URL(tokenEndpoint), authorization, body);
  const { status, text } = await withSystemAuthorities({}, post).catch((error: unknown) => {
    const message = `Cannot reach the token endpoint ${omitUrlCredentials(tokenEndpoint)}. ${errorMessage(error)}`;
    throw unavailableError(withProxyAdvice(message, tokenEndpoint), error);
  });
  const result: Readonly<Record<string, unknown>> = Object(tryParseJson(text));
  if (status >= 300 || typeof result.access_token !== 'string') {
    const reason = result.error_description ?? result.error ?? `HTTP ${status}`;
    const secrets = [basicLogin, clientSecret, encode(clientSecret)];
    const message = `The token endpoint returned no token: ${maskCredentials(String(reason), secrets)}`;
    if (status >= 500 || status === tooManyRequests)
      throw unavailableError(withProxyAdvice(message, tokenEndpoint));
    const advice = `${message} (check the client ID, secret and scope)`;
    if (rejectionStatuses.includes(status)) throw new RejectedClientError(advice);
    throw localError('AUTHENTICATION', withProxyAdvice(advice, tokenEndpoint));
  }
  return result.access_token;
}

/**
 * Uses `node:https`, because `fetch` has no option for the trusted CAs. Redirects are not followed, because
 * their target has not been validated.
 */
async function postForm(
  url: URL,
  authorization: string,
  form: URLSearchParams,
): Promise<{ readonly status: number; readonly text: string }> {
  const isSecure = url.protocol === 'https:';
  const { request } = isSecure ? await import('node:https') : await import('node:http');
  const options = {
    ...toRequestOptions(url, {}, request),
    method: 'POST',
    headers: {
      authorization,
      accept: 'application/json',
      'content-type': 'application/x-www-form-urlencoded',
      'user-agent': userAgent,
    },
    signal: AbortSignal.timeout(timeoutMs),
  };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, options, resolve).on('error', reject).end(String(form));
  });
  let text = '';
  for await (const chunk of response.setEncoding('utf8')) {
    text += chunk;
    if (text.length > maxResponseBytes) throw new Error('The response is larger than 1 MiB.');
  }
  return { status: response.statusCode ?? 0, text };
}

/**
 * Creates a retriable `AUTHENTICATION` error. A `NETWORK` error would make the client try other brokers. That
 * would not help, because they need a token from the same endpoint.
 */
function unavailableError(message: string, cause?: unknown): KafkaError {
  return new KafkaError({ code: -1, name: 'AUTHENTICATION', retriable: true, message }, cause);
}

function assertSecureEndpoint(tokenEndpoint: string): void {
  const problem = endpointProblem(tokenEndpoint);
  if (problem === undefined) return;
  const url = omitUrlCredentials(tokenEndpoint);
  const reason =
    problem === 'invalidUrl'
      ? `${url} is not a valid token endpoint URL.`
      : `The URL of the token endpoint ${url} must start with https://. Otherwise, the client secret can be intercepted.`;
  throw localError('AUTHENTICATION', reason);
}

export function isLoopbackHost(hostname: string): boolean {
  const host = hostname.replace(/^\[|\]$/g, '');
  if (isIP(host) === 4) return host.startsWith('127.');
  return host === '::1' || host === 'localhost' || host.endsWith('.localhost');
}
