/** The prompts between the plan of a rename and its edit. */

import * as vscode from 'vscode';
import { uniquePathSuffixes } from '../../analysis/workspace/model/services.ts';
import { formatLimitedList } from '../../base/text/formatLimitedList.ts';
import {
  describeEditGroup,
  describeOtherEnd,
  describeWarning,
} from '../../services/rename/describeRename.ts';
import { rankDoubtfulEdits } from '../../services/rename/rankDoubtfulEdits.ts';
import {
  type RenameEdit,
  type RenameFile,
  type RenamePlace,
  type RenamePlan,
  type Renames,
  type RenameWarning,
  readSurroundings,
} from '../../services/rename/renamePlan.ts';
import { pickMany } from '../common/quickInputs.ts';
import { showDialog } from '../common/showNotice.ts';
import { toFileUri } from './workspaceFiles.ts';

const maxListedWarnings = 8;
const maxLineLength = 160;

/** Returns false if the user cancels. */
export async function confirmWarnings(warnings: readonly RenameWarning[]): Promise<boolean> {
  if (warnings.length === 0) return true;
  const lines = warnings.map(
    (warning) => `${formatPlace(warning)}: ${describeWarning(warning, vscode.l10n)}`,
  );
  const detail = formatLimitedList(lines, vscode.l10n, { separator: '\n', maxItems: maxListedWarnings });
  const choice = await showDialog(
    'warning',
    vscode.l10n.t('These places may still use the old name after the rename. Check them yourself.'),
    detail,
    vscode.l10n.t('Preview the Changes'),
  );
  return choice !== undefined;
}

/**
 * Returns the selected edits, or undefined if the user cancels. An extension can open VS Code's Refactor
 * Preview only with unselected changes, so this is a quick pick.
 */
export async function previewEdits(
  renames: Renames,
  { certain, doubtful, otherEnds }: RenamePlan,
  skipsOnlyRead: boolean,
): Promise<readonly RenameEdit[] | undefined> {
  // The full path of a Java class would hide the line number and the reason.
  const shortPaths = uniquePathSuffixes([
    ...new Set([...certain, ...doubtful].map(({ file }) => formatPlace(file))),
  ]);
  const toItem = (edit: RenameEdit, description: string, isSelected: boolean) => ({
    label: `${shortPaths.get(formatPlace(edit.file)) ?? edit.file.path}:${edit.line + 1}`,
    description,
    detail: formatChangedLine(edit),
    isSelected,
    value: [edit],
  });
  const certainItems = certain.map((edit) => {
    const otherEnd = otherEnds.find(({ family }) => family.includes(edit.oldName));
    const labels = renames.size > 1 ? [edit.oldName] : [];
    if (otherEnd !== undefined) labels.push(describeOtherEnd(otherEnd, vscode.l10n));
    const isSkipped = skipsOnlyRead && otherEnd?.missing === 'publisher';
    return toItem(edit, labels.join(' · '), !isSkipped);
  });
  const doubtfulItems = rankDoubtfulEdits(doubtful, true).map((group) => ({
    ...toItem(group[0], describeEditGroup(group, vscode.l10n), false),
    value: [...group],
  }));
  const items = [...certainItems, ...doubtfulItems];
  const selected = await pickMany(items, {
    title:
      renames.size > 1 ? vscode.l10n.t('Rename {0} topics', renames.size) : [...renames].flat().join(' → '),
    placeholder: formatInstruction(items.filter(({ isSelected }) => !isSelected).length),
    matchOnDescription: true,
  });
  return selected?.flat();
}

/** The doubtful places are last, so a long list can hide them. */
function formatInstruction(unselectedCount: number): string {
  if (unselectedCount === 0) return vscode.l10n.t('Press Enter to apply the selected changes');
  return vscode.l10n.t('Check the unselected places ({0}), then press Enter', unselectedCount);
}

function formatPlace(place: RenameFile | RenamePlace): string {
  const path = vscode.workspace.asRelativePath(toFileUri(place));
  return 'line' in place ? `${path}:${place.line + 1}` : path;
}

/** Omits the start of a long line, so that the name is visible. An ignored file may contain passwords. */
function formatChangedLine(edit: RenameEdit): string {
  if (edit.file.isIgnored) return edit.newName;
  const { before, after } = readSurroundings(edit);
  const newText =
    edit.replacements?.map((replacement) => replacement.newText.replace(/\s+/g, ' ')).join(' … ') ??
    edit.newName;
  return (before.slice(-maxLineLength / 4).trimStart() + newText + after).slice(0, maxLineLength);
}
