/** Implements `eddy lint --write-baseline`, and the note about baseline entries that are no longer used. */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { basename, dirname, join, relative } from 'node:path';
import { findWorkTree } from '../../analysis/workspace/files/ignoreRules.ts';
import type { FolderScanResult } from '../../analysis/workspace/folderScan.ts';
import { errorMessage } from '../../base/errors.ts';
import { containsPath } from '../../base/files/containsPath.ts';
import { decodeValidText } from '../../base/text/decodeText.ts';
import { findUnusedEntries, mayHideNames, updateBaseline } from '../../formats/naming/baseline.ts';
import { defaultConvention } from '../../formats/naming/convention.ts';
import { formatTeamConfig, teamConfigPath } from '../../formats/naming/teamConfig.ts';
import { type LoadedConfig, NamingConfigError, parseConfig } from './namingConfig.ts';
import type { CheckedName } from './report/lintReport.ts';

/** A path from the command line, with its scan result. */
export interface LintTarget {
  /** The path as the user typed it. */
  readonly argument: string;
  /** The folder that the paths in `result` are relative to. */
  readonly folder: string;
  readonly isFile: boolean;
  readonly result: FolderScanResult;
  readonly config: LoadedConfig | undefined;
}

/** The maximum number of names in the note about unused entries. */
const maxListedNames = 10;

/** Gives the folder that has no configuration a new one with the default convention. Nothing is written. */
export function withDefaultConfig(targets: readonly LintTarget[]): readonly LintTarget[] {
  const [target, ...others] = targets.filter(({ config }) => config === undefined);
  if (target === undefined) return targets;
  if (target.isFile || others.length > 0) {
    throw new NamingConfigError(
      `there is no ${teamConfigPath} yet. To create it, pass only the project's folder, for example: lint --write-baseline .`,
    );
  }
  const config = parseConfig(join(target.folder, teamConfigPath), formatTeamConfig(defaultConvention));
  return targets.map((other) => (other === target ? { ...target, config } : other));
}

/** Writes the configuration of each target, and returns the targets with their new configuration. */
export async function writeBaselines(
  targets: readonly LintTarget[],
  checkNames: (targets: readonly LintTarget[], config: LoadedConfig) => readonly CheckedName[],
  writeNote: (...lines: readonly string[]) => void,
): Promise<readonly LintTarget[]> {
  const updatedConfigs = new Map<LoadedConfig | undefined, LoadedConfig>();
  for (const [loaded, members] of groupByConfig(targets)) {
    const scan = {
      names: checkNames(members, loaded).map(({ location, verdict }) => ({ name: location.name, verdict })),
      isComplete: await coversProject(members, loaded),
    };
    const { baseline } = loaded.config;
    const { text, added, removed } = updateBaseline(loaded.text, baseline, scan);
    const updated = parseConfig(loaded.file, text);
    await saveConfig(updated);
    updatedConfigs.set(loaded, updated);
    const counts = `${added.length} added, ${removed.length} removed, ${updated.config.baseline.size} in total`;
    // A first baseline has all existing names. A later addition may be a mistake, so each one is listed.
    const listedAdditions = baseline.size === 0 && added.length > maxListedNames ? [] : added;
    const lines = [
      `baseline in ${displayFile(loaded)}: ${counts}. Commit the file to share it with your team.`,
      ...listedAdditions.map((name) => `  added ${name}`),
      ...removed.map((name) => `  removed ${name}`),
    ];
    writeNote(...lines);
    if (!scan.isComplete && baseline.size > 0)
      writeNote('unused entries were not removed, because this run did not analyze the whole project');
  }
  return targets.map((target) => ({ ...target, config: updatedConfigs.get(target.config) }));
}

/** Returns a note for each configuration with baseline entries that no file contains. */
export async function describeUnusedEntries(targets: readonly LintTarget[]): Promise<readonly string[]> {
  const notes: string[] = [];
  for (const [loaded, members] of groupByConfig(targets)) {
    if (loaded.config.baseline.size === 0) continue;
    const names = members.flatMap(({ result }) => result.files.flatMap((file) => file.names));
    const unused = findUnusedEntries(loaded.config.baseline, {
      names,
      isComplete: await coversProject(members, loaded),
    });
    if (unused.length === 0) continue;
    const listed = unused.slice(0, maxListedNames).join(', ');
    const moreLabel = unused.length > maxListedNames ? `, and ${unused.length - maxListedNames} more` : '';
    notes.push(
      `baseline entries in ${displayFile(loaded)} that no checked file uses: ${listed}${moreLabel}. To remove them, run with --write-baseline.`,
    );
  }
  return notes;
}

function groupByConfig(targets: readonly LintTarget[]): ReadonlyMap<LoadedConfig, readonly LintTarget[]> {
  const configs = new Set(targets.flatMap(({ config }) => config ?? []));
  return new Map(
    [...configs].map((config) => [config, targets.filter((target) => target.config === config)]),
  );
}

/** Returns true if one target contains the configuration's project, and all of its files were analyzed. */
async function coversProject(targets: readonly LintTarget[], { file, root }: LoadedConfig): Promise<boolean> {
  // A file such as `ci/naming.json` applies to more than its own folder.
  const isInEddyFolder = basename(dirname(file)) === '.eddy';
  const project = isInEddyFolder ? root : ((await findWorkTree(root)) ?? root);
  return targets.some(
    ({ folder, isFile, result }) =>
      !isFile && containsPath(folder, project) && !result.skipped.some(mayHideNames),
  );
}

function displayFile({ file }: LoadedConfig): string {
  return containsPath(process.cwd(), file) ? relative(process.cwd(), file) : file;
}

async function saveConfig({ file, text }: LoadedConfig): Promise<void> {
  const bytes = await readFile(file).catch(() => undefined);
  if (bytes?.toString() === text) return;
  try {
    // The text has U+FFFD in place of the file's invalid bytes.
    if (bytes !== undefined && decodeValidText(bytes) === undefined)
      throw new Error('it is not a text file in UTF-8. Save it as UTF-8');
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, text);
  } catch (error) {
    throw new NamingConfigError(`cannot write the configuration ${file}: ${errorMessage(error)}`);
  }
}
