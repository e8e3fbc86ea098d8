/** The interface through which views inspect and control the running embedded cluster. */
import type { MessagePosition } from '../../server/control.ts';
import type { NodeControl } from './clusterControl.ts';
import type { ClusterEvents } from './clusterEvents.ts';

export interface EmbeddedClusterControl extends NodeControl {
  readonly events: ClusterEvents;
  /** The IDs of the clients that were connected at the last `refreshNodes`. */
  readonly clients: readonly string[];
  traceRequests(on: boolean): Promise<void>;
  /**
   * Returns the ID of the client that published each message. It is undefined for a message from before the
   * cluster's last start, and for old messages of a partition whose publishers alternate very often.
   */
  findPublishers(positions: readonly MessagePosition[]): Promise<readonly (string | undefined)[]>;
}
