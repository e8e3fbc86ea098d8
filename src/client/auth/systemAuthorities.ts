/** Trusts the CAs of the operating system, for connections without a configured CA. */
import nodeTls, { type ConnectionOptions, type SecureContext } from 'node:tls';
import type { TlsOptions } from '../model.ts';

/** Undefined until the first TLS connection, because reading the system's store blocks for about 100 ms. */
let systemAuthorities: readonly string[] | undefined;
/** Contexts are reused, because each one parses hundreds of certificates. */
const contexts = new WeakMap<TlsOptions, SecureContext>();
const withoutClientCertificate: TlsOptions = {};

/**
 * Adds the system's CAs to Node's own. The process-wide defaults stay unchanged, because other extensions
 * share them.
 */
export function trustSystemAuthorities(tls: TlsOptions): Pick<ConnectionOptions, 'secureContext'> {
  // `getCACertificates` requires Node 22.15.
  if (tls.insecure === true || typeof nodeTls.getCACertificates !== 'function') return {};
  systemAuthorities ??= nodeTls.getCACertificates('system');
  if (systemAuthorities.length === 0) return {};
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
