/**
 * Runs a quorum without brokers in simulated time. Nodes have persistent disks, a client appends records, and
 * the network loses, delays, reorders, duplicates and partitions messages. The same seed always produces the
 * same history.
 */
import { Log } from '../../src/cluster/broker/log/log.ts';
import { defaultLogConfig } from '../../src/cluster/broker/log/logConfig.ts';
import type { QuorumApi, QuorumRequest, QuorumResponse } from '../../src/cluster/broker/quorum/messages.ts';
import { type CommittedBatch, QuorumNode } from '../../src/cluster/broker/quorum/quorumNode.ts';
import type { ElectionState } from '../../src/cluster/broker/quorum/quorumState.ts';
import { decodeSnapshot } from '../../src/cluster/broker/quorum/snapshot.ts';
import { SnapshotStore } from '../../src/cluster/broker/quorum/snapshotStore.ts';
import { type QuorumTimeouts, quorumTimeouts } from '../../src/cluster/broker/quorum/timeouts.ts';
import { Timers } from '../../src/cluster/broker/timers.ts';
import { type Incarnation, QuorumChecker } from './quorumChecker.ts';
import { roundTripRequest, roundTripResponse } from './quorumWire.ts';
import { seededRandom } from './seededRandom.ts';

export interface QuorumSimulationOptions {
  readonly seed: number;
  /** The simulated milliseconds with faults. The recovery time is additional. */
  readonly duration: number;
}

export interface QuorumSimulationResult {
  readonly nodes: number;
  readonly committedBatches: number;
  readonly acknowledgedRecords: number;
  readonly epochsWithLeader: number;
  /** How often a follower fetched a snapshot instead of the log. */
  readonly snapshotsFetched: number;
  /** How often a node started from a snapshot. */
  readonly startsFromSnapshot: number;
  /** The whole history, one event per line. */
  readonly trace: readonly string[];
}

/** A node and the state that survives its crashes. */
interface Machine {
  readonly id: number;
  readonly log: Log;
  readonly snapshots: SnapshotStore;
  saved: ElectionState | undefined;
  /** Undefined while the node is down. */
  node: QuorumNode | undefined;
  incarnation: Incarnation;
  /** The last epoch in which the node was seen as leader. */
  lastLedEpoch: number;
}

/** The timeouts and fault rates of a history. The seed selects the profile. */
interface QuorumFaultProfile {
  readonly timeouts: QuorumTimeouts;
  /** The maximum time between two faults. */
  readonly faultIntervalMs: number;
  /** The probability of a fault on a new leader right after its election, when it is most dangerous. */
  readonly electionFaultRate: number;
  /**
   * A value below the batch size gives one batch per fetch, so that followers stop at every offset. It also
   * splits snapshots into many chunks.
   */
  readonly fetchMaxBytes: number;
}

const faultProfiles: readonly QuorumFaultProfile[] = [
  {
    timeouts: quorumTimeouts(300, 600),
    faultIntervalMs: 1200,
    electionFaultRate: 0.3,
    fetchMaxBytes: 1024 * 1024,
  },
  {
    timeouts: quorumTimeouts(100, 200),
    faultIntervalMs: 300,
    electionFaultRate: 0.7,
    fetchMaxBytes: 50,
  },
  { timeouts: quorumTimeouts(40, 80), faultIntervalMs: 100, electionFaultRate: 0.8, fetchMaxBytes: 200 },
];
/** The probability that a node writes a snapshot after a commit. */
const snapshotRate = 0.1;
/** Low enough that a follower needs a snapshot after it was down for a while. */
const retention = { bytes: 500, ms: -1 };
const segmentBytes = 150;
/**
 * After the last fault, the quorum has this many fetch timeouts to elect a leader, and as many again to
 * commit.
 */
const recoveryFetchTimeouts = 16;

/**
 * Runs one history.
 * @throws SafetyViolation, InvariantError, or an Error if the quorum does not recover.
 */
export function simulateQuorum(options: QuorumSimulationOptions): QuorumSimulationResult {
  return new QuorumSimulator(options).run();
}

class QuorumSimulator {
  readonly #options: QuorumSimulationOptions;
  readonly #trace: string[] = [];
  readonly #random: () => number;
  readonly #profile: QuorumFaultProfile;
  readonly #timers = new Timers(0);
  readonly #checker = new QuorumChecker();
  readonly #machines: readonly Machine[];
  /** Some histories encode and decode every message. */
  readonly #serializesMessages: boolean;
  /** Links that drop all messages, as `from>to`. */
  readonly #cutLinks = new Set<string>();
  #lossRate = 0;
  #maxDelayMs = 5;
  #faultsEnded = false;
  #nextValue = 0;
  #snapshotsFetched = 0;
  #startsFromSnapshot = 0;

