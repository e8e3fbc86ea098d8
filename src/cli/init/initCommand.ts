/** The `init` command: writes the project's cluster file, from its Compose file if there is one. */
import { join } from 'node:path';
import { describeScanGap } from '../../analysis/workspace/model/scanGap.ts';
import { longScanTimeoutMs, type WorkspaceIndex } from '../../analysis/workspace/workspaceIndex.ts';
import { addTo } from '../../base/collections/multimap.ts';
import { UsageError } from '../../base/errors.ts';
import { parseOptions } from '../../base/process/parseOptions.ts';
import { quoteArgument } from '../../base/process/quoteArgument.ts';
import { configRules } from '../../cluster/server/configRules.ts';
import { validateTopicConfig } from '../../cluster/server/validateConfigs.ts';
import { getFolderIndex } from '../../services/lint/folderIndexes.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import { readCommandFiles } from '../../services/project/compose/composeCommand.ts';
import { overridePath } from '../../services/project/compose/composeOverride.ts';
import { describeImport, type ImportReport } from '../../services/project/compose/describeImport.ts';
import { describeUnreadValues } from '../../services/project/compose/describeUnreadValues.ts';
import { addTopics, type CodeTopics, findCodeTopics } from '../../services/project/compose/findCodeTopics.ts';
import { describeComposeSearch, findComposeFiles } from '../../services/project/compose/findComposeFiles.ts';
import { type ComposeImport, importCompose } from '../../services/project/compose/importCompose.ts';
import {
  findExistingFiles,
  formatProjectFiles,
  formatStarterFiles,
  starterContent,
  writeProjectFiles,
} from '../../services/project/compose/initProject.ts';
import { ComposeError, ProjectFolder } from '../../services/project/compose/projectFolder.ts';
import { startCommand } from '../../services/project/forwarder.ts';
import { ClusterFileError, loadClusterFile } from '../../services/project/loadClusterFile.ts';
import { type PromptStreams, prompt } from '../common/confirm.ts';
import { escapeControls, getTerminal, printError, writeStdout, writeStyled } from '../common/output.ts';
import { withCodeProgress } from '../common/withCodeProgress.ts';
import { initDefinition } from '../definitions/projectDefinitions.ts';

export interface InitDependencies {
  /** Without a terminal, the command does not prompt. */
  readonly terminal?: PromptStreams | undefined;
  /** Without it, no topics are offered. */
  readonly code?: Pick<WorkspaceIndex, 'read'>;
  readonly environment?: NodeJS.ProcessEnv;
  /** Receives the notes for standard error. */
  readonly note?: (text: string) => void;
}

const maxListedItems = 8;
const shellFileWarning =
  'COMPOSE_FILE is set in your shell, and the command ignores it. To import its files, pass each with --from.';
const warningsTitle = /^Warnings \(\d+\):$/m;

export async function initCommand(args: readonly string[]): Promise<number> {
  const { stdin: input, stderr: output, stdout } = process;
  const terminal = input.isTTY && output.isTTY && stdout.isTTY ? { input, output } : undefined;
  const root = process.cwd();
  try {
    const text = await initFolder(root, args, {
      terminal,
      code: getFolderIndex(root),
      environment: process.env,
      note: (note) => printError(`note: ${note}`),
    });
    if (!getTerminal()?.isColoured) await writeStdout(text);
    else await writeStyled(escapeControls(text).replace(warningsTitle, '\x1b[1;33m$&\x1b[0m'));
    return 0;
  } catch (error) {
    throw error instanceof ComposeError || error instanceof ClusterFileError
      ? new UsageError(error.message)
      : error;
  }
}

