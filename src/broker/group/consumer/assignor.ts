/** What an assignor is: a function from who reads which topics to who shall have which partitions. */

export interface AssignableTopic {
  readonly id: string;
  readonly partitions: number;
}

export interface Subscriber {
  readonly memberId: string;
  readonly topics: readonly AssignableTopic[];
  /** What it was to have before, by partition key: as much of it as possible stays. */
  readonly previousTarget: ReadonlySet<string>;
}

/** By member id; every partition of a topic that somebody reads goes to one who reads it. */
export type Assignor = (subscribers: readonly Subscriber[]) => ReadonlyMap<string, ReadonlySet<string>>;

/** The topics that somebody reads, each with its readers. */
export function subscribersByTopic(
  subscribers: readonly Subscriber[],
): ReadonlyMap<AssignableTopic, readonly Subscriber[]> {
  const topics = new Map<string, AssignableTopic>();
  const byTopic = new Map<AssignableTopic, Subscriber[]>();
  for (const subscriber of subscribers) {
    for (const subscribed of subscriber.topics) {
      const topic = topics.get(subscribed.id) ?? subscribed;
      topics.set(subscribed.id, topic);
      const topicSubscribers = byTopic.get(topic);
      if (topicSubscribers === undefined) byTopic.set(topic, [subscriber]);
      else topicSubscribers.push(subscriber);
    }
  }
  return byTopic;
}
