/** Decides which places a rename changes, and which places the user must check. It reads no files. */
import { isTestPath } from '../../base/files/projectPaths.ts';
import { mayHideNames } from '../../formats/naming/baseline.ts';
import { listRenames } from '../../formats/naming/listRenames.ts';
import { mayBeOnlyUse } from '../../formats/naming/nameHint.ts';
import { adaptTopicResource } from './adaptTopicResource.ts';
import { findBrokenPatterns, patternMarkers } from './findBrokenPatterns.ts';
import { findBuiltNames, placeholderMarker } from './findBuiltNames.ts';
import { findNamedKeys, listKeyNames } from './findNamedKeys.ts';
import { findNameMatches, type NameMatch } from './findNameMatches.ts';
import { findOtherEnd } from './findOtherEnd.ts';
import { findSideEffects } from './findSideEffects.ts';
import { isMigrationPath, mayStoreTopic } from './migrations.ts';
import {
  type DoubtfulEdit,
  type RenameDoubt,
  type RenameEdit,
  type RenameFolder,
  type RenameInput,
  type RenamePlan,
  type Renames,
  type RenameText,
  type RenameWarning,
  toFileKey,
  toPlaceKey,
} from './renamePlan.ts';
import { findOtherUse, findTopicConstant } from './topicConstants.ts';

export function planRename<File extends RenameText>(request: RenameInput<File>): RenamePlan<File> {
  const topics = listTopics(request.folders);
  const renames = addDerivedRenames(request.renames, topics);
  const textsByKey = new Map(request.texts.map((file) => [toFileKey(file), file]));
  const texts = [...textsByKey.keys()].sort().flatMap((key) => textsByKey.get(key) ?? []);
  const input = { ...request, renames, texts };
  const matches = findNameMatches(input, topics);
  const { certain, doubtful, warnings } = planEdits(matches, findSharedConstants(input, matches, topics));
  const otherEnds = [...request.renames].flatMap(
    ([name, newName]) =>
      findOtherEnd(name, [...listFamily(name, newName, topics).keys()], input, matches) ?? [],
  );
  return {
    renames,
    certain,
    doubtful,
    warnings: [...warnings, ...listWarnings(input, matches, topics)],
    sideEffects: [...findSideEffects(input, matches), ...input.folders.flatMap(listUndecodedFiles)],
    keys: findNamedKeys(input, matches),
    otherEnds,
  };
}

function planEdits<File extends RenameText>(
  matches: readonly NameMatch<File>[],
  sharedConstants: ReadonlyMap<string, RenameDoubt>,
): Pick<RenamePlan<File>, 'certain' | 'doubtful' | 'warnings'> {
  const certain: RenameEdit<File>[] = [];
  const doubtful: DoubtfulEdit<File>[] = [];
  const warnings: RenameWarning[] = [];
  for (const match of matches) {
    const { file, line, oldName: name, newName } = match.edit;
    const place = { root: file.root, path: file.path, line };
    if (isMigrationPath(file.path)) {
      if (mayStoreTopic(match)) warnings.push({ kind: 'migration', ...place, name });
      continue;
    }
    const edit = adaptTopicResource(match);
    const doubt = findDoubt(match) ?? sharedConstants.get(name);
    if (edit === undefined) warnings.push({ kind: 'resourceName', ...place, name, newName });
    else if (doubt === undefined) certain.push(edit);
    else doubtful.push({ ...edit, doubt, isProse: match.isProse });
  }
  return { certain, doubtful, warnings };
}

function findDoubt({ edit, kind }: NameMatch): RenameDoubt | undefined {
  if (edit.file.isIgnored) return { kind: 'ignored' };
  return kind === 'topic' ? undefined : { kind };
}

/** Returns true if the certain edits leave nothing to check. */
export function isComplete({ doubtful, warnings, sideEffects, keys, otherEnds }: RenamePlan): boolean {
  return [doubtful, warnings, sideEffects, keys, otherEnds].every(({ length }) => length === 0);
}

/**
 * Returns the texts that make a file relevant to the plan.
 * @param request Its `texts` need to include only the files in which the linter found the names.
 */
export function listSearchTerms(request: Omit<RenameInput, 'unsearched'>): readonly string[] {
  const topics = listTopics(request.folders);
  const renames = addDerivedRenames(request.renames, topics);
  const constants = findNameMatches({ ...request, renames }, topics)
    .filter(({ kind }) => kind === 'topic')
    .flatMap(({ edit }) => findTopicConstant(edit)?.name ?? []);
  const names = [...request.renames.keys(), ...listKeyNames(request.renames)];
  return [...new Set([...names, ...constants, ...patternMarkers, placeholderMarker])];
}

function listTopics(folders: readonly RenameFolder[]): ReadonlySet<string> {
  const occurrences = folders.flatMap(({ files, uses }) => [...files.flatMap(({ names }) => names), ...uses]);
  return new Set(occurrences.map(({ name }) => name).filter((name) => name !== ''));
}

