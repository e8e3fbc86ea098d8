/** Reports the conditions of an Eddy cluster that every view shows. */
import type { FullCluster } from '../../base/kafka/limitStatus.ts';
import type { Fault, NodeStatus } from '../../cluster/server/control.ts';
import type { NodeControl, ServiceStatus } from '../../services/clusters/embedded/clusterControl.ts';
import type { DashboardFrame, ViewSession } from './viewSession.ts';

/** The page words each kind in `webview/frame/headerNotices.ts`. */
export type HeaderNotice = FaultNotice | FullNotice;

/** The cluster rejects writes. */
interface FullNotice {
  readonly kind: 'full';
  readonly full: FullCluster;
}

export interface FaultNotice {
  readonly kind: 'faults';
  readonly brokers: readonly {
    readonly id: number;
    readonly networkFault: NodeStatus['networkFault'];
    readonly faults: readonly Fault[];
  }[];
  readonly isRegistryUnavailable: boolean;
}

interface HeaderDependencies {
  /** Returns undefined unless the cluster is embedded, or is an attached Eddy. */
  control(): NodeControl | undefined;
}

export class HeaderSession implements ViewSession {
  readonly #frame: DashboardFrame;
  readonly #deps: HeaderDependencies;

  constructor(frame: DashboardFrame, dependencies: HeaderDependencies) {
    this.#frame = frame;
    this.#deps = dependencies;
  }

  receive(): undefined {}

  reconnect(): void {
    this.#post();
  }

  onMetadataUpdate(): void {
    this.#post();
  }

  async pollLocal(): Promise<void> {
    const control = this.#deps.control();
    // The cluster reports a new fault, but not the end of one that applies to a number of requests.
    if (control !== undefined && findFaults(control)) await control.refreshNodes().catch(() => undefined);
    this.#post();
  }

  #post(): void {
    const status = this.#deps.control();
    this.#frame.postIfChanged({ type: 'headerNotices', notices: listNotices(status) });
  }
}

function listNotices(status: ServiceStatus | undefined): readonly HeaderNotice[] {
  if (status === undefined) return [];
  return [findFullCluster(status), findFaults(status)].filter((notice) => notice !== undefined);
}

function findFullCluster({ memory }: ServiceStatus): FullNotice | undefined {
  return memory?.full && { kind: 'full', full: memory.full };
}

function findFaults({ nodes, schemaRegistry }: ServiceStatus): FaultNotice | undefined {
  const brokers = nodes
    .map(({ nodeId, networkFault, faults = [] }) => ({ id: nodeId, networkFault, faults }))
    .filter(({ networkFault, faults }) => networkFault !== undefined || faults.length > 0);
  const isRegistryUnavailable = schemaRegistry?.isUnavailable === true;
  if (brokers.length === 0 && !isRegistryUnavailable) return undefined;
  return { kind: 'faults', brokers, isRegistryUnavailable };
}
