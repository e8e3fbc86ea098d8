/**
 * Caches the row count and columns of the files that `-- @messages:` refers to, for lenses and diagnostics. A
 * file is read again only if it has changed.
 */

import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import { readRowFile } from '../../services/run/rowFile.ts';
import { getFileAccess } from '../schemas/encoders.ts';

type RowSummary =
  { readonly count: number; readonly columns: readonly string[] } | { readonly failure: string };

export class RowFileCache implements vscode.Disposable {
  readonly #cache = new Map<string, { readonly stamp: string; readonly summary: Promise<RowSummary> }>();
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #disposables = new DisposableStore();

  /** Fires when a cached file changes. */
  readonly onDidChange = this.#changed.event;

  constructor() {
    const watcher = vscode.workspace.createFileSystemWatcher('**/*.{csv,tsv,jsonl,ndjson,json}');
    const onFileChange = ({ fsPath }: vscode.Uri) => this.#cache.has(fsPath) && this.#changed.fire();
    this.#disposables.addAll(
      watcher,
      ...[watcher.onDidChange, watcher.onDidCreate, watcher.onDidDelete].map((event) => event(onFileChange)),
      vscode.workspace.onDidSaveTextDocument(({ uri }) => onFileChange(uri)),
      this.#changed,
    );
  }

  /** @param path The path as written in the document. */
  async getSummary(document: vscode.Uri, path: string): Promise<RowSummary> {
    const access = getFileAccess(document);
    const absolutePath = resolve(access.folder, path);
    const stats = await stat(absolutePath).catch(() => undefined);
    const stamp = [stats?.mtimeMs, stats?.size, access.root].join();
    const cached = this.#cache.get(absolutePath);
    if (cached?.stamp === stamp) return await cached.summary;
    const summary = readRowFile(path, access).then((rowFile) =>
      'failure' in rowFile ? rowFile : { count: rowFile.rows.length, columns: rowFile.columns },
    );
    this.#cache.set(absolutePath, { stamp, summary });
    return await summary;
  }

  dispose(): void {
    this.#disposables.dispose();
  }
}
