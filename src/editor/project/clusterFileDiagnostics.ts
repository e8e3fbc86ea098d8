/**
 * Shows the problems of `.eddy/cluster.json` while the user edits it. VS Code's JSON support reports only the
 * syntax errors, because `media/cluster.editor.schema.json` gives it completion and hovers without
 * validation.
 */

import * as vscode from 'vscode';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import { DocumentWatch } from '../common/documentWatch.ts';
import { FileDiagnostics } from '../common/fileDiagnostics.ts';
import { spanToRange } from '../common/openBlock.ts';

/** VS Code shows at most this many diagnostics for one file. */
const maxDiagnostics = 1000;

export function registerClusterFileDiagnostics(): vscode.Disposable {
  const collection = new FileDiagnostics('eddy.clusterFile');
  const check = async (document: vscode.TextDocument): Promise<void> => {
    const { version, uri } = document;
    const diagnostics = await findDiagnostics(document);
    if (!document.isClosed && document.version === version) collection.set(uri, diagnostics);
  };
  const watch = new DocumentWatch({
    appliesTo: ({ uri }) => uri.scheme === 'file' && uri.path.endsWith(`/${clusterFilePath}`),
    check: (document) => void check(document),
    onClose: ({ uri }) => collection.delete(uri),
  });
  // Schema files and seed files can appear or disappear while the text stays the same.
  const checkAll = () => watch.checkAll();
  return vscode.Disposable.from(
    watch,
    collection,
    vscode.workspace.onDidCreateFiles(checkAll),
    vscode.workspace.onDidDeleteFiles(checkAll),
    vscode.workspace.onDidRenameFiles(checkAll),
    vscode.window.onDidChangeActiveTextEditor(checkAll),
  );
}

async function findDiagnostics(document: vscode.TextDocument): Promise<readonly vscode.Diagnostic[]> {
  const file = { path: document.uri.fsPath, text: document.getText() };
  const { checkClusterFile, configChecks } = await import('../../services/threads/projectBundle.ts');
  const problems = await checkClusterFile(file, configChecks, vscode.l10n);
  return problems
    .filter(({ isSyntaxError }) => !isSyntaxError)
    .slice(0, maxDiagnostics)
    .map((problem) => {
      const range = spanToRange(document, problem);
      const diagnostic = new vscode.Diagnostic(range, problem.message, vscode.DiagnosticSeverity.Error);
      return Object.assign(diagnostic, { source: 'Eddy' });
    });
}
