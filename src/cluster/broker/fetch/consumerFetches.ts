/**
 * The last fetch offsets of each consumer connection. They are the only position of a group in a partition
 * without its commit. A consumer omits a partition while it is paused or has buffered records, so an offset
 * remains until the connection closes.
 */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import type { MetadataImage } from '../controller/metadataImage.ts';
import type { RequestContext } from '../handlers/handler.ts';
import type { FetchRequest } from './fetchSession.ts';

export interface FetchPosition {
  readonly topicId: string;
  readonly partition: number;
  readonly clientId: string;
  readonly offset: number;
  /** The time of the last request that changed or repeated the offset. */
  readonly fetchedAtMs: number;
}

/** By topic ID and partition. */
type Positions = Map<string, FetchPosition[]>;

export class ConsumerFetches {
  readonly #byConnection = new Map<object, Positions>();

  record(context: RequestContext, request: FetchRequest, image: MetadataImage, now: number): void {
    const positions = this.#findPositions(context);
    if (positions === undefined) return;
    for (const { topic: name, topicId, partitions } of request.topics) {
      const topic = topicId === zeroUuid ? image.topicsByName.get(name) : image.topicsById.get(topicId);
      if (topic === undefined) continue;
      const topicPositions = positions.get(topic.id) ?? [];
      positions.set(topic.id, topicPositions);
      for (const { partition, fetchOffset: offset } of partitions) {
        if (topic.partitions[partition] === undefined) continue;
        const { clientId } = context;
        topicPositions[partition] = { topicId: topic.id, partition, clientId, offset, fetchedAtMs: now };
      }
    }
  }

  listPositions(): FetchPosition[] {
    return [...this.#byConnection.values()].flatMap((positions) => [...positions.values()].flat());
  }

  #findPositions({ connection, watchConnection }: RequestContext): Positions | undefined {
    if (connection === undefined) return undefined;
    if (!this.#byConnection.has(connection)) {
      this.#byConnection.set(connection, new Map());
      watchConnection(() => this.#byConnection.delete(connection));
    }
    return this.#byConnection.get(connection);
  }
}
