/** Shows a warning at each listener that has no handler for a type that is published to its topic. */
import * as vscode from 'vscode';
import type { CodeLocation } from '../../analysis/workspace/control.ts';
import type { IndexedFolder, WorkspaceIndex } from '../../analysis/workspace/workspaceIndex.ts';
import { manualLink } from '../common/manual.ts';
import { toFileUri } from './workspaceFiles.ts';

/** VS Code shortens a range to the end of its line. */
const maxColumn = 1_000;

export function reportUnhandledTypes(index: WorkspaceIndex): vscode.Disposable {
  const collection = vscode.languages.createDiagnosticCollection('eddy.unhandledTypes');
  let shown = '[]';
  const subscription = index.onDidChange(() => {
    const folders = index.folders.filter(({ lastScan }) => lastScan?.unhandled?.types.length);
    // The index also changes during typing, when the editor moves the existing markers with the text.
    const current = JSON.stringify(folders.map(({ root, lastScan }) => [root, lastScan?.unhandled]));
    if (current === shown) return;
    shown = current;
    collection.clear();
    collection.set(folders.flatMap(toEntries));
  });
  return vscode.Disposable.from(collection, subscription);
}

function toEntries({ root, lastScan }: IndexedFolder): [vscode.Uri, vscode.Diagnostic[]][] {
  const locate = ({ path, line }: CodeLocation): vscode.Location =>
    new vscode.Location(toFileUri({ root, path }), new vscode.Range(line, 0, line, maxColumn));
  return (lastScan?.unhandled?.types ?? []).map(({ topic, typeName, listener, publisher }) => {
    const { uri, range } = locate(listener);
    const message = vscode.l10n.t(
      'This listener fails on {0}, which is published to {1}. Add a @KafkaHandler for it.',
      typeName,
      topic,
    );
    const diagnostic = new vscode.Diagnostic(range, message, vscode.DiagnosticSeverity.Warning);
    diagnostic.source = 'Eddy';
    diagnostic.code = { value: 'unhandled-type', target: manualLink('lint.md#output') };
    diagnostic.relatedInformation = [{ location: locate(publisher), message: typeName }];
    return [uri, [diagnostic]];
  });
}
