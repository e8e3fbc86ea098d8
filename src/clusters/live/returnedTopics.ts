/**
 * Topics that were deleted here and come back: a client that still uses one has it created again. Each is
 * told once, with the client where the cluster names it. It knows no VS Code.
 */
import type { TopicInfo } from '../../client/model.ts';
import type { ClusterEvent } from '../../server/control.ts';

export interface ReturnedTopic {
  readonly topic: string;
  /** undefined = the cluster does not say who it was. */
  readonly client: string | undefined;
}

export class ReturnedTopics {
  /** Ids by name. */
  readonly #deleted = new Map<string, string | undefined>();

  /** @param known the cluster's topics, as they were before */
  deleted(names: readonly string[], known: readonly TopicInfo[]): void {
    for (const name of names) this.#deleted.set(name, known.find((topic) => topic.name === name)?.id);
  }

  /** Another cluster is worked with. */
  clear(): void {
    this.#deleted.clear();
  }

  /**
   * @param own topics that this window has created itself
   * @param events of the embedded cluster, the oldest first; undefined for any other
   */
  look(
    topics: readonly TopicInfo[],
    own: ReadonlySet<string>,
    events: readonly ClusterEvent[] | undefined,
  ): readonly ReturnedTopic[] {
    if (this.#deleted.size === 0) return [];
    const returned: ReturnedTopic[] = [];
    for (const { name, id } of topics) {
      const before = this.#deleted.get(name);
      if (before === undefined || before === id) continue;
      const creation = events && creationOf(name, events);
      // The metadata may be sooner than the event.
      if (events !== undefined && creation === undefined) continue;
      this.#deleted.delete(name);
      const client = creation?.client;
      const isForeign = events === undefined ? !own.has(name) : client !== undefined;
      if (isForeign) returned.push({ topic: name, client });
    }
    return returned;
  }
}

type TopicEvent = Extract<ClusterEvent, { readonly type: 'topic' }>;

/** undefined while the last that is known is its deletion. */
function creationOf(name: string, events: readonly ClusterEvent[]): TopicEvent | undefined {
  const own = events.filter((event): event is TopicEvent => event.type === 'topic' && event.topic === name);
  const last = own.at(-1);
  return last?.change === 'created' ? last : undefined;
}