/** Writes the files, and returns the output. */
export async function initFolder(
  root: string,
  args: readonly string[],
  dependencies: InitDependencies = {},
): Promise<string> {
  const { values } = parseOptions({ args: [...args], options: initDefinition.options });
  const { force, 'add-topics': hasAddTopics, 'override-only': isOverrideOnly } = values;
  if (hasAddTopics && isOverrideOnly) throw new UsageError('use either --add-topics or --override-only');
  const from = values.from ?? (hasAddTopics || isOverrideOnly ? readImportedFiles(root) : undefined);
  const candidates = from === undefined ? await findComposeFiles(root) : [];
  const paths = from ?? (await selectFile(candidates, dependencies.terminal));
  if (paths.length === 0) for (const text of describeComposeSearch(root)) dependencies.note?.(text);
  const imported = paths.length === 0 ? undefined : await importCompose(root, paths, configRules);
  if (isOverrideOnly) return await updateOverride(root, imported);
  const files = formatProjectFiles(imported);
  // The output of an import suggests `--add-topics`, which must then work without `--force`.
  const [existing] = findExistingFiles(root, files, hasAddTopics ? files : undefined);
  if (existing !== undefined && !force)
    throw new UsageError(`${existing} already exists. Use --force to replace it.`);
  if (imported === undefined) return await writeStarter(root, hasAddTopics, dependencies);
  const { topics, hints, warnings } = await offerTopics(root, imported, hasAddTopics, dependencies);
  const result = addTopics(imported, topics);
  writeProjectFiles(root, formatProjectFiles(result));
  if (imported.unservedWarning !== undefined) dependencies.note?.(imported.unservedWarning);
  const report = describeImport(root, result);
  const shellWarnings =
    values.from === undefined && dependencies.environment?.COMPOSE_FILE ? [shellFileWarning] : [];
  const others = dependencies.terminal ? [] : candidates.filter((path) => !result.files.includes(path));
  return formatLines([
    report.summary,
    `Wrote ${[...files.keys()].join(' and ')}.`,
    ...formatSection(
      'Other Compose files with Kafka, for --force --from:',
      shorten(others.map(quoteArgument)),
    ),
    ...hints,
    ...formatSection('Start the cluster:', [startCommand]),
    ...formatNextSteps('Then start your services in another terminal:', {
      ...report,
      warnings: [...report.warnings, ...warnings, ...shellWarnings],
    }),
  ]);
}

async function writeStarter(
  root: string,
  hasAddTopics: boolean | undefined,
  dependencies: InitDependencies,
): Promise<string> {
  const { topics, hints, warnings } = await offerTopics(
    root,
    { content: starterContent, scriptWarning: undefined },
    hasAddTopics,
    hasAddTopics ? dependencies : {},
  );
  writeProjectFiles(root, formatStarterFiles(topics));
  return formatLines([
    'Found no Compose file with Kafka.',
    `Wrote ${clusterFilePath}. To import a file instead, run "eddy init --from FILE".`,
    ...hints,
    ...warnings,
    ...formatSection('Start the cluster:', [startCommand]),
  ]);
}

/** Returns the Compose files of the previous import, which may not be the default choice. */
function readImportedFiles(root: string): readonly string[] | undefined {
  const files = readCommandFiles(new ProjectFolder(root).tryRead(overridePath, new Set()) ?? '');
  return files.length === 0 ? undefined : files;
}

async function selectFile(
  candidates: readonly string[],
  terminal: PromptStreams | undefined,
): Promise<readonly string[]> {
  if (terminal === undefined || candidates.length <= 1) return candidates.slice(0, 1);
  const items = candidates.map((path, index) => `  ${index + 1}  ${path}`);
  terminal.output.write(escapeControls(formatLines(['These Compose files have Kafka:', ...items])));
  const reply = await prompt('Which one do you use for development? [1]', terminal);
  const path = reply === undefined ? undefined : candidates[Number(reply || 1) - 1];
  if (path === undefined)
    throw new UsageError(
      `nothing was written. Enter a number from 1 to ${candidates.length}, or use --from FILE`,
    );
  return [path];
}

