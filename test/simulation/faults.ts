/**
 * What goes wrong in a simulation, and when, by the seed: crashes, power cuts, controlled stops, restarts,
 * partitions of the network, bad weather, slow nodes and disks, broken and stalled client connections, jumps
 * of the clock. The nodes have one clock, that of their process, and it never goes back: neither is it made
 * to here.
 */
import type { Cluster } from '../../src/broker/cluster.ts';
import type { MetadataImage } from '../../src/broker/controller/metadataImage.ts';
import type { Timers } from '../../src/broker/timers.ts';
import type { PowerCutTracker } from './checkers/powerCutTracker.ts';
import type { ClientNetwork } from './clients/clientNetwork.ts';
import type { FaultProfile } from './climates.ts';
import { chooseSparedCopies, damageFiles } from './diskDamage.ts';
import type { SimulatedDisks } from './simulatedDisks.ts';
import type { SimulatedNetwork } from './simulatedNetwork.ts';

export interface FaultHost {
  readonly cluster: Cluster;
  readonly timers: Timers;
  readonly network: SimulatedNetwork;
  readonly clients: ClientNetwork;
  /** Where disks can lose something, they and what is known of it. */
  readonly disks: SimulatedDisks | undefined;
  readonly powerCuts: PowerCutTracker;
  /** The newest metadata that any node has. */
  readonly image: MetadataImage | undefined;
  random(): number;
  note(event: string): void;
  /** Of some partition, who leads it whenever that is asked; undefined when there is none. */
  pickPartitionLeader(): (() => number) | undefined;
  /** All clocks go forward at once, as after a laptop's sleep. */
  jumpClock(ms: number): void;
}

export class FaultInjector {
  readonly #host: FaultHost;
  readonly #profile: FaultProfile;
  /** Before the faults begin, and after they have ended. */
  #isDisabled = true;

  constructor(host: FaultHost, profile: FaultProfile) {
    this.#host = host;
    this.#profile = profile;
  }

  start(): void {
    this.#isDisabled = false;
    this.#scheduleNextFault();
  }

