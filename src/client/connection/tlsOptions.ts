/** Converts a cluster's TLS settings to `node:tls` options. */
import { isIP } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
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
    ...(ca === undefined ? {} : { ca }),
    ...(cert === undefined ? {} : { cert }),
    ...(key === undefined ? {} : { key }),
    ...(passphrase === undefined ? {} : { passphrase }),
    ...(anyName === true ? { checkServerIdentity: () => undefined } : {}),
    rejectUnauthorized: insecure !== true,
  };
}
