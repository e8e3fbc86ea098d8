/**
 * What lenses and checks say of the files that `-- @messages:` names. A file is read again only when it has
 * changed.
 */

import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import * as vscode from 'vscode';
import { DisposableStore } from '../../base/disposable.ts';
import { readRowFile } from '../../run/rowFile.ts';
import { fileAccessOf } from '../schemas/encoders.ts';

type RowSummary =
  | { readonly count: number; readonly columns: readonly string[] }
  | { readonly failure: string };

export class RowFiles implements vscode.Disposable {
  readonly #known = new Map<string, { readonly stamp: string; readonly summary: Promise<RowSummary> }>();
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #disposables = new DisposableStore();

  /** Fires when a file that was asked about has changed. */
  readonly onDidChange = this.#changed.event;

  constructor() {
    const watcher = vscode.workspace.createFileSystemWatcher('**/*.{csv,tsv,jsonl,ndjson,json}');
    const changed = ({ fsPath }: vscode.Uri) => this.#known.has(fsPath) && this.#changed.fire();
    this.#disposables.addAll(
      watcher,
      ...[watcher.onDidChange, watcher.onDidCreate, watcher.onDidDelete].map((event) => event(changed)),
      vscode.workspace.onDidSaveTextDocument(({ uri }) => changed(uri)),
      this.#changed,
    );
  }

  /** @param path as the document has it */
  async summary(document: vscode.Uri, path: string): Promise<RowSummary> {
    const access = fileAccessOf(document);
    const whole = resolve(access.folder, path);
    const found = await stat(whole).catch(() => undefined);
    const stamp = [found?.mtimeMs, found?.size, access.root].join();
    const known = this.#known.get(whole);
    if (known?.stamp === stamp) return await known.summary;
    const summary = readRowFile(path, access).then((read) =>
      'failure' in read ? read : { count: read.rows.length, columns: read.columns },
    );
    this.#known.set(whole, { stamp, summary });
    return await summary;
  }

  dispose(): void {
    this.#disposables.dispose();
  }
}
