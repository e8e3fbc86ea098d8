/**
 * The `run` command: runs `.kafka` files against an embedded or external cluster and reports whether their
 * expectations are met.
 */

import { mkdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { errorMessage, UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import type { PartitionOffset } from '../../client/model.ts';
import { createSendSettings, type SendChoices } from '../../client/produce/send/sendSettings.ts';
import { maskSecrets } from '../../formats/kafkaFile/variables/scope.ts';
import { serversVariable } from '../../services/project/clusterVariables.ts';
import type { BrokerControl } from '../../services/run/faults.ts';
import { type FileResults, formatJunitXml } from '../../services/run/junit.ts';
import { type ActionResult, countTests, resultLines } from '../../services/run/outcome.ts';
import { checkClusterGuard } from '../../services/run/preconditions.ts';
import type { RunInput } from '../../services/run/readRunInput.ts';
import { connectBrokerControl } from '../../services/run/remoteBrokers.ts';
import { notRunResult, runFile } from '../../services/run/runFile.ts';
import { describeSideEffect, type SideEffect } from '../../services/run/sideEffect.ts';
import { type ClusterArguments, parseClusterArguments, withCluster } from '../common/clusterCommand.ts';
import { commandLineOptions } from '../common/commandLineOptions.ts';
import {
  getTerminal,
  ignoreBrokenPipe,
  printError,
  printErrorLines,
  writeStdout,
  writeStyled,
} from '../common/output.ts';
import { parseSendChoices, printSendWarning } from '../common/sendOptions.ts';
import { temporaryClusterOptions } from '../definitions/execDefinition.ts';
import { runDefinition } from '../definitions/sendDefinitions.ts';
import { startRunCluster } from '../launch/runCluster.ts';
import { describeTemporaryCluster } from './describeTemporaryCluster.ts';
import { readInputs } from './runInputs.ts';

const colours = { passed: 32, failed: 31, errored: 31, skipped: 2 } as const;
const interruptedExitCode = 130;

export async function runCommand(args: readonly string[]): Promise<number> {
  ignoreBrokenPipe();
  return await run(args).catch((error: unknown) => {
    if (error instanceof UsageError) throw error;
    // Exit code 1 is reserved for failed expectations.
    printErrorLines(errorMessage(error));
    return 3;
  });
}

async function run(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, runDefinition.options);
  const sendChoices = parseSendChoices(values);
  const isExternal = (values['bootstrap-servers'] ?? values.config) !== undefined;
  const startOption = Object.keys(temporaryClusterOptions).find((name) => name in values);
  if (isExternal && startOption !== undefined) {
    throw new UsageError(
      `--${startOption} applies only to the embedded cluster and cannot be combined with --bootstrap-servers or --config`,
    );
  }
  // Like all options, those for a temporary cluster override the variable.
  const isInherited = !isExternal && startOption === undefined && Boolean(process.env[serversVariable]);
  const name = values.env ?? (isExternal ? undefined : 'embedded');
  const inputs = await readInputs(positionals, name, values.var ?? []);
  const isTemporary = !isExternal && !isInherited;
  if (isTemporary) printError(await describeTemporaryCluster(startOption !== undefined));
  const embedded = isTemporary ? await startRunCluster(values) : undefined;
  try {
    if (embedded !== undefined) {
      const registryLine = embedded.registryUrl === undefined ? '' : `registry ${embedded.registryUrl}\n`;
      await writeStdout(`ready ${embedded.servers}\n${registryLine}\n`);
    }
    const cluster = {
      'bootstrap-servers': embedded?.servers,
      'schema-registry': embedded?.registryUrl,
      ...values,
      isChange: isInherited,
      usesSchemas: true,
      security: embedded?.security,
      naming: {
        id: isExternal ? 'terminal' : 'embedded',
        name: isExternal ? (name ?? values['bootstrap-servers'] ?? values.config ?? '') : 'embedded',
      },
    };
    const { code, files } = await runAll(inputs, cluster, embedded, sendChoices);
    if (isInherited && (code === 1 || code === 3))
      printError(
        `this run shared the cluster of ${serversVariable}, which keeps the data of earlier commands. For a fresh cluster, add --port 0`,
      );
    if (values.junit !== undefined) {
      await mkdir(dirname(values.junit), { recursive: true });
      await writeFile(values.junit, formatJunitXml(files));
    }
    return code;
  } finally {
    await embedded?.close();
  }
}

async function runAll(
  inputs: readonly RunInput[],
  cluster: ClusterArguments & { readonly yes?: boolean },
  embedded: BrokerControl | undefined,
  sendChoices: SendChoices,
): Promise<{ readonly code: number; readonly files: readonly FileResults[] }> {
  const files: FileResults[] = [];
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => stop.abort());
  const code = await withCluster(cluster, async (service, registry) => {
    await service.metadata([]);
    const sendSettings = {
      ...createSendSettings(service, sendChoices, printSendWarning),
      awaitsRecovery: true,
    };
    for (const { path, file, ...input } of inputs) {
      await writeStdout(`${escapeUnprintable(path)}\n`);
      const brokers = embedded ?? (await connectBrokerControl(service));
      // A local port in the environment variable can be a tunnel to a shared cluster.
      const isLocalEddy = service.profile.id === 'embedded' && brokers !== undefined;
      const variables = { ...input.variables, now: Date.now() };
      const onWarning = (text: string) => printError(`warning: ${path}: ${text}`);
      const context = {
        ...input,
        variables,
        service,
        registry,
        brokers,
        sendSettings,
        runOptions: commandLineOptions,
        l10n: englishLocalizer,
        signal: stop.signal,
        onWarning,
        waitingAdvice: cluster.yes || embedded ? undefined : 'To commit past them, add --yes.',
        // A script cannot respond to a prompt, so it continues after a warning.
        async approveSideEffect(effect: SideEffect) {
          if (isLocalEddy || service.profile.readOnly) return true;
          const warning = await describeSideEffect(service, effect, englishLocalizer);
          if (warning !== undefined) onWarning(maskSecrets(warning, variables));
          return true;
        },
        onCommit: embedded === undefined ? printCommit : undefined,
      };
      files.push({
        path,
        results: await runFile(file, context, { after: (result) => printResult(path, result) }),
      });
      await writeStdout('\n');
    }
    const allResults = files.flatMap(({ results }) => results);
    await writeStdout(`${formatSummary(allResults)}\n`);
    if (
      inputs
        .flatMap(({ clusters }) => clusters)
        .some((name) => checkClusterGuard(name, service.profile, englishLocalizer))
    ) {
      printError(
        'for "@cluster: NAME", select the cluster with --config or --bootstrap-servers, and add --env NAME',
      );
    }
    return stop.signal.aborted ? interruptedExitCode : toExitCode(allResults);
  });
  const filesNotRun = inputs.slice(files.length).map(({ path }) => ({
    path,
    results: [notRunResult('Cluster', 'The cluster could not be used. See standard error for the reason.')],
  }));
  return { code, files: [...files, ...filesNotRun] };
}

