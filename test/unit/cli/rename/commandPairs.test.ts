/** Tests the new names of a command and an event that have the same verb. */
import assert from 'node:assert/strict';
import { producerSource, TestFolder } from '../../analysis/workspace/testFolder.ts';
import { renameIn } from './renameIn.ts';

describe('two forms of one verb', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  /** Returns the new names without their service and version. Spaces separate the names. */
  async function suggest(topics: string): Promise<string> {
    const names = topics.split(' ');
    folder.write({ 'send.ts': producerSource(...names) });
    const { stdout } = await renameIn(folder.root, ['--all', '--service', 'depot']);
    return names
      .map((name) => new RegExp(`${name} +→ depot\\.(\\S+)\\.v1`).exec(stdout)?.[1] ?? 'none')
      .join(' ');
  }

  const newNames = {
    'box-ship box-shipped': 'box.cmd.ship box.event.shipped',
    'FINE_PAY finePaid': 'fine.cmd.pay fine.event.paid',
    'trip.cancel trip.canceled': 'trip.cmd.cancel trip.event.canceled',
    'trip-complete-topic trip-completed-events': 'trip.cmd.complete trip.event.completed',
    'box-weigh box-weighed': 'box.cmd.weigh box.event.weighed',
    'key-copy key-copied': 'key.cmd.copy key.event.copied',
    'scan-box box-scanned': 'box.cmd.scan box.event.scanned',
    'depot.box.rotate depot.box.rotated': 'box.cmd.rotate box.event.rotated',
    'box-ship depot.box.event.shipped.v1': 'box.cmd.ship none',
    'box-ship depot.dock.event.box_shipped.v1': 'box.cmd.ship none',
    'box-ship crate-shipped': 'box.event.shipped crate.event.shipped',
    'box-ship-event box-shipped-event': 'none box.event.shipped',
    'box-updates box-updated': 'box.event.updates box.event.updated',
    'trip-fail trip-failed': 'none trip.event.failed',
  };
  for (const [topics, expected] of Object.entries(newNames)) {
    it(`renames ${topics} to ${expected}`, async () => {
      assert.equal(await suggest(topics), expected);
    });
  }

  it('ignores an event that only a test uses', async () => {
    folder.write({ 'send.test.ts': producerSource('box-shipped') });
    assert.equal(await suggest('box-ship'), 'box.event.shipped');
  });
});
