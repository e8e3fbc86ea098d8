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

interface DeletedTopic {
  readonly id: string | undefined;
  readonly createdAt: number | undefined;
}

export class RecreatedTopicDetector {
  readonly #deletedByName = new Map<string, DeletedTopic>();

  /** Takes the cluster's topics and events before the deletion. */
  recordDeleted(
    names: readonly string[],
    topics: readonly TopicInfo[],
    events: readonly ClusterEvent[] = [],
  ): void {
    for (const name of names) {
      const id = topics.find((topic) => topic.name === name)?.id;
      this.#deletedByName.set(name, { id, createdAt: findCreationEvent(name, events)?.at });
    }
  }

  /** Clears the state when another cluster is selected. */
  clear(): void {
    this.#deletedByName.clear();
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
    if (this.#deletedByName.size === 0) return [];
    const recreated: RecreatedTopic[] = [];
    for (const { name, id } of topics) {
      const deleted = this.#deletedByName.get(name);
      if (deleted?.id === undefined || deleted.id === id) continue;
      const creation = events && findCreationEvent(name, events);
      // The metadata can arrive before the events, so wait for the event of the new creation.
      if (events !== undefined && (creation === undefined || creation.at === deleted.createdAt)) continue;
      this.#deletedByName.delete(name);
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