/** A retry or dead-letter topic follows its topic, even if another name was requested for it. */
function addDerivedRenames(requested: Renames, topics: ReadonlySet<string>): Renames {
  const renames = new Map<string, string>();
  for (const [oldName, newName] of [...requested].sort(([a], [b]) => b.length - a.length)) {
    for (const [name, replacement] of listFamily(oldName, newName, topics)) renames.set(name, replacement);
  }
  return renames;
}

/** Returns the renames of one topic and of its retry and dead-letter topics. */
function listFamily(oldName: string, newName: string, topics: ReadonlySet<string>): Renames {
  return listRenames(oldName, newName, new Set([...topics].filter((name) => name.includes(oldName))));
}

/**
 * Returns the doubts by old name. A shared constant makes every edit of its topic doubtful, because changing
 * only the other places would disconnect the producers from the consumers.
 */
function findSharedConstants(
  { folders, texts }: RenameInput,
  matches: readonly NameMatch[],
  topics: ReadonlySet<string>,
): ReadonlyMap<string, RenameDoubt> {
  const doubts = new Map<string, RenameDoubt>();
  const uses = folders.flatMap((folder) => folder.uses.map((use) => ({ ...use, root: folder.root })));
  for (const { edit, kind } of matches) {
    if (kind !== 'topic' || edit.file.isIgnored || doubts.has(edit.oldName)) continue;
    const constant = findTopicConstant(edit);
    if (constant === undefined) continue;
    const family = listFamily(edit.oldName, edit.newName, topics);
    const topicLines = new Set(uses.filter(({ name }) => family.has(name)).map(toPlaceKey));
    const use = findOtherUse(constant, texts, topicLines);
    if (use === undefined) continue;
    for (const name of family.keys())
      doubts.set(name, { kind: 'sharedConstant', constant: constant.name, use });
  }
  return doubts;
}

/** Returns only the most specific warning of each place. */
function listWarnings(
  input: RenameInput,
  matches: readonly NameMatch[],
  topics: ReadonlySet<string>,
): readonly RenameWarning[] {
  const { folders, renames, texts, unsearched } = input;
  const warnings: readonly RenameWarning[] = [
    ...texts.flatMap((file) => findBrokenPatterns(file, renames)),
    ...findBuiltNames(input, matches, topics),
    ...unsearched.map(({ root, path }) => ({ kind: 'unsearched' as const, root, path })),
    ...folders.flatMap((folder) => listUnmatchedNames(folder, renames, matches)),
    ...folders.flatMap((folder) => listScanGaps(folder, renames)),
  ];
  const byPlace = new Map<string, RenameWarning>();
  for (const warning of warnings) {
    const key = 'line' in warning ? toPlaceKey(warning) : toFileKey(warning);
    if (!byPlace.has(key)) byPlace.set(key, warning);
  }
  return [...byPlace.values()];
}

/** Reports the names from the linter that have no text to replace. */
function listUnmatchedNames(
  { root, files, uses }: RenameFolder,
  renames: Renames,
  matches: readonly NameMatch[],
): readonly RenameWarning[] {
  const matchedFiles = new Set(matches.map(({ edit }) => toFileKey(edit.file)));
  const declaredNames = new Set<string>();
  const warnings: RenameWarning[] = [];
  for (const { path, names } of files) {
    for (const { name, isVerbatim } of names) {
      if (!renames.has(name)) continue;
      declaredNames.add(name);
      if (isVerbatim && !matchedFiles.has(toFileKey({ root, path })))
        warnings.push({ kind: 'unsearched', root, path });
    }
  }
  for (const { name, path, line } of uses) {
    if (!renames.has(name)) continue;
    // A name such as `${app.topic}.DLT` changes together with the declared name in it.
    const isDeclared = [...declaredNames].some((declared) => name.includes(declared));
    if (!isDeclared) warnings.push({ kind: 'built', root, path, line, name });
  }
  return warnings;
}

/** The search skips a source file with a zero byte, as it skips a picture. */
function listUndecodedFiles({ root, skipped }: RenameFolder): readonly RenameWarning[] {
  return skipped
    .filter(({ reason }) => reason === 'binary')
    .map(({ path }) => ({ kind: 'unsearched', root, path }));
}

function listScanGaps({ root, skipped, uses }: RenameFolder, renames: Renames): readonly RenameWarning[] {
  const oldNames = [...renames.keys()];
  const unanalyzed = skipped.filter(mayHideNames);
  const unknown = uses
    // In a test, an unknown topic is usually a matcher of a mock, such as `anyString()`.
    .filter(({ name, isAdministrative, path }) => name === '' && !isAdministrative && !isTestPath(path))
    .filter(
      ({ nameHint }) => nameHint === undefined || oldNames.some((name) => mayBeOnlyUse(nameHint, name)),
    );
  return [
    ...unanalyzed.map(({ path }) => ({ kind: 'unanalyzed' as const, root, path })),
    ...unknown.map(({ path, line }) => ({ kind: 'unknownTopic' as const, root, path, line })),
  ];
}
