/** Builds the broker lists of responses. */
import type { BrokerRegistration, MetadataImage } from '../controller/metadataImage.ts';

export interface ListedBroker {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
}

/** Returns the unfenced brokers, sorted by ID. */
export function activeBrokers(image: MetadataImage): ListedBroker[] {
  return [...image.brokers.values()]
    .filter((broker) => !broker.fenced)
    .sort((a, b) => a.id - b.id)
    .map(toListedBroker);
}

/** Returns the endpoints for the leader hints of a response (KIP-951). Skips duplicate and unknown IDs. */
export function brokerEndpoints(image: MetadataImage, ids: readonly number[]): ListedBroker[] {
  if (ids.length === 0) return [];
  const brokers = [...new Set(ids)].map((id) => image.brokers.get(id));
  return brokers.filter((broker) => broker !== undefined).map(toListedBroker);
}

function toListedBroker({ id, endpoint, rack }: BrokerRegistration): ListedBroker {
  return { nodeId: id, host: endpoint.host, port: endpoint.port, rack };
}
