/** Tests which message a reading points to. */
import assert from 'node:assert/strict';
import { summarizeProgress } from '../../../../src/cluster/diagnosis/progress/summarizeProgress.ts';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import { createGroup, createInput } from './flowSamples.ts';

describe('the reading of a stuck group', () => {
  it('points to the message that was received, not to a longer queue that was never fetched', () => {
    const group = createGroup('payment', ['orders'], { status: 'not-committing' });
    const [partition] = group.progress?.partitions ?? [];
    assert.ok(partition);
    const partitions = [
      { ...partition, partition: 1, waiting: 9, next: 14, fact: { type: 'notReceived', offset: 14, at: 2 } },
      { ...partition, waiting: 3, next: 8, fact: { type: 'received', offset: 8, at: 1, hasCommitted: true } },
    ] as const;
    const progress = { groupId: 'payment', ...summarizeProgress(partitions), partitions };
    const cluster = { topics: { orders: 30 }, groups: [{ ...group, progress }] };
    const [reading] = buildFlowGraph(createInput({}, cluster)).readings;
    assert.equal(reading?.fact?.type, 'received');
    assert.deepEqual(reading.message, { topic: 'orders', partition: 0, offset: 8 });
  });
});
