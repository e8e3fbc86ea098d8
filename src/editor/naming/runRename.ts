/** Plans the rename of one or more topics, shows the preview if necessary, and applies it as one edit. */
import * as vscode from 'vscode';
import type { FlowGraph } from '../../services/flow/flowGraph.ts';
import { listOutsideClients } from '../../services/flow/listOutsideClients.ts';
import { formatRenameCommands } from '../../services/rename/describeRename.ts';
import { isComplete } from '../../services/rename/planRename.ts';
import { prepareRename } from '../../services/rename/prepareRename.ts';
import {
  listReplacements,
  type RenameEdit,
  type RenamePlan,
  type Renames,
  type RenameWarning,
} from '../../services/rename/renamePlan.ts';
import { belongsToOtherCheckout } from '../common/findOwnFiles.ts';
import { showNotice } from '../common/showNotice.ts';
import { confirmWarnings, previewEdits } from './confirmRename.ts';
import { confirmSubjects, type SubjectSources } from './renamedSubjects.ts';
import { reportRename } from './reportRename.ts';
import { runCancellable } from './scanWithProgress.ts';
import type { NameSources } from './topicOccurrences.ts';
import { findFolder, getFolderEncoding, relativePath, toFileUri } from './workspaceFiles.ts';
import { hasUndecodedBytes, openWorkspaceDocument } from './workspaceText.ts';

export interface RenameSources extends NameSources, SubjectSources {
  readonly liveFlow: { readonly graph: FlowGraph };
}

interface RenameMode {
  /** True if the user has selected the new names. A complete plan then needs no preview. */
  readonly isAccepted?: boolean;
  /** If true, a topic that is only read starts unselected, because its publisher owns the name. */
  readonly skipsOnlyRead?: boolean;
  /** If true, the other end of the topic already uses the new name. */
  readonly correctsTypo?: boolean;
}

/** Call `scanWorkspace` first. Returns false if the user cancels, or the rename fails. */
export async function runRename(
  sources: RenameSources,
  renames: Renames,
  { isAccepted = false, skipsOnlyRead = false, correctsTypo = false }: RenameMode,
): Promise<boolean> {
  const title = vscode.l10n.t('Searching all files for the old name');
  const plan = await runCancellable(title, async (signal) => {
    const planned = await planInWorkspace(sources, renames, signal);
    return correctsTypo ? { ...planned, otherEnds: [] } : planned;
  });
  if (plan === undefined) return false;
  if (!(await confirmWarnings([...plan.sideEffects, ...plan.warnings, ...plan.keys]))) return false;
  const edits =
    isAccepted && isComplete(plan) ? plan.certain : await previewEdits(renames, plan, skipsOnlyRead);
  if (edits === undefined) return false;
  if (edits.length === 0) {
    void showNotice('info', vscode.l10n.t('Nothing was renamed, because no change was selected.'));
    return true;
  }
  const misread = await findMisreadFile(edits);
  if (misread !== undefined) {
    const text = vscode.l10n.t(
      'Nothing was renamed, because saving {0} would damage its text. Reopen it with the correct encoding, or run "eddy rename".',
      vscode.workspace.asRelativePath(misread),
    );
    void showNotice('error', text);
    return false;
  }
  if (!(await confirmSubjects(sources, edits))) return false;
  const documents = await applyEdits(edits);
  if (documents === undefined) {
    void showNotice(
      'error',
      vscode.l10n.t(
        'Nothing was renamed, because a file has changed or is read-only. Check it and try again.',
      ),
    );
    return false;
  }
  void reportRename(sources, renames, documents, listOtherEndCommands(renames, plan, edits));
  return true;
}

async function planInWorkspace(
  { names, liveFlow }: RenameSources,
  renames: Renames,
  signal: AbortSignal,
): Promise<RenamePlan> {
  const folders = names.index.folders
    .filter(({ root }) => findFolder(root)?.uri.scheme === 'file')
    .map(({ root, files, uses, lastScan }) => ({
      root,
      files: [...files.values()],
      uses,
      skipped: lastScan?.skipped ?? [],
    }));
  // The positions of the names in an open document refer to the editor's text, even if it is saved.
  const unsaved = vscode.workspace.textDocuments.flatMap((document) => {
    const { uri, isDirty } = document;
    const folder = vscode.workspace.getWorkspaceFolder(uri);
    if (folder === undefined || (!isDirty && names.namesIn(uri).length === 0)) return [];
    if (belongsToOtherCheckout(uri)) return [];
    return [{ root: folder.uri.fsPath, path: relativePath(folder, uri), text: document.getText() }];
  });
  const outsideClients = listOutsideClients(liveFlow.graph);
  const plan = await prepareRename(renames, folders, {
    unsaved,
    outsideClients,
    signal,
    getEncoding: getFolderEncoding,
  });
  const unscanned = names.index.folders
    .filter(({ lastScan }) => lastScan === undefined)
    .map(({ root }): RenameWarning => ({ kind: 'unanalyzed', root, path: '' }));
  return { ...plan, warnings: [...plan.warnings, ...unscanned] };
}

/** VS Code reads a file with `files.encoding`, unless the user has reopened it with another encoding. */
async function findMisreadFile(edits: readonly RenameEdit[]): Promise<vscode.Uri | undefined> {
  for (const file of new Set(edits.map((edit) => edit.file))) {
    const document = await openWorkspaceDocument(toFileUri(file));
    if (document !== undefined && (await hasUndecodedBytes(document))) return document.uri;
  }
  return undefined;
}

/** Applies all edits or none, and returns the changed documents. A file can change while a prompt is open. */
async function applyEdits(edits: readonly RenameEdit[]): Promise<readonly vscode.TextDocument[] | undefined> {
  const workspaceEdit = new vscode.WorkspaceEdit();
  const documents = new Set<vscode.TextDocument>();
  for (const edit of edits) {
    const document = await openWorkspaceDocument(toFileUri(edit.file));
    if (document === undefined) return undefined;
    for (const { line, column, oldText, newText } of listReplacements([edit])) {
      const range = new vscode.Range(line, column, line, column + oldText.length);
      if (document.getText(range) !== oldText) return undefined;
      workspaceEdit.replace(document.uri, range, newText);
    }
    documents.add(document);
  }
  const isApplied = await vscode.workspace.applyEdit(workspaceEdit, { isRefactoring: true });
  return isApplied ? [...documents] : undefined;
}

/** Returns the commands that repeat the rename, if a changed topic may be used in another repository. */
function listOtherEndCommands(
  renames: Renames,
  { otherEnds }: RenamePlan,
  edits: readonly RenameEdit[],
): readonly string[] {
  const changedNames = new Set(edits.map(({ oldName }) => oldName));
  if (!otherEnds.some(({ name }) => changedNames.has(name))) return [];
  return formatRenameCommands(new Map([...renames].filter(([name]) => changedNames.has(name))));
}
