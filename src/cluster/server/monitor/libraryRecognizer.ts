/**
 * Recognises the libraries that send ApiVersions only on their first connection, so the result is stored by
 * client ID. KafkaJS reports no software name, but is the only current client that starts with ApiVersions
 * v2.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import { apiVersionsApi } from '../../../formats/protocol/messages/apiVersions.ts';
import type { ClientRequest } from '../../broker/clusterObserver.ts';
import { getClientFamily } from '../../diagnosis/clientFamily.ts';

const maxClientIds = 1_000;

export class LibraryRecognizer {
  readonly #names = new BoundedMap<string, string>(maxClientIds);

  addRequest({ api, version, clientId, body }: ClientRequest): void {
    if (api !== apiVersionsApi) return;
    const { clientSoftwareName: name = '' } = (body ?? {}) as { readonly clientSoftwareName?: string };
    // Java also sent v2 until Kafka 2.3. Its default client IDs identify it.
    if (version === 2 && getClientFamily(clientId) === 'unknown') this.#names.set(clientId, 'kafkajs');
    else if (getClientFamily(clientId, name) === 'platformatic') this.#names.set(clientId, name);
    else this.#names.delete(clientId);
  }

  /** Returns an empty string for other clients. */
  getSoftwareName(clientId: string): string {
    return this.#names.get(clientId) ?? '';
  }
}
