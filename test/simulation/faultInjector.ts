/**
 * Injects the faults of a history, as determined by the seed: crashes, power cuts, controlled shutdowns,
 * restarts, network partitions, message loss and delay, slow nodes and disks, broken and stalled client
 * connections, and clock jumps. All nodes share their process's monotonic clock, so it only jumps forward.
 */
import type { Cluster } from '../../src/cluster/broker/cluster.ts';
import type { MetadataImage } from '../../src/cluster/broker/controller/metadataImage.ts';
import type { Timers } from '../../src/cluster/broker/timers.ts';
import type { PowerCutTracker } from './checkers/powerCutTracker.ts';
import type { ClientNetwork } from './clients/clientNetwork.ts';
import { chooseSparedCopies, damageFiles } from './diskDamage.ts';
import type { FaultProfile } from './faultProfiles.ts';
import type { SimulatedDisks } from './simulatedDisks.ts';
import type { SimulatedNetwork } from './simulatedNetwork.ts';

export interface FaultHost {
  readonly cluster: Cluster;
  readonly timers: Timers;
  readonly network: SimulatedNetwork;
  readonly clients: ClientNetwork;
  /** Undefined unless the fault profile has power cuts. */
  readonly disks: SimulatedDisks | undefined;
  readonly powerCuts: PowerCutTracker;
  /** The latest metadata of any node. */
  readonly image: MetadataImage | undefined;
  random(): number;
  note(event: string): void;
  /**
   * Picks a random partition and returns a function that gives its current leader. Returns undefined if there
   * are no topics.
   */
  pickPartitionLeader(): (() => number) | undefined;
  /** Moves all clocks forward, as when a laptop wakes from sleep. */
  jumpClock(ms: number): void;
}

/** The probability of a fault during a write to a dead-letter topic. Random faults rarely interrupt one. */
const deadLetterFaultRate = 0.3;

export class FaultInjector {
  readonly #host: FaultHost;
  readonly #profile: FaultProfile;
  /** True before `start` and after `end`. */
  #isDisabled = true;

  constructor(host: FaultHost, profile: FaultProfile) {
    this.#host = host;
    this.#profile = profile;
  }

  start(): void {
    this.#isDisabled = false;
    this.#scheduleNextFault();
  }

  /** Stops the faults, heals the network and restarts all nodes. */
  end(): void {
    this.#isDisabled = true;
    this.#heal();
    for (const nodeId of this.#host.cluster.nodeIds) this.#startNode(nodeId);
  }

  /** Restarts a node after its controlled shutdown, even if the faults have ended in the meantime. */
  onNodeStopped(nodeId: number): void {
    this.#host.clients.disconnectNode(nodeId);
    this.#host.note(`${nodeId} has stopped`);
    if (this.#isDisabled) this.#scheduleWithin(100, () => this.#startNode(nodeId), true);
    else this.#restartLater(nodeId);
  }

  /** May inject a fault on a node that has just become leader or controller. */
  onElected(nodeId: number): void {
    if (this.#isDisabled || !this.#chance(this.#profile.electionFaultRate)) return;
    this.#scheduleWithin(30, () =>
      this.#chance(0.5) ? this.#kill(nodeId) : this.#partitionNetwork([nodeId]),
    );
  }

  /** May inject a fault on a leader that has just advanced its high watermark. */
  onCommitted(nodeId: number): void {
    if (this.#isDisabled || !this.#chance(this.#profile.commitFaultRate)) return;
    if (this.#chance(0.5)) this.#kill(nodeId);
    else this.#partitionNetwork([nodeId]);
  }

  /** May inject a fault on a leader whose follower has just truncated its log. */
  onTruncated(leaderId: number): void {
    if (this.#isDisabled || leaderId < 0 || !this.#chance(this.#profile.electionFaultRate)) return;
    if (this.#chance(0.5)) this.#kill(leaderId);
    else this.#partitionNetwork([leaderId]);
  }

  /** May inject a fault on the sender or the receiver of a dead letter that is in flight. */
  onDeadLetterSent(senderId: number, receiverId: number): void {
    if (this.#isDisabled || !this.#chance(deadLetterFaultRate)) return;
    const nodeId = this.#chance(0.3) ? senderId : receiverId;
    this.#scheduleWithin(2, () => {
      this.#host.note(`a dead letter is in flight from ${senderId} to ${receiverId}`);
      if (this.#chance(0.7)) this.#kill(nodeId);
      else this.#partitionNetwork([nodeId]);
      this.#scheduleAfter(700, 600, () => this.#heal());
    });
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
   * Returns true while another node has lost data and could still become leader. Replication does not survive
   * a second crash then. A controlled shutdown is unsafe too: a node that misses the response to its next
   * registration can no longer prove that it stopped cleanly.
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
   * Ends the process that hosts all nodes, cleanly or by a crash, then damages files and starts it again.
   * @returns False, without a restart, while a replica that lost data is still trusted. The next leader would
   * depend on which nodes are up.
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
    this.#host.note('start all nodes');
    cluster.start();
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

  /** Schedules a restart, often so soon that messages to the previous incarnation are still in flight. */
  #restartLater(nodeId: number): void {
    const maxDowntimeMs = this.#chance(0.4) ? 20 : this.#profile.downtimeMs;
    this.#scheduleWithin(maxDowntimeMs, () => {
      // Sometimes the node starts isolated, with only its stale metadata.
      if (this.#chance(0.15)) this.#partitionNetwork([nodeId]);
      this.#startNode(nodeId);
    });
  }

  /**
   * Isolates a leader until another takes over, then isolates the new leader and reconnects the first. Each
   * has then written records that no other replica has.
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
