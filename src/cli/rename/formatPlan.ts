/** The output of `eddy rename`. It never contains text of an ignored file. */
import { englishLocalizer } from '../../base/localizer.ts';
import { addTo } from '../../base/multimap.ts';
import { isTestPath } from '../../base/projectPaths.ts';
import { describeDoubt, describeWarning } from '../../services/rename/describeRename.ts';
import type {
  DoubtfulEdit,
  RenameEdit,
  RenamePlan,
  RenameText,
  RenameWarning,
} from '../../services/rename/renamePlan.ts';
import { applyToText } from '../../services/rename/writeEdits.ts';

/** The number of characters on each side of a remaining name. */
const maxContextLength = 60;

export function formatRenames({ renames }: RenamePlan): readonly string[] {
  return [...renames].map(([oldName, newName]) => `${oldName} → ${newName}`).sort();
}

/** Returns a unified diff without context lines. An edit in an ignored file is never certain. */
export function formatDiff({ certain }: RenamePlan): readonly string[] {
  const editsByFile = new Map<RenameText, RenameEdit[]>();
  for (const edit of certain) addTo(editsByFile, edit.file, edit);
  return [...editsByFile].flatMap(([{ path, text }, edits]) => {
    const before = text.split(/\r?\n/);
    const after = applyToText(text, edits).split(/\r?\n/);
    const changedLines = [...new Set(edits.map(({ line }) => line))];
    const hunks = changedLines.flatMap((line) => [
      `@@ -${line + 1} +${line + 1} @@`,
      `-${before[line]}`,
      `+${after[line]}`,
    ]);
    return [`--- a/${path}`, `+++ b/${path}`, ...hunks];
  });
}

/** Returns one entry for each place that the user must check. The likely uses are first. */
export function formatRemainingPlaces({ certain, doubtful, warnings }: RenamePlan): readonly string[] {
  const entries = new Map<string, string>();
  const likely = doubtful.filter(isLikelyUse);
  const likelyInMainCode = likely.filter(({ file }) => !isTestPath(file.path));
  for (const edit of [...likelyInMainCode, ...likely, ...doubtful]) {
    const key = `${edit.file.path}:${edit.line} ${edit.oldName}`;
    if (!entries.has(key)) entries.set(key, formatDoubtfulEdit(edit, certain));
  }
  return [...new Set([...warnings.map(formatWarning), ...entries.values()])];
}

/** A name such as `orders` is common in URLs and prose, so other text counts only as a whole string. */
function isLikelyUse({ file, offset, oldName, doubt }: DoubtfulEdit): boolean {
  if (doubt.kind !== 'text') return doubt.kind !== 'partial';
  return /^["']{2}$/.test(file.text.charAt(offset - 1) + file.text.charAt(offset + oldName.length));
}

/** The excerpt includes the certain changes, so that it shows only the old names that remain. */
function formatDoubtfulEdit(
  { file, offset, line, column, oldName, doubt }: DoubtfulEdit,
  certain: readonly RenameEdit[],
): string {
  const place = `${file.path}:${line + 1}: ${describeDoubt(doubt, englishLocalizer)}`;
  if (file.isIgnored) return place;
  const start = offset - Math.min(column, maxContextLength);
  const [excerpt = ''] = file.text.slice(start, offset + oldName.length + maxContextLength).split('\n');
  const edits = certain
    .filter((edit) => edit.file === file && edit.offset >= start && edit.offset < start + excerpt.length)
    .map((edit) => ({ ...edit, offset: edit.offset - start }));
  return `${place}\n    ${applyToText(excerpt, edits).trim()}`;
}

function formatWarning(warning: RenameWarning): string {
  const place = 'line' in warning ? `${warning.path}:${warning.line + 1}` : warning.path;
  return `${place}: ${describeWarning(warning, englishLocalizer)}`;
}
