/** Tests that a tree view builds only the data that VS Code requests, and keeps that data current. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import type { TreePane as Pane, RowHandle } from '../../../../src/editor/explorer/treePane.ts';
import { dimNode, noticeNode } from '../../../../src/views/sidebar/notices.ts';
import { type TreeNode, withChildren, withView } from '../../../../src/views/sidebar/tree.ts';
import { EventEmitter, window, withStubs } from '../fakeVscode.ts';

const { TreePane } = await import('../../../../src/editor/explorer/treePane.ts');

describe('TreePane', () => {
  const visibilityChanged = new EventEmitter<void>();
  const collapsed = new EventEmitter<{ element: RowHandle }>();
  const view = withStubs({
    visible: true,
    onDidChangeVisibility: visibilityChanged.event,
    onDidCollapseElement: collapsed.event,
  });
  let pane: Pane;
  let parent: RowHandle;
  let built: string[] = [];
  let refreshed: string[];

  function show(text: string): void {
    built = [];
    refreshed = [];
    pane.show(() => [createRow(text)]);
  }

  function createRow(text: string): TreeNode {
    built.push('row');
    const row = withChildren(noticeNode('parent', { label: 'parent' }), () => {
      built.push('children');
      return [noticeNode('child', { label: text })];
    });
    const buildTooltip = (): string => {
      built.push('tooltip');
      return text;
    };
    return dimNode(withView(row, { collapsible: 'collapsed' }, buildTooltip));
  }

  beforeEach(async () => {
    view.visible = true;
    mock.method(window, 'createTreeView', () => view);
    pane = new TreePane('test');
    show('first');
    parent = (await pane.getChildren())[0] ?? assert.fail('no row');
    pane.onDidChangeTreeData((rows) => refreshed.push(...(rows?.map(({ id }) => id) ?? ['root'])));
  });

  afterEach(() => {
    pane.dispose();
    mock.restoreAll();
  });

  it('builds no children and no tooltip before they are requested', () => {
    show('second');
    pane.getTreeItem(parent);
    assert.deepEqual([built, refreshed], [['row'], []]);
  });

  it('updates children for as long as VS Code retains them', async () => {
    await pane.getChildren(parent);
    collapsed.fire({ element: parent });
    show('second');
    assert.deepEqual(refreshed, ['notice child']);
    pane.getTreeItem(parent);
    show('third');
    assert.deepEqual(built, ['row']);
    assert.deepEqual(
      (await pane.getChildren(parent)).map((row) => pane.getTreeItem(row).label),
      ['third'],
    );
  });

  it('refreshes a row when its requested tooltip changes', () => {
    assert.equal(pane.resolveTreeItem({}, parent).tooltip, 'first');
    show('first');
    assert.deepEqual(refreshed, []);
    show('second');
    assert.deepEqual(refreshed, [parent.id]);
    assert.equal(pane.resolveTreeItem({}, parent).tooltip, 'second');
  });

  it('builds the rows of a hidden view when it appears', async () => {
    await pane.getChildren(parent);
    view.visible = false;
    show('second');
    assert.deepEqual(built, []);
    view.visible = true;
    visibilityChanged.fire();
    assert.deepEqual(refreshed, ['notice child']);
  });

  describe('with children that load on request', () => {
    beforeEach(() => {
      pane.dispose();
      pane = new TreePane('test', () => Promise.resolve('loaded').then(show));
      pane.show(() => [{ ...createRow(''), children: [] }]);
    });

    it('awaits them without an expansion event', async () => {
      assert.deepEqual(await pane.getChildren(parent), [{ id: 'notice child' }]);
    });

    it('returns them only to the request that follows a refresh', async () => {
      const outdated = pane.getChildren(parent);
      pane.getTreeItem(parent);
      assert.deepEqual(await outdated, []);
      assert.deepEqual(pane.getChildren(parent), [{ id: 'notice child' }]);
    });

    it('refreshes the row again after an empty result, which VS Code may have cached', async () => {
      const outdated = pane.getChildren(parent);
      pane.getTreeItem(parent);
      await outdated;
      const rows = await new Promise((resolve) => pane.onDidChangeTreeData(resolve));
      assert.deepEqual(rows, [parent]);
    });
  });

  describe('with a load that does not end', () => {
    const emptyRow = () => ({ ...createRow(''), children: [] });

    beforeEach(() => {
      pane.dispose();
      pane = new TreePane('test', () => new Promise(() => undefined));
      pane.show(() => [emptyRow()]);
    });

    it('does not block a refresh of the row', async () => {
      const request = pane.getChildren(parent);
      show('partly loaded');
      pane.getTreeItem(parent);
      assert.deepEqual(await request, []);
    });

    it('does not block a refresh of the whole tree', async () => {
      const request = pane.getChildren(parent);
      pane.show(() => [emptyRow(), { ...emptyRow(), id: 'other' }]);
      assert.deepEqual(await request, []);
    });
  });

  it('reveals a row below a collapsed one', async () => {
    assert.deepEqual([pane.has('notice child'), pane.has('other')], [true, false]);
    assert.equal(await pane.reveal('notice child'), true);
    assert.equal(pane.getParent({ id: 'notice child' }), parent);
  });
});
