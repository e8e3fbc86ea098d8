/** Tests that a click on a row works while VS Code redraws it. */
import assert from 'node:assert/strict';
import { noticeNode } from '../../../../src/views/sidebar/notices.ts';
import { indexTree } from '../../views/sidebar/indexTree.ts';
import { commands, registeredCommands } from '../fakeVscode.ts';

const { RowCommands } = await import('../../../../src/editor/explorer/rowCommands.ts');

const createRow = (argument: string) =>
  noticeNode('settings', { label: 'Settings', command: 'workbench.action.openSettings', argument });

describe('the command of a tree row', () => {
  it("has no arguments, passes the row's current argument, and ends with the row", async () => {
    const received: unknown[] = [];
    const target = commands.registerCommand('workbench.action.openSettings', (value) => received.push(value));
    const rows = new RowCommands('view');
    rows.update(indexTree([createRow('first')]));
    const { command = '', arguments: args } = rows.get(createRow('first')) ?? {};
    assert.equal(args, undefined);
    rows.update(indexTree([createRow('second')]));
    assert.equal(rows.get(createRow('second'))?.command, command);
    await commands.executeCommand(command);
    target.dispose();
    assert.deepEqual(received, ['second']);
    rows.update(indexTree([]));
    assert.ok(!registeredCommands.has(command));
  });
});
