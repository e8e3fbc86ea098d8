/** Finds the options of a command by running it until it calls `parseArgs`. */
import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import { findPackageJSON, syncBuiltinESMExports } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { mock } from 'node:test';
import { pathToFileURL } from 'node:url';
import util, { type ParseArgsConfig } from 'node:util';
import { runLint } from '../../../src/services/lint/runLint.ts';

type Command = (args: readonly string[]) => Promise<unknown>;

const root = dirname(findPackageJSON(import.meta.url) ?? assert.fail('There is no package.json'));
const commandPaths = globSync('src/cli/**/*Command.ts', { cwd: root });

/** Returns the long and short options, with their dashes. */
export async function listParsedOptions(name: string): Promise<readonly string[]> {
  const { options = {} } = await captureParserConfig(await loadCommand(name));
  return Object.entries(options).flatMap(([long, { short }]) =>
    short === undefined ? [`--${long}`] : [`--${long}`, `-${short}`],
  );
}

async function loadCommand(name: string): Promise<Command> {
  if (name === 'lint') return (args) => runLint(args, undefined);
  const path = commandPaths.find((candidate) => basename(candidate) === `${name}Command.ts`);
  assert.ok(path, `There is no ${name}Command.ts`);
  return (await import(pathToFileURL(join(root, path)).href))[`${name}Command`];
}

async function captureParserConfig(command: Command): Promise<ParseArgsConfig> {
  let captured: ParseArgsConfig | undefined;
  const mocks = [
    mock.method(util, 'parseArgs', (config: ParseArgsConfig) => {
      captured = config;
      throw new Error('The test stops the command here');
    }),
    // Some commands print the error, or add handlers for broken pipes, which must not outlive the test.
    mock.method(process.stderr, 'write', () => true),
    mock.method(process.stderr, 'on', () => process.stderr),
    mock.method(process.stdout, 'on', () => process.stdout),
  ];
  syncBuiltinESMExports();
  try {
    await command(['--unknown-option']);
  } catch (error) {
    if (captured === undefined) throw error;
  } finally {
    for (const method of mocks) method.mock.restore();
    syncBuiltinESMExports();
  }
  return captured ?? assert.fail('The command did not call parseArgs');
}