async function printResult(path: string, result: ActionResult): Promise<void> {
  const { state, line } = result;
  const [head, ...rest] = resultLines(result);
  const lines = [
    getTerminal()?.isColoured ? `\x1b[${colours[state]}m${head}\x1b[0m` : head,
    ...rest,
    ...(state === 'failed' || state === 'errored' ? [`    at ${escapeUnprintable(path)}:${line + 1}`] : []),
  ];
  await writeStyled(lines.map((text) => `  ${text}\n`).join(''));
}

function printCommit(groupId: string, offsets: readonly PartitionOffset[]): void {
  const positions = offsets.map(({ topic, partition, offset }) => `${topic}-${partition} at ${offset}`);
  printError(`committed offsets of the group ${groupId}: ${positions.join(', ')}`);
}

function formatSummary(results: readonly ActionResult[]): string {
  const counts = (['passed', 'failed', 'errored', 'skipped'] as const).flatMap((state) => {
    const count = countTests(results, state);
    return count === 0 ? [] : [`${count} ${state}`];
  });
  return counts.join(', ') || 'No expectations were checked.';
}

function toExitCode(results: readonly ActionResult[]): number {
  if (results.some(({ kind }) => kind === 'problem')) return 2;
  if (countTests(results, 'failed') > 0) return 1;
  return countTests(results, 'errored') > 0 ? 3 : 0;
}
