/** The help of the command line, and its suggestions for unknown commands. */
import assert from 'node:assert/strict';
import { commandHelps, commandNames, helpText, suggestCommand } from '../../../../src/cli/help/help.ts';
import { listParsedOptions } from '../listParsedOptions.ts';

describe('command-line help', () => {
  it('lists every command on one screen', () => {
    const lines = helpText().split('\n');
    assert.ok(lines.length <= 30 && lines.every((line) => line.length <= 80));
    for (const name of commandNames) assert.match(helpText(), new RegExp(`^  ${name} +\\w`, 'm'));
  });

  it('has options and an example for every command', () => {
    for (const name of commandNames) {
      assert.match(
        helpText(name),
        new RegExp(`^Usage: eddy ${name} .*\\n  --.*Examples?:\\n  eddy ${name} `, 's'),
      );
    }
  });

  for (const [name, { text }] of commandHelps) {
    it(`describes every option of ${name}`, async () => {
      // Only the indented list of options counts, not the description or an example.
      const optionLines = text.split('\n').filter((line) => line.startsWith('  '));
      const described = new Set(optionLines.join('\n').match(/(?<![\w-])--?\w[\w-]*/g));
      const missing = (await listParsedOptions(name)).filter((option) => !described.has(option));
      assert.equal(missing.length, 0, `The help of ${name} omits ${missing.join(', ')}`);
    });
  }

  it('lists the exit code of a rejected message only for publish', () => {
    const names = commandNames.filter((name) => helpText(name).includes('a message was rejected'));
    assert.deepEqual(names, ['publish']);
  });

  it('lists the commands for an unknown command', () => {
    assert.equal(helpText('constructor'), helpText());
  });

  it('suggests the closest command, and none for an unrelated word', () => {
    const inputs = ['topcs', 'pubilsh', 'red', 'Broker', 'consume', 'frobnicate', ''];
    assert.deepEqual(inputs.map(suggestCommand), [
      'topics',
      'publish',
      'read',
      'broker',
      'read',
      undefined,
      undefined,
    ]);
  });
});
