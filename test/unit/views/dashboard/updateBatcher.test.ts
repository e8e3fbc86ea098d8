/** Tests the batches that a fast, a slow and an unresponsive page receive. */
import assert from 'node:assert/strict';
import type {
  DashboardUpdate,
  GroupTopicSnapshot,
} from '../../../../src/views/dashboard/dashboardProtocol.ts';
import { UpdateBatcher } from '../../../../src/views/dashboard/updateBatcher.ts';
import { useFakeClock } from '../../fakeClock.ts';

const rows = (total: number): DashboardUpdate => ({
  type: 'recordRows',
  rows: { first: 0, total, items: [] },
});
const show = (topic: string): DashboardUpdate => ({ type: 'show', view: 'messages', topic });

describe('the update batcher', () => {
  const clock = useFakeClock();
  let batches: (readonly DashboardUpdate[])[];
  let batcher: UpdateBatcher;

  async function post(...updates: readonly DashboardUpdate[]): Promise<void> {
    for (const update of updates) batcher.post(update);
    await clock.advance(1);
  }

  beforeEach(() => {
    batches = [];
    batcher = new UpdateBatcher(({ updates }) => batches.push(updates));
  });

  it('sends the updates of each turn together to a page that keeps up', async () => {
    await post(rows(1), show('a'));
    batcher.flush();
    await post(rows(2));
    assert.deepEqual(batches, [[rows(1), show('a')], [rows(2)]]);
  });

  it('sends a slow page only the newest state, but every event', async () => {
    await post(rows(1));
    await post(rows(2), show('a'));
    await post(rows(3), show('b'));
    assert.equal(batches.length, 1);
    batcher.flush();
    assert.deepEqual(batches[1], [rows(3), show('a'), show('b')]);
  });

  it("sends a cluster's data after the selection of that cluster", async () => {
    const selection: DashboardUpdate = { type: 'clusters', clusters: { selected: 'other', all: [] } };
    await post(rows(1), selection, rows(2), rows(3));
    assert.deepEqual(batches, [[rows(1), selection, rows(3)]]);
  });

  it('merges the snapshots of a group without losing points of the chart', async () => {
    const group = (reset: boolean, ...times: readonly number[]): DashboardUpdate => ({
      type: 'group',
      group: { reset, points: times.map((at) => ({ at })) } as unknown as GroupTopicSnapshot,
    });
    await post(group(false, 1), group(true, 2), group(false, 3));
    assert.deepEqual(batches, [[group(true, 2, 3)]]);
  });

  it('holds a limited number of events for a page that never responds', async () => {
    await post(rows(1));
    await post(...Array.from({ length: 1_001 }, () => show('a')));
    assert.deepEqual(
      batches.map(({ length }) => length),
      [1, 1_000],
    );
  });
});
