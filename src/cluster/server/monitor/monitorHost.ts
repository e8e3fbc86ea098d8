/** The parts of the server that the cluster monitor uses. */
import type { ClusterInspector } from '../../broker/clusterInspector.ts';
import type { ClientConnection } from '../../broker/clusterObserver.ts';
import type { ClusterState } from '../../diagnosis/clusterState.ts';
import type { HoldSelector } from '../holdSelector.ts';
import type { SocketPorts } from '../processes/processSource.ts';

export interface MonitorHost {
  readonly inspector: ClusterInspector;
  readonly hasSeedFiles?: boolean | undefined;
  readonly disabledRules: readonly string[];
  readonly hasSchema?: ClusterState['hasSchema'];
  now(): number;
  /** Returns undefined if the connection's process must not or cannot be looked up. */
  findPorts?(connection: ClientConnection): SocketPorts | undefined;
  readonly holds?: HoldSelector;
  /** Returns true while a fault is injected or the brokers have no majority. */
  isDisturbed(): boolean;
  isBrokerDown?(brokerId: number): boolean;
  log(message: string): void;
}
