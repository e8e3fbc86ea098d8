/** The shell completion, which is derived from the help. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { toCompletion } from '../../../src/cli/completion/completionTable.ts';
import { shellScripts } from '../../../src/cli/completion/shellScripts.ts';
import { commandHelps } from '../../../src/cli/help/help.ts';

const table = commandHelps.map(([command, help]) => toCompletion(command, help));
const findCommand = (name: string) => table.find(({ command }) => command === name);

describe('shell completion', () => {
  it('has a script for each shell in the help', () => {
    assert.deepEqual(findCommand('completion')?.subcommands, [...shellScripts.keys()]);
  });

  it('finds options in descriptions, and both notations of values', () => {
    assert.ok(findCommand('read')?.options.includes('--key-schema'));
    assert.deepEqual(findCommand('read')?.values, { '--format': ['text', 'json', 'csv'] });
    assert.deepEqual(findCommand('group')?.values['--to'], ['earliest', 'latest']);
  });

  it('completes commands, subcommands, options and values in bash, but nothing after --', function () {
    if (process.platform === 'win32') this.skip();
    const lines = ['gro', 'topic de', 'topic create a --par', 'read a --format j', 'read -- --fo'];
    const calls = lines.map(
      (line) =>
        `COMP_WORDS=(eddy ${line}); COMP_CWORD=${line.split(' ').length}; _eddy; echo "\${COMPREPLY[*]}"`,
    );
    const input = [shellScripts.get('bash')?.(table), ...calls].join('\n');
    const output = execFileSync('bash', { input, encoding: 'utf8' });
    assert.equal(output, 'groups group\ndescribe delete\n--partitions\njson\n\n');
  });
});
