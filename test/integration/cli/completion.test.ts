/** The shell completion, which is derived from the definitions of the commands. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { toCompletion } from '../../../src/cli/completion/completionTable.ts';
import { shellScripts } from '../../../src/cli/completion/shellScripts.ts';
import { commandDefinitions } from '../../../src/cli/help/help.ts';

const table = commandDefinitions.map(([command, definition]) => toCompletion(command, definition));
const findCommand = (name: string) => table.find(({ command }) => command === name);

describe('shell completion', () => {
  it('has a script for each shell in the help', () => {
    assert.deepEqual(findCommand('completion')?.subcommands, [...shellScripts.keys()]);
  });

  it('offers the choices of an option, but no placeholder such as TIME', () => {
    assert.deepEqual(findCommand('read')?.values['--format'], ['text', 'json', 'csv']);
    assert.ok(findCommand('publish')?.values['--partitioner']?.includes('murmur2'));
    assert.deepEqual(findCommand('group')?.values['--to'], ['earliest', 'latest']);
  });

  it('omits the options that a command accepts but does not use', () => {
    assert.ok(findCommand('read')?.options.includes('--schema-registry'));
    assert.equal(findCommand('topics')?.options.includes('--schema-registry'), false);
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
