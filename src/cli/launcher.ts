#!/usr/bin/env node
/** The source of `dist/cli.cjs`. It runs the bundle of `cli.ts`, with one code cache entry per command. */
import { join } from 'node:path';
import { checkNodeVersion } from '../base/process/checkNodeVersion.ts';
import { runWithCodeCache } from '../base/process/codeCache.ts';
import { hasHelpOption } from './help/helpOption.ts';

const versionError = checkNodeVersion();
if (versionError !== undefined) {
  process.stderr.write(`eddy: ${versionError}\n`);
  process.exit(1);
}

// The editor sets this to run the command line on Electron. A child process that inherits it and starts an
// Electron application would get Node.js instead.
delete process.env.ELECTRON_RUN_AS_NODE;

const args = process.argv.slice(2);
const [command = ''] = args;
// A help text runs none of the command's code, so it must not create the command's entry.
const isCommand = /^[a-z]+$/.test(command) && !hasHelpOption(args);
void runWithCodeCache(join(__dirname, 'cliMain.cjs'), isCommand ? command : 'help');
