/** The manifest matches the command table, and the JSON Schemas in `media` match their rules. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { generateManifest, paletteClause } from '../../scripts/manifest.ts';
import type { CommandEntry } from '../../src/views/commands/entry.ts';
import { commandTable } from '../../src/views/commands/table.ts';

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

  it('puts destructive actions in the last group of a row menu', () => {
    const groups = Object.values<CommandEntry>(commandTable)
      .filter(({ title = '' }) => /^(Delete|Remove|Kill|Stop|Restart) /.test(title))
      .flatMap(({ menus = [] }) => menus.filter(({ menu }) => menu === 'view/item/context'))
      .flatMap((item) => item.groups);
    assert.ok(groups.length > 0);
    assert.deepEqual(
      groups.filter((group) => !/^(9_|inline)/.test(group)),
      [],
    );
  });

  it('lists a command in the palette only if its entry declares that', () => {
    assert.equal(paletteClause({ target: 'topic', writes: true }), 'false');
    assert.equal(paletteClause({ palette: true }), undefined);
    assert.equal(paletteClause({ palette: 'a || b' }), 'a || b');
  });

  it('hides the commands that write from the palette of a read-only cluster', () => {
    assert.equal(paletteClause({ palette: true, writes: true }), '!eddy.cluster.readOnly');
    assert.equal(paletteClause({ palette: 'a || b', writes: true }), '(a || b) && !eddy.cluster.readOnly');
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
