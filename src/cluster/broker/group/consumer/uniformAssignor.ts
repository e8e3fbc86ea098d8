/**
 * Kafka's default assignor, `uniform`. It balances the number of partitions per member across all topics and
 * minimizes partition movement. Like Kafka, it has one strategy for members that all subscribe to the same
 * topics, and another for different subscriptions. Where Kafka breaks ties by the hash of a member ID or a
 * topic ID, this assignor uses the order of the members and of their subscriptions.
 */
import { partitionKey } from '../../partitionKey.ts';
import { type Assignor, type Subscriber, subscribersByTopic } from './assignor.ts';

interface Member extends Subscriber {
  /** The number of partitions that the member owns, across all topics. */
  load: number;
}

interface Partition {
  readonly key: string;
  owner: Member | undefined;
}

interface Topic {
  readonly subscribers: readonly Member[];
  /** In ascending order. */
  readonly partitions: readonly Partition[];
}

export const assignUniformly: Assignor = (subscriptions) => {
  const members = subscriptions.map((subscriber) => ({ ...subscriber, load: 0 }));
  const topics = Array.from(subscribersByTopic(members), ([topic, subscribers]) => ({
    subscribers,
    partitions: Array.from({ length: topic.partitions }, (_, index) => {
      const partition: Partition = { key: partitionKey(topic.id, index), owner: undefined };
      const previousOwner = subscribers.find(({ previousTarget }) => previousTarget.has(partition.key));
      if (previousOwner !== undefined) setOwner(partition, previousOwner);
      return partition;
    }),
  }));
  const partitions = topics.flatMap((topic) => topic.partitions);
  const isHomogeneous = topics.every(({ subscribers }) => subscribers.length === members.length);
  if (isHomogeneous) assignByQuota(members, partitions);
  else assignByLoad(topics);
  const assignment = new Map(members.map(({ memberId }) => [memberId, new Set<string>()]));
  for (const { key, owner } of partitions) if (owner !== undefined) assignment.get(owner.memberId)?.add(key);
  return assignment;
};

/**
 * Gives each member an equal share. A member above its quota gives up its last partitions, and the members
 * below their quota take consecutive runs of the free partitions.
 */
function assignByQuota(members: readonly Member[], partitions: readonly Partition[]): void {
  const minQuota = Math.floor(partitions.length / members.length);
  let extraPartitions = partitions.length % members.length;
  const quotas = members.map((member, index) => {
    // Members that already own an extra partition keep it. The last members take the remaining ones.
    const hasExtra =
      extraPartitions > 0 && (member.load > minQuota || members.length - index <= extraPartitions);
    if (hasExtra) extraPartitions -= 1;
    return { member, quota: minQuota + (hasExtra ? 1 : 0) };
  });
  const surplus = quotas.flatMap(({ member, quota }) => ownedBy(member, partitions).slice(quota));
  const free = [...ownedBy(undefined, partitions), ...surplus];
  for (const { member, quota } of quotas) {
    for (const partition of free.splice(0, Math.max(0, quota - member.load))) setOwner(partition, member);
  }
}

/** Gives the free partitions to the least loaded subscribers, and then balances one topic at a time. */
function assignByLoad(topics: readonly Topic[]): void {
  // The topics with the most partitions per subscriber come first, so that the others can even out the load.
  const share = ({ partitions, subscribers }: Topic): number => partitions.length / subscribers.length;
  const sorted = topics.toSorted(
    (a, b) => share(b) - share(a) || a.subscribers.length - b.subscribers.length,
  );
  for (const { partitions, subscribers } of sorted) {
    const candidates = subscribers.toSorted(byLoad);
    for (const partition of partitions)
      if (partition.owner === undefined) setOwner(partition, findLeastLoaded(candidates));
  }
  // Every move reduces the imbalance, so the loop terminates.
  let moveCount: number;
  do moveCount = sorted.reduce((sum, topic) => sum + balanceTopic(topic), 0);
  while (moveCount > 0);
}

/**
 * Moves the highest partition of the most loaded owner to the least loaded subscriber, until their loads
 * differ by at most one. Returns the number of moves.
 */
function balanceTopic({ subscribers, partitions }: Topic): number {
  const candidates = subscribers.toSorted(byLoad);
  const owned = new Map(candidates.map((member) => [member, ownedBy(member, partitions)]));
  for (let moveCount = 0; ; moveCount += 1) {
    const owners = candidates.filter((member) => owned.get(member)?.length !== 0);
    const donor = owners.toSorted(byLoad).at(-1);
    const partition = donor && owned.get(donor)?.pop();
    const receiver = findLeastLoaded(candidates);
    if (donor === undefined || partition === undefined || donor.load - receiver.load < 2) return moveCount;
    setOwner(partition, receiver);
  }
}

function ownedBy(member: Member | undefined, partitions: readonly Partition[]): Partition[] {
  return partitions.filter(({ owner }) => owner === member);
}

function setOwner(partition: Partition, owner: Member): void {
  if (partition.owner !== undefined) partition.owner.load -= 1;
  partition.owner = owner;
  owner.load += 1;
}

function byLoad(a: Member, b: Member): number {
  return a.load - b.load;
}

/** Returns the first of the members with the lowest load. */
function findLeastLoaded(members: readonly Member[]): Member {
  return members.reduce((least, member) => (member.load < least.load ? member : least));
}