  constructor(options: QuorumSimulationOptions) {
    this.#options = options;
    this.#random = seededRandom(options.seed);
    this.#serializesMessages = options.seed % 10 === 0;
    this.#profile = faultProfiles[Math.floor(options.seed / 2) % faultProfiles.length] as QuorumFaultProfile;
    const count = options.seed % 2 === 0 ? 5 : 3;
    this.#machines = Array.from({ length: count }, (_, id) => ({
      id,
      log: new Log({ configs: { ...defaultLogConfig, segmentBytes } }),
      snapshots: new SnapshotStore(),
      saved: undefined,
      node: undefined,
      incarnation: this.#checker.onStart(id),
      lastLedEpoch: -1,
    }));
  }

  run(): QuorumSimulationResult {
    for (const machine of this.#machines) this.#start(machine);
    this.#every(60, () => this.#appendRecords());
    this.#every(this.#profile.faultIntervalMs, () => this.#injectRandomFault());
    this.#runFor(this.#options.duration);
    this.#recover();
    return {
      nodes: this.#machines.length,
      committedBatches: this.#checker.committedBatches,
      acknowledgedRecords: this.#checker.acknowledgedRecords,
      epochsWithLeader: this.#checker.epochsWithLeader,
      snapshotsFetched: this.#snapshotsFetched,
      startsFromSnapshot: this.#startsFromSnapshot,
      trace: this.#trace,
    };
  }

  /**
   * Stops the faults. First a bare majority must elect a leader and commit. Then all nodes restart and must
   * deliver everything.
   */
  #recover(): void {
    this.#faultsEnded = true;
    this.#heal();
    const tolerated = Math.floor((this.#machines.length - 1) / 2);
    const down = this.#machines.filter(({ node }) => node === undefined);
    for (const machine of down.slice(tolerated)) this.#start(machine);
    const leader = this.#leader();
    if (down.length < tolerated && leader !== undefined) this.#crash(leader);
    this.#expectCommit('a majority');
    for (const machine of this.#machines) if (machine.node === undefined) this.#start(machine);
    const last = this.#expectCommit('everyone');
    this.#runFor(this.#recoveryTimeoutMs, () =>
      this.#machines.every(({ node }) => (node?.highWatermark ?? -1) > last),
    );
    this.#checker.checkFinalState(this.#machines.map(({ incarnation }) => incarnation));
    this.#compareBytes(last + 1);
  }

  /** Requires a stable leader to commit one record, and returns its offset. */
  #expectCommit(participants: string): number {
    // A new leader must commit its log even if no client appends.
    const settled = (): boolean => {
      const node = this.#leader()?.node;
      return node !== undefined && node.describe().highWatermark === node.logEndOffset;
    };
    // Wait first, because an election in progress can still replace the leader.
    this.#runFor(this.#recoveryTimeoutMs);
    const node = this.#leader()?.node;
    if (node === undefined || !settled())
      throw new Error(`${participants} did not elect a leader when the faults stopped`);
    const last = node.append([Buffer.from(`last of ${participants}`)]) ?? -1;
    let committed = false;
    node.whenCommitted(last, (ok) => {
      committed = ok;
    });
    this.#runFor(this.#recoveryTimeoutMs, () => committed);
    if (!committed) throw new Error(`${participants} did not commit when the faults stopped`);
    return last;
  }

  get #recoveryTimeoutMs(): number {
    return recoveryFetchTimeouts * this.#profile.timeouts.fetchTimeoutMs;
  }

  #start(machine: Machine): void {
    const { id, log, snapshots } = machine;
    let running = false;
    const incarnation = this.#checker.onStart(id);
    machine.incarnation = incarnation;
    machine.node = new QuorumNode({
      nodeId: id,
      voters: this.#machines.map((voter) => voter.id),
      log,
      snapshots,
      retention,
      store: {
        load: () => machine.saved,
        save: (state) => {
          this.#checker.onStateSaved(id, state);
          machine.saved = state;
          if (this.#chance(0.1)) this.#runOnNodeLater(id, () => this.#bounce(machine));
        },
      },
      timers: this.#timers,
      timeouts: this.#profile.timeouts,
      fetchMaxBytes: this.#profile.fetchMaxBytes,
      random: this.#random,
      now: () => this.#timers.now,
      send: (to, request, reply) => this.#send(id, to, request, reply),
      listener: {
        handleCommit: (batches) => {
          this.#checkDelivered(incarnation, batches);
          if (this.#chance(snapshotRate)) this.#writeSnapshot(machine, batches.at(-1));
        },
        handleLoadSnapshot: (snapshot) => {
          this.#note(`${id} loads the snapshot ${snapshot.offset}@${snapshot.epoch}`);
          this.#checker.onSnapshotLoaded(incarnation, snapshot, String(decodeSnapshot(snapshot).records[0]));
          if (running) this.#snapshotsFetched += 1;
          else this.#startsFromSnapshot += 1;
        },
        handleLeaderChange: (leaderId, epoch) => {
          if (leaderId === id) this.#checker.onLeadershipStarted(incarnation, epoch);
          this.#note(`${id} learns that ${leaderId} leads epoch ${epoch}`);
        },
      },
    });
    this.#note(`start ${id}`);
    machine.node.start();
    running = true;
  }

  #writeSnapshot({ incarnation, node }: Machine, last: CommittedBatch | undefined): void {
    if (node === undefined || last === undefined) return;
    const id = {
      offset: last.baseOffset + last.records.length,
      epoch: last.epoch,
    };
    this.#note(`${incarnation.nodeId} writes the snapshot ${id.offset}@${id.epoch}`);
    const records = [Buffer.from(this.#checker.snapshotState(incarnation))];
    node.createSnapshot(id, {
      lastContainedLogTimestamp: last.timestamp,
      records,
    });
  }

  #checkDelivered(incarnation: Incarnation, batches: readonly CommittedBatch[]): void {
    for (const batch of batches) {
      const { baseOffset, epoch } = batch;
      const holders = this.#machines.filter(
        ({ log }) =>
          log.logEndOffset > baseOffset &&
          (log.logStartOffset > baseOffset || log.epochs.epochForOffset(baseOffset) === epoch),
      );
      this.#checker.onBatchDelivered(incarnation, batch, holders.length, this.#machines.length);
      this.#note(`${incarnation.nodeId} delivers ${baseOffset}@${epoch}`);
    }
  }

  #send<Api extends QuorumApi>(
    from: number,
    to: number,
    request: QuorumRequest<Api>,
    reply: (response: QuorumResponse<Api> | undefined) => void,
  ): void {
    const sent = this.#serializesMessages ? roundTripRequest(request) : request;
    // The sender notices a broken connection, but not a lost packet.
    const lost = (): void => {
      if (this.#chance(0.5)) this.#runOnNodeLater(from, () => reply(undefined));
    };
    const arrives = (): void => {
      this.#machines[to]?.node?.handle(sent, (response) => {
        const decoded = this.#serializesMessages ? roundTripResponse(request.api, response) : response;
        this.#deliver(to, from, () => reply(decoded), lost);
      });
    };
    this.#deliver(from, to, arrives, lost);
    if (this.#chance(0.02)) this.#deliver(from, to, arrives, () => {});
  }

  #deliver(from: number, to: number, message: () => void, lost: () => void): void {
    if (this.#cutLinks.has(`${from}>${to}`) || this.#chance(this.#lossRate)) lost();
    else this.#runOnNodeLater(to, message);
  }

  /** Runs a callback after a network delay, then checks the node. */
  #runOnNodeLater(id: number, run: () => void): void {
    const delay =
      !this.#faultsEnded && this.#chance(0.01)
        ? this.#randomInt(1000)
        : this.#randomInt(this.#maxDelayMs + 1);
    this.#timers.schedule(this.#timers.now + delay, () => {
      run();
      this.#checkNode(id);
    });
  }

  /** Checks a node's observable state, and may schedule a fault if it has just become leader. */
  #checkNode(id: number): void {
    const machine = this.#machines[id];
    const node = machine?.node;
    if (machine === undefined || node === undefined) return;
    this.#checker.onHighWatermark(machine.incarnation, node.highWatermark, node.logEndOffset);
    if (!node.isLeader) return;
    this.#checker.onLeader(id, node.epoch);
    if (machine.lastLedEpoch === node.epoch) return;
    machine.lastLedEpoch = node.epoch;
    this.#note(`${id} leads epoch ${node.epoch}`);
    if (this.#faultsEnded || !this.#chance(this.#profile.electionFaultRate)) return;
    this.#timers.schedule(this.#timers.now + this.#randomInt(30), () => this.#crashOrIsolate(machine));
  }

  #appendRecords(): void {
    for (const { id, node } of this.#machines) {
      const values = Array.from({ length: 1 + this.#randomInt(3) }, () => `r${this.#nextValue++}`);
      const last = node?.append(values.map((value) => Buffer.from(value)));
      if (node === undefined || last === undefined) continue;
      this.#note(`${id} appends ${values} up to ${last} in epoch ${node.epoch}`);
      node.whenCommitted(last, (ok) => {
        this.#note(`${id} ${ok ? 'acknowledges' : 'gives up'} ${last}`);
        if (ok) this.#checker.onAcknowledged(last, values);
      });
      this.#checkNode(id);
    }
  }

  #injectRandomFault(): void {
    const kind = this.#random();
    if (kind < 0.25) this.#crash(this.#randomMachine());
    else if (kind < 0.35) this.#crash(this.#leader() ?? this.#randomMachine());
    else if (kind < 0.4) this.#shutDown(this.#leader() ?? this.#randomMachine());
    else if (kind < 0.55) this.#partitionNetwork(this.#machines.filter(() => this.#chance(0.5)));
    else if (kind < 0.65) this.#cutOneWay();
    else if (kind < 0.75) this.#degradeNetwork();
    else this.#heal();
  }

  #crashOrIsolate(machine: Machine): void {
    if (this.#faultsEnded) return;
    if (this.#chance(0.5)) this.#crash(machine);
    else this.#partitionNetwork([machine]);
  }

  /**
   * Restarts a node immediately after it voted or was elected, to expose election state that it did not
   * persist.
   */
  #bounce(machine: Machine): void {
    if (this.#faultsEnded || machine.node === undefined) return;
    this.#note(`bounce ${machine.id}`);
    machine.node.close();
    this.#start(machine);
  }

  #crash(machine: Machine): void {
    this.#note(`crash ${machine.id}`);
    machine.node?.close();
    this.#restartLater(machine);
  }

  #shutDown(machine: Machine): void {
    this.#note(`shut down ${machine.id}`);
    machine.node?.shutdown();
    this.#restartLater(machine);
  }

  /** Schedules a restart, often so soon that messages to the previous incarnation are still in flight. */
  #restartLater(machine: Machine): void {
    machine.node = undefined;
    const pause = this.#chance(0.5)
      ? this.#randomInt(20)
      : this.#randomInt(3 * this.#profile.faultIntervalMs);
    this.#timers.schedule(this.#timers.now + pause, () => {
      if (!this.#faultsEnded && machine.node === undefined) this.#start(machine);
    });
  }

  #partitionNetwork(side: readonly Machine[]): void {
    this.#note(`partition [${side.map(({ id }) => id)}] from the rest`);
    for (const from of this.#machines) {
      for (const to of this.#machines) {
        if (side.includes(from) !== side.includes(to)) this.#cutLinks.add(`${from.id}>${to.id}`);
      }
    }
  }

  #cutOneWay(): void {
    const link = `${this.#randomMachine().id}>${this.#randomMachine().id}`;
    this.#note(`cut ${link}`);
    this.#cutLinks.add(link);
  }

  #degradeNetwork(): void {
    this.#lossRate = this.#random() * 0.4;
    this.#maxDelayMs = this.#randomInt(200);
    this.#note(`loss ${this.#lossRate.toFixed(2)}, delay up to ${this.#maxDelayMs} ms`);
  }

  #heal(): void {
    this.#note('heal');
    this.#cutLinks.clear();
    this.#lossRate = 0;
    this.#maxDelayMs = 5;
  }

  #compareBytes(end: number): void {
    const start = Math.max(...this.#machines.map(({ log }) => log.logStartOffset));
    const all = this.#machines.map(({ log }) =>
      Buffer.concat([...log.read(start, 2 ** 30, end, true).records]),
    );
    for (const [id, bytes] of all.entries()) this.#checker.checkSameBytes(id, bytes, all[0] ?? bytes);
  }

  #every(maxIntervalMs: number, run: () => void): void {
    this.#timers.schedule(this.#timers.now + 5 + this.#randomInt(maxIntervalMs), () => {
      if (this.#faultsEnded) return;
      run();
      this.#every(maxIntervalMs, run);
    });
  }

  #runFor(duration: number, done: () => boolean = () => false): void {
    const end = this.#timers.now + duration;
    while (!done()) {
      const next = this.#timers.nextDeadline();
      if (next === undefined || next > end) {
        this.#timers.advanceTo(end);
        return;
      }
      this.#timers.advanceTo(next);
      for (const { id } of this.#machines) this.#checkNode(id);
    }
  }

  #note(event: string): void {
    this.#trace.push(`${this.#timers.now} ${event}`);
  }

  #leader(): Machine | undefined {
    return this.#machines.find(({ node }) => node?.isLeader === true);
  }

  #randomMachine(): Machine {
    return this.#machines[this.#randomInt(this.#machines.length)] as Machine;
  }

  #randomInt(limit: number): number {
    return Math.floor(this.#random() * limit);
  }

  #chance(probability: number): boolean {
    return this.#random() < probability;
  }
}
