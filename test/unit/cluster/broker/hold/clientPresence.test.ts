/** Tests for how long a member counts as present after its coordinator connection has closed. */
import assert from 'node:assert/strict';
import { ClientPresence } from '../../../../../src/cluster/broker/hold/clientPresence.ts';
import { ProcessHold } from '../../../../../src/cluster/broker/hold/processHold.ts';
import { Timers } from '../../../../../src/cluster/broker/timers.ts';

const member = { groupId: 'billing', memberId: 'alice' };

function connect(name = 'apache-kafka-java') {
  const timers = new Timers(0);
  const presence = new ClientPresence(timers);
  const open = () => {
    const connection = { clientId: 'consumer-1', software: { name, version: '' } };
    presence.onOpened(connection);
    return connection;
  };
  const [coordinator, fetcher] = [open(), open()];
  presence.onResponse(coordinator, 'Heartbeat', member, {});
  const isPresentAt = (atMs: number): boolean => {
    timers.advanceTo(atMs);
    return presence.find(member.groupId, member.memberId).length > 0;
  };
  return { timers, presence, open, coordinator, fetcher, isPresentAt };
}

describe('ClientPresence', () => {
  for (const [name, waitMs] of [
    ['apache-kafka-java', 300_000],
    ['librdkafka', 5_000],
  ] as const)
    it(`waits ${waitMs} ms for ${name} to replace its coordinator connection`, () => {
      const { presence, coordinator, isPresentAt } = connect(name);
      presence.onClosed(coordinator);
      assert.deepEqual([waitMs - 1, waitMs].map(isPresentAt), [true, false]);
    });

  for (const order of [
    ['coordinator', 'fetcher'],
    ['fetcher', 'coordinator'],
  ] as const)
    it(`detects an exit although another process has the same client ID (${order[0]} closes first)`, () => {
      const client = connect();
      client.open();
      for (const name of order) client.presence.onClosed(client[name]);
      assert.equal(client.presence.isReconnecting(member.groupId, member.memberId), false);
      assert.equal(client.isPresentAt(5_000), false);
    });

  for (const [silentMs, isAwaited] of [
    [65_000, true],
    [3_000, false],
  ] as const)
    it(`${isAwaited ? 'waits' : 'does not wait'} for a running JVM that disconnects after ${silentMs} ms`, () => {
      const { timers, presence, coordinator, fetcher, isPresentAt } = connect();
      const process = new ProcessHold(timers);
      presence.setProcess(coordinator, process);
      timers.advanceTo(silentMs);
      presence.onClosed(fetcher);
      presence.onClosed(coordinator);
      assert.equal(isPresentAt(90_000), isAwaited);
      process.onExited();
      assert.equal(isPresentAt(90_001), false);
    });

  it('recognizes a new connection by a commit, because the next pause can precede a heartbeat', () => {
    const { presence, open, coordinator, isPresentAt } = connect();
    presence.onClosed(coordinator);
    presence.onResponse(open(), 'OffsetCommit', member, {});
    assert.equal(isPresentAt(600_000), true);
  });
});
