/** Supplies Messages and Trace with the service names of the current snapshot. */
import type { ClusterSnapshot } from '../../../services/clusters/live/clusterSnapshot.ts';
import { ServiceNames } from '../../../services/flow/serviceNames.ts';
import type { FlowDependencies } from './flowSession.ts';
import { PublisherWatcher } from './publisherWatcher.ts';
import { toFlowCluster } from './toFlowCluster.ts';

interface NameDependencies extends Pick<FlowDependencies, 'live' | 'findings' | 'connection' | 'liveFlow'> {
  readonly flowCode: Pick<FlowDependencies['flowCode'], 'read'>;
}

export class ServiceNameReader {
  readonly #deps: NameDependencies;
  readonly #names = new WeakMap<ClusterSnapshot, Promise<ServiceNames | undefined>>();

  constructor(dependencies: NameDependencies) {
    this.#deps = dependencies;
  }

  /** Returns undefined unless the cluster reports its clients. Builds at most one graph per snapshot. */
  async read(): Promise<ServiceNames | undefined> {
    const { snapshot } = this.#deps.live;
    if (snapshot === undefined) return undefined;
    if (!this.#names.has(snapshot)) this.#names.set(snapshot, this.#build(snapshot));
    return await this.#names.get(snapshot);
  }

  async #build(snapshot: ClusterSnapshot): Promise<ServiceNames | undefined> {
    const connection = this.#deps.connection();
    if (connection === undefined) return undefined;
    const watcher = new PublisherWatcher(connection.service);
    await watcher.refresh();
    if (watcher.publishers === undefined) return undefined;
    const cluster = toFlowCluster(snapshot, watcher.publishers, [], new Set(), watcher.members);
    const { connect } = this.#deps.findings.state;
    return new ServiceNames({
      ...this.#deps.flowCode.read(),
      observations: this.#deps.liveFlow?.recall(),
      cluster: { ...cluster, connect, readers: watcher.readers },
    });
  }
}
