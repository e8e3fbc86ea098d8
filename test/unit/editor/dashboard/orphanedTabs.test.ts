import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { commands, EventEmitter, stub, TabInputWebview, window } from '../fakeVscode.ts';

const { watchOrphanedTabs } = await import('../../../../src/editor/dashboard/orphanedTabs.ts');

describe('watchOrphanedTabs', () => {
  const { tabGroups } = window;
  const input = Object.assign(new TabInputWebview(), { viewType: 'mainThreadWebview-eddy.panel' });
  const tab = { input, isActive: true };
  const changed = new EventEmitter<void>();
  let watcher: { dispose(): void };
  let hasPanel: boolean;
  let orphanCount: number;

  function activate(isVisible: boolean): void {
    tab.isActive = isVisible;
    watcher = watchOrphanedTabs(
      () => hasPanel,
      () => orphanCount++,
    );
  }

  async function assertOrphanCount(expected: number): Promise<void> {
    mock.timers.runAll();
    await setImmediate();
    assert.equal(orphanCount, expected);
  }

  beforeEach(() => {
    hasPanel = false;
    orphanCount = 0;
    mock.timers.enable({ apis: ['setTimeout'] });
    Object.assign(window, {
      tabGroups: { all: [{ tabs: [tab] }], onDidChangeTabs: changed.event, onDidChangeTabGroups: stub },
    });
  });

  afterEach(() => {
    watcher.dispose();
    mock.reset();
    Object.assign(window, { tabGroups });
  });

  it('reports a visible tab that VS Code does not restore', async () => {
    activate(true);
    await assertOrphanCount(1);
  });

  it('reports a tab in the background only after it is selected', async () => {
    activate(false);
    await assertOrphanCount(0);
    tab.isActive = true;
    changed.fire();
    await assertOrphanCount(1);
  });

  it('keeps a tab whose restore request was still queued at the timeout', async () => {
    mock.method(commands, 'getCommands', async () => {
      hasPanel = true;
      return [];
    });
    activate(true);
    await assertOrphanCount(0);
  });
});
