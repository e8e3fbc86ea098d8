/** The Command Palette finds every feature, and a topic's menu stays short. */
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
  const term = /([\w.]+)(?: (==|!=|>|in) ([\w.-]+)| =~ \/(.*?)\/)?/g;
  const expression = clause?.replace(term, (_, key, operator, operand, pattern) => {
    const value = keys[key];
    if (pattern !== undefined) return String(new RegExp(pattern).test(String(value)));
    if (operator === 'in') return String([keys[operand] ?? []].flat().includes(String(value)));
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
  for (const [query, id] of Object.entries({
    lesson: 'eddy.learn.open',
    snapshot: 'eddy.cluster.saveSnapshot',
    'reset cluster': 'eddy.cluster.reset',
    mcp: 'eddy.mcp.copyConfiguration',
    install: 'eddy.commandLine.install',
    audit: 'eddy.naming.audit',
    refresh: 'eddy.refresh',
    'kafka topic': 'eddy.topic.create',
    produce: 'eddy.topic.publish',
  } as const)) {
    it(`finds ${id} by "${query}"`, () => {
      const [{ category }] = readRootFile('package.json').contributes.commands;
      assert.ok(listPalette({ ...contexts.embedded }).includes(id));
      assert.match(`${category}: ${commandTable[id].title}`, new RegExp(query.replace(' ', '.* '), 'i'));
    });
  }

  it('omits only commands that need a row, or that repeat a listed command', () => {
    const needsRow = [
      'finding.skipMessage',
      'group.deleteTemporary',
      'schemas.deletePermanently',
      'acl.delete',
      'explorer.showMore',
    ];
    const repeats = [
      'cluster.menu',
      'schemas.comparePrevious',
      'schemas.check',
      'schemas.add',
      'schemas.refresh',
    ];
    const repeatsRunBlock = ['kafkaFile.produce', 'kafkaFile.startConsumer', 'kafkaFile.stopConsumer'];
    const needsOtherExtension = 'kafkaFile.chooseLenses';
    const omitted = titled
      .filter(([, { palette, target }]) => palette === undefined && target !== 'row' && target !== 'topics')
      .map(([id]) => id.replace('eddy.', ''));
    assert.deepEqual(
      omitted.sort(),
      [...needsRow, ...repeats, ...repeatsRunBlock, needsOtherExtension].sort(),
    );
  });

  for (const file of ['package.nls.json', 'package.nls.ko.json']) {
    const getTitle = (id: string): string => readRootFile(file)[`command.eddy.${id}`];

    // The palette sorts by title, and Enter runs the first match of "delete topic".
    it(`lists Delete Topic before the other deletions in ${file}`, () => {
      for (const id of ['learn.remove', 'group.deleteOffsets'])
        assert.ok(getTitle('topic.delete').localeCompare(getTitle(id)) < 0, id);
    });
  }

  it('lists each title once', () => {
    const titles = titled.filter(([, { palette }]) => palette).map(([, { title }]) => title);
    assert.deepEqual(titles, [...new Set(titles)]);
  });

  it("omits the commands for the embedded cluster's data while a remote cluster is selected", () => {
    const listed = listPalette({ ...contexts.embedded, 'eddy.cluster.remote': true });
    assert.deepEqual(
      listed.filter((id) => /cluster\.(reset|discardAnd\w+|\w+Snapshot)$/.test(id)),
      [],
    );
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

    it(`shares the view options of the ${name} cluster with the title bar`, () => {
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
});
