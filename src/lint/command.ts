/**
 * `eddy lint`: finds the topic names below some paths and says which break the rules. A bundle of its own.
 */

import { lstat, readFile, stat } from 'node:fs/promises';
import { basename, dirname, join, posix, relative, resolve, sep } from 'node:path';
import { parseArgs } from 'node:util';
import { decodeText } from '../base/decodeText.ts';
import { errorCode, errorMessage } from '../base/errors.ts';
import { lineNumberAt } from '../base/lineIndex.ts';
import type { LintThread } from '../host/lintThread.ts';
import { asyncApiDocument } from '../naming/asyncApiDocument.ts';
import { defaultConvention, type Severity } from '../naming/convention.ts';
import { type Agreement, Judge } from '../naming/judge.ts';
import { mermaidDiagram } from '../naming/mermaidDiagram.ts';
import { english } from '../naming/sentence.ts';
import { conventionFor, readTeamConfig, type TeamConfig, teamConfigPath } from '../naming/teamConfig.ts';
import { serviceTopics } from '../naming/topicMap.ts';
import { TopicOrigins } from '../naming/topicOrigins.ts';
import { oneSidedTopics } from '../naming/usage.ts';
import type { FolderNames } from './folderScan.ts';
import { workTreeOf } from './ignoreRules.ts';
import { jsonReport } from './report/jsonReport.ts';
import type { JudgedName, Report } from './report/judgedName.ts';
import { ProgressLine } from './report/progressLine.ts';
import { leftOutOfSarif, sarifReport } from './report/sarifReport.ts';
import { type Terminal, terminalReport } from './report/terminalReport.ts';
import { incompleteLines, skippedLines, textReport } from './report/textReport.ts';
import { topicsOfTargets } from './topicsOfTargets.ts';
import { messageOf, type Skipped } from './walk.ts';

/** Bad use: the message says what to do. */
class BadUse extends Error {}

const formats = ['text', 'json', 'sarif', 'asyncapi', 'mermaid'] as const;
/** What `--fail-on` may say, and how grave it is. */
const gravity: Readonly<Record<string, number>> = { hint: 0, info: 1, information: 1, warning: 2, error: 3 };

export type Scanner = Pick<LintThread, 'scan' | 'close'>;

export interface CommandOutput {
  /** Where somebody reads what is put out; undefined for a file or another program. */
  readonly terminal?: Terminal | undefined;
  /** Standard error is a terminal. */
  readonly showsProgress?: boolean;
  readonly out: (text: string) => void;
  readonly complain: (text: string) => void;
}

/**
 * The exit code: 0 = nothing at or above `--fail-on`, 1 = something, 2 = bad use, 3 = the linter failed, or
 * could not read what it was asked for.
 */
export async function lintCommand(
  args: readonly string[],
  openScanner: (usesCache: boolean) => Scanner,
  version: string,
  { terminal, showsProgress = false, out, complain }: CommandOutput,
): Promise<number> {
  try {
    const { paths, format, all, failOn, config, usesCache } = readArguments(args);
    const start = performance.now();
    const scanner = openScanner(usesCache);
    const line = showsProgress ? new ProgressLine(complain) : undefined;
    const scan: Scanner['scan'] = (folder, options) =>
      scanner.scan(folder, { ...options, progress: (progress) => line?.update(progress) });
    const report = await lint(paths, scan, config).finally(() => {
      line?.clear();
      return scanner.close();
    });
    if (format === 'json') out(jsonReport(report, all));
    else if (format === 'mermaid') out(mermaidDiagram(serviceTopics(report.topics)));
    else if (format === 'asyncapi') out(asyncApiDocument(titleOf(paths), serviceTopics(report.topics)));
    else if (format === 'sarif') {
      const directory = process.cwd();
      const root = (await workTreeOf(paths[0] ?? directory)) ?? directory;
      out(sarifReport(report, { version, directory, root }));
      const leftOut = leftOutOfSarif(report);
      if (leftOut !== undefined) complain(`eddy: ${leftOut}\n`);
    } else if (terminal === undefined) out(textReport(report, all));
    else {
      const areRemarksGrave = failOn <= gravityOf('information');
      const seconds = (performance.now() - start) / 1000;
      out(terminalReport(report, { terminal, all, areRemarksGrave, seconds }));
    }
    if (format !== 'text') for (const text of skippedLines(report)) complain(`eddy: ${text}\n`);
    for (const text of incompleteLines(report)) complain(`eddy: ${text}\n`);
    for (const { path, detail } of report.unread)
      complain(`eddy: cannot read ${path}, so nothing is known of it: ${detail ?? ''}\n`);
    if (report.unread.length > 0) return 3;
    const findings = report.names.flatMap((judged) => judged.findings);
    return findings.some(({ severity }) => gravityOf(severity) >= failOn) ? 1 : 0;
  } catch (error) {
    if (error instanceof BadUse) {
      complain(`eddy: ${error.message}\n`);
      return 2;
    }
    complain(`eddy: internal error: ${messageOf(error)}\n`);
    return 3;
  }
}

