/**
 * Topics that were deleted here and come back: a client that still uses one has it created again. Each is
 * told once, with the client where the cluster names it. It knows no VS Code.
 */
import type { TopicInfo } from '../../client/model.ts';
import type { ClusterEvent } from '../../server/control.ts';

export interface RecreatedTopic {
  readonly topic: string;
  /** undefined = the cluster does not say who it was. */
  readonly client: string | undefined;
}

export class RecreatedTopicDetector {
  /** Ids by name. */
  readonly #deletedIds = new Map<string, string | undefined>();

  /** @param topics the cluster's topics, as they were before */
  recordDeleted(names: readonly string[], topics: readonly TopicInfo[]): void {
    for (const name of names) this.#deletedIds.set(name, topics.find((topic) => topic.name === name)?.id);
  }

  /** Another cluster is worked with. */
  clear(): void {
    this.#deletedIds.clear();
  }

  /**
   * @param createdHere topics that this window has created itself
   * @param events of the embedded cluster, the oldest first; undefined for any other
   */
  detect(
    topics: readonly TopicInfo[],
    createdHere: ReadonlySet<string>,
    events: readonly ClusterEvent[] | undefined,
  ): readonly RecreatedTopic[] {
    if (this.#deletedIds.size === 0) return [];
    const recreated: RecreatedTopic[] = [];
    for (const { name, id } of topics) {
      const deletedId = this.#deletedIds.get(name);
      if (deletedId === undefined || deletedId === id) continue;
      const creation = events && findCreationEvent(name, events);
      // The metadata may be sooner than the event.
      if (events !== undefined && creation === undefined) continue;
      this.#deletedIds.delete(name);
      const client = creation?.client;
      const isCreatedElsewhere = events === undefined ? !createdHere.has(name) : client !== undefined;
      if (isCreatedElsewhere) recreated.push({ topic: name, client });
    }
    return recreated;
  }
}

type TopicEvent = Extract<ClusterEvent, { readonly type: 'topic' }>;

/** undefined while the last that is known is its deletion. */
function findCreationEvent(name: string, events: readonly ClusterEvent[]): TopicEvent | undefined {
  const topicEvents = events.filter(
    (event): event is TopicEvent => event.type === 'topic' && event.topic === name,
  );
  const last = topicEvents.at(-1);
  return last?.change === 'created' ? last : undefined;
}
