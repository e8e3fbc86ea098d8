/**
 * Protects a cluster that has taken over the address of an Eddy cluster, for example through an SSH tunnel.
 * Producers and consumers reconnect by themselves, so a periodic check would be too late.
 */
import { controlClientId, eddyControlApi } from '../../formats/protocol/messages/eddyControl.ts';
import { localError } from '../errors.ts';
import type { TlsOptions } from '../model.ts';
import { type BrokerAddress, BrokerConnection } from './brokerConnection.ts';

const requestTimeoutMs = 10_000;

/**
 * Uses a separate connection, because Eddy lists its control API only for one client ID.
 * @throws {KafkaError} `READ_ONLY` if the broker is not Eddy's, or `NETWORK`
 */
export async function requireEddyBroker(address: BrokerAddress, tls: TlsOptions | undefined): Promise<void> {
  const security = tls && { tls };
  const connection = new BrokerConnection(address, { clientId: controlClientId, security, requestTimeoutMs });
  await connection.opened;
  connection.close();
  if (connection.version(eddyControlApi) !== undefined) return;
  const server = `${address.host}:${address.port}`;
  throw localError('READ_ONLY', `${server} is no longer an Eddy cluster, so the request was not sent.`);
}
