/**
 * Tests typical quorum events on the production network, which has no latency: a cold start, a killed or
 * stopped leader, and an isolated node that returns. Every time limit is a multiple of a Kafka timeout.
 */
import assert from 'node:assert/strict';
import { Log } from '../../src/cluster/broker/log/log.ts';
import { defaultLogConfig } from '../../src/cluster/broker/log/logConfig.ts';
import { FifoNetwork } from '../../src/cluster/broker/network.ts';
import { QuorumNode } from '../../src/cluster/broker/quorum/quorumNode.ts';
import { SnapshotStore } from '../../src/cluster/broker/quorum/snapshotStore.ts';
import { quorumTimeouts } from '../../src/cluster/broker/quorum/timeouts.ts';
import { Timers } from '../../src/cluster/broker/timers.ts';
import { seededRandom } from './seededRandom.ts';

const timeouts = quorumTimeouts(300, 600);
const { electionTimeoutMs, fetchTimeoutMs, fetchMaxWaitMs } = timeouts;
const seeds = Array.from({ length: 20 }, (_, seed) => seed);

class Quorum {
  readonly timers = new Timers(0);
  readonly nodes: readonly QuorumNode[];
  readonly logs: readonly Log[];
  /** Nodes that can neither send nor receive messages. */
  readonly isolated = new Set<number>();
  readonly #network = new FifoNetwork();

  constructor(size: number, seed: number) {
    const random = seededRandom(seed);
    const voters = Array.from({ length: size }, (_, id) => id);
    this.logs = voters.map(() => new Log({ configs: defaultLogConfig }));
    this.nodes = voters.map(
      (nodeId) =>
        new QuorumNode({
          nodeId,
          voters,
          log: this.logs[nodeId] as Log,
          snapshots: new SnapshotStore(),
          store: { load: () => undefined, save: () => {} },
          timers: this.timers,
          timeouts,
          random,
          now: () => this.timers.now,
          send: (to, request, reply) =>
            this.#deliver(nodeId, to, () =>
              this.nodes[to]?.handle(request, (response) => this.#deliver(to, nodeId, () => reply(response))),
            ),
          listener: {
            handleCommit: () => {},
            handleLoadSnapshot: () => {},
            handleLeaderChange: () => {},
          },
        }),
    );
    for (const node of this.nodes) node.start();
  }

  get leader(): QuorumNode | undefined {
    return this.nodes.find((node, id) => node.isLeader && !this.isolated.has(id));
  }

  /** Advances time until `done` returns true, and returns the elapsed milliseconds. Fails after `limitMs`. */
  until(limitMs: number, done: () => boolean): number {
    const start = this.timers.now;
    while (!done() && this.timers.now < start + limitMs) this.advance(1);
    assert.ok(done(), `not within ${limitMs} ms`);
    return this.timers.now - start;
  }

  advance(milliseconds: number): void {
    const end = this.timers.now + milliseconds;
    for (
      let next = this.timers.nextDeadline() ?? end;
      next <= end;
      next = this.timers.nextDeadline() ?? end + 1
    ) {
      this.timers.advanceTo(next);
      this.#network.advanceTo();
    }
    this.timers.advanceTo(end);
    this.#network.advanceTo();
  }

  elect(): QuorumNode {
    this.until(10 * electionTimeoutMs, () =>
      this.nodes.every((node) => node.leaderId >= 0 && node.highWatermark > 0),
    );
    return this.leader as QuorumNode;
  }

  append(text: string): { readonly outcome: boolean | undefined } {
    const result: { outcome: boolean | undefined } = { outcome: undefined };
    const { leader } = this;
    leader?.whenCommitted(leader.append([Buffer.from(text)]) ?? -1, (ok) => {
      result.outcome = ok;
    });
    return result;
  }

  #deliver(from: number, to: number, message: () => void): void {
    if (!this.isolated.has(from) && !this.isolated.has(to)) this.#network.deliver(from, to, message);
  }
}

