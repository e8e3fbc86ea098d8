/** Tests when and in which order the listener and callbacks are notified of commits. */
import assert from 'node:assert/strict';
import { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { QuorumNode } from '../../../../../src/cluster/broker/quorum/quorumNode.ts';
import { SnapshotStore } from '../../../../../src/cluster/broker/quorum/snapshotStore.ts';
import { Timers } from '../../../../../src/cluster/broker/timers.ts';
import { QuorumHarness } from './quorumHarness.ts';

const values = (...texts: string[]): Buffer[] => texts.map((text) => Buffer.from(text));

describe('commit notifications', () => {
  it('delivers each batch to the listener before it acknowledges the batch', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    const { events, node } = harness;
    events.length = 0;
    for (const batch of [values('a', 'b'), values('c')]) {
      const last = node.append(batch) ?? -1;
      node.whenCommitted(last, (ok) => events.push(`${last} ${ok}`));
    }
    harness.fetch({ from: 2, epoch: 1, log: { offset: 3, epoch: 1 } });
    assert.deepEqual(events, ['1@1 a,b', '2 true', 'leader 1 epoch 1']);
    harness.fetch({ from: 3, epoch: 1, log: { offset: 4, epoch: 1 } });
    assert.deepEqual(events.slice(3), ['3@1 c', '3 true']);
  });

  it('acknowledges an already committed offset immediately, even after leadership is lost', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    const last = harness.node.append(values('a')) ?? -1;
    harness.fetch({ from: 2, epoch: 1, log: { offset: 2, epoch: 1 } });
    harness.becomeFollower(3, 2);
    const results: boolean[] = [];
    harness.node.whenCommitted(last, (ok) => results.push(ok));
    harness.node.whenCommitted(last + 1, (ok) => results.push(ok));
    assert.deepEqual(results, [true, false]);
  });

  it('fails a pending commit when leadership is lost, even if the record survives', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    const results: boolean[] = [];
    harness.node.whenCommitted(harness.node.append(values('a')) ?? -1, (ok) => results.push(ok));
    harness.becomeFollower(2, 2);
    assert.deepEqual(results, [false]);
    harness.respondToFetch({ leaderId: 2, epoch: 2 }, { highWatermark: 2 });
    assert.deepEqual(results, [false]);
    assert.deepEqual(harness.events.slice(-2), ['leader 2 epoch 2', '1@1 a']);
  });

  it('rejects an append on a follower', () => {
    const harness = new QuorumHarness().start().becomeFollower(2, 1);
    assert.equal(harness.node.append(values('a')), undefined);
  });

  it('allows the listener to append during a notification', () => {
    const events: string[] = [];
    const node: QuorumNode = new QuorumNode({
      nodeId: 1,
      voters: [1],
      log: new Log({ configs: defaultLogConfig }),
      snapshots: new SnapshotStore(),
      store: { load: () => undefined, save: () => {} },
      timers: new Timers(0),
      random: () => 0,
      now: () => 0,
      send: () => assert.fail('a single voter sends no requests'),
      listener: {
        handleLoadSnapshot: () => assert.fail('there is no snapshot'),
        handleLeaderChange: (leaderId) => {
          events.push(`leader ${leaderId}`);
          node.append(values('first'));
        },
        handleCommit: (batches) => {
          const texts = batches.map(({ records }) => records.map((record) => Buffer.from(record).toString()));
          events.push(`commit ${texts}`);
          if (node.logEndOffset < 4) node.append(values('next'));
        },
      },
    });
    node.start();
    assert.deepEqual(events, ['leader 1', 'commit first', 'commit next', 'commit next']);
    assert.equal(node.highWatermark, 4);
  });

  it('sends no notifications after the node is closed', () => {
    const harness = new QuorumHarness().start().becomeLeader();
    harness.node.whenCommitted(harness.node.append(values('a')) ?? -1, () => assert.fail('called back'));
    const { length } = harness.events;
    harness.node.close();
    harness.fetch({ from: 2, epoch: 1, log: { offset: 2, epoch: 1 } });
    harness.advance(10_000);
    assert.equal(harness.events.length, length);
  });

  it('replays the whole log after a restart, even if it takes several reads', () => {
    const log = new Log({ configs: defaultLogConfig });
    const createNode = (handleCommit: (count: number) => void): QuorumNode =>
      new QuorumNode({
        nodeId: 1,
        voters: [1],
        log,
        snapshots: new SnapshotStore(),
        store: { load: () => undefined, save: () => {} },
        timers: new Timers(0),
        random: () => 0,
        now: () => 0,
        send: () => {},
        listener: {
          handleLoadSnapshot: () => assert.fail('there is no snapshot'),
          handleLeaderChange: () => {},
          handleCommit: (batches) =>
            handleCommit(batches.reduce((sum, { records }) => sum + records.length, 0)),
        },
      });
    const writer = createNode(() => {});
    writer.start();
    for (let batch = 0; batch < 30; batch++) writer.append([Buffer.alloc(100_000), Buffer.alloc(10)]);
    writer.close();
    let replayed = 0;
    createNode((count) => {
      replayed += count;
    }).start();
    assert.equal(replayed, 60);
  });
});