  /** No more faults; the network heals and every node comes back. */
  end(): void {
    this.#isDisabled = true;
    this.#heal();
    for (const nodeId of this.#host.cluster.nodeIds) this.#startNode(nodeId);
  }

  /** A node that was in a controlled stop when the faults ended comes back too. */
  onNodeStopped(nodeId: number): void {
    this.#host.clients.disconnectNode(nodeId);
    this.#host.note(`${nodeId} has stopped`);
    if (this.#isDisabled) this.#scheduleWithin(100, () => this.#startNode(nodeId), true);
    else this.#restartLater(nodeId);
  }

  /** A node has just become leader or controller. */
  onElected(nodeId: number): void {
    if (this.#isDisabled || !this.#chance(this.#profile.electionFaultRate)) return;
    this.#scheduleWithin(30, () =>
      this.#chance(0.5) ? this.#kill(nodeId) : this.#partitionNetwork([nodeId]),
    );
  }

  /** A node has just told the world that something is committed. */
  onCommitted(nodeId: number): void {
    if (this.#isDisabled || !this.#chance(this.#profile.commitFaultRate)) return;
    if (this.#chance(0.5)) this.#kill(nodeId);
    else this.#partitionNetwork([nodeId]);
  }

  /** A follower has just given up what its leader does not have. */
  onTruncated(leaderId: number): void {
    if (this.#isDisabled || leaderId < 0 || !this.#chance(this.#profile.electionFaultRate)) return;
    if (this.#chance(0.5)) this.#kill(leaderId);
    else this.#partitionNetwork([leaderId]);
  }

  #scheduleNextFault(): void {
    this.#scheduleWithin(this.#profile.intervalMs, () => {
      this.#injectRandomFault();
      const { healMs } = this.#profile;
      if (healMs !== undefined) this.#scheduleWithin(healMs, () => this.#heal());
      this.#scheduleNextFault();
    });
  }

  #injectRandomFault(): void {
    const { cluster, clients, timers } = this.#host;
    const node = this.#randomNode();
    if (this.#host.disks !== undefined && this.#chance(0.08) && this.#restartProcess(this.#host.disks))
      return;
    if (this.#host.disks !== undefined && this.#chance(0.3)) {
      if (this.#chance(0.5)) this.#slowDisk(node, this.#host.disks);
      else this.#kill(node);
      return;
    }
    if (this.#chance(this.#profile.divergenceRate)) {
      this.#isolateSuccessiveLeaders();
      return;
    }
    const kind = this.#host.random();
    if (kind < 0.22) this.#kill(node);
    else if (kind < 0.32) this.#kill(this.#controller() ?? node);
    else if (kind < 0.4) this.#stop(node);
    else if (kind < 0.44) this.#stop(this.#controller() ?? node);
    else if (kind < 0.56) this.#partitionNetwork(cluster.nodeIds.filter(() => this.#chance(0.5)));
    else if (kind < 0.62) this.#cutOneWay();
    else if (kind < 0.7) this.#degradeNetwork();
    else if (kind < 0.76) {
      this.#host.note(`connections to ${node} break`);
      clients.breakSome(node, 0.7);
    } else if (kind < 0.8) {
      const until = timers.now + this.#randomInt(4_000);
      const fraction = this.#chance(0.5) ? 1 : 0.3;
      this.#host.note(`${fraction === 1 ? '' : 'some '}connections to ${node} stall`);
      clients.stall(node, until, fraction);
    } else if (kind < 0.83) this.#jumpClock();
    else if (kind < 0.87) this.#slowNode(node);
    else this.#heal();
  }

  #kill(nodeId: number): void {
    const { cluster, clients, disks, network, powerCuts } = this.#host;
    if (cluster.broker(nodeId) === undefined) return;
    if (this.#mustStayUp(nodeId)) return;
    const cutsPower = disks !== undefined && powerCuts.canLosePower(nodeId) && this.#chance(0.8);
    if (!cutsPower) this.#host.note(`kill ${nodeId}`);
    cluster.killNode(nodeId);
    if (this.#chance(0.5)) network.dropMessagesFrom(nodeId);
    clients.disconnectNode(nodeId);
    if (cutsPower) this.#losePower(nodeId, disks);
    this.#restartLater(nodeId);
  }

  /**
   * Replication survives that one node loses something, not that others crash while it may still lead; nor
   * that they stop: who is not answered when it registers again cannot prove that it had stopped.
   */
  #mustStayUp(nodeId: number): boolean {
    return (this.#host.powerCuts.atRiskNode ?? nodeId) !== nodeId;
  }

  #losePower(nodeId: number, disks: SimulatedDisks): void {
    this.#host.powerCuts.onPowerCut(nodeId);
    const lost = disks.cutPower(nodeId);
    this.#host.note(`power cut of ${nodeId}: ${lost} operations lost`);
  }

  /**
   * All nodes live in one process: it ends, in order or not, files are damaged, and it starts again.
   * @returns false while a replica is believed that has lost something: who leads next hangs on who else is
   * there
   */
  #restartProcess(disks: SimulatedDisks): boolean {
    const { cluster, clients, network, powerCuts } = this.#host;
    if (powerCuts.atRiskNode !== undefined || powerCuts.unregistered !== undefined) return false;
    const isCrash = this.#chance(0.5);
    this.#host.note(isCrash ? 'the process is killed' : 'the process shuts down cleanly');
    const spared = chooseSparedCopies(this.#host);
    if (!isCrash) cluster.close();
    for (const nodeId of cluster.nodeIds) {
      cluster.killNode(nodeId);
      network.dropMessagesFrom(nodeId);
      clients.disconnectNode(nodeId);
    }
    disks.reopenAll((nodeId, files) => {
      powerCuts.markDamaged(nodeId);
      damageFiles(this.#host, spared, nodeId, files);
    });
    for (const nodeId of cluster.nodeIds) this.#startNode(nodeId);
    return true;
  }

  #slowDisk(nodeId: number, disks: SimulatedDisks): void {
    const ms = this.#randomInt(10_000);
    this.#host.note(`the disk of ${nodeId} is slow for ${ms} ms`);
    disks.slow(nodeId, this.#host.timers.now + ms);
  }

  #stop(nodeId: number): void {
    if (this.#host.cluster.nodeState(nodeId) !== 'running' || this.#mustStayUp(nodeId)) return;
    this.#host.note(`stop ${nodeId}`);
    this.#host.cluster.stopNode(nodeId);
  }

  /** Often so soon that messages to its former life are still under way. */
  #restartLater(nodeId: number): void {
    const maxDowntimeMs = this.#chance(0.4) ? 20 : this.#profile.downtimeMs;
    this.#scheduleWithin(maxDowntimeMs, () => {
      // Sometimes it finds nobody, and knows only what it knew.
      if (this.#chance(0.15)) this.#partitionNetwork([nodeId]);
      this.#startNode(nodeId);
    });
  }

  /**
   * A leader is cut off until another has taken over, then that one, while the first one comes back: both
   * have gone on writing what nobody else has, and neither has heard of the other.
   */
  #isolateSuccessiveLeaders(): void {
    const leader = this.#host.pickPartitionLeader();
    const first = leader?.() ?? -1;
    if (leader === undefined || first < 0) return;
    this.#partitionNetwork([first]);
    this.#scheduleAfter(1_200, 600, () => {
      const next = leader();
      this.#heal();
      if (next >= 0) this.#partitionNetwork([next]);
      this.#scheduleAfter(1_200, 600, () => this.#heal());
    });
  }

