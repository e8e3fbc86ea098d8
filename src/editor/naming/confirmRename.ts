/** The prompts between the plan of a rename and its edit. */
import * as vscode from 'vscode';
import { formatPlace, type RenameChange } from './planRename.ts';

const maxListedGaps = 8;
const maxLineLength = 160;

/** Returns false if the user cancels. */
export async function confirmGaps(oldName: string, gaps: readonly string[]): Promise<boolean> {
  if (gaps.length === 0) return true;
  const lines = gaps.slice(0, maxListedGaps);
  if (gaps.length > lines.length) lines.push(vscode.l10n.t('Other places: {0}', gaps.length - lines.length));
  const choice = await vscode.window.showWarningMessage(
    vscode.l10n.t('These places may still use {0} after the rename. Check them yourself.', oldName),
    { modal: true, detail: lines.join('\n') },
    vscode.l10n.t('Rename the Other Uses'),
  );
  return choice !== undefined;
}

/**
 * Returns the selected changes, or undefined if the user cancels. An extension can open VS Code's Refactor
 * Preview only with unselected changes, so this is a quick pick.
 */
export async function previewChanges(
  oldName: string,
  newName: string,
  changes: readonly RenameChange[],
): Promise<readonly RenameChange[] | undefined> {
  const descriptions = {
    topic: '',
    derived: vscode.l10n.t('retry or dead-letter topic'),
    text: vscode.l10n.t('same text, may not be a topic name'),
  };
  const items = changes.map((change) => ({
    label: formatPlace(change.document.uri, change.range.start.line),
    description: descriptions[change.kind],
    detail: formatChangedLine(change),
    picked: change.kind !== 'text',
    change,
  }));
  const selected = await vscode.window.showQuickPick(items, {
    title: `${oldName} → ${newName}`,
    placeHolder: vscode.l10n.t('Press Enter to apply the selected changes'),
    canPickMany: true,
    ignoreFocusOut: true,
  });
  return selected?.map(({ change }) => change);
}

/** Omits the start of a long line, so that the name is visible. */
function formatChangedLine({ document, range, newName }: RenameChange): string {
  const { text } = document.lineAt(range.start.line);
  const before = text
    .slice(0, range.start.character)
    .trimStart()
    .slice(-maxLineLength / 4);
  return (before + newName + text.slice(range.end.character)).slice(0, maxLineLength);
}
