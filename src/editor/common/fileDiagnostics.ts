/**
 * A diagnostic collection that skips updates without a change. VS Code cancels a pending Quick Fix whenever
 * a file's diagnostics are set, and requests the code actions of every extension again.
 */
import * as vscode from 'vscode';

export class FileDiagnostics implements vscode.Disposable {
  readonly #collection: vscode.DiagnosticCollection;
  /** The serialized diagnostics of each file that has some, by URI. */
  readonly #shown = new Map<string, string>();

  constructor(name: string) {
    this.#collection = vscode.languages.createDiagnosticCollection(name);
  }

  has(uri: vscode.Uri): boolean {
    return this.#shown.has(uri.toString());
  }

  set(uri: vscode.Uri, diagnostics: readonly vscode.Diagnostic[] = []): void {
    if (diagnostics.length === 0) {
      this.delete(uri);
      return;
    }
    const key = uri.toString();
    // An edit moves the markers in the editor, so equal diagnostics must then be set again.
    const version = vscode.workspace.textDocuments.find((open) => open.uri.toString() === key)?.version;
    // The JSON form of a diagnostic omits its related information.
    const related = diagnostics.map(({ relatedInformation }) => relatedInformation);
    const serialized = JSON.stringify([version, diagnostics, related]);
    if (this.#shown.get(key) === serialized) return;
    this.#shown.set(key, serialized);
    this.#collection.set(uri, diagnostics);
  }

  delete(uri: vscode.Uri): void {
    if (this.#shown.delete(uri.toString())) this.#collection.delete(uri);
  }

  dispose(): void {
    this.#collection.dispose();
  }
}
