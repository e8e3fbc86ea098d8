/**
 * Recognises KafkaJS, which reports no software name. It is the only current client that starts with
 * ApiVersions v2. It sends that request only on its first connection, so the result is stored by client ID.
 */
import { BoundedMap } from '../../base/boundedMap.ts';
import type { ClientRequest } from '../../broker/clusterObserver.ts';
import { getClientFamily } from '../../diagnosis/clientFamily.ts';
import { apiVersionsApi } from '../../protocol/messages/apiVersions.ts';

const maxClientIds = 1_000;

export class KafkaJsRecognizer {
  readonly #clientIds = new BoundedMap<string, true>(maxClientIds);

  addRequest({ api, version, clientId }: ClientRequest): void {
    if (api !== apiVersionsApi) return;
    // Java also sent v2 until Kafka 2.3. Its default client IDs identify it.
    if (version === 2 && getClientFamily(clientId) === 'unknown') this.#clientIds.set(clientId, true);
    else this.#clientIds.delete(clientId);
  }

  /** Returns an empty string for other clients. */
  getSoftwareName(clientId: string): string {
    return this.#clientIds.has(clientId) ? 'kafkajs' : '';
  }
}
