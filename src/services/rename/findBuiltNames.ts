/**
 * Finds the names that code or settings build from parts. A rename can miss such a name, or change it by
 * accident: `TOPIC + "-audit"` changes with `TOPIC`, but another service's `"orders-audit"` does not.
 */

import { isConfigPath } from '../../base/files/projectPaths.ts';
import { LineIndex } from '../../base/text/lineIndex.ts';
import { createNamePattern, type NameMatch } from './findNameMatches.ts';
import {
  type RenameInput,
  type RenamePlace,
  type Renames,
  type RenameText,
  type RenameWarning,
  toFileKey,
  toPlaceKey,
} from './renamePlan.ts';
import { findTopicConstant } from './topicConstants.ts';

/** The topics that are renamed or contain a renamed name, each with that old name. */
type AffectedTopics = ReadonlyMap<string, string>;

/** A text such as `${app.topic}.DLT`. */
interface NameTemplate {
  readonly place: RenamePlace;
  /** The texts around the placeholders. */
  readonly literals: readonly string[];
  /** Captures the value of each placeholder. */
  readonly pattern: RegExp;
}

export const placeholderMarker = '${';
/** Scripts, environment files and classes such as `Topics` build names without a known use. */
const otherTemplatePath = /\.(?:sh|tf)$|\.env\.|topic/i;
const placeholder = /\$\{[^{}\n]{1,200}\}/;
/** Each placeholder multiplies the time that a failing match can take, so their number is limited. */
const templateText = new RegExp(`(?<![\\w.-])[\\w.-]*(?:${placeholder.source}[\\w.-]*){1,4}`, 'g');

export function findBuiltNames(
  input: RenameInput,
  matches: readonly NameMatch[],
  topics: ReadonlySet<string>,
): readonly RenameWarning[] {
  if (input.renames.size === 0) return [];
  const pattern = createNamePattern([...input.renames.keys()]);
  const affected = new Map<string, string>();
  for (const name of topics) {
    const oldName = name.match(pattern)?.[0];
    if (oldName !== undefined) affected.set(name, oldName);
  }
  return [...checkConcatenations(input, matches, affected), ...checkTemplates(input, affected)];
}

function* checkConcatenations(
  { folders, renames, texts }: RenameInput,
  matches: readonly NameMatch[],
  affected: AffectedTopics,
): Generator<RenameWarning> {
  const textsByKey = new Map(texts.map((file) => [toFileKey(file), file.text]));
  const declarations = matches.filter(({ kind }) => kind === 'topic').map(({ edit }) => edit);
  for (const { root, files } of folders) {
    for (const { path, names } of files) {
      for (const { name, line, isVerbatim } of names) {
        const oldName = affected.get(name);
        if (isVerbatim || oldName === undefined) continue;
        const code = textsByKey.get(toFileKey({ root, path }))?.split('\n')[line] ?? '';
        if (!renames.has(name)) {
          if (!code.includes(oldName)) yield { kind: 'dependent', root, path, line, name, oldName };
          continue;
        }
        const identifiers = new Set(code.match(/\w+/g));
        const usesRenamedConstant = declarations
          .filter((edit) => followsPart(name, edit.oldName, renames))
          .some((edit) => identifiers.has(findTopicConstant(edit)?.name ?? ''));
        if (!usesRenamedConstant) yield { kind: 'built', root, path, line, name };
      }
    }
  }
}

function* checkTemplates(
  { folders, renames, texts }: RenameInput,
  affected: AffectedTopics,
): Generator<RenameWarning> {
  const uses = folders.flatMap(({ root, uses: folderUses }) =>
    folderUses.filter(({ name }) => affected.has(name)).map((use) => ({ ...use, root })),
  );
  const usingFiles = new Set(uses.map(toFileKey));
  const usingLines = new Set(uses.map((use) => `${toPlaceKey(use)} ${use.name}`));
  const files = texts.filter(
    (file) => isConfigPath(file.path) || usingFiles.has(toFileKey(file)) || otherTemplatePath.test(file.path),
  );
  for (const { place, literals, pattern } of files.flatMap(readTemplates)) {
    const hasWord = /[a-z\d]/i.test(literals.join(''));
    for (const [name, oldName] of affected) {
      const values = pattern.exec(name)?.slice(1);
      if (values === undefined || values.some((value) => followsPart(name, value, renames))) continue;
      // `${a}-${b}` and `${limit}s` match many names, so they count only where the topic is used.
      const isSpecific = hasWord && !splitsWord(literals, values);
      if (!isSpecific && !usingLines.has(`${toPlaceKey(place)} ${name}`)) continue;
      if (renames.has(name)) yield { kind: 'built', ...place, name };
      else if (!literals.some((literal) => literal.includes(oldName)))
        yield { kind: 'dependent', ...place, name, oldName };
    }
  }
}

/** Returns true if the value of a placeholder starts or ends inside a word. */
function splitsWord(literals: readonly string[], values: readonly string[]): boolean {
  const parts = literals.flatMap((literal, index) => [literal, values[index] ?? '']);
  return /[A-Za-z] [a-z]/.test(parts.join(' '));
}

function readTemplates({ root, path, text }: RenameText): readonly NameTemplate[] {
  if (!text.includes(placeholderMarker)) return [];
  const lines = new LineIndex(text);
  return [...text.matchAll(templateText)].flatMap(({ 0: template, index }) => {
    const literals = template.split(placeholder);
    const isSinglePlaceholder = literals.length === 2 && literals.join('') === '';
    if (isSinglePlaceholder) return [];
    const pattern = new RegExp(`^${literals.map((literal) => literal.replaceAll('.', '\\.')).join('(.+)')}$`);
    return { place: { root, path, line: lines.positionAt(index).line }, literals, pattern };
  });
}

/** Returns true if renaming the part gives the whole name its planned new name. */
function followsPart(name: string, part: string, renames: Renames): boolean {
  const newPart = renames.get(part);
  return newPart !== undefined && part !== name && name.replace(part, newPart) === renames.get(name);
}
