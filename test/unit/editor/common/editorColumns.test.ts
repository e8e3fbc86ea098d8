/** Tests in which editor groups the dashboard and files open. */
import assert from 'node:assert/strict';
import { EventEmitter, TabInputText, TabInputWebview, ViewColumn, window } from '../fakeVscode.ts';

const { chooseDashboardColumn, chooseFileColumn, trackDashboardColumn } = await import(
  '../../../../src/editor/common/editorColumns.ts'
);

const dashboard = Object.assign(new TabInputWebview(), { viewType: 'mainThreadWebview-eddy.panel' });
const listener = Object.assign(new TabInputText(), { uri: 'Listener.java' });
const order = Object.assign(new TabInputText(), { uri: 'Order.java' });
const welcome = undefined;

/** Each group shows its first tab. */
function setLayout(activeColumn: number, ...groups: readonly (readonly unknown[])[]): void {
  const all = groups.map((inputs, index) => {
    const tabs = inputs.map((input) => ({ input }));
    return { viewColumn: index + 1, tabs, activeTab: tabs[0] };
  });
  Object.assign(window, { tabGroups: { all, activeTabGroup: all[activeColumn - 1] } });
}

describe('editor columns', () => {
  const { tabGroups } = window;
  const stored = new Map<string, unknown>();
  const state = { get: stored.get.bind(stored), update: stored.set.bind(stored) } as never;

  afterEach(() => {
    Object.assign(window, { tabGroups });
    stored.clear();
  });

  function moveDashboard(from: number, to: number): void {
    const changed = new EventEmitter<void>();
    const panel = { viewColumn: from, onDidChangeViewState: changed.event };
    trackDashboardColumn(panel as never, state);
    panel.viewColumn = to;
    changed.fire();
  }

  it('opens the dashboard beside a file, but not beside an empty group or the Welcome page', () => {
    setLayout(1, [listener]);
    assert.equal(chooseDashboardColumn(state), ViewColumn.Beside);
    for (const tabs of [[], [welcome]]) {
      setLayout(1, tabs);
      assert.equal(chooseDashboardColumn(state), ViewColumn.Active);
    }
  });

  it('reopens the dashboard in the group that the user moved it to', () => {
    setLayout(1, [dashboard, listener]);
    moveDashboard(2, 1);
    setLayout(1, [listener]);
    assert.equal(chooseDashboardColumn(state), 1);
  });

  it('does not save the column that results from closing the last file', () => {
    setLayout(1, [dashboard]);
    moveDashboard(2, 1);
    setLayout(1, [listener]);
    assert.equal(chooseDashboardColumn(state), ViewColumn.Beside);
  });

  it('opens a file in another group than the dashboard, and prefers one that has the file', () => {
    setLayout(1, [dashboard, order]);
    assert.equal(chooseFileColumn(order.uri as never), ViewColumn.Beside);
    setLayout(3, [listener], [listener, order], [dashboard]);
    assert.deepEqual([chooseFileColumn(), chooseFileColumn(order.uri as never)], [1, 2]);
  });

  it('opens a file in the active group if the dashboard is hidden', () => {
    setLayout(1, [listener, dashboard]);
    assert.equal(chooseFileColumn(), 1);
  });

  it('returns a fixed column, because the dashboard can become active before the file opens', () => {
    setLayout(2, [dashboard], [listener]);
    assert.equal(chooseFileColumn(), 2);
  });
});
