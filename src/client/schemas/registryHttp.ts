/**
 * Sends an HTTP request to a schema registry, with authentication and TLS. Redirects are not followed, so
 * credentials go only to the configured address.
 */
import { Buffer } from 'node:buffer';
import type { IncomingMessage } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { tryParseJson } from '../../base/json/tryParseJson.ts';
import { userAgent } from '../../base/kafka/userAgent.ts';
import { maskCredentials } from '../auth/maskCredentials.ts';
import { withProxyAdvice } from '../auth/proxySettings.ts';
import { toRequestOptions } from '../auth/requestOptions.ts';
import { withSystemAuthorities } from '../auth/systemAuthorities.ts';
import { getBearerToken } from '../auth/tokens.ts';
import { isInBackground } from '../connection/inBackground.ts';
import { toKafkaError } from '../errors.ts';
import type { RegistryProfile, RegistryResponse } from '../model.ts';
import { RegistryError } from './registryService.ts';

export type Method = 'GET' | 'POST' | 'PUT' | 'DELETE';

const mediaType = 'application/vnd.schemaregistry.v1+json';
const timeoutSeconds = 15;
const maxMebibytes = 32;
/** Together they outlast a rate limit per second, and end well before `getLookupTimeoutMs`. */
const retryDelaysMs = [200, 400, 800];
/** The profiles that have received a response, so their protocol and port are correct. */
const provenProfiles = new WeakSet<RegistryProfile>();

/**
 * Retries a temporary error response, except in the background, where the next poll repeats the request.
 * @param path appended to the registry's URL without normalization, so a subject named `..` cannot change the
 * route
 * @param closed cancels the request
 * @throws {RegistryError} if there is no response
 */
export async function sendRegistryRequest(
  profile: RegistryProfile,
  method: Method,
  path: string,
  body?: object,
  closed?: AbortSignal,
): Promise<RegistryResponse> {
  for (const delayMs of isInBackground() ? [] : retryDelaysMs) {
    const response = await sendOnce(profile, method, path, body, closed);
    if (!isTemporaryFailure(response)) return response;
    await sleep(delayMs);
  }
  return await sendOnce(profile, method, path, body, closed);
}

/** HTTP 501 means that the registry lacks the route. */
function isTemporaryFailure({ status }: RegistryResponse): boolean {
  return status === 408 || status === 429 || (status >= 500 && status !== 501);
}

async function sendOnce(
  profile: RegistryProfile,
  method: Method,
  path: string,
  body: object | undefined,
  closed: AbortSignal | undefined,
): Promise<RegistryResponse> {
  if (profile.problem !== undefined)
    throw new RegistryError('unauthorized', `The schema registry is not used. ${profile.problem}`);
  const login = await loginHeaders(profile);
  const headers = {
    'user-agent': userAgent,
    ...login,
    accept: `${mediaType}, application/json, */*`,
    ...(body && { 'content-type': mediaType }),
  };
  let timeout: AbortSignal | undefined;
  const send = async (): Promise<IncomingMessage> => {
    timeout = AbortSignal.timeout(timeoutSeconds * 1_000);
    const signal = closed === undefined ? timeout : AbortSignal.any([timeout, closed]);
    const url = new URL(profile.url);
    const { protocol, pathname } = url;
    const isSecure = protocol === 'https:';
    const { request } = isSecure ? await import('node:https') : await import('node:http');
    const connection = toRequestOptions(url, profile.tls ?? {}, request);
    return await new Promise<IncomingMessage>((resolve, reject) => {
      request({ ...connection, method, path: pathname.replace(/\/+$/, '') + path, headers, signal }, resolve)
        .on('error', reject)
        .end(body && JSON.stringify(body));
    });
  };
  try {
    const response = await withSystemAuthorities(profile.tls ?? {}, send);
    provenProfiles.add(profile);
    const status = response.statusCode ?? 0;
    const received = await readBody(response);
    const text = status < 400 ? received : maskCredentials(received, listSecrets(profile, login));
    return { status, text, json: tryParseJson(text) };
  } catch (error) {
    const reason = timeout?.aborted
      ? `No response in ${timeoutSeconds} seconds.`
      : explainNetworkError(error as NodeJS.ErrnoException, provenProfiles.has(profile));
    const message = `Cannot reach the schema registry ${profile.url}. ${reason}`;
    throw new RegistryError('unreachable', withProxyAdvice(message, profile.url));
  }
}

