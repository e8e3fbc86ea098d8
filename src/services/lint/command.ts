/**
 * The `eddy lint` command. It finds the topic names in files and folders, and reports those that violate the
 * naming rules. It is bundled separately.
 */

import { lstat, stat } from 'node:fs/promises';
import { basename, dirname, join, posix, relative, resolve, sep } from 'node:path';
import { describeSkippedCheckouts } from '../../analysis/workspace/files/describeSkippedCheckouts.ts';
import { findWorkTree } from '../../analysis/workspace/files/ignoreRules.ts';
import { describeError, type SkippedFile } from '../../analysis/workspace/files/walk.ts';
import { formatAsyncApi } from '../../analysis/workspace/model/asyncApiDocument.ts';
import { formatMermaidDiagram } from '../../analysis/workspace/model/mermaidDiagram.ts';
import { findMismatchedTopics } from '../../analysis/workspace/model/mismatchedTopics.ts';
import { oneSidedTopics } from '../../analysis/workspace/model/oneSidedTopics.ts';
import { serviceTopics } from '../../analysis/workspace/model/topicMap.ts';
import { TopicOrigins } from '../../analysis/workspace/model/topicOrigins.ts';
import { buildWorkspaceModel } from '../../analysis/workspace/model/workspaceModel.ts';
import { errorCode, UsageError } from '../../base/errors.ts';
import { ProgressLine } from '../../base/process/progressLine.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import type { FindingSeverity } from '../../formats/naming/convention.ts';
import { NameLinter } from '../../formats/naming/nameLinter.ts';
import type { TopicUsage } from '../../formats/naming/usage.ts';
import type { LintThread } from '../threads/lintThread.ts';
import { describeUnusedEntries, type LintTarget, withDefaultConfig, writeBaselines } from './baselines.ts';
import { formatProposal, withProposal } from './conventionProposal.ts';
import { createCorrectedReport } from './createCorrectedReport.ts';
import { formatFileProgress } from './formatFileProgress.ts';
import { readLintArguments, severityRanks } from './lintArguments.ts';
import {
  findNearestConfig,
  type LoadedConfig,
  loadConfig,
  NamingConfigError,
  toLintConfig,
} from './namingConfig.ts';
import { describeUnenforcedConvention, formatPipedAdvice } from './report/conventionAdvice.ts';
import { formatJsonReport } from './report/jsonReport.ts';
import type { CheckedName, LintReport } from './report/lintReport.ts';
import { formatSarifReport, getSarifTruncationWarning } from './report/sarifReport.ts';
import { formatTerminalReport, type TerminalInfo } from './report/terminalReport.ts';
import {
  formatIncompleteLines,
  formatMismatchLines,
  formatSkippedLines,
  formatTextReport,
} from './report/textReport.ts';

export type Scanner = Pick<LintThread, 'scan' | 'close'>;

export interface CommandOutput {
  /** The terminal that standard output is connected to. Undefined if the output goes to a file or a pipe. */
  readonly terminal?: TerminalInfo | undefined;
  /** True if standard error is a terminal. */
  readonly showsProgress?: boolean;
  readonly writeOutput: (text: string) => void;
  readonly writeError: (text: string) => void;
}

/**
 * Runs the command and returns its exit code: 0 if no finding reaches the `--fail-on` severity, 1 if one
 * does, 2 for a usage error, and 3 if the linter failed or could not read a path from the command line.
 */
