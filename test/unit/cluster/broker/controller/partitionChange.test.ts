/** Tests partition changes, modelled on Kafka's PartitionChangeBuilder (KIP-966). */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import {
  mergePartition,
  noLeaderChange,
  type PartitionRegistration,
} from '../../../../../src/cluster/broker/controller/metadataImage.ts';
import {
  changePartition,
  type Election,
  leaderRecovering,
  newPartition,
  type PartitionTarget,
} from '../../../../../src/cluster/broker/controller/partitionChange.ts';

const id = { topicId: 'A'.repeat(22), partitionId: 0 };

function partition(change: Partial<PartitionRegistration>): PartitionRegistration {
  return {
    replicas: [1, 2, 3],
    isr: [1, 2, 3],
    elr: [],
    lastKnownElr: [],
    removingReplicas: [],
    addingReplicas: [],
    leader: 1,
    leaderRecoveryState: 0,
    leaderEpoch: 4,
    partitionEpoch: 9,
    ...change,
  };
}

interface ChangeOptions extends PartitionTarget {
  readonly alive?: readonly number[];
  readonly election?: Election;
  readonly minIsr?: number;
}

function buildChangeRecord(before: PartitionRegistration, options: ChangeOptions) {
  const { alive = [1, 2, 3], election = 'online', minIsr = 1, ...target } = options;
  return changePartition(
    id,
    before,
    { mayLead: (broker) => alive.includes(broker), election, minIsr },
    target,
  );
}

/** Returns the changed partition, or undefined if nothing changes. */
function change(before: PartitionRegistration, options: ChangeOptions): PartitionRegistration | undefined {
  const record = buildChangeRecord(before, options);
  return record === undefined ? undefined : mergePartition(before, record);
}

/** Returns the leader, ISR, ELR and last known ELR (KIP-966). */
function roles(after: PartitionRegistration | undefined) {
  return after === undefined ? undefined : [after.leader, after.isr, after.elr, after.lastKnownElr];
}

describe('changePartition: elections', () => {
  it('changes nothing if no change is requested and the leader is acceptable', () => {
    assert.equal(change(partition({ isr: [1, 2] }), { alive: [1, 2] }), undefined);
  });

  it('removes a follower from the ISR without changing the leader or leader epoch', () => {
    const after = change(partition({}), { isr: [1, 3], alive: [1, 3] });
    assert.deepEqual(
      [after?.isr, after?.leader, after?.leaderEpoch, after?.partitionEpoch],
      [[1, 3], 1, 4, 10],
    );
    assert.equal(buildChangeRecord(partition({}), { isr: [1, 3] })?.leader, noLeaderChange);
  });

  it('elects the first in-sync replica in assignment order and bumps the epoch', () => {
    const after = change(partition({ replicas: [1, 3, 2] }), { isr: [2, 3], alive: [2, 3] });
    assert.deepEqual([after?.isr, after?.leader, after?.leaderEpoch], [[2, 3], 3, 5]);
  });

  it('skips replicas that are out of sync or cannot lead', () => {
    const before = partition({ replicas: [1, 2, 3, 4], isr: [1, 3, 4] });
    assert.equal(change(before, { isr: [3, 4], alive: [2, 4] })?.leader, 4);
  });

  it('keeps a non-preferred leader except in a preferred election', () => {
    const before = partition({ leader: 2 });
    assert.equal(change(before, {}), undefined);
    assert.deepEqual(roles(change(before, { election: 'preferred' })), [1, [1, 2, 3], [], []]);
    assert.equal(change(before, { election: 'preferred', alive: [2, 3] }), undefined);
    assert.equal(change(partition({ leader: 2, isr: [2, 3] }), { election: 'preferred' }), undefined);
  });

  it('elects a live replica uncleanly, as the only ISR member and in the recovering state', () => {
    const after = change(partition({ isr: [1] }), { isr: [], alive: [3], election: 'unclean' });
    assert.deepEqual(roles(after), [3, [3], [], []]);
    assert.equal(after?.leaderRecoveryState, leaderRecovering);
  });

  it('prefers a clean election even if an unclean one is allowed', () => {
    const after = change(partition({}), { isr: [2, 3], alive: [2, 3], election: 'unclean' });
    assert.deepEqual([after?.isr, after?.leader, after?.leaderRecoveryState], [[2, 3], 2, 0]);
  });

  it("accepts a leader's report that it has recovered", () => {
    const before = partition({ isr: [1], leaderRecoveryState: leaderRecovering });
    const after = change(before, { isr: [1, 2], leaderRecoveryState: 0 });
    assert.deepEqual([after?.isr, after?.leaderRecoveryState], [[1, 2], 0]);
  });
});

