/** Keeps background work from repeating a request or a login that a schema registry has denied. */
import { monotonicNow } from '../../base/time/clock.ts';
import { isRecentCheck, type RegistryDenials } from '../connection/denialMemory.ts';
import { isInBackground } from '../connection/inBackground.ts';
import { RejectedClientError } from '../errors.ts';
import type { RegistryProfile, RegistryResponse } from '../model.ts';
import { type Method, sendRegistryRequest } from './registryHttp.ts';

interface GuardedRequest {
  readonly method: Method;
  readonly path: string;
  readonly body?: object | undefined;
  readonly closed: AbortSignal;
}

/** In the background, returns the stored result of a denied request. A rejected login does not expire. */
export async function sendGuardedRegistryRequest(
  denials: RegistryDenials,
  profile: RegistryProfile,
  { method, path, body, closed }: GuardedRequest,
): Promise<RegistryResponse> {
  // A gateway may accept a login for only one of Apicurio's two APIs, so each URL has its own entry.
  const loginKey = profile.url;
  const requestKey = `${method} ${profile.url}${path}`;
  if (isInBackground()) {
    const rejection = denials.get(loginKey);
    if (rejection !== undefined) return await rejection.response;
    const denial = denials.get(requestKey);
    if (denial !== undefined && isRecentCheck(denial.at)) return await denial.response;
  }
  const response = sendRegistryRequest(profile, method, path, body, closed);
  const storeDenial = (key: string) => denials.set(key, { response, at: monotonicNow() });
  const { status } = await response.catch((error: Error) => {
    if (error.cause instanceof RejectedClientError) storeDenial(loginKey);
    throw error;
  });
  if (status === 401 && hasFixedCredentials(profile)) storeDenial(loginKey);
  else if (status === 401 || status === 403) storeDenial(requestKey);
  else if (status < 300 || status === 404) {
    denials.delete(loginKey);
    denials.delete(requestKey);
  }
  return await response;
}

function hasFixedCredentials({ login }: RegistryProfile): boolean {
  return login !== undefined && !('tokenEndpoint' in login);
}