  #startNode(nodeId: number): void {
    if (this.#host.cluster.broker(nodeId) !== undefined) return;
    this.#host.note(`start ${nodeId}`);
    this.#host.cluster.startNode(nodeId);
  }

  #partitionNetwork(side: readonly number[]): void {
    this.#host.note(`partition [${side}] from the rest`);
    this.#host.network.partition(this.#host.cluster.nodeIds, side);
  }

  #cutOneWay(): void {
    const [from, to] = [this.#randomNode(), this.#randomNode()];
    this.#host.note(`cut ${from} to ${to}`);
    this.#host.network.cut(from, to);
  }

  #degradeNetwork(): void {
    const loss = this.#chance(0.5) ? this.#host.random() * 0.3 : 0;
    const maxDelay = this.#randomInt(150);
    const stray = this.#chance(0.5) ? 0.02 : 0;
    this.#host.note(`loss ${loss.toFixed(2)}, delay up to ${maxDelay} ms, stray ${stray}`);
    this.#host.network.conditions = { loss, maxDelay, stray };
  }

  #slowNode(nodeId: number): void {
    const ms = 20 + this.#randomInt(200);
    this.#host.note(`${nodeId} is slow: up to ${ms} ms more for each message`);
    this.#host.network.slow(nodeId, ms);
  }

  #jumpClock(): void {
    const ms = this.#randomInt(this.#chance(0.2) ? 60_000 : 3_000);
    this.#host.note(`the clocks jump by ${ms} ms`);
    this.#host.jumpClock(ms);
  }

  #heal(): void {
    this.#host.note('heal');
    this.#host.network.heal();
    this.#host.clients.heal();
  }

  #controller(): number | undefined {
    const { cluster } = this.#host;
    return cluster.nodeIds.find((nodeId) => cluster.broker(nodeId)?.controller !== undefined);
  }

  #scheduleWithin(limitMs: number, run: () => void, evenIfDisabled = false): void {
    const { timers } = this.#host;
    timers.schedule(timers.now + 1 + this.#randomInt(limitMs), () => {
      if (evenIfDisabled || !this.#isDisabled) run();
    });
  }

  #scheduleAfter(minMs: number, limitMs: number, run: () => void): void {
    const { timers } = this.#host;
    timers.schedule(timers.now + minMs + this.#randomInt(limitMs), () => {
      if (!this.#isDisabled) run();
    });
  }

  #randomNode(): number {
    const { nodeIds } = this.#host.cluster;
    return nodeIds[this.#randomInt(nodeIds.length)] as number;
  }

  #randomInt(limit: number): number {
    return Math.floor(this.#host.random() * limit);
  }

  #chance(probability: number): boolean {
    return this.#host.random() < probability;
  }
}