describe('changePartition: eligible leader replicas', () => {
  it('keeps the ELR empty while the ISR has the minimum size', () => {
    assert.deepEqual(change(partition({}), { isr: [1, 2], minIsr: 2 })?.elr, []);
  });

  it('adds replicas to the ELR when the ISR falls below the minimum, and keeps them there', () => {
    const oneInSync = change(partition({}), { isr: [1], minIsr: 2, alive: [1] });
    assert.deepEqual(roles(oneInSync), [1, [1], [2, 3], []]);
    const noneInSync = change(oneInSync ?? partition({}), { isr: [], minIsr: 2, alive: [] });
    assert.deepEqual(roles(noneInSync), [-1, [], [1, 2, 3], [1]]);
  });

  it('moves the last in-sync replica to the ELR and records the last known leader', () => {
    const after = change(partition({ isr: [1] }), { isr: [], alive: [2, 3] });
    assert.deepEqual(roles(after), [-1, [], [1], [1]]);
    assert.equal(after?.leaderEpoch, 5);
  });

  it('elects a returning ELR member as the only ISR member, and keeps the others eligible', () => {
    const offline = partition({ isr: [], elr: [1, 2], lastKnownElr: [1], leader: -1 });
    const after = change(offline, { alive: [2, 3], minIsr: 2 });
    assert.deepEqual(roles(after), [2, [2], [1], []]);
    assert.equal(after?.leaderRecoveryState, 0, 'nothing is lost');
  });

  it('does not elect an ELR member while the ISR is not empty', () => {
    const before = partition({ isr: [1], elr: [2], leader: -1 });
    assert.equal(change(before, { alive: [2], minIsr: 2 }), undefined);
  });

  it('clears the ELR when the ISR reaches the minimum size', () => {
    const before = partition({ isr: [1], elr: [2, 3] });
    assert.deepEqual(change(before, { isr: [1, 2], minIsr: 2 })?.elr, []);
    assert.deepEqual(change(before, { isr: [1, 2], minIsr: 3 })?.elr, [3]);
  });

  it('removes a replica from the ISR and ELR after an unclean shutdown', () => {
    const inSync = change(partition({ isr: [1] }), { isr: [], uncleanShutdown: 1, alive: [2, 3] });
    assert.deepEqual(roles(inSync), [-1, [], [], [1]]);
    const eligible = partition({ isr: [1], elr: [2, 3] });
    assert.deepEqual(change(eligible, { uncleanShutdown: 2, minIsr: 2 })?.elr, [3]);
  });

  it('elects the last known leader uncleanly if the ELR is empty', () => {
    const offline = partition({ isr: [], lastKnownElr: [2], leader: -1 });
    assert.equal(change(offline, { alive: [1, 3] }), undefined, 'other replicas are not elected');
    const after = change(offline, { alive: [1, 2, 3] });
    assert.deepEqual(roles(after), [2, [2], [], []]);
    assert.equal(after?.leaderRecoveryState, leaderRecovering);
  });

  it('does not elect the last known leader while the ELR is not empty', () => {
    const offline = partition({ isr: [], elr: [3], lastKnownElr: [2], leader: -1 });
    assert.equal(change(offline, { alive: [1, 2] }), undefined);
  });

  it('clears the ELR in an unclean election', () => {
    const offline = partition({ isr: [], elr: [1], lastKnownElr: [1], leader: -1 });
    const after = change(offline, { alive: [2, 3], election: 'unclean', minIsr: 2 });
    assert.deepEqual(roles(after), [2, [2], [], []]);
  });

  it('never loses committed records, because a cleanly elected leader comes from the ISR or ELR', async () => {
    const brokers = fc.subarray([1, 2, 3, 4, 5]);
    await fc.assert(
      fc.property(brokers, brokers, brokers, fc.nat(4), fc.integer({ min: 1, max: 3 }), (...drawn) => {
        const [isr, alive, leaving, at, minIsr] = drawn;
        fc.pre(isr.length > 0);
        const before = partition({ replicas: [3, 1, 5, 2, 4], isr, leader: isr[at % isr.length] ?? -1 });
        const staying = isr.filter((replica) => !leaving.includes(replica));
        const acceptable = alive.filter((replica) => !leaving.includes(replica));
        const after = change(before, { isr: staying, alive: acceptable, minIsr }) ?? before;
        assert.ok(after.isr.length + after.elr.length > 0, 'some replica has all records');
        assert.ok([...after.isr, ...after.elr].every((replica) => isr.includes(replica)));
        assert.ok(!after.isr.some((replica) => after.elr.includes(replica)));
        assert.ok(after.leader === -1 || after.isr.includes(after.leader));
        assert.equal(after.leaderRecoveryState, 0);
        if (after.leader !== before.leader) assert.equal(after.leaderEpoch, before.leaderEpoch + 1);
      }),
    );
  });
});

