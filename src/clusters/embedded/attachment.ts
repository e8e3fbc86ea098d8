/**
 * A cluster of somebody else that this window works with, and whether it is still there: nobody tells when
 * its owner closes, so its doors are knocked at. It goes on knocking when it is gone, for a restart is over
 * in a moment. It knows no VS Code.
 */
import { connect } from 'node:net';

export interface AttachedCluster {
  readonly bootstrapServers: readonly string[];
  readonly owner: string;
  readonly schemaRegistry?: { readonly url: string } | undefined;
}

/** Milliseconds. */
const defaultPollIntervalMs = 2_000;
const connectTimeoutMs = 1_500;

export class AttachedClusterMonitor {
  readonly cluster: AttachedCluster;
  readonly #onChange: () => void;
  readonly #intervalMs: number;
  #timer: NodeJS.Timeout | undefined;
  #isAlive = true;
  #closed = false;

  /** @param onChange is called when it goes, and when it is back */
  constructor(cluster: AttachedCluster, onChange: () => void, intervalMs = defaultPollIntervalMs) {
    this.cluster = cluster;
    this.#onChange = onChange;
    this.#intervalMs = intervalMs;
    this.#schedulePoll();
  }

  get isAlive(): boolean {
    return this.#isAlive;
  }

  /** Nothing more is heard of it. */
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
    // Whoever was told may have let go of it.
    if (!this.#closed) this.#schedulePoll();
  }
}

/** One broker that was stopped does not end a cluster, and one that is slow to answer is still there. */
async function areAllPortsClosed(servers: readonly string[]): Promise<boolean> {
  return (await Promise.all(servers.map(isPortClosed))).every(Boolean);
}

function isPortClosed(server: string): Promise<boolean> {
  const colon = server.lastIndexOf(':');
  const [host, port] = [server.slice(0, colon), Number(server.slice(colon + 1))];
  return new Promise((resolve) => {
    const socket = connect({ host, port, timeout: connectTimeoutMs });
    const finish = (isClosed: boolean) => (): void => {
      socket.destroy();
      resolve(isClosed);
    };
    socket.once('connect', finish(false));
    socket.once('timeout', finish(false));
    socket.once('error', (error: NodeJS.ErrnoException) => finish(error.code === 'ECONNREFUSED')());
  });
}
