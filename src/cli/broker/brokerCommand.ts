/** The `broker` command: runs a cluster in the foreground and reads control commands from standard input. */

import { createInterface } from 'node:readline';
import { errorMessage, errorStack, UsageError } from '../../base/errors.ts';
import type { OptionValues } from '../../base/process/optionTable.ts';
import { parseOptions } from '../../base/process/parseOptions.ts';
import type {
  AdditionalListener,
  FlushPolicy,
  ServerOptions,
  StorageLoss,
} from '../../cluster/server/control.ts';
import { NamingGuard } from '../../cluster/server/namingGuard.ts';
import { runControlCommand } from '../../cluster/server/requests/controlCommands.ts';
import { StorageError } from '../../cluster/server/storage/storageError.ts';
import { defaultConvention } from '../../formats/naming/convention.ts';
import { addFileListeners } from '../../services/project/addFileListeners.ts';
import { addInternalUser } from '../../services/project/internalUser.ts';
import type { LoadedClusterFile } from '../../services/project/loadClusterFile.ts';
import type { ExplicitOptions } from '../../services/project/mergeServerOptions.ts';
import { parseChoice } from '../common/formats.ts';
import { printError } from '../common/output.ts';
import { brokerDefinition } from '../definitions/brokerDefinitions.ts';
import { ClusterRecorder, type InProcessControl } from '../launch/clusterRecorder.ts';
import {
  type LaunchedCluster,
  launchCluster,
  mergeArguments,
  selectClusterFile,
} from '../launch/launchCluster.ts';
import { parsePort, parseSchema, parseStartArguments } from '../launch/startArguments.ts';
import {
  announceUi,
  parseUiOrigin,
  parseUiPort,
  type RunningUi,
  type UiAddress,
} from '../launch/uiArguments.ts';
import { parseSecurity } from './securityArguments.ts';

type BrokerOptionValues = OptionValues<typeof brokerDefinition.options>;

/** Starts the cluster and returns. The cluster runs until it receives a signal or `quit`. */
export async function brokerCommand(args: readonly string[]): Promise<void> {
  const { values } = parseOptions({ args: [...args], options: brokerDefinition.options });
  const explicit = parseExplicitOptions(values.dev ? { ...values, 'fast-rejoin': true } : values);
  if (values.dev && values['no-process-lookup'])
    printError('--dev cannot detect debuggers with --no-process-lookup, so it only turns on fast rejoin');
  const uiAddress = parseUiOptions(values);
  const schemas = (values.schema ?? []).map(parseSchema);
  const file = await selectClusterFile(values);
  const merged = mergeArguments(file, explicit);
  const options = file === undefined ? merged : addFileListeners(merged, file);
  if (options.schemaRegistryPort === undefined && schemas.length > 0)
    throw new UsageError('--schema requires --schema-registry');
  let hasStrayDirectories = false;
  const log = (message: string, loss?: StorageLoss): void => {
    printError(message);
    hasStrayDirectories ||= loss === 'movedAside';
  };
  const namingGuard = new NamingGuard(log);
  if (values['enforce-naming']) namingGuard.enforce({ convention: defaultConvention });
  // With a cluster file, `launchCluster` adds the user.
  const uiAccess = values.ui && file === undefined ? addInternalUser(options) : undefined;
  const recorder = values.ui ? new ClusterRecorder() : undefined;
  const cluster = await launchCluster(
    {
      file,
      options: uiAccess?.options ?? options,
      schemas,
      allowsDeletion: values['allow-deletion'] === true,
    },
    {
      ...recorder?.host,
      createTopicPolicy: (name) => namingGuard.validate(name),
      onFailure: (error) => {
        process.stderr.write(`eddy: the cluster failed: ${formatFailure(error)}\n`);
        process.exit(1);
      },
      log,
      memoryChanged: () => {},
    },
  );
  cluster.server.holds.setDebuggedProcesses(values.dev === true);
  if (values['hold-paused-clients']) cluster.server.setHold('always');
  const { bootstrapServers, registryUrl } = cluster;
  const control = recorder?.attach(cluster.server);
  const ignoresClusterFile = values['no-file'] === true;
  const ui =
    uiAddress && (await startUi({ ...cluster, ...uiAccess }, uiAddress, control, ignoresClusterFile));
  process.stdout.write(`ready ${bootstrapServers.join(',')}\n`);
  if (registryUrl !== undefined) process.stdout.write(`registry ${registryUrl}\n`);
  printListeners(options);
  if (ui !== undefined) announceUi(ui, values['no-open'] === true);
  if (hasStrayDirectories)
    log('to restore the directories that were moved aside, start once with --restore-strays');
  runUntilStopped(cluster, file, ui, control, values['stop-with-stdin'] === true);
}

