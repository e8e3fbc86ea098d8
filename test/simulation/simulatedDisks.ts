/**
 * The disks of all nodes in a simulated cluster. Every start runs the real recovery on the node's files.
 * Memory is counted as for one process, and is released when a node restarts.
 */
import type { Disk } from '../../src/cluster/broker/disk.ts';
import { LogBufferPool } from '../../src/cluster/broker/log/logBufferPool.ts';
import { LogMemory } from '../../src/cluster/broker/log/logMemory.ts';
import { recoverDisks } from '../../src/cluster/broker/storage/diskRecovery.ts';
import type { NodeRecoveryOptions } from '../../src/cluster/broker/storage/storedNode.ts';
import { SimulatedDisk, type SimulatedDiskOptions } from './simulatedDisk.ts';
import { SimulatedReads, type SimulatedReadsOptions } from './simulatedReads.ts';

export interface SimulatedDisksOptions extends SimulatedDiskOptions {
  readonly nodes: number;
  /** If omitted, all batches stay in memory. */
  readonly reads?: SimulatedReadsOptions | undefined;
  /** Called when a node restarts. After a power cut, `after` can have less data than `before`. */
  reopened(nodeId: number, before: Disk, after: Disk): void;
}

interface NodeDisk {
  readonly files: SimulatedDisk;
  disk: Disk | undefined;
}

export class SimulatedDisks {
  readonly memory = new LogMemory({ pool: new LogBufferPool({ overwritesReleased: true }) });
  readonly reads: SimulatedReads | undefined;
  readonly #options: SimulatedDisksOptions;
  readonly #disks: ReadonlyMap<number, NodeDisk>;
  /** The recovered disks of nodes that are about to start together. */
  #recovered = new Map<number, Disk>();

  constructor(options: SimulatedDisksOptions) {
    this.#options = options;
    this.reads = options.reads && new SimulatedReads(options.reads, this.memory);
    this.#disks = new Map(
      Array.from({ length: options.nodes }, (_, index) => [
        index + 1,
        { files: new SimulatedDisk(options), disk: undefined },
      ]),
    );
  }

  /** Damages the files of all nodes while their process is down, then recovers them together. */
  reopenAll(applyDamage: (nodeId: number, files: Map<string, Buffer>) => void): void {
    for (const [nodeId, { files }] of this.#disks) files.damage((contents) => applyDamage(nodeId, contents));
    this.#recovered = new Map(
      recoverDisks([...this.#disks.keys()].map((nodeId) => this.#recoveryOptions(nodeId))),
    );
  }

  /** Returns the recovered disk for a starting node. */
  open(nodeId: number): Disk {
    const node = this.#getNode(nodeId);
    const disk = this.#recovered.get(nodeId) ?? recoverDisk(this.#recoveryOptions(nodeId));
    this.#recovered.delete(nodeId);
    if (node.disk !== undefined) {
      this.#options.reopened(nodeId, node.disk, disk);
      for (const log of [node.disk.metadataLog, ...node.disk.logs()]) log.delete();
    }
    node.disk = disk;
    return disk;
  }

  slow(nodeId: number, until: number): void {
    this.#getNode(nodeId).files.slow(until);
  }

  /** Discards a stopped node's unsynced data, and returns the number of lost operations. */
  cutPower(nodeId: number): number {
    return this.#getNode(nodeId).files.cutPower();
  }

  #recoveryOptions(nodeId: number): NodeRecoveryOptions {
    const { files, storage, read } = this.#getNode(nodeId).files.open((write) =>
      this.reads?.queueWrite(write),
    );
    return {
      nodeId,
      clusterId: 'simulated',
      directoryId: `directory-${nodeId}`,
      path: `/node-${nodeId}`,
      voters: [...this.#disks.keys()],
      files,
      storage,
      reader: this.reads?.createReader(read),
      trustsSummaries: this.reads !== undefined,
      options: { memory: this.memory, random: this.#options.random },
      report: () => {},
    };
  }

  #getNode(nodeId: number): NodeDisk {
    const node = this.#disks.get(nodeId);
    if (node === undefined) throw new RangeError(`There is no node ${nodeId}`);
    return node;
  }
}

/** Recovers the disk of a single broker that starts while the others are running. */
function recoverDisk(recovery: NodeRecoveryOptions): Disk {
  const disk = recoverDisks([recovery]).get(recovery.nodeId);
  if (disk === undefined) throw new RangeError(`There is no node ${recovery.nodeId}`);
  return disk;
}
