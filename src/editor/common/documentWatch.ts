/** Checks documents when they open, after a typing pause, and on request, and reports when they close. */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';

const debounceMs = 250;

interface DocumentWatcher {
  /** Returns whether the watcher handles this document. */
  appliesTo(document: vscode.TextDocument): boolean;
  check(document: vscode.TextDocument): void;
  onClose(document: vscode.TextDocument): void;
}

export class DocumentWatch implements vscode.Disposable {
  readonly #watcher: DocumentWatcher;
  readonly #timers = new Map<string, NodeJS.Timeout>();
  readonly #disposables = new DisposableStore();

  constructor(watcher: DocumentWatcher) {
    this.#watcher = watcher;
    this.#disposables.addAll(
      vscode.workspace.onDidOpenTextDocument((document) => this.#check(document)),
      vscode.workspace.onDidChangeTextDocument(({ document }) => this.#scheduleCheck(document)),
      vscode.workspace.onDidCloseTextDocument((document) => this.#handleClose(document)),
    );
    this.checkAll();
  }

  checkAll(): void {
    for (const document of vscode.workspace.textDocuments) {
      this.#check(document);
    }
  }

  dispose(): void {
    this.#disposables.dispose();
    for (const timer of this.#timers.values()) {
      clearTimeout(timer);
    }
  }

  #check(document: vscode.TextDocument): void {
    if (this.#watcher.appliesTo(document) && !isReadOnlyCopy(document)) {
      this.#watcher.check(document);
    }
  }

  #scheduleCheck(document: vscode.TextDocument): void {
    const uri = document.uri.toString();
    clearTimeout(this.#timers.get(uri));
    this.#timers.set(
      uri,
      setTimeout(() => {
        this.#timers.delete(uri);
        if (!document.isClosed) {
          this.#check(document);
        }
      }, debounceMs),
    );
  }

  #handleClose(document: vscode.TextDocument): void {
    const uri = document.uri.toString();
    clearTimeout(this.#timers.get(uri));
    this.#timers.delete(uri);
    if (this.#watcher.appliesTo(document)) {
      this.#watcher.onClose(document);
    }
  }
}

/** Detects a document such as the committed side of a Git diff. The user cannot fix its problems. */
function isReadOnlyCopy({ uri }: vscode.TextDocument): boolean {
  const isReadOnly = vscode.workspace.fs.isWritableFileSystem(uri.scheme) === false;
  return isReadOnly && vscode.workspace.getWorkspaceFolder(uri) === undefined;
}
