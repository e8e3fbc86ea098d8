/** Finds the old names in the text of files, and compares each match with the linter's results. */

import { keptMessagesPath } from '../../base/files/projectPaths.ts';
import { LineIndex } from '../../base/text/lineIndex.ts';
import { indexKeptTopics } from '../../formats/messages/shape/keptMessage.ts';
import { findConfigList } from '../../formats/naming/configList.ts';
import { removeFailureSuffix } from '../../formats/naming/derivedTopics.ts';
import { hasDeadLetterWord } from '../../formats/naming/nameHint.ts';
import { teamConfigPath } from '../../formats/naming/teamConfig.ts';
import { isDeclaredSubject, listDeclaredSubjects } from './declaredSubjects.ts';
import {
  type RenameEdit,
  type RenameFolder,
  type RenameInput,
  type Renames,
  type RenameText,
  readSurroundings,
  toFileKey,
  toPlaceKey,
} from './renamePlan.ts';
import { indexTextRegions, type TextRegion } from './textRegions.ts';

export interface NameMatch<File extends RenameText = RenameText> {
  readonly edit: RenameEdit<File>;
  /** `topic` is a name that the linter found. For the other kinds, see `RenameDoubt`. */
  readonly kind: 'topic' | 'text' | 'partial';
  readonly isProse: boolean;
}

const maxNameLength = 249;
const escapeSequence = /\\[nrtbQ]|%[0-9A-Fa-f]{2}|\\u[0-9A-Fa-f]{4}/g;
/** A letter or digit before the name makes it another word, unless it ends an escape sequence. */
const wordStart = new RegExp(`(?<=^|[^A-Za-z0-9]|${escapeSequence.source})`);
const wordEnd = /(?![A-Za-z0-9])/;
/** Matches the text before a name in the path of an imported module. */
const modulePath = /(?:\bfrom |\bimport[ (]|\brequire\()["'][\w@~./-]*$|^\t(?:\w+ )?"\w+\.\w+\/[\w./-]*$/;
/** Matches `handlers[message.topic]`. The keys of such an object are topic names, even without quotes. */
const topicLookup = /\w\[[\w.]{0,99}topic(?:name)?\b/i;

/** @param topics all topic names of the workspace */
export function findNameMatches<File extends RenameText>(
  { renames, folders, texts }: Omit<RenameInput<File>, 'unsearched'>,
  topics: ReadonlySet<string>,
): readonly NameMatch<File>[] {
  if (renames.size === 0) return [];
  const knownNames = indexKnownNames(folders, renames);
  const pattern = createNamePattern([...renames.keys()]);
  const subjects = listDeclaredSubjects(texts);
  const matches: NameMatch<File>[] = [];
  for (const file of texts) {
    const lines = new LineIndex(file.text);
    const keptTopics =
      file.path.split('/').at(-1) === keptMessagesPath ? indexKeptTopics(file.text) : undefined;
    const isTeamConfig = `/${file.path}`.endsWith(`/${teamConfigPath}`);
    const baseline = isTeamConfig ? findConfigList(file.text, 'baseline') : undefined;
    let regionAt: ((offset: number) => TextRegion) | undefined;
    let dispatchesByTopic: boolean | undefined;
    for (const { 0: oldName, index: offset } of file.text.matchAll(pattern)) {
      // The baseline lists old names on purpose. `eddy lint` reports the entries that are no longer used.
      if (baseline && offset > baseline.offset && offset < baseline.offset + baseline.length) continue;
      const { line, column } = lines.positionAt(offset);
      const edit = { file, offset, line, column, oldName, newName: renames.get(oldName) ?? oldName };
      const knownName = keptTopics?.get(offset) ?? knownNames.get(`${toFileKey(file)}:${line}:${column}`);
      const isKnown = knownName === oldName || isDeclaredSubject(edit, subjects);
      const kind = isKnown ? 'topic' : classifyText(edit, topics);
      if (kind === undefined) continue;
      regionAt ??= indexTextRegions(file);
      const region = regionAt(offset);
      dispatchesByTopic ??= topicLookup.test(file.text);
      const isHandlerKey = dispatchesByTopic && kind === 'text' && isObjectKey(edit);
      if (isKnown || isHandlerKey || !isIdentifier(edit, region))
        matches.push({ edit, kind, isProse: region === 'prose' });
    }
  }
  return matches;
}

function isObjectKey(edit: RenameEdit): boolean {
  const { before, after } = readSurroundings(edit);
  return /(?:^|[{,])\s*(?:async )?$/.test(before) && /^\s*[:(,}]/.test(after);
}

/** Returns true for a part of an identifier or a package in source code. */
function isIdentifier(edit: RenameEdit, region: TextRegion): boolean {
  const { before, after } = readSurroundings(edit);
  if (region === 'data') return /\.(?:[cm]?[jt]sx?|go)$/.test(edit.file.path) && modulePath.test(before);
  // An unusual literal earlier in the file can make a string look like code.
  const touchesQuote = /["'`]$/.test(before) || /^["'`]/.test(after);
  return region === 'code' && !touchesQuote && !edit.oldName.includes('-');
}

/** Returns the replaceable old names by file, line and column. */
function indexKnownNames(folders: readonly RenameFolder[], renames: Renames): ReadonlyMap<string, string> {
  const knownNames = new Map<string, string>();
  for (const { root, files } of folders) {
    for (const { path, names } of files) {
      const renamed = names.filter(({ name, isVerbatim }) => isVerbatim && renames.has(name));
      for (const { name, line, start } of renamed)
        knownNames.set(`${toPlaceKey({ root, path, line })}:${start}`, name);
    }
  }
  return knownNames;
}

/** The longest name matches first, so that `orders` does not hide `orders-eu`. */
export function createNamePattern(names: readonly string[]): RegExp {
  const alternatives = names
    .toSorted((a, b) => b.length - a.length)
    .map((name) => name.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  return new RegExp(`${wordStart.source}(?:${alternatives.join('|')})${wordEnd.source}`, 'g');
}

/** Returns undefined if the match is a part of another topic's name. */
function classifyText(edit: RenameEdit, topics: ReadonlySet<string>): 'text' | 'partial' | undefined {
  const wholeName = readWholeName(edit);
  if (wholeName === edit.oldName) return 'text';
  if (wholeName === edit.newName) return undefined;
  if (!topics.has(wholeName)) return 'partial';
  // An application can configure its own suffix, as in `orders-dlt-billing`.
  const hasFailureWord = hasDeadLetterWord(wholeName.replace(edit.oldName, ''));
  const owner = removeFailureSuffix(wholeName);
  const hasOtherOwner = owner !== wholeName && topics.has(owner);
  return hasFailureWord && !hasOtherOwner ? 'partial' : undefined;
}

/** Extends a match over the characters of a topic name. Punctuation at either end is not included. */
function readWholeName({ file: { text }, offset, oldName }: RenameEdit): string {
  const end = offset + oldName.length;
  const precedingText = text.slice(Math.max(0, offset - maxNameLength), offset).replace(escapeSequence, ' ');
  const before = /\w[\w.-]*$/.exec(precedingText)?.[0] ?? '';
  const after = /^[\w.-]*\w/.exec(text.slice(end, end + maxNameLength))?.[0] ?? '';
  return before + oldName + after;
}
