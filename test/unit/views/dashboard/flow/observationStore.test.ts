import assert from 'node:assert/strict';
import { join } from 'node:path';
import { ObservationStore } from '../../../../../src/views/dashboard/flow/observationStore.ts';
import { TestFolder } from '../../../analysis/workspace/testFolder.ts';

function add(store: ObservationStore, topic: string): Promise<void> {
  const group = { folder: '/shop', kind: 'group', id: 'clerks', match: 'process', wasInCode: false } as const;
  return store.update((stored) => [...stored, { ...group, topic, seenAt: Date.now() }]);
}

async function readTopics(store: ObservationStore): Promise<readonly string[]> {
  await store.reload();
  return store.observations.map(({ topic }) => topic);
}

describe('ObservationStore', () => {
  const folder = new TestFolder();
  const open = () => new ObservationStore(folder.root, assert.fail);
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  it('keeps the additions and removals of another window', async () => {
    const [first, second] = [open(), open()];
    await add(first, 'orders');
    await add(second, 'invoices');
    await first.update((stored) => stored.slice(1));
    await add(second, 'refunds');
    assert.deepEqual(await readTopics(first), ['invoices', 'refunds']);
  });

  for (const text of ['[{"folder":', '[{"folder":1}]']) {
    it(`reports the damaged file ${text} once, and replaces it`, async () => {
      folder.write({ 'observations.v1.json': text });
      const warnings: string[] = [];
      const store = new ObservationStore(folder.root, (message) => warnings.push(message));
      assert.deepEqual(await readTopics(store), []);
      await add(store, 'orders');
      assert.equal(warnings.length, 1);
      assert.deepEqual(await readTopics(open()), ['orders']);
    });
  }

  it('reports a failed write, and retains the change in memory', async () => {
    folder.write({ file: '' });
    const store = new ObservationStore(join(folder.root, 'file'), assert.fail);
    await assert.rejects(add(store, 'orders'), /cannot be written/);
    assert.deepEqual(await readTopics(store), ['orders']);
  });
});
