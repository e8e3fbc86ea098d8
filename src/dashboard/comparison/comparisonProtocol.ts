/** The messages between the comparison with ZooKeeper and the host. */
import * as z from 'zod/mini';
import { type Infer, integer, request } from '../requestSchema.ts';

export type ComparisonSelection = Infer<typeof selection>;
const selection = z.object({
  /**
   * The injection time of a fault in milliseconds since the epoch, the latest fault, or an outage of
   * ZooKeeper itself.
   */
  fault: z.union([integer(0), z.enum(['latest', 'zookeeper'])]),
  /** The size of the large cluster whose metadata a new controller reads. */
  partitions: integer(1, 1_000_000),
});

/** From the webview. Selects what to compare. `selection` is null while the comparison is hidden. */
export type ComparisonRequest = Infer<typeof comparisonRequest>;
export const comparisonRequest = request('compare', { selection: z.nullable(selection) });

/** To the webview. */
export interface ComparisonUpdate {
  readonly type: 'comparison';
  readonly comparison: Comparison;
}

/** All times but `at` are in milliseconds since the fault. */
export interface Comparison {
  /** The latest first. */
  readonly faults: readonly ComparedFault[];
  /** `broker.session.timeout.ms` of the cluster, which the model takes for ZooKeeper's sessions. */
  readonly sessionMs: number;
  /** null = there was no fault yet. */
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
  /** Where the time axis of both lanes ends. */
  readonly endMs: number;
  readonly kraft: Lane & {
    /** The broker that was elected; -1 = none yet, or none was needed. */
    readonly controller: number;
    /** The lost broker is back. */
    readonly isOver: boolean;
  };
  readonly zookeeper: Lane & {
    /** What the controller reads before it changes anything. */
    readonly initialReads: number;
    readonly writes: number;
    readonly brokerRequests: number;
  };
  /** Partitions that only the lost broker could lead. */
  readonly withoutLeader: number;
  /** What a new controller of a large cluster reads first. */
  readonly largeCluster: { readonly partitions: number; readonly reads: number; readonly ms: number };
}

/** ZooKeeper itself has no majority for a while: there is nothing like it in KRaft. */
export interface OutageScenario {
  readonly kind: 'outage';
  readonly endMs: number;
  readonly segments: readonly LaneSegment[];
}

export interface Lane {
  /** One after the other, from 0 to the end of the axis, or to now. */
  readonly segments: readonly LaneSegment[];
  /** null = not yet, or none was needed. */
  readonly controllerMs: number | null;
  /** When the lost broker was found to be gone; null = not yet. */
  readonly detectedMs: number | null;
  /** When others led what it had led; null = not yet. */
  readonly leadersMs: number | null;
}

export interface LaneSegment {
  /** What it waits for; or `requests`, while it works; or `leaders`, once all is led again. */
  readonly kind: 'election' | 'session' | 'majority' | 'zookeeper' | 'requests' | 'leaders';
  readonly fromMs: number;
  readonly toMs: number;
}
