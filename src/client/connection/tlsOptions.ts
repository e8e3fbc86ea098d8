/** Converts a cluster's TLS settings to `node:tls` options. */
import { isIP } from 'node:net';
import nodeTls, { type ConnectionOptions, type SecureContext } from 'node:tls';
import type { TlsOptions } from '../model.ts';
import type { BrokerAddress } from './brokerConnection.ts';

export function toNodeTlsOptions(tls: TlsOptions, { host, port }: BrokerAddress): ConnectionOptions {
  const { ca, cert, key, passphrase, anyName, insecure } = tls;
  // The name is sent for SNI, which does not allow IP addresses.
  const servername = tls.serverName ?? (isIP(host) === 0 ? host : undefined);
  return {
    host,
    port,
    ...(servername === undefined ? {} : { servername }),
    // Java trusts every certificate of a trust store, even one that is not a root CA.
    ...(ca === undefined ? trustSystemAuthorities(tls) : { ca, allowPartialTrustChain: true }),
    // These are needed even with a secure context, because the HTTPS agent pools its sockets by them.
    ...(cert === undefined ? {} : { cert }),
    ...(key === undefined ? {} : { key }),
    ...(passphrase === undefined ? {} : { passphrase }),
    ...(anyName === true ? { checkServerIdentity: () => undefined } : {}),
    rejectUnauthorized: insecure !== true,
  };
}

/** Undefined until the first TLS connection, because reading the system's store blocks for about 100 ms. */
let systemAuthorities: readonly string[] | undefined;
/** Contexts are reused, because each one parses hundreds of certificates. */
const contexts = new WeakMap<TlsOptions, SecureContext>();
const withoutClientCertificate: TlsOptions = {};

/**
 * Adds the system's CAs to Node's own. The process-wide defaults stay unchanged, because other extensions
 * share them.
 */
function trustSystemAuthorities(tls: TlsOptions): Pick<ConnectionOptions, 'secureContext'> {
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
