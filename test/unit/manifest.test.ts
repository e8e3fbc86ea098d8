/** The manifest matches the command table. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { generateManifest } from '../../scripts/manifest.ts';
import type { CommandEntry } from '../../src/commands/entry.ts';
import { commandTable } from '../../src/commands/table.ts';

describe('the manifest', () => {
  for (const [path, content] of generateManifest()) {
    it(`is current in ${basename(path)} (if not, run "npm run manifest")`, () => {
      assert.deepEqual(JSON.parse(readFileSync(path, 'utf8')), content);
    });
  }

  it('links only to commands of the table', () => {
    const text = JSON.stringify([...generateManifest().values()]);
    const linked = [...text.matchAll(/(?:command|onCommand):(eddy[\w.]+)/g)].map(([, id = '']) => id);
    assert.ok(linked.length > 0);
    assert.deepEqual(
      linked.filter((id) => !(id in commandTable)),
      [],
    );
  });

  it('omits no menu item because its command has no title', () => {
    const untitled = Object.entries<CommandEntry>(commandTable).filter(
      ([, { title }]) => title === undefined,
    );
    assert.deepEqual(
      untitled.filter(([, { menus, palette }]) => menus !== undefined || palette !== undefined),
      [],
    );
  });
});
