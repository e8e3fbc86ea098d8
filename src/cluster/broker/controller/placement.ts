/**
 * Assigns the replicas of new partitions, based on Kafka's striped placement. Leaders are assigned
 * round-robin. In each round, a leader gets different followers, so that the load of a failed broker is
 * spread evenly over the others.
 */

export interface UsableBrokers {
  /** The brokers that can be leaders. There must be at least one. */
  readonly alive: readonly number[];
  /**
   * The fenced brokers. They get replicas only if there are too few live brokers, and catch up when they are
   * online again.
   */
  readonly fenced: readonly number[];
}

/**
 * @param firstPartition the index of the first new partition
 * @param replicationFactor must not exceed the number of brokers
 * @param start the index in `alive` of the first leader, so that topics do not all start on the same broker
 * @returns the replicas of each new partition, with the preferred leader first
 */
export function placeReplicas(
  { alive, fenced }: UsableBrokers,
  firstPartition: number,
  count: number,
  replicationFactor: number,
  start: number,
): number[][] {
  const aliveReplicaCount = Math.min(replicationFactor, alive.length);
  const assignments: number[][] = [];
  for (let index = firstPartition; index < firstPartition + count; index++) {
    const replicas = pickStripedReplicas(alive, aliveReplicaCount, index, start);
    assignments.push([
      ...replicas,
      ...pickStripedReplicas(fenced, replicationFactor - aliveReplicaCount, index, 0),
    ]);
  }
  return assignments;
}

function pickStripedReplicas(
  brokers: readonly number[],
  count: number,
  index: number,
  start: number,
): number[] {
  const shift = Math.floor(index / brokers.length);
  return Array.from(
    { length: count },
    (_, replica) => brokers[replicaIndex(start + index, shift, replica, brokers.length)] as number,
  );
}

function replicaIndex(leader: number, shift: number, replica: number, brokerCount: number): number {
  if (replica === 0) return leader % brokerCount;
  const step = 1 + ((shift + replica - 1) % (brokerCount - 1));
  return (leader + step) % brokerCount;
}
