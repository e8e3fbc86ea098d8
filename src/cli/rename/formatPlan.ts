/** The output of `eddy rename`. It never contains text of an ignored file. */

import { addTo } from '../../base/collections/multimap.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import {
  describeEditGroup,
  describeOtherEnd,
  describeWarning,
  formatRenameCommands,
} from '../../services/rename/describeRename.ts';
import { type EditGroup, rankDoubtfulEdits } from '../../services/rename/rankDoubtfulEdits.ts';
import {
  listReplacements,
  type RenameEdit,
  type RenamePlan,
  type Renames,
  type RenameWarning,
  type TextReplacement,
} from '../../services/rename/renamePlan.ts';
import { applyToText } from '../../services/rename/writeEdits.ts';

/** The number of characters on each side of a remaining name. */
const maxContextLength = 60;
/** A one-word topic can share its name with the keys of many unrelated objects. */
const maxKeysOnTerminal = 5;

export function formatRenames({ renames }: RenamePlan): readonly string[] {
  return [...renames].map(([oldName, newName]) => `${oldName} → ${newName}`).sort();
}

/** Returns a unified diff without context lines. An edit in an ignored file is never certain. */
export function formatDiff({ certain }: RenamePlan): readonly string[] {
  const editsByFile = Map.groupBy(certain, (edit) => edit.file);
  return [...editsByFile].flatMap(([{ path, text }, edits]) => [
    `--- a/${path}`,
    `+++ b/${path}`,
    ...formatHunks(text, edits),
  ]);
}

function* formatHunks(text: string, edits: readonly RenameEdit[]): Generator<string> {
  const lines = text.split(/\r?\n/);
  const replacementsByLine = new Map<number, TextReplacement[]>();
  for (const replacement of listReplacements(edits))
    addTo(replacementsByLine, replacement.line, { ...replacement, offset: replacement.column });
  let addedCount = 0;
  for (const [line, replacements] of replacementsByLine) {
    const oldLine = lines[line] ?? '';
    const newLines = applyToText(oldLine, replacements).split(/\r?\n/);
    const length = newLines.length === 1 ? '' : `,${newLines.length}`;
    yield `@@ -${line + 1} +${line + 1 + addedCount}${length} @@`;
    yield `-${oldLine}`;
    yield* newLines.map((newLine) => `+${newLine}`);
    addedCount += newLines.length - 1;
  }
}

/** Returns one entry for each place that the user must check. The likely uses are first. */
export function formatRemainingPlaces(
  { certain, doubtful, warnings }: RenamePlan,
  groupsProse: boolean,
): readonly string[] {
  const entries = new Map<string, string>();
  for (const group of rankDoubtfulEdits(doubtful, groupsProse)) {
    const [{ file, line, oldName }] = group;
    const key = group.length > 1 ? file.path : `${file.path}:${line} ${oldName}`;
    const showsExcerpt = !file.isIgnored && !(groupsProse && group[0].isProse);
    const excerpt = showsExcerpt ? `\n    ${formatExcerpt(group, certain)}` : '';
    if (!entries.has(key))
      entries.set(key, `${file.path}:${line + 1}: ${describeEditGroup(group, englishLocalizer)}${excerpt}`);
  }
  return [...new Set([...warnings.map(formatWarning), ...entries.values()])];
}

/** Returns the warnings for standard error. They do not affect the exit code. */
export function formatNotes(
  { sideEffects, keys, otherEnds }: RenamePlan,
  requested: Renames,
  isTerminal: boolean,
): readonly string[] {
  const listedKeys = isTerminal ? keys.slice(0, maxKeysOnTerminal) : keys;
  const notes = [...sideEffects, ...listedKeys].map(formatWarning);
  if (listedKeys.length < keys.length)
    notes.push(`more keys or constants: ${keys.length - listedKeys.length}. To list all, pipe the output.`);
  const commands = formatRenameCommands(requested);
  if (otherEnds.length === 0 || commands.length === 0) return notes;
  const advice = 'the other end may be in another repository. Run this there, and add --yes to apply it:';
  return [
    ...notes,
    ...otherEnds.map((end) => `${end.name}: ${describeOtherEnd(end, englishLocalizer)}.`),
    [advice, ...commands].join('\n  '),
  ];
}

/** The excerpt includes the certain changes, so that it shows only the old names that remain. */
function formatExcerpt(
  [{ file, offset, column, oldName }]: EditGroup,
  certain: readonly RenameEdit[],
): string {
  const start = offset - Math.min(column, maxContextLength);
  const [excerpt = ''] = file.text.slice(start, offset + oldName.length + maxContextLength).split('\n');
  const edits = listReplacements(certain.filter((edit) => edit.file === file))
    .filter((edit) => edit.offset >= start && edit.offset < start + excerpt.length)
    .map((edit) => ({ ...edit, offset: edit.offset - start }));
  return applyToText(excerpt, edits).trim();
}

function formatWarning(warning: RenameWarning): string {
  const place = 'line' in warning ? `${warning.path}:${warning.line + 1}` : warning.path;
  return `${place}: ${describeWarning(warning, englishLocalizer)}`;
}
