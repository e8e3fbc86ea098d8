/**
 * Finds the object keys and enum constants that have exactly the name of a topic. Code in any file can select
 * them by that name, as in `handlers[topic]` or `Channel.valueOf(topic)`. An enum constant can also be in
 * upper case. They are never edited, because the new name is rarely a valid identifier.
 */

import { partitionPoint } from '../../base/collections/partitionPoint.ts';
import { isTestPath } from '../../base/files/projectPaths.ts';
import { LineIndex } from '../../base/text/lineIndex.ts';
import type { NameMatch } from './findNameMatches.ts';
import type { RenameInput, Renames, RenameText, RenameWarning } from './renamePlan.ts';
import { indexTextRegions } from './textRegions.ts';

/** The offsets of a pair of brackets. */
interface Block {
  readonly start: number;
  end: number;
}

/** The text on each side of a name or a block. */
interface Context {
  readonly before: string;
  readonly after: string;
}

const maxContextLength = 200;
/** The limit for the distance between a Python class and its member. */
const maxClassLength = 5_000;
const scriptPath = /\.[cm]?[jt]sx?$/;
const memberStart = /[{([,\n]\s*(?:async |case )?$/;
const enumStart = /\benum\s[^{};]*\{$/;
const objectStart = /(?:[=(,:[?]|\breturn|\bdefault|\bexport)\s*\{$/;
/** Matches the start of a type, an import list or a JSX attribute. */
const nonObjectStart = /(?:\btype \w+(?:<.*>)? = |\bimport \w+, |(?<!const|let|var) \w+=)\{$/;
/** Matches the text after a destructured parameter or its type. */
const parameterEnd = /^(?::|\s*=|\)(?::|\s*(?:=>|\{)))/;
const dispatchWord = /topic|kafka|handler|consumer|listener/i;

/** Returns one place for each file and name, with the likely uses first. */
export function findNamedKeys(
  { renames, texts }: RenameInput,
  matches: readonly NameMatch[],
): readonly RenameWarning[] {
  const names = listKeyNames(renames);
  if (names.length === 0) return [];
  const pattern = new RegExp(
    String.raw`(?<![\p{L}\w$])(?:${names.join('|')})(?=[ \t]*(?:[:=(,;{}/]|$))`,
    'gmu',
  );
  return texts
    .flatMap((file) =>
      findInFile(file, pattern, renames, matches).map((key) => ({ key, rank: getRank(file) })),
    )
    .sort((a, b) => a.rank - b.rank)
    .map(({ key }) => key);
}

/** Returns the old names that are valid identifiers, each also in upper case. */
export function listKeyNames(renames: Renames): readonly string[] {
  return [...renames.keys()]
    .filter((name) => /^[\p{L}_][\p{L}\w]*$/u.test(name))
    .flatMap((name) => [name, name.toUpperCase()]);
}

function getRank({ path, text }: RenameText): number {
  if (isTestPath(path)) return 2;
  return dispatchWord.test(path) || dispatchWord.test(text) ? 0 : 1;
}

function findInFile(
  file: RenameText,
  pattern: RegExp,
  renames: Renames,
  matches: readonly NameMatch[],
): readonly RenameWarning[] {
  const { root, path, text } = file;
  if (text.search(pattern) < 0) return [];
  const regionAt = indexTextRegions(file);
  const isCode = (offset: number): boolean => regionAt(offset) === 'code';
  const blockAt = indexBlocks(text, isCode);
  const keys = new Map<string, RenameWarning>();
  for (const { 0: name, index } of text.matchAll(pattern)) {
    if (keys.has(name) || !isCode(index)) continue;
    const kind = classifyName(file, name, index, blockAt(index));
    const isExact = renames.has(name);
    if (kind === undefined || (kind === 'key' && !isExact)) continue;
    // A constant such as `ORDERS("orders")` is selected by its value.
    if (!isExact && hasNameAsValue(text, name, index)) continue;
    if (hasRenamedValue(file, name, index, matches)) continue;
    const isListed = matches.some(({ edit }) => edit.file === file && edit.offset === index);
    if (!isListed) keys.set(name, { kind: 'key', root, path, line: new LineIndex(text).lineAt(index), name });
  }
  return [...keys.values()];
}

function hasNameAsValue(text: string, name: string, offset: number): boolean {
  const { after } = readContext(text, offset, offset + name.length);
  return /^\s*[(=]\s*["']([^"']*)/.exec(after)?.[1]?.toUpperCase() === name;
}

/** Returns true for `ORDERS = 'ORDERS'` if the value is the topic, so that the key is only its label. */
function hasRenamedValue(
  file: RenameText,
  name: string,
  offset: number,
  matches: readonly NameMatch[],
): boolean {
  const end = offset + name.length;
  const assignment = /^\s*[(=:]\s*["'`]/.exec(readContext(file.text, offset, end).after)?.[0];
  if (assignment === undefined) return false;
  const value = matches.find(({ edit }) => edit.file === file && edit.offset === end + assignment.length);
  return value?.kind === 'topic' && value.edit.oldName === name;
}

function classifyName(
  { path, text }: RenameText,
  name: string,
  offset: number,
  block: Block | undefined,
): 'key' | 'enumConstant' | undefined {
  const { before, after } = readContext(text, offset, offset + name.length);
  const isAssigned = /^\s*=[^=>]/.test(after);
  const isScript = scriptPath.test(path);
  if (isScript && isAssigned && /(?<!\bthis)\.$/.test(before)) return 'key';
  if (!memberStart.test(before)) return undefined;
  if (block === undefined)
    return isAssigned && path.endsWith('.py') && isInPythonEnum(text, offset) ? 'enumConstant' : undefined;
  const outer = readContext(text, block.start + 1, block.end + 1);
  if (enumStart.test(outer.before)) return 'enumConstant';
  if (isAssigned) return /\bdict\($/.test(outer.before) ? 'key' : undefined;
  if (path.endsWith('.groovy') && outer.before.endsWith('[') && after.startsWith(':')) return 'key';
  return isScript && isObjectLiteral(outer) ? 'key' : undefined;
}

function isObjectLiteral({ before, after }: Context): boolean {
  return objectStart.test(before) && !nonObjectStart.test(before) && !parameterEnd.test(after);
}

function isInPythonEnum(text: string, offset: number): boolean {
  const before = text.slice(Math.max(0, offset - maxClassLength), offset);
  const header = before.match(/^(?:[ \t]*(?:class|def) |\w).*/gm)?.at(-1) ?? '';
  return !before.endsWith('\n') && /\bclass .*Enum\b/.test(header);
}

function readContext(text: string, start: number, end: number): Context {
  return {
    before: text.slice(Math.max(0, start - maxContextLength), start),
    after: text.slice(end, end + maxContextLength),
  };
}

/** Returns a function that looks up the innermost block at an offset. */
function indexBlocks(
  text: string,
  isCode: (offset: number) => boolean,
): (offset: number) => Block | undefined {
  const open: Block[] = [];
  const changes: { readonly index: number; readonly block: Block | undefined }[] = [];
  for (const { 0: bracket, index } of text.matchAll(/[()[\]{}]/g)) {
    if (!isCode(index)) continue;
    if ('([{'.includes(bracket)) open.push({ start: index, end: text.length });
    else {
      const closed = open.pop();
      if (closed !== undefined) closed.end = index;
    }
    changes.push({ index, block: open.at(-1) });
  }
  return (offset) => changes[partitionPoint(changes, ({ index }) => index < offset) - 1]?.block;
}
