/** The last fetch of each consumer connection. It is the only position of a group that does not commit. */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import type { MetadataImage } from '../controller/metadataImage.ts';
import type { RequestContext } from '../handlers/handler.ts';
import type { FetchSession } from './fetchSession.ts';

export interface FetchPosition {
  readonly topicId: string;
  readonly partition: number;
  readonly clientId: string;
  readonly offset: number;
  readonly fetchedAtMs: number;
}

export class ConsumerFetches {
  readonly #byConnection = new Map<object, { readonly clientId: string; readonly session: FetchSession }>();

  record({ connection, clientId, watchConnection }: RequestContext, session: FetchSession): void {
    if (connection === undefined || session.replicaId >= 0) return;
    if (!this.#byConnection.has(connection)) watchConnection(() => this.#byConnection.delete(connection));
    this.#byConnection.set(connection, { clientId, session });
  }

  *listPositions(image: MetadataImage): Generator<FetchPosition> {
    for (const { clientId, session } of this.#byConnection.values()) {
      for (const { topic, topicId, request } of session.partitions) {
        const id = topicId === zeroUuid ? image.topicsByName.get(topic)?.id : topicId;
        if (id === undefined) continue;
        yield {
          topicId: id,
          partition: request.partition,
          clientId,
          offset: request.fetchOffset,
          fetchedAtMs: session.lastUsedMs,
        };
      }
    }
  }
}
