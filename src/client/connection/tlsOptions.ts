/** A cluster's TLS settings as `node:tls` takes them. */
import { isIP } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import type { TlsOptions } from '../model.ts';
import type { BrokerAddress } from './brokerConnection.ts';

export function toNodeTlsOptions(tls: TlsOptions, { host, port }: BrokerAddress): ConnectionOptions {
  const { ca, cert, key, passphrase, anyName, insecure } = tls;
  // By this name servers of many names tell them apart (SNI); an IP address is none.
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
