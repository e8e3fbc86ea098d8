/** The `exec` command: runs a program with a temporary cluster, whose addresses are in its environment. */

import { type ChildProcess, spawn } from 'node:child_process';
import { constants } from 'node:os';
import { isatty } from 'node:tty';
import { errorCode, errorMessage, UsageError } from '../../base/errors.ts';
import { parseOptions } from '../../base/process/parseOptions.ts';
import type { Finding } from '../../cluster/diagnosis/rule.ts';
import type { FindingHistory } from '../../cluster/server/monitor/findingHistory.ts';
import { getClusterVariables, registryVariable } from '../../services/project/clusterVariables.ts';
import { findProjectFolder } from '../../services/project/findProjectFolder.ts';
import { countOf } from '../admin/subcommands.ts';
import { ignoreBrokenPipe, printError, printErrorLines } from '../common/output.ts';
import { execDefinition } from '../definitions/execDefinition.ts';
import { type RunCluster, startRunCluster } from '../launch/runCluster.ts';
import { splitExecArguments } from './execArguments.ts';
import { formatCmdLine } from './formatCmdLine.ts';

/** These exit codes follow the conventions of POSIX shells. */
const notExecutableExitCode = 126;
const notFoundExitCode = 127;
const signalExitCodeBase = 128;

const isWindows = process.platform === 'win32';

export async function execCommand(args: readonly string[]): Promise<number> {
  const { optionArgs, command } = splitExecArguments(args);
  const { values } = parseOptions({ args: [...optionArgs], options: execDefinition.options });
  const [program, ...programArgs] = command;
  if (program === undefined || program === '')
    throw new UsageError('missing command. Write it after the options, as in "eddy exec -- mvn test"');
  // The program `true` would ignore the real command, and succeed.
  const lastOption = optionArgs.at(-1) ?? '';
  if (args[optionArgs.length] === 'true' && programArgs.length > 0 && /^--[^=]+$/.test(lastOption))
    throw new UsageError(`${lastOption} takes no value. Remove "true"`);
  ignoreBrokenPipe();
  const cluster = await startRunCluster(values);
  let exitCode: number;
  let history: FindingHistory;
  try {
    const env = createEnvironment(cluster);
    exitCode = await runProgram(program, programArgs, env);
    history = cluster.readFindingHistory();
  } finally {
    await cluster.close();
  }
  if (!cluster.wasUsed()) reportUnusedCluster(exitCode);
  const isStrict = values['fail-on-findings'];
  const findings = await listFindings(history, cluster.clusterFile);
  await printFindings({ findings, isTruncated: history.isTruncated }, cluster.clusterFile);
  if (isStrict && history.wasPaused)
    printError(
      'part of the run was not checked, because the diagnosis is paused during a fault or a broker failure',
    );
  return exitCode === 0 && isStrict && findings.length > 0 ? 1 : exitCode;
}

/** A `mock://` URL selects the in-memory registry of Confluent's serializers, which a test has set up. */
function createEnvironment({ servers, registryUrl }: RunCluster): NodeJS.ProcessEnv {
  const env = { ...process.env };
  for (const [name, value] of Object.entries(getClusterVariables(servers, registryUrl))) {
    const previous = process.env[name];
    const isApplicationRegistry = value === registryUrl && name !== registryVariable;
    if (isApplicationRegistry && previous?.startsWith('mock://')) continue;
    env[name] = value;
    const isFromEddy = previous === process.env[registryVariable];
    if (!isApplicationRegistry || !previous || previous === value || isFromEddy) continue;
    // The note omits the previous value, because it may contain a password.
    const change =
      value === undefined ? 'removed, because the cluster has no registry' : `replaced with ${value}`;
    printError(
      `${name} was ${change}. To keep your value, set it in the command: -- env ${name}=URL COMMAND`,
    );
  }
  return env;
}

function reportUnusedCluster(exitCode: number): void {
  // A command that could not start already has an error message.
  if (exitCode === notFoundExitCode || exitCode === notExecutableExitCode) return;
  const otherReason =
    exitCode === 0
      ? 'The build tool may also have skipped the tests that use Kafka.'
      : 'The command may also have failed before it could connect.';
  const lines = [
    "no client connected to Eddy's brokers, so Eddy has checked nothing.",
    'Usually, the tests start their own broker with @EmbeddedKafka or Testcontainers, or have a fixed address.',
    otherReason,
    'Let the tests connect to KAFKA_BOOTSTRAP_SERVERS. See "Test with Eddy" in the manual.',
  ];
  printErrorLines(lines.join('\n  '));
}

async function listFindings(
  { findings, untypedStalls }: FindingHistory,
  clusterFile: string | undefined,
): Promise<readonly Finding[]> {
  if (untypedStalls.length === 0) return findings;
  const { getFolderIndex } = await import('../../services/lint/folderIndexes.ts');
  const { confirmUntypedStalls } = await import('../../services/project/workspaceFindingsReader.ts');
  const code = getFolderIndex(findProjectFolder(clusterFile));
  return await confirmUntypedStalls(findings, untypedStalls, {
    readCode: () => code.read(),
    checkTypeId: code.checkTypeId,
  });
}

async function printFindings(
  { findings, isTruncated }: Pick<FindingHistory, 'findings' | 'isTruncated'>,
  clusterFile: string | undefined,
): Promise<void> {
  if (findings.length === 0) return;
  const { formatFindingText, locateFindings } = await import('../common/findingText.ts');
  const located = await locateFindings(findings, clusterFile);
  printError(`${isTruncated ? 'the first ' : ''}${countOf(findings.length, 'finding')} during the run:`);
  process.stderr.write(located.map((finding) => formatFindingText(finding)).join(''));
}

async function runProgram(program: string, args: readonly string[], env: NodeJS.ProcessEnv): Promise<number> {
  try {
    return await waitForExit(spawnProgram(program, args, env));
  } catch (error) {
    const isMissing = errorCode(error) === 'ENOENT';
    printError(
      isMissing
        ? `${program} was not found. Check its name and the PATH`
        : `${program} cannot be run (${errorCode(error) ?? errorMessage(error)}). Check that it is an executable file`,
    );
    return isMissing ? notFoundExitCode : notExecutableExitCode;
  }
}

function spawnProgram(program: string, args: readonly string[], env: NodeJS.ProcessEnv): ChildProcess {
  if (!isWindows) return spawn(program, args, { env, stdio: 'inherit' });
  // On Windows, tools such as mvn and npm are batch files, which only the shell can run.
  return spawn(formatCmdLine(program, args), { env, stdio: 'inherit', shell: true });
}

/**
 * Forwards signals until the program exits, so that the cluster is still there while the program cleans up.
 */
async function waitForExit(child: ChildProcess): Promise<number> {
  const forward = (signal: NodeJS.Signals): void => {
    // A terminal sends its keyboard signals to the program too. Many programs abort on a second Ctrl+C.
    const isFromKeyboard = (signal === 'SIGINT' || signal === 'SIGQUIT') && (isWindows || isatty(0));
    if (!isFromKeyboard) child.kill(isWindows ? 'SIGTERM' : signal);
  };
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;
  for (const signal of signals) process.on(signal, forward);
  try {
    return await new Promise((resolve, reject) => {
      child.on('error', reject);
      child.once('exit', (code, signal) =>
        resolve(signal === null ? (code ?? 1) : signalExitCodeBase + constants.signals[signal]),
      );
    });
  } finally {
    for (const signal of signals) process.off(signal, forward);
  }
}
