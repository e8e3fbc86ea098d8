/**
 * Shows each consumer's messages in a read-only document next to the `.kafka` file. `RecordHistory` provides
 * the text.
 */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import type { ReceivedRecord } from '../../formats/messages/message.ts';
import type { RecordFormats } from '../../services/run/formatRecord.ts';
import { RecordHistory } from '../../services/run/recordHistory.ts';
import { showTextDocument } from '../common/openEditor.ts';

const scheme = 'eddy-consumer';
/**
 * The minimum time between refreshes. Each refresh sends the whole text to the editor, and users could not
 * read faster updates.
 */
const refreshIntervalMs = 200;

export class ConsumerOutput {
  readonly #uri: vscode.Uri;
  readonly #history: RecordHistory;
  readonly #refresh: (uri: vscode.Uri) => void;
  #receivedCount = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(uri: vscode.Uri, formats: RecordFormats, refresh: (uri: vscode.Uri) => void) {
    this.#uri = uri;
    this.#history = new RecordHistory(formats, vscode.l10n);
    this.#refresh = refresh;
  }

  /** The number of records received since the last `startRun`. */
  get receivedCount(): number {
    return this.#receivedCount;
  }

  async text(): Promise<string> {
    return await this.#history.text();
  }

  /** Starts a new run in the same document. */
  startRun(formats: RecordFormats, header: string): void {
    this.#history.formats = formats;
    this.#receivedCount = 0;
    this.appendLine(header);
  }

  appendRecord(record: ReceivedRecord): void {
    this.#receivedCount += 1;
    this.#history.add(record);
    this.#scheduleRefresh();
  }

  /** Appends a status line after the records received so far. */
  appendLine(text: string): void {
    this.#history.addNote(text);
    this.#scheduleRefresh();
  }

  /**
   * Opens the document next to the `.kafka` file and scrolls to the end. The `.kafka` file keeps the focus.
   */
  async show(): Promise<void> {
    const isVisible = vscode.window.visibleTextEditors.some(({ document }) =>
      isSameUri(document.uri, this.#uri),
    );
    if (!isVisible) {
      const document = await vscode.workspace.openTextDocument(this.#uri);
      await showTextDocument(document, {
        viewColumn: vscode.ViewColumn.Beside,
        preserveFocus: true,
        preview: false,
        selection: document.lineAt(document.lineCount - 1).range,
      });
    }
  }

  dispose(): void {
    clearTimeout(this.#timer);
  }

  #scheduleRefresh(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      this.#refresh(this.#uri);
    }, refreshIntervalMs);
  }
}

/** The documents of all consumers of this session, and the list of published messages. */
export class ConsumerOutputs implements vscode.TextDocumentContentProvider, vscode.Disposable {
  readonly #outputs = new Map<string, ConsumerOutput>();
  readonly #changed = new vscode.EventEmitter<vscode.Uri>();
  readonly #disposables = new DisposableStore();

  readonly onDidChange = this.#changed.event;

  constructor() {
    this.#disposables.addAll(
      vscode.workspace.registerTextDocumentContentProvider(scheme, this),
      vscode.workspace.onDidChangeTextDocument((event) => autoScroll(event)),
      this.#changed,
    );
  }

  async provideTextDocumentContent(uri: vscode.Uri): Promise<string> {
    return (
      (await this.#outputs.get(uri.path)?.text()) ??
      `— ${vscode.l10n.t('This consumer has not run in this session.')}\n`
    );
  }

  /** Returns the output with this name, and creates it on first use. */
  getOrCreate(name: string, formats: RecordFormats): ConsumerOutput {
    const uri = vscode.Uri.from({ scheme, path: `/${name.replaceAll('/', '∕')}.log` });
    const existing = this.#outputs.get(uri.path);
    if (existing !== undefined) {
      return existing;
    }
    const output = new ConsumerOutput(uri, formats, (changed) => this.#changed.fire(changed));
    this.#outputs.set(uri.path, output);
    return output;
  }

  dispose(): void {
    this.#disposables.dispose();
    for (const output of this.#outputs.values()) {
      output.dispose();
    }
  }
}

/** Scrolls to the new end of the document, unless the user has scrolled up. */
function autoScroll({ document, contentChanges }: vscode.TextDocumentChangeEvent): void {
  if (document.uri.scheme !== scheme || contentChanges.length === 0) {
    return;
  }
  const firstChangedLine = Math.min(...contentChanges.map(({ range }) => range.start.line));
  for (const editor of vscode.window.visibleTextEditors) {
    const lastVisibleLine = editor.visibleRanges.at(-1)?.end.line ?? 0;
    if (isSameUri(editor.document.uri, document.uri) && lastVisibleLine >= firstChangedLine - 1) {
      const end = document.lineAt(document.lineCount - 1).range;
      editor.revealRange(end);
    }
  }
}

function isSameUri(a: vscode.Uri, b: vscode.Uri): boolean {
  return a.toString() === b.toString();
}