export async function runLintCommand(
  args: readonly string[],
  openScanner: (usesCache: boolean) => Scanner,
  version: string,
  { terminal, showsProgress = false, writeOutput, writeError }: CommandOutput,
): Promise<number> {
  try {
    const request = readLintArguments(args);
    const { paths, format, all, failOn, isStrict, service, writesBaseline, suggestsConvention } = request;
    const writeNote = (...lines: readonly string[]): void =>
      writeError(`eddy: ${lines.map(escapeUnprintable).join('\n')}\n`);
    // JSON.stringify does not escape C1 controls. These escapes are valid in JSON and YAML strings.
    const writeDocument = (text: string): void => writeOutput(escapeLines(text));
    const startMs = performance.now();
    const scanner = openScanner(request.usesCache);
    const progressLine = showsProgress ? new ProgressLine(writeError) : undefined;
    const scan: Scanner['scan'] = (folder, options) =>
      scanner.scan(folder, {
        ...options,
        progress: (progress) => progressLine?.update(() => formatFileProgress(progress)),
      });
    const scanned = await scanPaths(paths, scan, request.config).finally(() => {
      progressLine?.clear();
      return scanner.close();
    });
    const targets = writesBaseline ? await adoptConvention(scanned, suggestsConvention, writeNote) : scanned;
    const report = createCorrectedReport(targets, (checked) => createReport(checked, isStrict, service));
    const printsProposal = suggestsConvention && !writesBaseline;
    if (printsProposal) writeDocument(formatProposal(targets, format === 'json'));
    else if (format === 'json') writeDocument(formatJsonReport(report, all));
    else if (format === 'mermaid') writeOutput(formatMermaidDiagram(serviceTopics(report.topics)));
    else if (format === 'asyncapi')
      writeDocument(formatAsyncApi(documentTitle(paths), serviceTopics(report.topics)));
    else if (format === 'sarif') {
      const directory = process.cwd();
      const root = (await findWorkTree(paths[0] ?? directory)) ?? directory;
      writeDocument(formatSarifReport(report, { version, directory, root }));
      const truncationWarning = getSarifTruncationWarning(report);
      if (truncationWarning !== undefined) writeNote(truncationWarning);
    } else if (terminal === undefined) {
      writeOutput(formatTextReport(report, all));
      const advice = formatPipedAdvice(report);
      if (advice !== undefined) writeError(advice);
    } else {
      const failsOnInformation = failOn <= severityRank('information');
      const elapsedSeconds = (performance.now() - startMs) / 1000;
      writeOutput(formatTerminalReport(report, { terminal, all, failsOnInformation, elapsedSeconds }));
    }
    if (format === 'mermaid' || format === 'asyncapi')
      for (const text of formatMismatchLines(report)) writeNote(text);
    if (format !== 'text' || printsProposal) for (const text of formatSkippedLines(report)) writeNote(text);
    for (const text of [...formatIncompleteLines(report), ...targets.flatMap(listScanNotes)]) writeNote(text);
    for (const { folder, result } of targets.filter(({ isFile }) => !isFile))
      for (const text of await describeSkippedCheckouts(folder, result.fileCount)) writeNote(text);
    for (const text of await describeUnusedEntries(targets)) writeNote(text);
    for (const { path, detail } of report.unreadableTargets)
      writeNote(`cannot read ${path}, so it was not checked: ${detail ?? ''}`);
    if (report.unreadableTargets.length > 0) return 3;
    if (printsProposal) return 0;
    const hasAdvice = format === 'text';
    const unenforcedNote = describeUnenforcedConvention(report, hasAdvice);
    if (unenforcedNote !== undefined && failOn === severityRank('warning')) writeNote(unenforcedNote);
    const findings = report.names.flatMap((checked) => checked.findings);
    return findings.some(({ severity }) => severityRank(severity) >= failOn) ? 1 : 0;
  } catch (error) {
    if (error instanceof UsageError || error instanceof NamingConfigError) {
      writeError(`eddy: ${escapeLines(error.message)}\n`);
      return 2;
    }
    writeError(`eddy: internal error: ${describeError(error)}\n`);
    return 3;
  }
}

function escapeLines(text: string): string {
  return text.replace(/[^\n]+/g, escapeUnprintable);
}

export interface CheckedFolder {
  readonly root: string;
  readonly result: LintTarget['result'];
  readonly names: readonly CheckedName[];
  /** The service of the suggested names, if it is only a guess. */
  readonly guessedService: string | undefined;
}

export interface FolderLintOptions {
  readonly service?: string | undefined;
  /** The name that the user wants to rename. It gets a suggestion even if it is in the baseline. */
  readonly oldName?: string | undefined;
}

/** Checks one folder as the command does. The convention applies even if few names follow it. */
export async function lintFolder(
  root: string,
  scan: Scanner['scan'],
  { service, oldName }: FolderLintOptions = {},
): Promise<CheckedFolder> {
  const scanned = await scanPaths([root], scan, undefined);
  const targets = scanned.map((target) => withoutBaselineEntry(target, oldName));
  const { names } = createCorrectedReport(targets, (checked) => createReport(checked, true, service));
  const target = targets[0] as LintTarget;
  const guessedService = service === undefined ? findGuessedService(target) : undefined;
  return { root, result: target.result, names, guessedService };
}