/** Of a document: what is looked through. */
function titleOf(paths: readonly string[]): string {
  return paths.map((path) => basename(resolve(path))).join(', ');
}

interface Arguments {
  readonly paths: readonly string[];
  readonly format: (typeof formats)[number];
  readonly all: boolean;
  readonly failOn: number;
  readonly config: string | undefined;
  readonly usesCache: boolean;
}

function readArguments(args: readonly string[]): Arguments {
  const { values, positionals } = parsed(args);
  const format = formats.find((one) => one === values.format);
  if (format === undefined)
    throw new BadUse(`--format: expected ${formats.join(', ')}, got "${values.format}"`);
  const failOn = gravity[values['fail-on']];
  if (failOn === undefined)
    throw new BadUse(`--fail-on: expected error, warning, info or hint, got "${values['fail-on']}"`);
  if (positionals.length === 0) throw new BadUse('missing files or folders to check, for example: lint .');
  return {
    paths: positionals,
    format,
    all: values.all,
    failOn,
    config: values.config,
    usesCache: !values['no-cache'],
  };
}

function parsed(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        format: { type: 'string', default: 'text' },
        all: { type: 'boolean', default: false },
        'fail-on': { type: 'string', default: 'warning' },
        config: { type: 'string' },
        'no-cache': { type: 'boolean', default: false },
      },
    });
  } catch (error) {
    throw new BadUse(`${errorMessage(error)}. Try --help.`);
  }
}

/** What one path led to. */
interface Target {
  /** As it was given. */
  readonly given: string;
  /** The folder that found paths are relative to. */
  readonly folder: string;
  readonly isFile: boolean;
  readonly found: FolderNames;
  readonly config: LoadedConfig | undefined;
}

interface LoadedConfig {
  /** The folder that the paths in it are relative to. */
  readonly root: string;
  readonly config: TeamConfig;
}

async function lint(
  paths: readonly string[],
  scan: Scanner['scan'],
  configFile: string | undefined,
): Promise<Report> {
  const explicit = configFile === undefined ? undefined : await load(configFile);
  const loaded = new Map<string, LoadedConfig>();
  const targets: Target[] = [];
  for (const given of paths) {
    const isFile = await fileOrFolder(given);
    const folder = isFile ? dirname(resolve(given)) : resolve(given);
    const config = explicit ?? (await nearestConfig(folder, loaded));
    const only = isFile ? { paths: [basename(given)] } : {};
    targets.push({ given, folder, isFile, found: await scan(folder, only), config });
  }
  const configs = [...new Set(targets.map(({ config }) => config))];
  // One file does not tell what others do.
  const isWhole = targets.every(({ isFile }) => !isFile);
  const oneSided = oneSidedTopics(isWhole ? targets.flatMap(({ found }) => found.uses) : []);
  const origins = new TopicOrigins(targets.map(({ found }) => found));
  const names = configs.flatMap((config) =>
    judged(
      targets.filter((target) => target.config === config),
      config,
      oneSided,
      origins,
    ),
  );
  const isUnread = ({ isAsked, reason }: AskedFor) =>
    isAsked && (reason === 'unreadable' || reason === 'failed');
  const skipped = targets.flatMap(skippedOf);
  const order = new Map(targets.map((target, index) => [target.given, index]));
  return {
    names: names.sort((a, b) => (order.get(a.given) ?? 0) - (order.get(b.given) ?? 0)),
    topics: await topicsOfTargets(
      targets.map((target) => ({ ...target, shown: (path) => shownBeside(target, path) })),
    ),
    looked: targets.reduce((sum, { found }) => sum + found.looked, 0),
    skipped: skipped.filter((one) => !isUnread(one)),
    unread: skipped.filter(isUnread),
  };
}

