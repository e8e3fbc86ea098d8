/** The entry point of the command line. It selects the command; each command has its own file. */
import { errorMessage, UsageError } from '../base/errors.ts';
import { exitOnBrokenPipe, getTerminal, printErrorLines } from './common/output.ts';
import { hasHelpOption } from './help/helpOption.ts';

/** Each command returns its exit code. Commands are loaded on demand, to keep the startup fast. */
const commands: ReadonlyMap<string, (args: readonly string[]) => Promise<number>> = new Map([
  ['init', async (args) => (await import('./init/initCommand.ts')).initCommand(args)],
  ['lint', async (args) => (await import('../services/lint/runLint.ts')).runLint(args, getTerminal())],
  ['rename', async (args) => (await import('./rename/renameCommand.ts')).renameCommand(args)],
  ['topics', async (args) => (await import('./admin/topicsCommand.ts')).topicsCommand(args)],
  ['read', async (args) => (await import('./read/readCommand.ts')).readCommand(args)],
  ['ui', async (args) => (await import('./ui/uiCommand.ts')).uiCommand(args)],
  ['trace', async (args) => (await import('./trace/traceCommand.ts')).traceCommand(args)],
  ['groups', async (args) => (await import('./admin/groupsCommand.ts')).groupsCommand(args)],
  ['wait', async (args) => (await import('./wait/waitCommand.ts')).waitCommand(args)],
  ['reset', async (args) => (await import('./control/resetCommand.ts')).resetCommand(args)],
  ['fault', async (args) => (await import('./control/faultCommand.ts')).faultCommand(args)],
  ['status', async (args) => (await import('./control/statusCommand.ts')).statusCommand(args)],
  ['doctor', async (args) => (await import('./doctor/doctorCommand.ts')).doctorCommand(args)],
  ['topic', async (args) => (await import('./admin/topicCommand.ts')).topicCommand(args)],
  ['group', async (args) => (await import('./admin/groupCommand.ts')).groupCommand(args)],
  ['schema', async (args) => (await import('./admin/schemaCommand.ts')).schemaCommand(args)],
  ['completion', async (args) => (await import('./completion/completionCommand.ts')).completionCommand(args)],
  ['token', async (args) => (await import('./broker/tokenCommand.ts')).tokenCommand(args)],
  ['run', async (args) => (await import('./run/runCommand.ts')).runCommand(args)],
  ['exec', async (args) => (await import('./exec/execCommand.ts')).execCommand(args)],
  ['mcp', async (args) => (await import('./mcp/mcpCommand.ts')).mcpCommand(args)],
  ['apply', async (args) => (await import('./apply/applyCommand.ts')).applyCommand(args)],
  ['sample', async (args) => (await import('./sample/sampleCommand.ts')).sampleCommand(args)],
  ['publish', async (args) => (await import('./publish/publishCommand.ts')).publishCommand(args)],
]);

async function main(args: readonly string[]): Promise<void> {
  const [command, ...rest] = args;
  const isHelp = command === 'help';
  if (isHelp || hasHelpOption(args)) {
    const { helpText } = await import('./help/help.ts');
    exitOnBrokenPipe();
    process.stdout.write(helpText(isHelp ? rest[0] : command));
    return;
  }
  if (command === '--version') {
    process.stdout.write(`${process.env.EDDY_VERSION ?? '0.0.0'}\n`);
    return;
  }
  const proxy = process.env.https_proxy || process.env.HTTPS_PROXY;
  if (proxy) (await import('./common/proxyAgent.ts')).installProxyAgent(proxy);
  if (command === 'broker') return (await import('./broker/brokerCommand.ts')).brokerCommand(rest);
  if (command === undefined) throw new UsageError('missing command');
  const run = commands.get(command);
  if (run === undefined) {
    const suggestion = (await import('./help/help.ts')).suggestCommand(command);
    throw new UsageError(`unknown command: ${command}${suggestion ? `. Did you mean "${suggestion}"?` : ''}`);
  }
  exitOnBrokenPipe();
  process.exitCode = await run(rest);
}

/** Resolves when the command has ended, or when the cluster of `broker` is ready (see `codeCache.ts`). */
export const warmedUp = main(process.argv.slice(2)).catch((error: unknown) => {
  printErrorLines(errorMessage(error));
  if (error instanceof UsageError) process.stderr.write('Try --help.\n');
  process.exit(error instanceof UsageError ? 2 : 1);
});
