/** Tests that the marked path follows the history of its messages. */
import assert from 'node:assert/strict';
import type { GroupDetail, PartitionOffset } from '../../../../../src/client/model.ts';
import type { GroupDelivery } from '../../../../../src/cluster/diagnosis/history/messageHistory.ts';
import { buildFlowGraph } from '../../../../../src/services/flow/buildFlowGraph.ts';
import type { DashboardUpdate } from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import { PathTracker } from '../../../../../src/views/dashboard/flow/pathTracker.ts';
import { createGroup, createInput } from '../../../services/flow/flowSamples.ts';

/** By its offset alone, the group would be marked for every message. */
const group = createGroup('billing', ['orders'], { from: 500 });
const graph = buildFlowGraph(createInput({}, { topics: { orders: 500 }, groups: [group] }));
const committed: GroupDelivery = { group: 'billing', state: 'committed', count: 1, isExceptional: false };
const missed: GroupDelivery = { ...committed, state: 'skipped', count: 0 };
const waiting: GroupDelivery = { ...committed, state: 'waiting', count: 0 };
const forgotten: GroupDelivery = { ...committed, count: undefined, gap: 'beyondHistory' };

function trace(length = 1, isPossiblyUnrelated = false): PathTracker {
  const tracker = new PathTracker();
  const steps = Array.from({ length }, (_, offset) => ({
    record: { topic: 'orders', partition: 0, offset },
    isPossiblyUnrelated,
  }));
  tracker.observe({ type: 'trace', trace: { value: 'order-1', steps } } as unknown as DashboardUpdate);
  return tracker;
}

function isMarked(tracker: PathTracker, committedOffset = 500): boolean | undefined {
  const partitions = [{ topic: 'orders', partition: 0, committed: committedOffset }];
  const groups = [{ ...group, partitions } as unknown as GroupDetail];
  return tracker.find(graph, groups)?.nodeIds.includes('group:billing');
}

async function refresh(tracker: PathTracker, deliver: (offset: number) => GroupDelivery): Promise<void> {
  const toHistory = ({ offset }: PartitionOffset) => ({
    publisher: undefined,
    deliveries: [deliver(offset)],
  });
  await tracker.refresh({ readRecorded: async (positions) => positions.map(toHistory) });
}

describe('PathTracker', () => {
  const cases: Readonly<Record<string, readonly [readonly GroupDelivery[], boolean]>> = {
    'marks no group before it has read the history': [[], false],
    'marks a group that has received the message': [[waiting, committed], true],
    'marks a group that received the message before a reset passed it': [[{ ...missed, count: 1 }], true],
    'omits a group that did not receive the message': [[missed], false],
    'still omits it after the cluster has discarded the evidence': [[missed, forgotten], false],
    'marks it after it has moved back to the message': [[missed, committed], true],
    'uses the offset if the delivery is unknown': [[waiting, forgotten], true],
  };
  for (const [title, [deliveries, expected]] of Object.entries(cases)) {
    it(title, async () => {
      const tracker = trace();
      for (const delivery of deliveries) await refresh(tracker, () => delivery);
      assert.equal(isMarked(tracker), expected);
    });
  }

  it('marks no path for a possibly unrelated step', () => {
    const hasTopic = (tracker: PathTracker) =>
      tracker.find(graph, [])?.nodeIds.includes('topic:orders') ?? false;
    assert.deepEqual([hasTopic(trace()), hasTopic(trace(1, true))], [true, false]);
  });

  it('uses the offset on a cluster without a history, but not after a failed request', async () => {
    const tracker = trace();
    await tracker.refresh({ readRecorded: () => Promise.reject(new Error('Timeout')) });
    assert.equal(isMarked(tracker), false);
    await tracker.refresh({ readRecorded: async () => undefined });
    assert.equal(isMarked(tracker), true);
    assert.equal(isMarked(tracker, 0), false, 'a purge has moved the start of the lag past the commit');
  });

  it('reads a long trace in parts, and then starts again', async () => {
    const tracker = trace(250);
    const offsets: number[] = [];
    for (const lastOffset of [199, 249, 199]) {
      await refresh(tracker, (offset) => {
        offsets.push(offset);
        return missed;
      });
      assert.equal(offsets.at(-1), lastOffset);
    }
    assert.equal(offsets.length, 450);
  });

  it('refreshes fewer messages per read if many groups read them', async () => {
    const tracker = trace(50);
    const deliveries = Array.from({ length: 100 }, (_, index) => ({ ...waiting, group: `group-${index}` }));
    const counts: number[] = [];
    const readRecorded = async (positions: readonly PartitionOffset[]) => {
      counts.push(positions.length);
      return positions.map(() => ({ publisher: undefined, deliveries }));
    };
    for (let read = 0; read < 5; read++) await tracker.refresh({ readRecorded });
    assert.deepEqual(counts, [50, 20, 20, 10, 20]);
  });
});
