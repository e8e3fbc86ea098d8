/** What a history is like as a whole, by its seed: how many nodes, how rough, how much there is to do. */

export interface FaultProfile {
  readonly name: string;
  readonly nodes: number;
  /** Longest time between two faults. */
  readonly intervalMs: number;
  /** Longest time a node stays down. */
  readonly downtimeMs: number;
  /** How likely a new leader or controller is struck in its first moments, which are the dangerous ones. */
  readonly electionFaultRate: number;
  /** How likely a leader is struck at the very moment at which it has committed something. */
  readonly commitFaultRate: number;
  /**
   * How likely a fault is two leaders of a partition cut off in turn, so that each writes what the other
   * never sees.
   */
  readonly divergenceRate: number;
  /** Replicas of a topic, as far as there are nodes. */
  readonly replicas: number;
  /** Most records in a batch of an idempotent producer. */
  readonly maxBatchRecords: number;
  /** `min.insync.replicas` of the topic whose records must survive; of the other one it is 1. */
  readonly minInsyncReplicas: number;
  /**
   * Whether nodes lose what their disks have not synced. Kafka promises then what at least two in-sync
   * replicas must have, so that no topic has a `min.insync.replicas` of 1 in such a climate.
   */
  readonly powerCuts: boolean;
  /** Longest time until the network heals after a fault; when left out, that is left to chance. */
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

/** Seeds take them in turn; what a climate has by itself stands there, the rest is as with three nodes. */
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

/** Every third round of seeds has power cuts, where there are nodes that can cover each other. */
export function selectFaultProfile(seed: number): FaultProfile {
  const profile = faultProfiles[seed % faultProfiles.length] ?? baseProfile;
  const powerCuts = profile.nodes > 1 && Math.floor(seed / faultProfiles.length) % 3 === 1;
  if (!powerCuts) return profile;
  const minInsyncReplicas = Math.max(2, profile.minInsyncReplicas);
  return { ...profile, name: `${profile.name}, power cuts`, minInsyncReplicas, powerCuts };
}

/**
 * For histories with transactions, which take many steps in many places: without a pause between faults
 * hardly one would end. Every fourth keeps its weather all the same.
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
