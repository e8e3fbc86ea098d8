/** The interface through which views inspect and control the running embedded cluster. */
import type { DebugTargets, HoldScope } from '../../../cluster/server/control.ts';
import type { NodeControl } from './clusterControl.ts';
import type { ClusterEvents } from './clusterEvents.ts';

export interface EmbeddedClusterControl extends NodeControl {
  readonly events: ClusterEvents;
  /** The IDs of the clients that were connected at the last `refreshNodes`. */
  readonly clients: readonly string[];
  /** @param viewer identifies the caller, if several dashboards share the cluster */
  traceRequests(on: boolean, viewer?: object): Promise<void>;
}

export interface HoldControl {
  /** Postpones the timeouts of connected clients, until the scope changes or the cluster stops. */
  holdPausedClients(scope: HoldScope, targets: DebugTargets): Promise<void>;
}
