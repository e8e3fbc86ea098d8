/** Checks that `test/releases` has the whole output of each command and MCP tool. It runs none of them. */
import assert from 'node:assert/strict';
import { toJSONSchema } from 'zod';
import { toCompletion } from '../../src/cli/completion/completionTable.ts';
import { commandDefinitions } from '../../src/cli/help/help.ts';
import { tools } from '../../src/mcp/tools.ts';
import { readRecording } from '../releases/recording.ts';
import { readUses } from '../releases/uses.ts';

/** The start of the step for each output that a plain call cannot record. */
const indirectSteps: ReadonlyMap<string, string> = new Map([
  // Servers run in the background.
  ['eddy broker', 'start --'],
  ['eddy ui', 'head -n 1 link'],
  ['eddy mcp', 'request tools/list'],
  // Its only result is the exit code.
  ['eddy wait', 'eddy wait desk --timeout 1s'],
  // The whole output changes with each new option.
  ['eddy completion', 'for shell in bash zsh fish powershell'],
  ['eddy completion --format json', 'eddy completion --format json'],
]);

const recording = readRecording();
const steps = [...recording.uses.values()].flat();
/** The next release records these uses. */
const unreleasedUses = readUses().filter(({ title }) => !recording.uses.has(title));
const wholeCalls = [
  ...steps.filter(({ result }) => hasOutput(result)).map(({ command }) => command),
  ...unreleasedUses.flatMap(({ commands }) => commands),
].filter(isUnfiltered);

function hasOutput(result: string): boolean {
  return result.replace(/\[exit \d+\]\n$/, '') !== '';
}

/** A filter could hide a changed column, and the output of a second command could hide an empty one. */
function isUnfiltered(command: string): boolean {
  const [call = '', ...filters] = command.replace(/'[^']*'/g, '').split(' | ');
  return !/[|>;&]|--help/.test(call) && filters.every((filter) => /^mask_|^jq -c \.$/.test(filter));
}

/** Returns names such as `eddy group describe` and `eddy group describe --format json`. */
function listOutputs(): readonly string[] {
  return commandDefinitions.flatMap(([command, definition]) => {
    const { subcommands, values } = toCompletion(command, definition);
    // The subcommands of `completion` are shells, which share one step.
    const hasSubcommands = subcommands.length > 0 && command !== 'completion';
    const calls = hasSubcommands ? subcommands.map((name) => `eddy ${command} ${name}`) : [`eddy ${command}`];
    // The format of `publish` is that of its input.
    if (command === 'publish' || !values['--format']?.includes('json')) return calls;
    return calls.flatMap((call) => [call, `${call} --format json`]);
  });
}

function isRecorded(output: string): boolean {
  const indirectStep = indirectSteps.get(output);
  if (indirectStep !== undefined)
    return steps.some(({ command, result }) => command.startsWith(indirectStep) && result !== '');
  const [name = '', format] = output.split(' --format ');
  return findCalls(name).some((call) => /--format (\w+)/.exec(call)?.[1] === format);
}

function findCalls(name: string): readonly string[] {
  return wholeCalls.filter((call) => `${call} `.startsWith(`${name} `));
}

describe('the recorded uses', () => {
  const advice = 'Add a use to test/releases/uses/outputs.sh, as docs/internals/testing.md describes.';

  for (const output of listOutputs())
    it(`have the output of ${output}`, () => assert.ok(isRecorded(output), advice));

  for (const { name, input } of tools)
    it(`have the result of the MCP tool ${name}, for each of its actions`, () => {
      const calls = findCalls(`tool ${name}`).join('\n');
      assert.notEqual(calls, '', advice);
      const action = toJSONSchema(input, { io: 'input' }).properties?.action;
      if (typeof action !== 'object') return;
      for (const value of action.enum ?? [])
        assert.ok(calls.includes(`"action":"${value}"`), `The action ${value} is missing. ${advice}`);
    });
});