function runUntilStopped(
  cluster: LaunchedCluster,
  file: LoadedClusterFile | undefined,
  ui: RunningUi | undefined,
  control: InProcessControl | undefined,
  stopsWithStdin: boolean,
): void {
  const { server } = cluster;
  const close = async (): Promise<void> => {
    // The dashboard's consumers leave their groups while the brokers still run.
    if (ui !== undefined) await ui.close();
    await server.close();
  };
  const stop = (): void => {
    close().then(
      () => process.exit(0),
      (error: unknown) => {
        process.stderr.write(`eddy: ${formatFailure(error)}\n`);
        process.exit(1);
      },
    );
  };
  process.once('SIGINT', stop);
  process.once('SIGTERM', stop);
  const lines = createInterface({ input: process.stdin });
  if (stopsWithStdin) lines.once('close', stop);
  lines.on('line', (line) => {
    if (line.trim() === 'quit') {
      stop();
      return;
    }
    runControlCommand(server, line, file && (() => resetAndSeed(file, cluster)), control?.changeNode).then(
      (response) => process.stdout.write(response),
      (error: unknown) => process.stderr.write(`eddy: ${errorMessage(error)}\n`),
    );
  });
}

/** Returns the address of the dashboard, or undefined without `--ui`. */
function parseUiOptions(values: BrokerOptionValues): UiAddress | undefined {
  if (values.ui)
    return {
      port: parseUiPort(values['ui-port'], '--ui-port'),
      origin: parseUiOrigin(values['ui-origin'], '--ui-origin'),
    };
  if (values['ui-origin'] !== undefined) throw new UsageError('--ui-origin requires --ui');
  if (values['ui-port'] !== undefined) throw new UsageError('--ui-port requires --ui');
  if (values['no-open']) throw new UsageError('--no-open requires --ui');
  return undefined;
}

/** Closes the cluster if the dashboard cannot start. */
async function startUi(
  cluster: LaunchedCluster,
  address: UiAddress,
  inProcess: InProcessControl | undefined,
  ignoresClusterFile: boolean,
): Promise<RunningUi> {
  const { server, bootstrapServers, registryUrl, security } = cluster;
  const schemaRegistry = registryUrl === undefined ? undefined : { url: registryUrl };
  const profile = {
    id: 'terminal',
    name: '',
    bootstrapServers,
    security,
    ...(schemaRegistry && { schemaRegistry }),
  };
  try {
    const { serveUi } = await import('../ui/serveUi.ts');
    return await serveUi({
      ...address,
      portOption: '--ui-port',
      profile,
      allowsWrites: true,
      inProcess,
      ignoresClusterFile,
    });
  } catch (error) {
    await server.close();
    throw error;
  }
}

/** Prints the first broker's address on each additional listener. */
function printListeners({ listeners = [], containers }: ServerOptions): void {
  const print = (label: string, { brokers: [first] }: AdditionalListener): void => {
    if (first !== undefined)
      process.stdout.write(`${label} ${first.host}:${first.port} via 127.0.0.1:${first.loopbackPort}\n`);
  };
  for (const listener of containers?.listeners ?? []) print('containers', listener);
  for (const listener of listeners) print('listener', listener);
}

async function resetAndSeed(file: LoadedClusterFile, cluster: LaunchedCluster): Promise<void> {
  const { resetCluster } = await import('../../services/project/resetCluster.ts');
  await resetCluster(file, { ...cluster, log: printError }, () => cluster.server.resetMessages());
}

/** Returns only the message for a storage error. Other errors are bugs, so their stack is included. */
function formatFailure(error: unknown): string | undefined {
  if (error instanceof StorageError) return error.message;
  return errorStack(error);
}

function parseExplicitOptions(values: BrokerOptionValues): ExplicitOptions {
  const { 'data-dir': directory, flush, advertise } = values;
  const restoresStrays = values['restore-strays'] === true;
  for (const [option, isGiven] of [
    ['--flush', flush !== undefined],
    ['--restore-strays', restoresStrays],
    ['--allow-deletion', values['allow-deletion']],
  ])
    if (isGiven === true && directory === undefined) throw new UsageError(`${option} requires --data-dir`);
  const schemaRegistryPort = parsePort(values['schema-registry'], '--schema-registry');
  return {
    ...parseStartArguments(values, directory !== undefined),
    ...(schemaRegistryPort !== undefined && { schemaRegistry: true, schemaRegistryPort }),
    ...(directory !== undefined && {
      storage: {
        directory,
        flush: parseFlush(flush),
        restoresStrays,
      },
    }),
    security: parseSecurity(values),
    ...(advertise !== undefined && { advertisedHost: advertise }),
  };
}

function parseFlush(text: string | undefined): FlushPolicy {
  const { flush } = brokerDefinition.options;
  return parseChoice('--flush', text ?? flush.fallback, flush);
}
