/**
 * The fault profiles of the cluster simulation. The seed selects one, which sets the cluster size, the fault
 * rates and the load.
 */

export interface FaultProfile {
  readonly name: string;
  readonly nodes: number;
  /** The maximum time between two faults. */
  readonly intervalMs: number;
  /** The maximum time that a node stays down. */
  readonly downtimeMs: number;
  /**
   * The probability of a fault on a new leader or controller right after its election, when it is most
   * dangerous.
   */
  readonly electionFaultRate: number;
  /** The probability of a fault on a leader at the moment of a commit. */
  readonly commitFaultRate: number;
  /**
   * The probability that a fault isolates two successive leaders of a partition, so that their logs diverge.
   */
  readonly divergenceRate: number;
  /** The replication factor, capped at the number of nodes. */
  readonly replicas: number;
  /** The maximum number of records in an idempotent producer's batch. */
  readonly maxBatchRecords: number;
  /** The `min.insync.replicas` of the `orders` topic. The other topics have fixed values. */
  readonly minInsyncReplicas: number;
  /**
   * Whether nodes lose unsynced data. Kafka then guarantees only records on at least two in-sync replicas, so
   * the workload's topics need a `min.insync.replicas` of 2 or more.
   */
  readonly powerCuts: boolean;
  /** The maximum time until the network heals after a fault. If omitted, it heals at a random later time. */
  readonly healMs?: number;
}

const baseProfile: FaultProfile = {
  name: 'three nodes, moderate faults',
  nodes: 3,
  intervalMs: 1_500,
  downtimeMs: 3_000,
  electionFaultRate: 0.1,
  commitFaultRate: 0.002,
  divergenceRate: 0.05,
  replicas: 3,
  maxBatchRecords: 3,
  minInsyncReplicas: 2,
  powerCuts: false,
};

/** Consecutive seeds cycle through these profiles. */
const faultProfiles: readonly FaultProfile[] = [
  {
    ...baseProfile,
    name: 'three nodes, rare faults',
    intervalMs: 4_000,
    downtimeMs: 5_000,
    electionFaultRate: 0.05,
  },
  baseProfile,
  {
    ...baseProfile,
    name: 'three nodes, frequent faults',
    intervalMs: 500,
    downtimeMs: 1_500,
    electionFaultRate: 0.2,
  },
  { ...baseProfile, name: 'five nodes', nodes: 5, intervalMs: 1_000 },
  { ...baseProfile, name: 'three nodes, min ISR 1', minInsyncReplicas: 1 },
  {
    ...baseProfile,
    name: 'three nodes, very rare faults, large batches',
    intervalMs: 15_000,
    maxBatchRecords: 25,
  },
  { ...baseProfile, name: 'three nodes, min ISR 3', intervalMs: 3_000, minInsyncReplicas: 3 },
  {
    ...baseProfile,
    name: 'three nodes, two replicas, diverging leaders',
    replicas: 2,
    electionFaultRate: 0.2,
    divergenceRate: 0.6,
  },
  { ...baseProfile, name: 'three nodes, faults at commits', commitFaultRate: 0.01 },
  { ...baseProfile, name: 'two nodes', nodes: 2 },
  { ...baseProfile, name: 'one node', nodes: 1, minInsyncReplicas: 1 },
];

/**
 * Returns the profile of a seed. Every third cycle adds power cuts to the profiles with more than one node.
 */
export function selectFaultProfile(seed: number): FaultProfile {
  const profile = faultProfiles[seed % faultProfiles.length] ?? baseProfile;
  const powerCuts = profile.nodes > 1 && Math.floor(seed / faultProfiles.length) % 3 === 1;
  if (!powerCuts) return profile;
  const minInsyncReplicas = Math.max(2, profile.minInsyncReplicas);
  return { ...profile, name: `${profile.name}, power cuts`, minInsyncReplicas, powerCuts };
}

/**
 * Returns a profile with fewer faults, for histories with transactions or dead letters. Both have many steps
 * and would rarely complete otherwise. Every fourth seed keeps its regular profile.
 */
export function selectMilderFaultProfile(seed: number): FaultProfile {
  const profile = selectFaultProfile(seed);
  if (seed % 4 === 0) return profile;
  const { intervalMs, electionFaultRate, commitFaultRate } = profile;
  return {
    ...profile,
    intervalMs: Math.max(2_500, intervalMs),
    electionFaultRate: electionFaultRate / 10,
    commitFaultRate: commitFaultRate / 10,
    healMs: 1_000,
  };
}

export const faultProfileCount = faultProfiles.length;