describe('changePartition: reassignment', () => {
  const moving = partition({
    replicas: [4, 1, 2],
    removingReplicas: [1, 2],
    addingReplicas: [4],
    isr: [1, 2],
  });
  const alive = [1, 2, 3, 4];

  it('continues while the added replicas are out of sync', () => {
    assert.deepEqual(change(moving, { isr: [1], alive, minIsr: 1 })?.replicas, [4, 1, 2]);
  });

  it('completes when the added replicas are in sync, and elects a remaining replica', () => {
    const after = change(moving, { isr: [1, 2, 4], alive });
    assert.deepEqual([after?.replicas, after?.removingReplicas, after?.addingReplicas], [[4], [], []]);
    assert.deepEqual([after?.leader, after?.isr, after?.leaderEpoch], [4, [4], 5]);
  });

  it('excludes removed replicas from the ELR', () => {
    const revert = { isr: [1], replicas: [1, 2], removingReplicas: [], addingReplicas: [], minIsr: 2 };
    assert.deepEqual(change({ ...moving, isr: [1, 4] }, revert)?.elr, []);
    assert.deepEqual(change({ ...moving, isr: [1, 2, 4] }, revert)?.elr, [2]);
  });

  it('bumps the leader epoch to fence a removed replica', () => {
    const after = change(partition({ isr: [1, 2] }), { replicas: [1, 2], alive });
    assert.deepEqual([after?.leader, after?.leaderEpoch, after?.replicas], [1, 5, [1, 2]]);
  });
});

describe('newPartition', () => {
  it('makes the first replica the leader, with all replicas in sync', () => {
    const { leader, isr, leaderEpoch, partitionEpoch } = newPartition(id, [2, 3, 1], () => true);
    assert.deepEqual(
      { leader, isr, leaderEpoch, partitionEpoch },
      { leader: 2, isr: [2, 3, 1], leaderEpoch: 0, partitionEpoch: 0 },
    );
  });

  it('includes only live replicas in the ISR', () => {
    const { leader, isr, replicas } = newPartition(id, [2, 3, 1], (broker) => broker !== 2);
    assert.deepEqual({ leader, isr, replicas }, { leader: 3, isr: [3, 1], replicas: [2, 3, 1] });
  });
});
