/**
 * Controls an Eddy cluster that another process runs, through its Kafka ports. The status of the nodes is
 * polled, because that process and other windows can change them too.
 */

import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Poller } from '../../../base/async/poller.ts';
import { errorMessage } from '../../../base/errors.ts';
import type { LimitStatus } from '../../../base/kafka/limitStatus.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { inBackground } from '../../../client/connection/inBackground.ts';
import type { EddyControl } from '../../../client/eddyControl.ts';
import { localError } from '../../../client/errors.ts';
import { queryEddy } from '../../../client/queryEddy.ts';
import type { ClientList } from '../../../cluster/diagnosis/clientList.ts';
import type {
  MessagePosition,
  NodeRequest,
  NodeStatus,
  PartitionReplicas,
  RegistryStatus,
} from '../../../cluster/server/control.ts';
import { findClusterOwner } from '../../project/findClusterOwner.ts';
import type { ClusterControl, ServiceStatus } from './clusterControl.ts';

interface ControlListener {
  onChange(): void;
  /** Called after each change, if the cluster has a schema registry. */
  onRegistry?(url: string): void;
  /** Called once for a series of failed polls. */
  onError(reason: string): void;
}

/** Keeps a request below the server's limit of 4,096 bytes, even with the longest topic names. */
const maxPositionsPerRequest = 12;
/** The pause after a rejected query. A permission can be granted later, and Eddy can be updated. */
const rejectionBackoffMs = 300_000;

export class AttachedControl implements ClusterControl {
  readonly #service: Pick<ClusterService, 'eddy'>;
  readonly #listener: ControlListener;
  readonly #poller = new Poller(() => inBackground(() => this.#poll()));
  #status: ServiceStatus = { nodes: [], schemaRegistry: undefined, memory: undefined, project: undefined };
  #requestCounts: readonly number[] | undefined;
  #nextReplicaQueryMs = 0;
  #isFailing = false;
  #isDisposed = false;

  constructor(service: Pick<ClusterService, 'eddy'>, listener: ControlListener) {
    this.#service = service;
    this.#listener = listener;
    this.#poller.setActive(true);
  }

  /** Empty until the cluster has reported its nodes. Apache Kafka never does. */
  get nodes(): readonly NodeStatus[] {
    return this.#status.nodes;
  }

  get schemaRegistry(): RegistryStatus | undefined {
    return this.#status.schemaRegistry;
  }

  get memory(): LimitStatus | undefined {
    return this.#status.memory;
  }

  get project(): ServiceStatus['project'] {
    return this.#status.project;
  }

  /** @throws {KafkaError} if the cluster rejects the request */
  async changeNode(request: NodeRequest): Promise<void> {
    await (await this.#requireControl()).request(request, 'done');
    await this.refreshNodes();
  }

  /** Never rejects. After a failure, the nodes keep their last status. */
  async refreshNodes(): Promise<readonly number[] | undefined> {
    await this.#poller.pollNow();
    return this.#requestCounts;
  }

  /** @throws {KafkaError} */
  async listClients(): Promise<ClientList> {
    return (await (await this.#requireControl()).request({ type: 'listClients' }, 'clients')).list;
  }

  /** Never rejects. The publishers are unknown without the Describe permission. */
  async findPublishers(messages: readonly MessagePosition[]): Promise<readonly (string | undefined)[]> {
    const all = messages.map(({ topic, partition, offset }) => ({ topic, partition, offset }));
    const clientIds: (string | undefined)[] = [];
    try {
      const control = await this.#requireControl();
      for (let start = 0; start < all.length; start += maxPositionsPerRequest) {
        const positions = all.slice(start, start + maxPositionsPerRequest);
        const response = await control.request({ type: 'findPublishers', positions }, 'publishers');
        // JSON turns undefined into null.
        clientIds.push(...response.clientIds.map((clientId) => clientId ?? undefined));
      }
      return clientIds;
    } catch {
      return all.map(() => undefined);
    }
  }

  async readReplicas(
    topic: string,
    partitions: readonly number[],
  ): Promise<readonly PartitionReplicas[] | undefined> {
    if (Date.now() < this.#nextReplicaQueryMs) return undefined;
    try {
      const request = { type: 'readReplicas', topic, partitions } as const;
      const response = await inBackground(() => queryEddy(this.#service, request, 'replicas'));
      if (response === undefined) this.#nextReplicaQueryMs = Date.now() + rejectionBackoffMs;
      return response?.partitions;
    } catch {
      // The status poll reports that the cluster does not respond.
      return undefined;
    }
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#poller.dispose();
  }

  async #requireControl(): Promise<EddyControl> {
    const control = await this.#service.eddy();
    if (control === undefined) throw localError('UNKNOWN', 'The attached cluster is not an Eddy cluster.');
    return control;
  }

  async #poll(): Promise<boolean> {
    try {
      const status = await (await this.#service.eddy())?.request({ type: 'status' }, 'status');
      const { folder } = await findClusterOwner(status?.origin?.clusterFile, undefined);
      const project = folder === undefined ? undefined : { name: basename(folder), folder };
      // The sizes are omitted, because they would make every poll a change.
      const memory = status && { full: status.memory.full };
      const next = { nodes: status?.nodes ?? [], schemaRegistry: status?.schemaRegistry, memory, project };
      this.#isFailing = false;
      this.#requestCounts = status?.requests;
      if (!this.#isDisposed && !isDeepStrictEqual(next, this.#status)) {
        this.#status = next;
        this.#listener.onChange();
        if (next.schemaRegistry?.url !== undefined) this.#listener.onRegistry?.(next.schemaRegistry.url);
      }
      return status !== undefined;
    } catch (error) {
      if (!this.#isFailing && !this.#isDisposed) this.#listener.onError(errorMessage(error));
      this.#isFailing = true;
      this.#requestCounts = undefined;
      return false;
    }
  }
}