function withoutBaselineEntry(target: LintTarget, name: string | undefined): LintTarget {
  const loaded = target.config;
  if (loaded === undefined) return target;
  const baseline = new Set([...loaded.config.baseline].filter((entry) => entry !== name));
  return { ...target, config: { ...loaded, config: { ...loaded.config, baseline } } };
}

function findGuessedService({ config, result }: LintTarget): string | undefined {
  const { service, conventionFor } = toLintConfig(config);
  if (service !== undefined || !conventionFor('').template.includes('{service}')) return undefined;
  const { project } = new TopicOrigins([result]).getOrigin('');
  return project?.isServiceEstablished ? undefined : project?.service;
}

/** These are notes instead of findings, so that they cannot fail a build. */
function listScanNotes(target: LintTarget): readonly string[] {
  if (listSkippedPaths(target).some(isUnreadTarget)) return [];
  const { types = [], problem } = target.result.unhandled ?? {};
  const notes = types.map(
    ({ topic, typeName, listener, publisher }) =>
      `${displayPath(target, listener)}:${listener.line + 1}: this listener fails on ${typeName}, which ` +
      `${displayPath(target, publisher)}:${publisher.line + 1} publishes to ${topic}. ` +
      'Add a @KafkaHandler for it.',
  );
  if (problem !== undefined) notes.push(`the check of @KafkaHandler methods is incomplete: ${problem}`);
  for (const { path, message } of target.result.correctionProblems ?? [])
    notes.push(`${displayPathInFolder(target, path)}:${message}`);
  return notes;
}

/** Writes the baselines, and returns the targets with their new configuration. */
async function adoptConvention(
  scanned: readonly LintTarget[],
  usesProposal: boolean,
  writeNote: (text: string) => void,
): Promise<readonly LintTarget[]> {
  if (scanned.flatMap(listSkippedPaths).some(isUnreadTarget)) {
    writeNote('the baseline was not written, because a path could not be read');
    return scanned;
  }
  const configured = withDefaultConfig(scanned);
  const origins = new TopicOrigins(scanned.map(({ result }) => result));
  return writeBaselines(
    usesProposal ? withProposal(configured, writeNote) : configured,
    (targets, config) => checkNames(targets, config, new Map(), origins),
    writeNote,
  );
}

/** Builds the title of an AsyncAPI document from the names of the scanned paths. */
function documentTitle(paths: readonly string[]): string {
  return paths.map((path) => basename(resolve(path))).join(', ');
}

async function scanPaths(
  paths: readonly string[],
  scan: Scanner['scan'],
  configFile: string | undefined,
): Promise<readonly LintTarget[]> {
  const explicitConfig = configFile === undefined ? undefined : await loadConfig(configFile);
  const configsByFile = new Map<string, LoadedConfig>();
  const targets: LintTarget[] = [];
  for (const argument of paths) {
    const isFile = await isFilePath(argument);
    const folder = isFile ? dirname(resolve(argument)) : resolve(argument);
    const config = explicitConfig ?? (await findNearestConfig(folder, configsByFile));
    const scanOptions = isFile ? { paths: [basename(argument)] } : {};
    targets.push({ argument, folder, isFile, result: await scan(folder, scanOptions), config });
  }
  return targets;
}