/** Returns the topics to add, and the lines for the output. */
async function offerTopics(
  root: string,
  { content, scriptWarning }: Pick<ComposeImport, 'content' | 'scriptWarning'>,
  hasAddTopics: boolean | undefined,
  { code, terminal, note }: InitDependencies,
): Promise<{ topics: CodeTopics; hints: readonly string[]; warnings: readonly string[] }> {
  const none = { topics: new Map(), hints: [], warnings: [] };
  const model = await withCodeProgress(async (progress) =>
    code?.read({ timeoutMs: longScanTimeoutMs, progress }),
  );
  const {
    references = [],
    declaredTopics = [],
    connectStorageTopics = [],
    unanalyzedPaths = [],
    problem,
  } = model ?? {};
  const gap = describeScanGap(unanalyzedPaths);
  if (gap !== undefined) note?.(gap);
  if (problem !== undefined) {
    if (hasAddTopics) throw new UsageError(`nothing was written, because --add-topics failed. ${problem}`);
    const warning = `No topics were added from your code ("eddy init --add-topics"). ${problem}`;
    return { ...none, warnings: [warning] };
  }
  const scanned = { references, declaredTopics, connectStorageTopics };
  const { topics, notes, defaultPartitions } = findCodeTopics(scanned, content, validateTopicConfig);
  if (topics.size === 0 && !hasAddTopics) return none;
  if (topics.size === 0)
    return { ...none, hints: notes.length > 0 ? notes : ['Found no further topics in your code.'] };
  const names = shorten([...topics.keys()]).join(', ');
  const unreadValues = describeUnreadValues(root, references, topics);
  if (unreadValues !== undefined && (hasAddTopics || terminal !== undefined)) note?.(unreadValues);
  if (hasAddTopics && scriptWarning !== undefined) note?.(scriptWarning);
  const partitions = describePartitions(topics, defaultPartitions);
  if (hasAddTopics || terminal === undefined) note?.(partitions);
  if (hasAddTopics) return { ...none, topics, hints: [`Added topics from your code: ${names}.`, ...notes] };
  const isComplete = scriptWarning === undefined;
  const fact = isComplete
    ? `Your code uses topics that the Compose file does not create: ${names}.`
    : `${scriptWarning}\nYour code uses topics that Eddy did not import: ${names}.`;
  if (terminal === undefined)
    return { ...none, hints: formatSection(`${fact} To add them:`, ['eddy init --add-topics']) };
  terminal.output.write(escapeControls(formatLines([fact, partitions])));
  const reply = await prompt(`Add them to the cluster file? ${isComplete ? '[Y/n]' : '[y/N]'}`, terminal);
  const isAccepted = reply === '' ? isComplete : /^(?:y|yes)$/i.test(reply ?? '');
  return isAccepted ? { ...none, topics, hints: notes } : none;
}

function describePartitions(topics: CodeTopics, defaultPartitions: number): string {
  const namesByCount = new Map<number, string[]>();
  for (const [name, { partitions = defaultPartitions }] of topics) addTo(namesByCount, partitions, name);
  const groups = [...namesByCount].map(([count, names]) => `${count} for ${shorten(names).join(', ')}`);
  return `Topics added from your code get these partition counts: ${groups.join('; ')}.`;
}

/** Writes the override for the existing cluster file, and returns the output. */
async function updateOverride(root: string, imported: ComposeImport | undefined): Promise<string> {
  if (imported === undefined) throw createMissingFileError();
  const { content } = await loadClusterFile(join(root, clusterFilePath));
  if (content.containers === undefined && imported.content.containers !== undefined)
    throw new UsageError(`${clusterFilePath} has no "containers". Add it, or import it again with --force`);
  writeProjectFiles(root, new Map([[overridePath, imported.formatOverrideFor(content)]]));
  // The warnings describe a new import, and not the edited cluster file.
  const report = { ...describeImport(root, imported), warnings: [] };
  return formatLines([`Wrote ${overridePath}.`, ...formatNextSteps('Start your services again:', report)]);
}

function createMissingFileError(): UsageError {
  return new UsageError('found no Compose file with Kafka. Select one with --from FILE');
}

/** The warnings are last, so that they are visible when the command ends. */
function formatNextSteps(
  title: string,
  { command, lossWarning, instructions, warnings }: ImportReport,
): readonly string[] {
  return [
    ...(lossWarning === undefined ? [] : ['', lossWarning]),
    ...formatSection(title, command === undefined ? [] : [command]),
    ...instructions.flatMap((instruction) => ['', instruction]),
    ...formatSection(
      `Warnings (${warnings.length}):`,
      warnings.map((warning) => `! ${warning}`),
    ),
  ];
}

function shorten(items: readonly string[]): readonly string[] {
  if (items.length <= maxListedItems) return items;
  return [...items.slice(0, maxListedItems), `and ${items.length - maxListedItems} more`];
}

function formatSection(title: string, items: readonly string[]): readonly string[] {
  return items.length === 0 ? [] : ['', title, ...items.map((item) => `  ${item}`)];
}

const formatLines = (lines: readonly string[]) => `${lines.join('\n')}\n`;
