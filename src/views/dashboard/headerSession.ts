/** Reports the conditions of an Eddy cluster that several views show: header notices and lost messages. */
import type { LimitStatus } from '../../base/kafka/limitStatus.ts';
import type { Fault, NodeStatus } from '../../cluster/server/control.ts';
import type { NodeControl, ServiceStatus } from '../../services/clusters/embedded/clusterControl.ts';
import type { DashboardFrame, ViewSession } from './viewSession.ts';

/** The page words each kind in `webview/frame/headerNotices.ts`. */
export type HeaderNotice = FaultNotice | WritesNotice;

/** The limit slows or rejects writes. */
interface WritesNotice {
  readonly kind: 'writes';
  readonly status: LimitStatus;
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
    const lossyTopics = status?.memory?.trimmedTopics?.filter(({ losses = [] }) => losses.length > 0) ?? [];
    this.#frame.postIfChanged({ type: 'headerNotices', notices: listNotices(status), lossyTopics });
  }
}

function listNotices(status: ServiceStatus | undefined): readonly HeaderNotice[] {
  if (status === undefined) return [];
  return [findLimitedWrites(status), findFaults(status)].filter((notice) => notice !== undefined);
}

function findLimitedWrites({ memory }: ServiceStatus): WritesNotice | undefined {
  const { limitBytes = 0, throttledTopics = [], rejectionReasons = [] } = memory ?? {};
  if (throttledTopics.length === 0 && rejectionReasons.length === 0) return undefined;
  return { kind: 'writes', status: { limitBytes, throttledTopics, rejectionReasons } };
}

function findFaults({ nodes, schemaRegistry }: ServiceStatus): FaultNotice | undefined {
  const brokers = nodes
    .map(({ nodeId, networkFault, faults = [] }) => ({ id: nodeId, networkFault, faults }))
    .filter(({ networkFault, faults }) => networkFault !== undefined || faults.length > 0);
  const isRegistryUnavailable = schemaRegistry?.isUnavailable === true;
  if (brokers.length === 0 && !isRegistryUnavailable) return undefined;
  return { kind: 'faults', brokers, isRegistryUnavailable };
}
