/** Converts a cluster's TLS settings to `node:tls` options. */
import { isIP } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import type { TlsOptions } from '../model.ts';
import { trustSystemAuthorities } from './systemAuthorities.ts';

export function toNodeTlsOptions(
  tls: TlsOptions,
  { host, port }: { readonly host: string; readonly port: number },
): ConnectionOptions {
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
