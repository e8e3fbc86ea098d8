/** The Command Palette and a topic's menu stay short, and the commands that they omit stay available. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';
import { paletteClause } from '../../../../scripts/manifest.ts';
import type { CommandEntry, MenuItem } from '../../../../src/views/commands/entry.ts';
import { commandTable, submenuTable } from '../../../../src/views/commands/table.ts';

type ContextKeys = Readonly<Record<string, unknown>>;

const titled = Object.entries<CommandEntry>(commandTable).filter(([, { title }]) => title !== undefined);
const project = {
  workspaceFolderCount: 1,
  isWorkspaceTrusted: true,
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
  return runInThisContext(expression ?? 'true');
}

/** A button that appears only while the pointer is over a row does not count. */
function isKeyboardItem({ menu, groups }: MenuItem): boolean {
  const submenu = Object.entries(submenuTable).find(([id]) => id === menu)?.[1];
  return submenu?.menus.some(isKeyboardItem) ?? groups.some((group) => !group.startsWith('inline'));
}

function listPalette(keys: ContextKeys): readonly string[] {
  return titled
    .filter(
      ([, entry]) => entry.palette && matches(paletteClause(entry), keys) && matches(entry.enablement, keys),
    )
    .map(([id]) => id);
}

function readRootFile(name: string) {
  return JSON.parse(readFileSync(join(import.meta.dirname, '../../../..', name), 'utf8'));
}

/** Returns every combination of the context keys that add commands to the palette. */
function listCrowdedContexts(): readonly ContextKeys[] {
  const states = ['stopped', 'starting', 'running', 'attached', 'failed', 'gone'];
  const dimensions: readonly (readonly ContextKeys[])[] = [
    states.map((state) => ({ 'eddy.cluster.state': state })),
    [{}, { 'eddy.cluster.remote': true }],
    [{}, { 'eddy.isActive': true }],
    [{ 'eddy.cluster.hasSaved': true, 'config.eddy.cluster.securityProtocol': 'SASL_SSL' }],
    [
      { editorLangId: 'kafka', resourceLangId: 'kafka' },
      { resourceLangId: 'json', resourceFilename: 'order.schema.json' },
      { resourceScheme: 'eddy-audit' },
    ],
  ];
  return dimensions.reduce(
    (combinations, options) =>
      combinations.flatMap((keys) => options.map((option) => ({ ...keys, ...option }))),
    [project],
  );
}

describe("a topic's menu", () => {
  for (const viewItem of ['topic.user', 'topic.user.pinned', 'topic.internal']) {
    it(`has at most nine entries for ${viewItem}`, () => {
      const keys = { ...contexts.embedded, view: 'eddy.explorer', viewItem };
      const isShown = (item: MenuItem): boolean =>
        item.menu === 'view/item/context' && isKeyboardItem(item) && matches(item.when, keys);
      const ids = [...titled, ...Object.entries(submenuTable)]
        .filter(([, { menus = [] }]) => menus.some(isShown))
        .map(([id]) => id);
      assert.ok(ids.includes('eddy.topic.messages'));
      assert.ok(ids.length <= 9, ids.join(', '));
    });
  }
});

describe('the Command Palette', () => {
  it('lists at most 30 commands in every state, including those that VS Code generates', () => {
    const views: readonly { name: string }[] = readRootFile('package.json').contributes.views.eddy;
    // VS Code adds Show Eddy, and a Focus command for each view. Views with the same name exclude each other.
    const generatedCount = 1 + new Set(views.map(({ name }) => name)).size;
    const lists = listCrowdedContexts().map(listPalette);
    for (const listed of lists) assert.ok(listed.length + generatedCount <= 30, listed.join(', '));
    const uncounted = titled.filter(([id, { palette }]) => palette && !lists.flat().includes(id));
    assert.deepEqual(uncounted, [], 'add their context keys to listCrowdedContexts');
  });

  for (const [file, query] of [
    ['package.nls.json', /test message/i],
    ['package.nls.ko.json', /테스트 메시지/],
  ] as const) {
    it(`finds "${query.source}", even before the cluster starts`, () => {
      const titles = readRootFile(file);
      const found = listPalette({}).filter((id) => query.test(titles[`command.${id}`]));
      assert.deepEqual(found, ['eddy.topic.publish']);
    });
  }

  for (const [name, keys] of Object.entries(contexts)) {
    it(`lists the everyday commands for the ${name} cluster`, () => {
      const listed = listPalette(keys);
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
      .filter(([, { palette, menus = [] }]) => palette === undefined && !menus.some(isKeyboardItem))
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
