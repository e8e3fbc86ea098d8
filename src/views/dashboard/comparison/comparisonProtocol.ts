/** The messages between the ZooKeeper comparison in the webview and the host. */
import * as z from 'zod/mini';
import { type Infer, integer, request } from '../requestSchema.ts';

export type ComparisonSelection = Infer<typeof selection>;
const selection = z.object({
  /**
   * The scenario to show. A number selects the fault that was injected at that time, in milliseconds since
   * the epoch. `latest` selects the newest fault, and `zookeeper` selects an outage of ZooKeeper itself.
   */
  fault: z.union([integer(0), z.enum(['latest', 'zookeeper'])]),
  /**
   * The number of partitions in a hypothetical large cluster. The comparison estimates how long a new
   * controller needs to read the metadata of that cluster.
   */
  partitions: integer(1, 1_000_000),
});

/** Selects what to compare. `selection` is null while the comparison is hidden. */
export type ComparisonRequest = Infer<typeof comparisonRequest>;
export const comparisonRequest = request('compare', { selection: z.nullable(selection) });

/** A message from the host to the comparison. */
export interface ComparisonUpdate {
  readonly type: 'comparison';
  readonly comparison: Comparison;
}

/** All times except `at` are in milliseconds since the fault. */
export interface Comparison {
  /** Sorted newest first. */
  readonly faults: readonly ComparedFault[];
  /** The cluster's `broker.session.timeout.ms`. The model also uses it as the ZooKeeper session timeout. */
  readonly sessionMs: number;
  /** null until a fault has been injected. */
  readonly scenario: FaultComparison | OutageScenario | null;
}

export interface ComparedFault {
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly kind: 'killNode' | 'isolateNode';
  readonly broker: number;
  readonly wasController: boolean;
}

export interface FaultComparison {
  readonly kind: 'fault';
  readonly fault: ComparedFault;
  /** The end of the time axis. The KRaft lane and the ZooKeeper lane are horizontal bars on this axis. */
  readonly endMs: number;
  readonly kraft: Lane & {
    /** The ID of the newly elected controller, or -1 if no election was needed or it has not finished. */
    readonly controller: number;
    /** True once the killed or isolated broker is back. */
    readonly isOver: boolean;
  };
  readonly zookeeper: Lane & {
    /** The number of znodes that the controller reads before it changes anything. */
    readonly initialReads: number;
    readonly writes: number;
    readonly brokerRequests: number;
  };
  /**
   * The number of partitions that are left without a leader, because the failed broker was their only in-sync
   * replica.
   */
  readonly withoutLeader: number;
  /**
   * The number of znodes that a new controller would read first in a large cluster, and the time that these
   * reads would take.
   */
  readonly largeCluster: { readonly partitions: number; readonly reads: number; readonly ms: number };
}

/** A period in which ZooKeeper itself has no quorum majority. KRaft has no equivalent. */
export interface OutageScenario {
  readonly kind: 'outage';
  readonly endMs: number;
  readonly segments: readonly LaneSegment[];
}

export interface Lane {
  /** Consecutive segments from 0 to the end of the axis, or to the current time. */
  readonly segments: readonly LaneSegment[];
  /** The time when a new controller was elected. null if no election was needed or it has not finished. */
  readonly controllerMs: number | null;
  /** The time when the loss of the broker was detected, or null if it is still undetected. */
  readonly detectedMs: number | null;
  /** The time when the broker's partitions got new leaders, or null if they are still waiting. */
  readonly leadersMs: number | null;
}

export interface LaneSegment {
  /**
   * `requests` means that the controller is working, and `leaders` that all partitions have leaders again.
   * The other values name what the cluster is waiting for.
   */
  readonly kind: 'election' | 'session' | 'majority' | 'zookeeper' | 'requests' | 'leaders';
  readonly fromMs: number;
  readonly toMs: number;
}