/** Returns Confluent's `error_code`, such as 40401. */
export function registryErrorCode({ json }: RegistryResponse): unknown {
  return Object(json).error_code;
}

/** Converts an error response or an unexpected response to an error. */
export function toRegistryError(url: string, response: RegistryResponse): RegistryError {
  const { status, json } = response;
  const { message }: { readonly message?: unknown } = Object(json);
  const registry = `The schema registry ${url}`;
  const detail = typeof message === 'string' ? message.slice(0, 2_000) : undefined;
  if (status === 401)
    return new RegistryError(
      'unauthorized',
      `${registry} requires a valid login (HTTP 401). Check its credentials.`,
    );
  if (status === 403)
    return new RegistryError(
      'forbidden',
      withProxyAdvice(
        `${registry} denied access (HTTP 403). ${detail ?? 'Check the permissions of the login.'}`,
        url,
      ),
    );
  if (status >= 500 || isTemporaryFailure(response))
    return new RegistryError(
      'unreachable',
      withProxyAdvice(`${registry} is not available (HTTP ${status}). ${detail ?? 'Try again later.'}`, url),
    );
  if (status >= 300 && status < 400)
    return new RegistryError(
      'rejected',
      `${registry} redirects to another URL (HTTP ${status}). Use that URL instead.`,
    );
  if (status >= 400 && detail !== undefined && registryErrorCode(response) !== 404)
    return new RegistryError(status === 409 ? 'incompatible' : 'rejected', detail);
  return new RegistryError(
    'rejected',
    `The response of ${url} is not a schema registry response (HTTP ${status}). Check the URL. For Apicurio, it ends with /apis/ccompat/v7.`,
  );
}

async function loginHeaders({
  login,
  logicalCluster,
  identityPool,
}: RegistryProfile): Promise<Record<string, string>> {
  if (login === undefined) return {};
  if ('username' in login)
    return {
      authorization: `Basic ${Buffer.from(`${login.username}:${login.password}`).toString('base64')}`,
    };
  const token = await getBearerToken(login).catch((error: unknown) => {
    const { retriable, message } = toKafkaError(error);
    throw new RegistryError(retriable ? 'unreachable' : 'unauthorized', message, { cause: error });
  });
  return {
    authorization: `Bearer ${token}`,
    ...(logicalCluster && { 'target-sr-cluster': logicalCluster }),
    ...(identityPool && { 'confluent-identity-pool-id': identityPool }),
  };
}

/** Returns the credentials of a request as they would appear in a JSON response. */
function listSecrets({ login }: RegistryProfile, { authorization = '' }: Record<string, string>): string[] {
  const password = login !== undefined && 'password' in login ? login.password : '';
  return [authorization.replace(/^\w+ /, ''), password].map((secret) => JSON.stringify(secret).slice(1, -1));
}

async function readBody(response: AsyncIterable<Buffer>): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response) {
    size += chunk.length;
    if (size > maxMebibytes * 2 ** 20) throw new Error(`The response is larger than ${maxMebibytes} MiB.`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

/** Explanations by Node.js error code. */
const reasons: readonly (readonly [code: RegExp, reason: string])[] = [
  [/ECONNREFUSED/, 'Connection refused. Check the port and whether the registry is running.'],
  [/ENOTFOUND|EAI_AGAIN/, 'The host name was not found. Check the URL and your VPN.'],
  [
    /SELF_SIGNED|UNABLE_TO_(VERIFY|GET_ISSUER)/,
    'Its certificate is not trusted. Provide its CA as a PEM file or a trust store.',
  ],
  [/CERTIFICATE_REQUIRED/, 'It requires a client certificate.'],
  [
    /EPROTO|WRONG_VERSION/,
    'The TLS handshake failed. Check whether the URL starts with http:// and whether a client certificate is required.',
  ],
  [
    /ECONNRESET|^HPE_/,
    'The connection was closed. Check the port and whether the registry requires https://.',
  ],
];

function explainNetworkError({ code = '', message }: NodeJS.ErrnoException, hasWorked: boolean): string {
  if (hasWorked && /ECONNRESET|EPROTO/.test(code))
    return 'The connection was closed. Check the registry and your network.';
  return reasons.find(([pattern]) => pattern.test(code))?.[1] ?? (message || code);
}