function createReport(targets: readonly LintTarget[], isStrict: boolean, service?: string): LintReport {
  const configs = [...new Set(targets.map(({ config }) => config))];
  // A service without uses is not in the report, so it must not lengthen the name of another one.
  const scans = targets.map(({ folder, result }) => ({ ...result, services: [], root: folder }));
  const model = buildWorkspaceModel(scans);
  const targetsByFolder = new Map(targets.map((target) => [target.folder, target]));
  const withDisplayPath = <Item extends { readonly root: string; readonly path: string }>(item: Item) => ({
    ...item,
    file: displayPathInFolder(targetsByFolder.get(item.root) as LintTarget, item.path),
  });
  const topics = model.references.map(withDisplayPath);
  const hasOnlyFolders = targets.every(({ isFile }) => !isFile);
  // A scan that omits files cannot show that a topic has no producer or no consumer.
  const isComplete = hasOnlyFolders && model.unanalyzedPaths.length === 0;
  const oneSidedByName = new Map<string, TopicUsage['oneSided']>([
    ...oneSidedTopics(isComplete ? targets.flatMap(({ result }) => result.uses) : []),
    ...findMismatchedTopics(hasOnlyFolders ? topics : []),
  ]);
  const origins = new TopicOrigins(
    targets.map(({ result }) => result),
    service,
  );
  const names = configs.flatMap((config) =>
    checkNames(
      targets.filter((target) => target.config === config),
      config,
      oneSidedByName,
      origins,
      isStrict,
    ),
  );
  const skipped = targets.flatMap(listSkippedPaths);
  const order = new Map(targets.map((target, index) => [target.argument, index]));
  return {
    names: names.sort((a, b) => (order.get(a.argument) ?? 0) - (order.get(b.argument) ?? 0)),
    topics,
    declaredTopics: model.declaredTopics.map(withDisplayPath),
    fileCount: targets.reduce((sum, { result }) => sum + result.fileCount, 0),
    skipped: skipped.filter((entry) => !isUnreadTarget(entry)),
    unreadableTargets: skipped.filter(isUnreadTarget),
  };
}

interface SkippedPath extends SkippedFile {
  /** True if this is the path from the command line, and not a file inside it. */
  readonly isTarget: boolean;
}

function isUnreadTarget({ isTarget, reason }: SkippedPath): boolean {
  return isTarget && (reason === 'unreadable' || reason === 'failed');
}

function listSkippedPaths(target: LintTarget): readonly SkippedPath[] {
  return target.result.skipped.map((skipped) => ({
    ...skipped,
    path: displayPath(target, skipped),
    isTarget: target.isFile || skipped.path === '',
  }));
}

function checkNames(
  targets: readonly LintTarget[],
  config: LoadedConfig | undefined,
  oneSidedByName: ReadonlyMap<string, TopicUsage['oneSided']>,
  origins: TopicOrigins,
  isStrict = false,
): (CheckedName & { readonly argument: string })[] {
  const usages = targets.flatMap((target) =>
    target.result.files.flatMap((fileNames) => {
      const file = displayPath(target, fileNames);
      const path = relativeToConfig(config, join(target.folder, fileNames.path)) ?? fileNames.path;
      return fileNames.names.map((location) => ({
        argument: target.argument,
        file,
        location,
        through: location.through && {
          name: location.through.name,
          file: displayPathInFolder(target, location.through.path),
        },
        name: location.name,
        mention: location.mention,
        configured: location.configured,
        oneSided: oneSidedByName.get(location.name),
        path,
      }));
    }),
  );
  const linter = new NameLinter({
    ...toLintConfig(config),
    isStrict,
    originOf: (name) => origins.getOrigin(name),
  });
  for (const name of usages) linter.add(name);
  return usages.map(({ argument, file, location, through, ...usage }) => ({
    argument,
    file,
    location,
    through,
    hasTeamConfig: config !== undefined,
    usesConvention: linter.usesConvention,
    ...linter.evaluate(usage),
  }));
}

/** Returns the path for the report, which starts with the argument that the user typed. */
function displayPath({ argument, isFile }: LintTarget, { path }: Pick<SkippedFile, 'path'>): string {
  const argumentPath = argument.split(sep).join('/');
  return isFile ? argumentPath : posix.join(argumentPath, path);
}

/**
 * Like `displayPath`. If the target is a single file, this function also handles the other files in the same
 * folder.
 */
function displayPathInFolder(target: LintTarget, path: string): string {
  return target.isFile
    ? posix.join(posix.dirname(displayPath(target, { path })), path)
    : displayPath(target, { path });
}

function relativeToConfig(loaded: LoadedConfig | undefined, file: string): string | undefined {
  return loaded === undefined ? undefined : relative(loaded.root, file).split(sep).join('/');
}

async function isFilePath(path: string): Promise<boolean> {
  try {
    return !(await stat(path)).isDirectory();
  } catch (error) {
    const code = errorCode(error);
    if (code !== 'ENOENT' && code !== 'ENOTDIR') throw error;
    const isLink = await lstat(path).then(
      () => true,
      () => false,
    );
    throw new UsageError(isLink ? `the link ${path} is broken` : `file or folder not found: ${path}`);
  }
}

function severityRank(severity: FindingSeverity): number {
  return severityRanks[severity] ?? 0;
}
