/** Kafka's features (KIP-584): what a cluster can do is not always switched on. */
import { apiVersionsApi } from '../../protocol/messages/apiVersions.ts';
import type { Wire } from './wire.ts';

/** Brokers refuse a client that tells neither. */
const software = { clientSoftwareName: 'eddy', clientSoftwareVersion: 'unknown' };

/** @returns 0 where it is off, undefined where brokers do not know it. @throws {KafkaError} when nobody answers */
export async function featureLevel(wire: Wire, feature: string): Promise<number | undefined> {
  const answer = await wire.request(apiVersionsApi, 'any', software);
  wire.check(answer.errorCode);
  if (!answer.supportedFeatures.some(({ name }) => name === feature)) return undefined;
  return answer.finalizedFeatures.find(({ name }) => name === feature)?.maxVersionLevel ?? 0;
}
