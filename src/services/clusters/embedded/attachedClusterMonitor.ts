/**
 * Monitors a cluster that another process runs. That process sends no notification when it exits, so the
 * broker ports are polled. Polling continues while the cluster is down, because it may only be restarting.
 */
import { isPortClosed } from '../../../base/process/isPortClosed.ts';
import type { ClusterSecurity } from '../../../client/model.ts';
import { findRegistry } from './probe.ts';

export interface AttachedCluster {
  readonly bootstrapServers: readonly string[];
  readonly owner: string;
  /** True if the cluster runs with this workspace's data. */
  readonly sharesData?: boolean | undefined;
  readonly schemaRegistry?: { readonly url: string } | undefined;
}

const defaultPollIntervalMs = 2_000;

export class AttachedClusterMonitor {
  cluster: AttachedCluster;
  readonly #onChange: () => void;
  readonly #intervalMs: number;
  #timer: NodeJS.Timeout | undefined;
  #isAlive = true;
  #closed = false;

  /** @param onChange called when the cluster goes down, comes back or has a new registry */
  constructor(cluster: AttachedCluster, onChange: () => void, intervalMs = defaultPollIntervalMs) {
    this.cluster = cluster;
    this.#onChange = onChange;
    this.#intervalMs = intervalMs;
    this.#schedulePoll();
  }

  get isAlive(): boolean {
    return this.#isAlive;
  }

  /** Adopts a registry that the owner has started later, if it runs on this machine. Never rejects. */
  async updateRegistry(reportedUrl: string, security: ClusterSecurity): Promise<void> {
    if (reportedUrl === this.cluster.schemaRegistry?.url) return;
    const schemaRegistry = await findRegistry(this.cluster.bootstrapServers, security);
    if (this.#closed || schemaRegistry === undefined) return;
    this.cluster = { ...this.cluster, schemaRegistry };
    this.#onChange();
  }

  /** Stops polling. */
  close(): void {
    this.#closed = true;
    clearTimeout(this.#timer);
  }

  #schedulePoll(): void {
    this.#timer = setTimeout(() => void this.#poll(), this.#intervalMs);
  }

  async #poll(): Promise<void> {
    const isAlive = !(await areAllPortsClosed(this.cluster.bootstrapServers));
    if (this.#closed) return;
    if (isAlive !== this.#isAlive) {
      this.#isAlive = isAlive;
      this.#onChange();
    }
    // The `onChange` callback may have closed this monitor.
    if (!this.#closed) this.#schedulePoll();
  }
}

/** A cluster is down only if every broker rejects the connection. A slow broker counts as running. */
async function areAllPortsClosed(servers: readonly string[]): Promise<boolean> {
  return (await Promise.all(servers.map(isPortClosed))).every(Boolean);
}
