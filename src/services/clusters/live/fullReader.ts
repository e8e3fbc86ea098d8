/** Reads all groups and all declared offsets in each poll, from a cluster that needs no traffic budget. */
import type { ClusterInfo } from '../../../client/model.ts';
import {
  addProgress,
  type ClusterDetails,
  type ReadableCluster,
  readClusterDetails,
} from './clusterSnapshot.ts';
import type { PollHost, PollSource } from './pollSource.ts';

export class FullReader implements PollSource {
  readonly hasBudget = false;
  readonly isTopicListDue = true;
  readonly pollDelayMs: number;
  readonly #service: ReadableCluster;
  readonly #host: PollHost;
  #cluster: ClusterInfo;

  /** @param cluster the complete metadata, which the caller has just read */
  constructor(service: ReadableCluster, cluster: ClusterInfo, host: PollHost, pollDelayMs: number) {
    this.#service = service;
    this.#cluster = cluster;
    this.#host = host;
    this.pollDelayMs = pollDelayMs;
  }

  setTopicList(cluster: ClusterInfo): void {
    this.#cluster = cluster;
  }

  async poll(previous: ClusterDetails | undefined): Promise<ClusterDetails> {
    const cluster = this.#cluster;
    const { groups = [], transactions } = previous ?? {};
    const { topics } = this.#host.getDemand(cluster, groups);
    const polled = await readClusterDetails(this.#service, cluster, [...topics], groups, transactions);
    const details = await addProgress(this.#host.progressReader, polled);
    // The requests above contacted every broker. Read the metadata again, because an unreachable broker may
    // now be reachable.
    if (cluster.brokers.some(({ unreachable }) => unreachable))
      this.#host.onMetadata(await this.#service.metadata());
    return details;
  }
}
