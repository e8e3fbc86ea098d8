/** Tests the liveness, evictions and pauses of a member that has connected at second 100. */
import assert from 'node:assert/strict';
import type { ClientFamily } from '../../../../../src/cluster/diagnosis/clientFamily.ts';
import type { HoldMode, MemberRemoved, ObservedClient } from '../../../../../src/cluster/diagnosis/events.ts';
import { MemberIndex } from '../../../../../src/cluster/diagnosis/progress/memberIndex.ts';
import { fakeClient } from '../fakeCluster.ts';

const groupId = 'billing';
/** An ID of the consumer protocol, to which a removal adds the client ID. */
const memberId = 'uuid';

describe('MemberIndex', () => {
  let index: MemberIndex;
  let client: ObservedClient;
  beforeEach(() => connect('librdkafka'));

  function connect(family: ClientFamily): void {
    index = new MemberIndex();
    client = fakeClient('app', family);
    heartbeat(100_000);
  }

  function heartbeat(at: number, id = memberId): void {
    index.observe({ type: 'memberActive', client, groupId, memberId: id, at });
  }

  function remove(at: number, cause: MemberRemoved['cause'], clientReason?: string): void {
    index.observe({ type: 'memberRemoved', groupId, memberId: `app-${memberId}`, cause, clientReason, at });
  }

  function hold(at: number, mode: HoldMode): void {
    index.observe({ type: 'holdChanged', mode, at });
  }

  it('claims nothing about an unknown member', () => {
    const unknown = { groupId, memberId: 'other', at: 0 };
    index.observe({ type: 'leaveSent', client, ...unknown });
    index.observe({ type: 'memberRemoved', cause: 'left', ...unknown });
    for (const query of [
      'hasLeft',
      'hadLeft',
      'isRunning',
      'isSilent',
      'hadStopped',
      'wasConnected',
    ] as const)
      assert.equal(index[query]('other', 200_000), false, query);
    assert.equal(index.resolveDeparture('other', 200_000), undefined);
    assert.equal(index.findMemberId(client, 'audit'), undefined);
  });

  it('does not call a member unseen after it has reached its limit', () => {
    assert.equal(index.isUnseen('other'), true);
    for (let count = 0; count < 2_500; count++) heartbeat(100_000, `id-${count}`);
    assert.equal(index.isUnseen(memberId), false);
  });

  it('follows a member that leaves and returns with the same ID', () => {
    assert.equal(index.resolveDeparture(memberId, 100_000), undefined);
    remove(100_000, 'left');
    assert.deepEqual(
      [100_000, 100_001].map((at) => index.hadLeft(memberId, at)),
      [false, true],
    );
    assert.equal(index.isRunning(memberId, 100_000), false);
    heartbeat(101_000);
    assert.equal(index.findLeave(memberId), undefined);
    assert.deepEqual(
      [108_000, 108_001].map((at) => index.isRunning(memberId, at)),
      [true, false],
    );
    remove(150_000, 'sessionTimeout');
    assert.deepEqual(index.resolveDeparture(memberId, 160_000), {
      cause: 'session-timeout',
      at: 101_000,
      endedAt: 150_000,
    });
    assert.equal(index.findLeave(memberId), undefined);
  });

  it('gives a disconnected member time to reconnect, unless it is no longer in the group', () => {
    index.observe({ type: 'disconnected', client, at: 101_000 });
    assert.deepEqual(
      [102_000, 108_000].map((at) => index.findStopTime(memberId, at)),
      [undefined, 100_000],
    );
    assert.equal(index.resolveDeparture(memberId, 102_000)?.cause, 'disconnected');
  });

  it('keeps the start of a connection for a new member ID, but not for another group', () => {
    heartbeat(105_000, 'next');
    assert.deepEqual(
      [99_999, 100_000].map((at) => index.wasConnected('next', at)),
      [false, true],
    );
    index.observe({ type: 'memberActive', client, groupId: 'audit', memberId: 'next', at: 106_000 });
    assert.equal(index.wasConnected('next', 105_000), false);
  });

  for (const [family, cause, silenceMs, absenceMs, expected] of [
    ['librdkafka', 'left', 0, 500, 'pollInterval'],
    ['librdkafka', 'left', 0, 499, undefined],
    ['kafkajs', 'left', 0, 500, undefined],
    ['go', 'left', 0, 500, undefined],
    ['kafkajs', 'sessionTimeout', 30_000, 0, 'sessionTimeout'],
    ['java', 'sessionTimeout', 0, 500, undefined],
    ['java', 'rebalanceTimeout', 3_500, 0, 'pollInterval'],
    ['java', 'rebalanceTimeout', 3_501, 0, undefined],
  ] as const) {
    it(`finds ${expected ?? 'no eviction'} for ${family}: ${cause} after ${silenceMs} ms, back in ${absenceMs} ms`, () => {
      connect(family);
      const at = 100_000 + silenceMs;
      remove(at, cause);
      assert.deepEqual(index.listEvictions(at), []);
      heartbeat(at + absenceMs);
      heartbeat(at + 1_000);
      assert.equal(index.listEvictions(at)[0]?.cause, expected);
      assert.equal(index.findPauseExit(memberId, 200_000), undefined);
    });
  }

  it('lists reported poll timeouts until three more are overdue', () => {
    index.observe({
      type: 'offsetRead',
      client,
      groupId,
      topic: 'orders',
      partition: 0,
      offset: 0,
      at: 100_000,
    });
    remove(101_000, 'left', 'the consumer is being closed');
    remove(105_000, 'left', 'poll timeout');
    remove(115_000, 'left', 'poll timeout');
    assert.partialDeepStrictEqual(index.listEvictions(152_000), [
      { topic: 'orders', count: 2, periodMs: 10_000 },
    ]);
    assert.deepEqual(index.listEvictions(152_001), []);
  });

  for (const [family, cause, expected] of [
    ['librdkafka', 'sessionTimeout', 'sessionTimeout'],
    ['librdkafka', 'rebalanceTimeout', undefined],
    ['kafkajs', 'sessionTimeout', undefined],
    ['kafkajs', 'left', undefined],
    ['java', 'left', 'pollInterval'],
  ] as const) {
    it(`blames ${expected ?? 'no setting'} for ${cause} of ${family} during a pause`, () => {
      connect(family);
      hold(100_000, 'debugger');
      remove(160_000, cause);
      assert.equal(index.findPauseExit(memberId, 200_000)?.cause, expected);
      assert.equal(index.findPauseStart(memberId, 160_000), undefined);
    });
  }

  it('ends the pause of a held member five seconds after its next request', () => {
    assert.equal(index.findPauseStart(memberId, 108_000), undefined);
    hold(108_000, 'always');
    heartbeat(160_000);
    assert.equal(index.getPausedMs(memberId, { from: 150_000, until: 166_000 }), 15_000);
    remove(165_000, 'sessionTimeout');
    assert.equal(index.findPauseExit(memberId, 200_000), undefined);
  });

  it('joins the steps of a debugger into one pause, which a closed connection does not share', () => {
    for (const at of [100_000, 103_000, 120_000]) {
      hold(at, 'debugger');
      hold(at + 1_000, 'off');
    }
    hold(130_000, 'off');
    const paused = [99, 100, 108, 109, 125, 126].filter((second) => index.pauses.includes(second * 1_000));
    assert.deepEqual(paused, [100, 108, 125]);
    const period = { from: 101_000, until: 140_000 };
    assert.deepEqual(
      [index.getPausedMs(memberId, period), index.pauses.getRunningMs(period)],
      [14_000, 25_000],
    );
    index.observe({ type: 'disconnected', client, at: 140_000 });
    assert.equal(index.getPausedMs(memberId, period), 0);
  });

  it('retains the latest 100 pauses', () => {
    for (let count = 0; count <= 100; count++) {
      hold(count * 10_000, 'debugger');
      hold(count * 10_000, 'off');
    }
    assert.deepEqual(
      [0, 10_000].map((at) => index.pauses.includes(at)),
      [false, true],
    );
  });
});
