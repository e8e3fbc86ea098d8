/** Supplies Messages and Trace with the names that the Flow view uses for publishers. */
import type { ClusterSnapshot } from '../../clusters/live/clusterSnapshot.ts';
import { isEddyClientId } from '../../diagnosis/clientFamily.ts';
import { buildFlowGraph } from '../../flow/buildFlowGraph.ts';
import { findPublishingService } from '../../flow/findPublishingService.ts';
import type { FlowGraph } from './flowProtocol.ts';
import type { FlowDependencies } from './flowSession.ts';
import { PublisherWatcher } from './publisherWatcher.ts';
import { toFlowCluster } from './toFlowCluster.ts';

interface NameDependencies extends Pick<FlowDependencies, 'live' | 'connection'> {
  readonly flowCode: Pick<FlowDependencies['flowCode'], 'read'>;
}

export class PublisherNames {
  readonly #deps: NameDependencies;
  readonly #graphs = new WeakMap<ClusterSnapshot, Promise<FlowGraph | undefined>>();

  constructor(dependencies: NameDependencies) {
    this.#deps = dependencies;
  }

  /** Returns undefined if the service is unknown. Builds at most one graph per snapshot. */
  async find(topic: string, clientId: string | undefined): Promise<string | undefined> {
    const { snapshot } = this.#deps.live;
    if (snapshot === undefined || clientId === undefined || isEddyClientId(clientId)) return undefined;
    if (!this.#graphs.has(snapshot)) this.#graphs.set(snapshot, this.#build(snapshot));
    const graph = await this.#graphs.get(snapshot);
    return graph && findPublishingService(graph, topic, clientId);
  }

  async #build(snapshot: ClusterSnapshot): Promise<FlowGraph | undefined> {
    const connection = this.#deps.connection();
    if (connection === undefined) return undefined;
    const watcher = new PublisherWatcher(connection.service);
    await watcher.refresh();
    const cluster = toFlowCluster(snapshot, watcher.publishers, [], new Set(), watcher.members);
    return buildFlowGraph({ ...this.#deps.flowCode.read(), cluster });
  }
}
