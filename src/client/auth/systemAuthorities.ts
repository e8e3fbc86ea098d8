/**
 * Trusts the CAs of the operating system, for connections without a configured CA. Reading them blocks for up
 * to 48 s on macOS (nodejs/node#63313), so a worker reads them, and only after Node's own CAs have failed.
 */
import { addAbortListener, once } from 'node:events';
import nodeTls, { type ConnectionOptions, type SecureContext } from 'node:tls';
import { errorCode, errorMessage } from '../../base/errors.ts';
import type { TlsOptions } from '../model.ts';

export const unknownAuthorityCodes = new Set([
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'CERT_SIGNATURE_FAILURE',
]);

const readTimeoutMs = 120_000;
/** Works as CommonJS and as a module, because the worker inherits `--input-type`. */
const workerSource = `process.getBuiltinModule('node:worker_threads').parentPort.postMessage(
  process.getBuiltinModule('node:tls').getCACertificates('system'))`;

/** Empty until a connection needs them. */
let systemAuthorities: readonly string[] = [];
let loading: Promise<void> | undefined;
/** Contexts are reused, because each one parses hundreds of certificates. */
const contexts = new WeakMap<TlsOptions, SecureContext>();
const withoutClientCertificate: TlsOptions = {};

/**
 * Runs `connect`. If the server's certificate is not trusted, loads the system's CAs and runs it once more.
 * This is safe for any request, because nothing is sent before the handshake succeeds.
 * @param connect must create its TLS options and start its timeout in each call
 * @param signal ends the wait for the system's CAs
 */
export async function withSystemAuthorities<Result>(
  tls: TlsOptions | undefined,
  connect: () => Promise<Result>,
  signal?: AbortSignal,
): Promise<Result> {
  try {
    return await connect();
  } catch (error) {
    if (tls === undefined || tls.ca !== undefined || !mayLackAuthority(error)) throw error;
    await waitForAuthorities(signal);
    if (systemAuthorities.length === 0) throw error;
    return await connect();
  }
}

/**
 * Adds the system's CAs to Node's own, once `withSystemAuthorities` has loaded them. The process-wide
 * defaults stay unchanged, because other extensions share them.
 */
export function trustSystemAuthorities(tls: TlsOptions): Pick<ConnectionOptions, 'secureContext'> {
  if (tls.insecure === true || systemAuthorities.length === 0) return {};
  const { cert, key, passphrase } = tls;
  const owner = (cert ?? key) === undefined ? withoutClientCertificate : tls;
  let secureContext = contexts.get(owner);
  if (secureContext === undefined) {
    const ca = [...new Set([...nodeTls.getCACertificates('default'), ...systemAuthorities])];
    secureContext = nodeTls.createSecureContext({ ca, cert, key, passphrase });
    contexts.set(owner, secureContext);
  }
  return { secureContext };
}

function mayLackAuthority(error: unknown): boolean {
  const code = errorCode(error) ?? errorCode(Object(error).cause) ?? '';
  // The system may have the renewed version of an expired CA in the server's chain.
  return unknownAuthorityCodes.has(code) || code === 'CERT_HAS_EXPIRED';
}

function waitForAuthorities(signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve, reject) => {
    const listener = signal && addAbortListener(signal, () => reject(signal.reason));
    loading ??= loadAuthorities();
    loading.finally(() => listener?.[Symbol.dispose]()).then(resolve, reject);
  });
}

async function loadAuthorities(): Promise<void> {
  const { Worker } = await import('node:worker_threads');
  const signal = AbortSignal.timeout(readTimeoutMs);
  try {
    const worker = new Worker(workerSource, { eval: true, name: 'eddy-system-cas' });
    [systemAuthorities] = await once(worker, 'message', { signal }).finally(() => void worker.terminate());
  } catch (error) {
    loading = undefined;
    const reason = signal.aborted ? `no result in ${readTimeoutMs / 1000} s` : errorMessage(error);
    throw new Error(
      `The certificate is not trusted, and the system's CAs could not be read (${reason}). Set NODE_EXTRA_CA_CERTS to a PEM file with its CA.`,
    );
  }
}
