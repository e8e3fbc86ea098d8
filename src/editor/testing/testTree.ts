/**
 * Maintains the items of the Test Explorer. Each `.kafka` file with expectations has an item, with one child
 * for each block that has expectations.
 */

import { posix } from 'node:path';
import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import { isInFolders, packageFolders, toFolderGlob } from '../../base/files/skippedFolders.ts';
import { decodeTextOrEmpty } from '../../base/text/decodeText.ts';
import { parseKafkaFile } from '../../formats/kafkaFile/parse.ts';
import type { KafkaFile } from '../../formats/kafkaFile/syntax.ts';
import { listActions } from '../../services/run/actions.ts';
import { isKafkaFile, parseDocument } from '../common/blocks.ts';
import { belongsToOtherCheckout } from '../common/findOwnFiles.ts';

const pattern = '**/*.kafka';
const debounceMs = 300;

export class TestTree implements vscode.Disposable {
  readonly #getController: () => vscode.TestController;
  /** Undefined until a file is listed. */
  #controller: vscode.TestController | undefined;
  readonly #disposables = new DisposableStore();
  readonly #editedUris = new Set<vscode.Uri>();
  #timer: NodeJS.Timeout | undefined;

  constructor(getController: () => vscode.TestController) {
    const { workspace } = vscode;
    this.#getController = getController;
    const watcher = workspace.createFileSystemWatcher(pattern);
    // Deleting or renaming a folder fires one event for the folder, and none for its files.
    const deletionWatcher = workspace.createFileSystemWatcher('**', true, true, false);
    this.#disposables.addAll(
      watcher,
      deletionWatcher,
      watcher.onDidCreate((uri) => this.#read(uri)),
      watcher.onDidChange((uri) => this.#read(uri)),
      deletionWatcher.onDidDelete((uri) => this.#removeItems(uri)),
      workspace.onDidOpenTextDocument((document) => this.#scheduleRead(document)),
      workspace.onDidCloseTextDocument((document) => this.#scheduleRead(document)),
      workspace.onDidChangeTextDocument(({ document }) => this.#scheduleRead(document)),
      workspace.onDidChangeWorkspaceFolders(() => this.discover()),
    );
    for (const document of workspace.textDocuments) this.#scheduleRead(document);
  }

  async discover(): Promise<void> {
    const files = await vscode.workspace.findFiles(pattern, toFolderGlob(packageFolders));
    const listedUris = [...(this.#controller?.items ?? [])].flatMap(([, { uri }]) => uri ?? []);
    for (const uri of [...listedUris, ...files]) await this.#read(uri);
  }

  /** Creates or updates the item of a file. The IDs of its children are the titles of their actions. */
  show(uri: vscode.Uri, file: KafkaFile): vscode.TestItem {
    this.#controller ??= this.#getController();
    const controller = this.#controller;
    const item =
      controller.items.get(uri.toString()) ??
      controller.createTestItem(uri.toString(), posix.basename(uri.path), uri);
    item.description = posix.dirname(vscode.workspace.asRelativePath(uri)).replace(/^\.$/, '');
    item.range = new vscode.Range(0, 0, 0, 0);
    item.children.replace(
      listActions(file)
        .filter(({ kind }) => kind === 'expectation')
        .map(({ title, line }) => {
          const child = item.children.get(title) ?? controller.createTestItem(title, title, uri);
          child.range = new vscode.Range(line, 0, line, 0);
          return child;
        }),
    );
    controller.items.add(item);
    return item;
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#disposables.dispose();
  }

  #scheduleRead(document: vscode.TextDocument): void {
    // Skip virtual documents, such as the original side of a diff.
    if (!isKafkaFile(document) || !['file', 'untitled'].includes(document.uri.scheme)) return;
    this.#editedUris.add(document.uri);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      for (const uri of this.#editedUris) void this.#read(uri);
      this.#editedUris.clear();
    }, debounceMs);
  }

  async #read(uri: vscode.Uri): Promise<void> {
    const openDocument = vscode.workspace.textDocuments.find(
      (document) => document.uri.toString() === uri.toString(),
    );
    const text = openDocument?.getText() ?? (await readSavedText(uri));
    // Also matches a misplaced `@expect`, so that the file is listed and running it reports the problem.
    if (!/^--\s*@expect/m.test(text) || belongsToOtherCheckout(uri)) {
      this.#removeItems(uri);
      return;
    }
    this.show(uri, openDocument === undefined ? parseKafkaFile(text) : parseDocument(openDocument));
  }

  #removeItems(uri: vscode.Uri): void {
    for (const [id] of [...(this.#controller?.items ?? [])]) {
      if (`${id}/`.startsWith(`${uri.toString()}/`)) this.#controller?.items.delete(id);
    }
  }
}

/** Returns an empty string for a file that was deleted or is outside the workspace. */
async function readSavedText(uri: vscode.Uri): Promise<string> {
  if (vscode.workspace.getWorkspaceFolder(uri) === undefined || isInFolders(uri.path, packageFolders))
    return '';
  return await vscode.workspace.fs.readFile(uri).then(decodeTextOrEmpty, () => '');
}
