/**
 * The interface of server-side assignors, which compute a target assignment from the members' subscriptions.
 */
import { addTo } from '../../../../base/collections/multimap.ts';

export interface AssignableTopic {
  readonly id: string;
  readonly partitions: number;
}

export interface Subscriber {
  readonly memberId: string;
  readonly topics: readonly AssignableTopic[];
  /**
   * The keys of the partitions in the member's previous target assignment. Assignors use them to minimize
   * partition movement.
   */
  readonly previousTarget: ReadonlySet<string>;
}

/**
 * Returns the partition keys by member ID. Every partition of a subscribed topic is assigned to one of its
 * subscribers.
 */
export type Assignor = (subscribers: readonly Subscriber[]) => ReadonlyMap<string, ReadonlySet<string>>;

/** Groups the subscribers by topic. */
export function subscribersByTopic<Member extends Subscriber>(
  subscribers: readonly Member[],
): ReadonlyMap<AssignableTopic, readonly Member[]> {
  const topics = new Map<string, AssignableTopic>();
  const byTopic = new Map<AssignableTopic, Member[]>();
  for (const subscriber of subscribers) {
    for (const subscribed of subscriber.topics) {
      const topic = topics.get(subscribed.id) ?? subscribed;
      topics.set(subscribed.id, topic);
      addTo(byTopic, topic, subscriber);
    }
  }
  return byTopic;
}