interface AskedFor extends Skipped {
  /** It is the very path that was given, not something below it. */
  readonly isAsked: boolean;
}

function skippedOf(target: Target): readonly AskedFor[] {
  return target.found.skipped.map((one) => ({
    ...one,
    path: shown(target, one),
    isAsked: target.isFile || one.path === '',
  }));
}

function judged(
  targets: readonly Target[],
  config: LoadedConfig | undefined,
  oneSided: ReturnType<typeof oneSidedTopics>,
  origins: TopicOrigins,
): (JudgedName & { readonly given: string })[] {
  const used = targets.flatMap((target) =>
    target.found.files.flatMap((found) => {
      const file = shown(target, found);
      const path = inConfig(config, join(target.folder, found.path)) ?? found.path;
      return found.names.map((place) => ({
        given: target.given,
        file,
        place,
        through: place.through && {
          name: place.through.name,
          file: shownBeside(target, place.through.path),
        },
        name: place.name,
        mention: place.mention,
        configured: place.configured,
        oneSided: oneSided.get(place.name),
        path,
      }));
    }),
  );
  const judge = new Judge({ ...agreement(config), originOf: (name) => origins.of(name) });
  for (const name of used) judge.learn(name);
  return used.map(({ given, file, place, through, ...one }) => ({
    given,
    file,
    place,
    through,
    isAgreed: config !== undefined,
    ...judge.judge(one),
  }));
}

function agreement(loaded: LoadedConfig | undefined): Agreement {
  const config = loaded?.config;
  return {
    conventionFor: (path) => (config === undefined ? defaultConvention : conventionFor(config, path)),
    baseline: config?.baseline ?? new Set(),
    service: config?.service,
    isAgreed: config !== undefined,
  };
}

/** The path as the caller would write it. */
function shown({ given, isFile }: Target, { path }: Pick<Skipped, 'path'>): string {
  const start = given.split(sep).join('/');
  return isFile ? start : posix.join(start, path);
}

/** The same for any file of the folder, also where only one file of it was given. */
function shownBeside(target: Target, path: string): string {
  return target.isFile ? posix.join(posix.dirname(shown(target, { path })), path) : shown(target, { path });
}

function inConfig(loaded: LoadedConfig | undefined, file: string): string | undefined {
  return loaded === undefined ? undefined : relative(loaded.root, file).split(sep).join('/');
}

async function fileOrFolder(path: string): Promise<boolean> {
  try {
    return !(await stat(path)).isDirectory();
  } catch (error) {
    const code = errorCode(error);
    if (code !== 'ENOENT' && code !== 'ENOTDIR') throw error;
    const isLink = await lstat(path).then(
      () => true,
      () => false,
    );
    throw new BadUse(isLink ? `the link ${path} leads nowhere` : `file or folder not found: ${path}`);
  }
}

async function nearestConfig(
  folder: string,
  loaded: Map<string, LoadedConfig>,
): Promise<LoadedConfig | undefined> {
  for (let above = folder; ; above = dirname(above)) {
    const file = join(above, teamConfigPath);
    const known = loaded.get(file);
    if (known !== undefined) return known;
    const exists = await stat(file).then(
      (found) => found.isFile(),
      () => false,
    );
    if (exists) {
      const config = await load(file);
      loaded.set(file, config);
      return config;
    }
    if (dirname(above) === above) return undefined;
  }
}

async function load(file: string): Promise<LoadedConfig> {
  const bytes = await readFile(file).catch(() => undefined);
  const text = bytes && decodeText(bytes)?.text;
  if (text === undefined) throw new BadUse(`cannot read the configuration ${file}`);
  const reading = readTeamConfig(text, defaultConvention);
  if ('problems' in reading) {
    const said = reading.problems.map(({ start, path, sentence }) => {
      const line = lineNumberAt(text, start);
      return `${file}:${line}: ${path === '' ? '' : `${path}: `}${english(sentence)}`;
    });
    throw new BadUse(`invalid configuration:\n${said.join('\n')}`);
  }
  const root = basename(dirname(file)) === '.eddy' ? dirname(dirname(resolve(file))) : dirname(resolve(file));
  return { root, config: reading.config };
}

function gravityOf(severity: Severity): number {
  return gravity[severity] ?? 0;
}