describe('in-process quorum', () => {
  for (const size of [1, 2, 3, 4, 5, 9]) {
    it(`elects a leader among ${size} nodes within twice the election timeout after a cold start`, () => {
      for (const seed of seeds) {
        const quorum = new Quorum(size, seed);
        quorum.until(2 * electionTimeoutMs, () => quorum.leader !== undefined);
        quorum.advance(0);
        assert.equal(new Set(quorum.nodes.map((node) => node.leaderId)).size, 1, 'all nodes know the leader');
      }
    });
  }

  it('commits an append on all nodes within the same millisecond', () => {
    const quorum = new Quorum(3, 1);
    quorum.elect();
    const result = quorum.append('a');
    quorum.advance(0);
    assert.equal(result.outcome, true);
    assert.deepEqual(
      quorum.nodes.map((node) => node.highWatermark),
      [2, 2, 2],
    );
  });

  it('replaces a killed leader, usually within one fetch timeout', () => {
    const waits = seeds.map((seed) => {
      const quorum = new Quorum(3, seed);
      const killed = quorum.elect();
      quorum.advance(1000 + seed);
      killed.close();
      quorum.isolated.add(quorum.nodes.indexOf(killed));
      // A split vote costs one more election.
      const wait = quorum.until(
        fetchTimeoutMs + fetchMaxWaitMs + 2 * electionTimeoutMs,
        () => quorum.leader !== undefined,
      );
      const result = quorum.append('after');
      quorum.advance(0);
      assert.equal(result.outcome, true);
      return wait;
    });
    const fastWaits = waits.filter((wait) => wait <= fetchTimeoutMs + fetchMaxWaitMs);
    assert.ok(fastWaits.length >= 0.9 * waits.length, `${waits}`);
  });

  it('replaces a leader immediately when it shuts down', () => {
    const quorum = new Quorum(3, 1);
    const leaving = quorum.elect();
    leaving.shutdown();
    quorum.isolated.add(quorum.nodes.indexOf(leaving));
    quorum.until(5, () => quorum.leader !== undefined);
  });

  it('keeps its leader and epoch when an isolated follower returns (KIP-996)', () => {
    const quorum = new Quorum(3, 1);
    const leader = quorum.elect();
    const isolatedId = quorum.nodes.findIndex((node) => !node.isLeader);
    const { epoch } = leader;
    quorum.isolated.add(isolatedId);
    quorum.advance(20 * electionTimeoutMs);
    const meanwhile = quorum.append('meanwhile');
    quorum.advance(0);
    assert.equal(meanwhile.outcome, true);
    quorum.isolated.clear();
    quorum.advance(3 * fetchTimeoutMs);
    assert.equal(quorum.leader, leader);
    assert.deepEqual(
      quorum.nodes.map((node) => node.epoch),
      [epoch, epoch, epoch],
    );
    assert.equal(quorum.nodes[isolatedId]?.highWatermark, leader.highWatermark);
  });

  it('replaces an isolated leader and discards its unreplicated records', () => {
    const quorum = new Quorum(3, 1);
    const oldLeader = quorum.elect();
    const isolatedId = quorum.nodes.indexOf(oldLeader);
    quorum.advance(1000);
    quorum.isolated.add(isolatedId);
    const last = oldLeader.append([Buffer.from('lost')]) ?? -1;
    let outcome: boolean | undefined;
    oldLeader.whenCommitted(last, (ok) => {
      outcome = ok;
    });
    quorum.until(1.5 * fetchTimeoutMs, () => !oldLeader.isLeader);
    assert.equal(outcome, false, 'the leader detects that it has lost the majority');
    quorum.until(fetchTimeoutMs, () => quorum.leader !== undefined);
    const retained = quorum.append('kept');
    quorum.advance(0);
    assert.equal(retained.outcome, true);
    quorum.isolated.clear();
    quorum.advance(3 * fetchTimeoutMs);
    const bytes = quorum.logs.map((log) =>
      Buffer.concat([...log.read(0, 1e6, log.logEndOffset, true).records]),
    );
    assert.ok(bytes.every((logBytes) => logBytes.equals(bytes[0] as Buffer)));
    assert.ok(bytes[0]?.includes('kept') && !bytes[0].includes('lost'));
  });
});
