/** The Command Palette stays short, and the commands that it omits stay available. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import type { CommandEntry, MenuItem } from '../../../../src/views/commands/entry.ts';
import { paletteClause } from '../../../../src/views/commands/palette.ts';
import { commandTable, submenuTable } from '../../../../src/views/commands/table.ts';

type ContextKeys = Readonly<Record<string, unknown>>;

const titled = Object.entries<CommandEntry>(commandTable).filter(([, { title }]) => title !== undefined);
const project = {
  workspaceFolderCount: 1,
  isWorkspaceTrusted: true,
  editorIsOpen: true,
  'eddy.cluster.hasRegistry': true,
};
const contexts: Readonly<Record<string, ContextKeys>> = {
  embedded: {
    ...project,
    'eddy.cluster.state': 'running',
    'eddy.cluster.runsInMemory': true,
    'eddy.cluster.canFailRegistry': true,
  },
  remote: {
    ...project,
    'eddy.cluster.state': 'stopped',
    'eddy.cluster.remote': true,
    'eddy.cluster.hasSaved': true,
  },
};

/** Evaluates a `when` clause. An absent clause is true. */
function matches(clause: string | undefined, keys: ContextKeys): boolean {
  const term = /([\w.]+)(?: (==|!=|>) ([\w.-]+)| =~ \/(.*?)\/)?/g;
  const expression = clause?.replace(term, (_, key, operator, operand, pattern) => {
    const value = keys[key];
    if (pattern !== undefined) return String(new RegExp(pattern).test(String(value)));
    if (operator === undefined) return String(Boolean(value));
    return `(${JSON.stringify(value)} ${operator} "${operand}")`;
  });
  return runInNewContext(expression ?? 'true');
}

/** A button that appears only while the pointer is over a row does not count. */
function isKeyboardItem({ menu, groups }: MenuItem): boolean {
  const submenu = Object.entries(submenuTable).find(([id]) => id === menu)?.[1];
  return submenu?.menus.some(isKeyboardItem) ?? groups.some((group) => !group.startsWith('inline'));
}

describe('the Command Palette', () => {
  for (const [name, keys] of Object.entries(contexts)) {
    it(`lists at most 35 commands for the ${name} cluster, including the everyday ones`, () => {
      const listed = titled
        .filter(([, entry]) => matches(paletteClause(entry), keys) && matches(entry.enablement, keys))
        .map(([id]) => id);
      assert.ok(listed.length <= 35, `${listed.length} commands: ${listed.join(', ')}`);
      for (const id of ['topic.messages', 'topic.publish', 'topic.delete', 'group.watch'])
        assert.ok(listed.includes(`eddy.${id}`), id);
    });

    it(`leaves the view options of the ${name} cluster to the title bar`, () => {
      for (const option of ['showInternal', 'viewAsList', 'sortByRecords'] as const) {
        const { menus } = commandTable[`eddy.explorer.${option}`];
        assert.ok(
          menus.some(({ when }) => matches(when, { ...keys, view: 'eddy.explorer' })),
          option,
        );
      }
    });
  }

  it('omits only commands that the keyboard reaches elsewhere', () => {
    const withoutMenu = titled
      .filter(([, { palette, menus = [] }]) => palette === false && !menus.some(isKeyboardItem))
      .map(([id]) => id);
    // Enter runs these two, on the status bar item and on the last row of a long list.
    assert.deepEqual(withoutMenu, ['eddy.cluster.menu', 'eddy.explorer.showMore']);
  });

  it('retains every ID that a keybinding may use', () => {
    const ids = readFileSync(join(import.meta.dirname, 'publicIds.txt'), 'utf8')
      .trim()
      .split(/\s+/);
    assert.deepEqual(
      ids.filter((id) => !(id in commandTable)),
      [],
    );
  });
});
