/** Tests the requests of the scheduler's rounds, and the offsets and metadata that they produce. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { getNetworkUsage, type NetworkUsage } from '../../../../../../src/client/connection/networkUsage.ts';
import { localError } from '../../../../../../src/client/errors.ts';
import type { Demand } from '../../../../../../src/services/clusters/live/demand.ts';
import type { LiveCluster } from '../../../../../../src/services/clusters/live/liveCluster.ts';
import { useFakeClock } from '../../../../fakeClock.ts';
import { advanceSeconds, LiveHarness } from '../liveHarness.ts';
import { SharedClusterFake } from './sharedClusterFake.ts';

describe('the rounds on a shared cluster', () => {
  useFakeClock();
  let fake: SharedClusterFake;
  let harness: LiveHarness;
  let live: LiveCluster;

  beforeEach(() => {
    // The list of 300 topics is due after 54 s.
    fake = new SharedClusterFake(300, 1);
    harness = new LiveHarness(fake);
    ({ live } = harness);
  });
  afterEach(() => live.dispose());

  async function start(demand?: Demand): Promise<void> {
    await harness.show(demand);
    fake.calls = [];
  }

  /** Returns one line for each second that has requests. */
  async function recordSeconds(seconds: number): Promise<readonly string[]> {
    const lines: string[] = [];
    for (let second = 0; second <= seconds; second++) {
      if (second > 0) await advanceSeconds(1);
      if (fake.calls.length > 0) lines.push(`${second} s: ${fake.calls.splice(0).join(', ')}`);
    }
    return lines;
  }

  function getRange(name: string): string | undefined {
    const offsets = live.snapshot?.offsets.find(({ topic }) => topic === name);
    return offsets && `${offsets.low}..${offsets.high}`;
  }

  it('reads offsets every 8 s, leaders every 32 s, and transactions every 64 s', async () => {
    await harness.show({ topics: ['t5'] });
    assert.deepEqual(await recordSeconds(64), [
      '0 s: topic list, transactions, all groups, g0, t5, t0',
      '8 s: all groups, g0, t5, t0',
      '16 s: all groups, g0, t5, t0',
      '24 s: all groups, g0, t5, t0',
      '32 s: leaders, all groups, g0, t5, t0',
      '40 s: all groups, g0, t5, t0',
      '48 s: all groups, g0, t5, t0',
      '56 s: all groups, g0, t5, t0',
      '64 s: topic list, transactions, all groups, g0, t5, t0',
    ]);
    assert.equal(live.snapshot?.topicsAt, Date.now());
  });

  it('runs a full round every 5 s on a single broker', async () => {
    fake.brokers.length = 1;
    await start();
    assert.deepEqual(await recordSeconds(10), [
      '5 s: leaders, all groups, g0, t0',
      '10 s: leaders, transactions, all groups, g0, t0',
    ]);
  });

  it('reads everything once on Refresh', async () => {
    await start();
    await live.refresh();
    assert.deepEqual(await recordSeconds(8), [
      '0 s: topic list, transactions, all groups, g0, t0',
      '8 s: all groups, g0, t0',
    ]);
  });

  it('runs a round whose timer fires slightly early', async () => {
    await start();
    mock.timers.tick(7_990);
    await live.updateDemand();
    assert.equal(fake.count(/^g0$/), 1);
  });

  it('reads a demand that depends on the results in the same poll', async () => {
    live.watch((_, groups) => ({ topics: groups.filter(({ failure }) => !failure).map(() => 't5') }));
    await advanceSeconds(0);
    assert.equal(getRange('t5'), '0..10');
  });

  describe('offsets', () => {
    it('discards the offsets of a deleted topic, and retains those of a hidden one', async () => {
      const topics = ['t5', 't299'];
      await start({ topics });
      topics.shift();
      fake.topics.pop();
      await live.refresh();
      assert.deepEqual([getRange('t5'), getRange('t299')], ['0..10', undefined]);
    });

    it('reads the start offsets only in a full round', async () => {
      await start();
      Object.assign(fake, { start: 20, end: 20 });
      await advanceSeconds(24);
      assert.equal(getRange('t0'), '0..20');
      await advanceSeconds(8);
      assert.equal(getRange('t0'), '20..20');
    });

    it('reads the old start offsets of a topic that was hidden during the full round', async () => {
      const topics = ['t5'];
      await start({ topics });
      await advanceSeconds(24);
      topics.pop();
      await advanceSeconds(8);
      topics.push('t5');
      fake.start = 2;
      await advanceSeconds(8);
      assert.equal(getRange('t5'), '2..10');
    });

    it('does not combine the start of a deleted topic with the end of the new one', async () => {
      fake.start = 8;
      await start();
      Object.assign(fake, { start: 0, end: 5, topicGeneration: 1 });
      await advanceSeconds(8);
      assert.equal(getRange('t0'), '0..5');
    });

    it('shows unknown offsets if a leader does not respond, and sends no second request', async () => {
      await start();
      const listOffsets = mock.method(fake.service.polling, 'listOffsets', () =>
        Promise.reject(new Error('down')),
      );
      await advanceSeconds(8);
      assert.deepEqual(
        [getRange('t0'), live.failure, listOffsets.mock.callCount()],
        [undefined, undefined, 1],
      );
    });

    it('reads a subscribed topic that has no commit, and counts messages without reading them', async () => {
      Object.assign(fake, { hasMembers: true, subscribedTopics: ['t5'] });
      fake.states.set('g0', 'Stable');
      await harness.show();
      const counted = live.snapshot?.messageCounts?.find(({ topic }) => topic === 't5');
      assert.deepEqual([counted?.count, fake.count(/^read$/)], [10, 0]);
    });

    it('reads an opened topic in every round, also next to a long list', async () => {
      await start({ topics: fake.topics, openedTopics: ['t299'] });
      await advanceSeconds(24);
      assert.deepEqual([fake.count(/^t299$/), fake.count(/^t298$/)], [3, 0]);
    });

    it('reads a short list in every round, also next to a long list', async () => {
      await start({ topics: fake.topics });
      await start({ topics: ['t299'] });
      await advanceSeconds(24);
      assert.equal(fake.count(/^t299$/), 3);
    });

    it('reads the new rows of a long list without waiting for a round', async () => {
      await start();
      await start({ topics: fake.topics.slice(0, 150) });
      assert.equal(getRange('t149'), '0..10');
    });

    for (const [demand, readsMessages] of [
      [{ topics: ['t0'], groups: ['g0'] }, false],
      [{ openedTopics: ['t0'] }, true],
      [{ openedGroups: ['g0'] }, true],
    ] as const) {
      it(`reads ${readsMessages ? 'the' : 'no'} waiting messages for ${Object.keys(demand).join(' and ')}`, async () => {
        await harness.show(demand);
        await advanceSeconds(130);
        assert.equal(fake.count(/^read$/) > 0, readsMessages);
      });
    }
  });

  describe('metadata', () => {
    it("looks up a group's deleted topic once per topic list", async () => {
      fake.topics.shift();
      await harness.show();
      await advanceSeconds(24);
      assert.equal(fake.count(/^leaders$/), 1);
      await live.refresh();
      assert.equal(fake.count(/^leaders$/), 2);
    });

    it('shows the lag on a topic that is newer than the topic list', async () => {
      await start();
      fake.topics.push('t900');
      fake.states.set('g900', 'Empty');
      await advanceSeconds(8);
      assert.equal(live.snapshot?.groups[1]?.partitions[0]?.lag, 6);
    });

    it('follows the visible topics, 100 under-replicated ones and 100 unlisted ones', async () => {
      const unlisted = fake.topics.map((name) => `new-${name}`);
      const moves = [{ topic: 't0', partition: 0, to: [2], from: [1] }];
      fake.laggingReplicas = [2];
      mock.method(fake.service.admin, 'listReassignments', async () => moves);
      await start({ topics: ['t299', ...unlisted] });
      const metadata = mock.method(fake.service, 'metadata');
      await advanceSeconds(32);
      assert.deepEqual(metadata.mock.calls[0]?.arguments, [
        ['t299', ...fake.topics.slice(0, 100), ...unlisted.slice(0, 100)],
      ]);
      assert.deepEqual(live.snapshot?.reassignments, moves);
    });

    it('reloads all topics when a broker leaves', async () => {
      await start();
      fake.brokers = fake.brokers.slice(0, 2);
      await advanceSeconds(32);
      assert.deepEqual([fake.count(/^topic list$/), live.cluster?.brokers.length], [1, 2]);
    });

    it('marks a broker as reachable in the round in which it responds', async () => {
      const { brokers } = fake;
      fake.brokers = brokers.map((broker) => ({ ...broker, unreachable: broker.id === 2 }));
      fake.service.polling.listGroups = async () => {
        fake.brokers = brokers;
        return [];
      };
      await start();
      assert.deepEqual(live.cluster?.brokers, brokers);
    });
  });

  describe('a group that a transaction blocks', () => {
    beforeEach(() => {
      Object.assign(fake, { hasMembers: true, end: 100, lastStable: fake.committed });
      fake.states.set('g0', 'Stable');
      fake.states.set('g1', 'Empty');
    });

    it('shows the transaction before the next regular list', async () => {
      await start();
      const open = [
        {
          transactionalId: 'tx',
          state: 'open',
          startedAt: Date.now(),
          topics: [{ topic: 't0', partitions: [0, 1, 2] }],
        },
      ] as const;
      fake.service.admin.describeOpenTransactions = async () => open;
      await advanceSeconds(40);
      assert.deepEqual(live.snapshot?.transactions?.open, open);
      assert.match(JSON.stringify(live.snapshot?.groups[0]?.progress?.fact), /"tx"/);
    });

    it('causes no extra request if the cluster does not list transactions', async () => {
      const list = mock.method(fake.service.admin, 'describeOpenTransactions', () =>
        Promise.reject(localError('UNSUPPORTED', 'too old')),
      );
      await start();
      await advanceSeconds(40);
      assert.deepEqual(
        [live.snapshot?.groups[0]?.progress?.status, list.mock.callCount()],
        ['waiting-for-transaction', 1],
      );
    });
  });

  describe('the budget', () => {
    const cases: readonly (readonly [string, Partial<NetworkUsage>, number])[] = [
      ['counts requests', { requests: 1_000 }, 0],
      ['counts sent bytes', { sentBytes: 9_000_000 }, 0],
      ['does not count fetch requests', { requests: 1_000, messageRequests: 1_000 }, 3],
      ['does not count fetched messages', { receivedBytes: 9_000_000, messageBytes: 9_000_000 }, 3],
    ];
    for (const [title, usage, roundCount] of cases) {
      it(title, async () => {
        fake.service.admin.describeOpenTransactions = async () => {
          Object.assign(getNetworkUsage(fake.service.profile), usage);
          return [];
        };
        await start();
        await advanceSeconds(24);
        assert.equal(fake.count(/^g0$/), roundCount);
      });
    }

    it('does not count traffic outside the polls', async () => {
      getNetworkUsage(fake.service.profile).requests = 1_000;
      await start();
      await advanceSeconds(24);
      assert.equal(fake.count(/^g0$/), 3);
    });
  });
});
