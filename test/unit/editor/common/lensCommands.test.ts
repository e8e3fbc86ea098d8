/** Tests that lenses run their commands without arguments that VS Code could release. */
import assert from 'node:assert/strict';
import { commands, registeredCommands, stub } from '../fakeVscode.ts';

const { LensCommands } = await import('../../../../src/editor/common/lensCommands.ts');

describe('LensCommands', () => {
  const lensCommands = new LensCommands();
  afterEach(() => lensCommands.dispose());

  function bind(command: string, ...args: unknown[]): string {
    const labels = { title: 'Publish', tooltip: 'Publish to loans' };
    const lens = { range: stub, isResolved: true, command: { ...labels, command, arguments: args } };
    const bound = lensCommands.bind(lens).command;
    assert.ok(bound !== undefined && !bound.arguments?.length);
    assert.deepEqual({ title: bound.title, tooltip: bound.tooltip }, labels);
    return bound.command;
  }

  it('runs an earlier lens with its own arguments', async () => {
    const target = commands.registerCommand('test.publish', (...args) => args);
    const ids = [1, 10].map((count) => bind('test.publish', { key: 'loan' }, count));
    const received = await Promise.all(ids.map((id) => commands.executeCommand(id)));
    target.dispose();
    assert.deepEqual(received, [
      [{ key: 'loan' }, 1],
      [{ key: 'loan' }, 10],
    ]);
  });

  it('registers one command for equal lenses, and none for a plain text', () => {
    assert.equal(bind('test.start', { key: 'loan' }), bind('test.start', { key: 'loan' }));
    assert.notEqual(bind('test.start', { key: 'loan' }), bind('test.stop', { key: 'loan' }));
    assert.equal(bind(''), '');
  });

  it('unregisters the least recently bound command at the limit', () => {
    const [current, outdated] = [bind('test.open', 'current'), bind('test.open', 'outdated')];
    bind('test.open', 'current');
    for (let offset = 1; offset < 10_000; offset++) bind('test.open', offset);
    assert.deepEqual([registeredCommands.has(current), registeredCommands.has(outdated)], [true, false]);
  });
});
