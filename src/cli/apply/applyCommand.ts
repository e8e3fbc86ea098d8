/**
 * The `apply` command: shows how a cluster differs from the project's cluster file, and applies the changes.
 */

import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import { describeMetadataDelay } from '../../cluster/diagnosis/progress/addedPartitions.ts';
import { SchemaError } from '../../formats/schema/schema.ts';
import { applyPlan, planClusterFile, validatePlan } from '../../services/project/applyClusterFile.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import {
  ApplyError,
  type ClusterPlan,
  canDeleteMessages,
  formatChange,
} from '../../services/project/clusterPlan.ts';
import {
  ClusterFileError,
  findClusterFile,
  type LoadedClusterFile,
  loadClusterFile,
} from '../../services/project/loadClusterFile.ts';
import { checkSeeds, SeedError, type SeedTarget, seedCluster } from '../../services/project/seedCluster.ts';
import { parseClusterArguments, withCluster } from '../common/clusterCommand.ts';
import { confirm } from '../common/confirm.ts';
import { parseChoice } from '../common/formats.ts';
import { ignoreBrokenPipe, printError, writeStdout } from '../common/output.ts';
import { applyDefinition } from '../definitions/projectDefinitions.ts';
import { getLocalAddresses } from './localAddresses.ts';

const { options } = applyDefinition;

export async function applyCommand(args: readonly string[]): Promise<number> {
  ignoreBrokenPipe();
  const { values, positionals } = parseClusterArguments(args, options);
  if (positionals.length > 0)
    throw new UsageError(`unexpected argument: ${positionals[0]}. To select a cluster file, use --file FILE`);
  if (values.env !== undefined && !values.seed) throw new UsageError('--env requires --seed');
  const isJson = parseChoice('--format', values.format, options.format) === 'json';
  const path = values.file ?? (await findClusterFile(process.cwd()));
  if (path === undefined)
    throw new UsageError(`no ${clusterFilePath} in this folder or above it. Create one, or use --file FILE`);
  const file = await loadClusterFile(path).catch(reportError);
  if (typeof file === 'number') return file;
  if (values.seed && !file.content.seed?.length)
    throw new UsageError(`--seed: ${path} lists no files in "seed"`);
  const isLocal = (values['bootstrap-servers'] ?? values.config) === undefined;
  const addresses = { ...(isLocal && getLocalAddresses(file.content)), ...values };
  const name = values.env ?? (isLocal ? 'embedded' : (values['bootstrap-servers'] ?? values.config ?? ''));
  const cluster = { ...addresses, naming: { id: 'terminal', name }, usesSchemas: true };
  return await withCluster(cluster, (service, registry) =>
    apply(file, { service, registry, environment: name }, { ...values, isJson }).catch(reportError),
  );
}

async function apply(
  file: LoadedClusterFile,
  target: SeedTarget,
  { yes, seed, isJson }: { readonly yes?: boolean; readonly seed?: boolean; readonly isJson: boolean },
): Promise<number> {
  const seeds = (seed && file.content.seed) || [];
  const plan = await planClusterFile(file, target);
  const servers = target.service.profile.bootstrapServers.join(',');
  await writeStdout(isJson ? formatJson(plan, seeds) : formatText(plan, seeds, servers));
  if (plan.changes.length + seeds.length === 0) return reportIncomplete(plan);
  try {
    if (seed) await checkSeeds(file, target);
    await validatePlan(plan, target);
  } catch (error) {
    const code = reportError(error);
    printError('nothing was changed');
    return error instanceof SeedError ? 2 : code;
  }
  const deleting = plan.changes.filter(canDeleteMessages);
  for (const change of deleting)
    printError(`warning: this change can delete messages: ${formatChange(change)}`);
  const risk = deleting.length > 0 ? ', although it can delete messages' : '';
  if (!(await confirm(`Apply this plan to ${servers}${risk}?`, yes))) return 1;
  await applyPlan(plan, target);
  if (plan.changes.some(({ kind }) => kind === 'addPartitions'))
    printError(`note: ${describeMetadataDelay(englishLocalizer)}`);
  if (seed) for (const warning of await seedCluster(file, target)) printError(warning);
  if (!isJson) await writeStdout('Applied the plan.\n');
  return reportIncomplete(plan);
}

/** Returns the exit code. */
function reportIncomplete({ isIncomplete }: ClusterPlan): number {
  if (!isIncomplete) return 0;
  printError(
    'the cluster still differs from the file. Resolve the notes, or remove those values from the file',
  );
  return 1;
}

/** Prints an error that has a complete message, and returns its exit code. Other errors are thrown again. */
function reportError(error: unknown): number {
  const isInvalidFile = error instanceof ClusterFileError || error instanceof SchemaError;
  if (!isInvalidFile && !(error instanceof ApplyError || error instanceof SeedError)) throw error;
  for (const line of error.message.split('\n')) printError(line);
  return isInvalidFile ? 2 : 3;
}

function formatText({ changes, notes }: ClusterPlan, seeds: readonly string[], servers: string): string {
  const steps = [...changes.map(formatChange), ...seeds.map((path) => `run seed file ${path}`)];
  const lines = [
    steps.length === 0 ? `No changes for ${servers}.` : `Plan for ${servers}:`,
    ...steps.map((step) => `  ${step}`),
    ...notes.map((note) => `Note: ${note}`),
  ];
  return lines.map((line) => `${escapeUnprintable(line)}\n`).join('');
}

function formatJson({ changes, notes }: ClusterPlan, seeds: readonly string[]): string {
  const rows = [
    ...changes.map((change) => ({
      ...change,
      version: undefined,
      plannedTopic: undefined,
      ...('version' in change && { skipCompatibilityCheck: change.version.skipCompatibilityCheck }),
    })),
    ...seeds.map((file) => ({ kind: 'seed', file })),
    ...notes.map((message) => ({ kind: 'note', message })),
  ];
  return rows.map((row) => `${JSON.stringify(row)}\n`).join('');
}
