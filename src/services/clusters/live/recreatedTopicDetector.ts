/**
 * Detects when the user deletes a topic in this window, and a running client then causes it to be
 * auto-created again. Each such topic is reported once.
 */
import type { TopicInfo } from '../../../client/model.ts';
import type { ClusterEvent } from '../../../cluster/server/control.ts';

export interface RecreatedTopic {
  readonly topic: string;
  /** The client that caused the creation, or undefined if the cluster does not report it. */
  readonly client: string | undefined;
}

export class RecreatedTopicDetector {
  /** The IDs of the deleted topics, by name. */
  readonly #deletedIds = new Map<string, string | undefined>();

  /** @param topics the cluster's topics before the deletion */
  recordDeleted(names: readonly string[], topics: readonly TopicInfo[]): void {
    for (const name of names) this.#deletedIds.set(name, topics.find((topic) => topic.name === name)?.id);
  }

  /** Clears the state when another cluster is selected. */
  clear(): void {
    this.#deletedIds.clear();
  }

  /**
   * Returns the topics that were recreated since the last call.
   * @param topicsCreatedByWindow the topics that this window created
   * @param events the embedded cluster's events, oldest first; undefined for any other cluster
   */
  detect(
    topics: readonly TopicInfo[],
    topicsCreatedByWindow: ReadonlySet<string>,
    events: readonly ClusterEvent[] | undefined,
  ): readonly RecreatedTopic[] {
    if (this.#deletedIds.size === 0) return [];
    const recreated: RecreatedTopic[] = [];
    for (const { name, id } of topics) {
      const deletedId = this.#deletedIds.get(name);
      if (deletedId === undefined || deletedId === id) continue;
      const creation = events && findCreationEvent(name, events);
      // The metadata can arrive before the event, so wait for the event.
      if (events !== undefined && creation === undefined) continue;
      this.#deletedIds.delete(name);
      const client = creation?.client;
      const isCreatedElsewhere =
        events === undefined ? !topicsCreatedByWindow.has(name) : client !== undefined;
      if (isCreatedElsewhere) recreated.push({ topic: name, client });
    }
    return recreated;
  }
}

type TopicEvent = Extract<ClusterEvent, { readonly type: 'topic' }>;

/** Returns the topic's latest event if it is a `created` event, and undefined otherwise. */
function findCreationEvent(name: string, events: readonly ClusterEvent[]): TopicEvent | undefined {
  const topicEvents = events.filter(
    (event): event is TopicEvent => event.type === 'topic' && event.topic === name,
  );
  const lastEvent = topicEvents.at(-1);
  return lastEvent?.change === 'created' ? lastEvent : undefined;
}
