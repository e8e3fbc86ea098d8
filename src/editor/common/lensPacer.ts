/**
 * Registers all code lens providers, and paces their change events. An event makes every extension compute
 * its lenses again, so it is fired only if a visible lens is outdated, and only when `LensTimer` allows it.
 */
import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import { LensCommands } from './lensCommands.ts';
import { LensTimer } from './lensTimer.ts';

export interface LensSource {
  /** Fires when the lenses may have changed, at any rate. */
  readonly onDidChange: vscode.Event<unknown>;
  provideCodeLenses(document: vscode.TextDocument): vscode.CodeLens[] | Promise<vscode.CodeLens[]>;
}

interface Registration {
  readonly selector: vscode.DocumentSelector;
  readonly source: LensSource;
  readonly changed: vscode.EventEmitter<void>;
  /** The lenses of the last response, unless an editor has opened the document since. */
  readonly responses: WeakMap<vscode.TextDocument, readonly vscode.CodeLens[]>;
  /** Counts the source's events, to detect a change while it computes a response. */
  version: number;
}

/** The providers that VS Code has called in one request, with their lenses once they have responded. */
type LensRequest = Map<Registration, readonly vscode.CodeLens[] | undefined>;

interface DocumentState {
  readonly timer: LensTimer;
  /** A repeated call of a provider starts the next request. */
  lastRequest: LensRequest;
  /**
   * An earlier request whose lens was resolved after the last request. VS Code can then keep the earlier
   * commands for the whole line (`updateCommands` in `codelensWidget.ts`).
   */
  lateRequest?: LensRequest | undefined;
}

const checkIntervalMs = 100;
/** The minimum time from the last event or key press to an event for a changed number. */
const numberIntervalMs = 2_000;

export class LensPacer implements vscode.Disposable {
  readonly #registrations = new Set<Registration>();
  /** The providers whose visible lenses may be outdated. True means that only numbers have changed. */
  readonly #pending = new Map<Registration, boolean>();
  readonly #documents = new WeakMap<vscode.TextDocument, DocumentState>();
  readonly #resolvers = new WeakMap<vscode.CodeLens, () => vscode.CodeLens>();
  readonly #disposables = new DisposableStore();
  readonly #commands = new LensCommands();
  #visibleEditors = vscode.window.visibleTextEditors;
  #numbersDueAt = 0;
  #timeout: NodeJS.Timeout | undefined;

  constructor() {
    this.#disposables.addAll(
      this.#commands,
      vscode.window.onDidChangeVisibleTextEditors((editors) => this.#updateEditors(editors)),
      vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
        // A log or an output changes without becoming dirty.
        if (contentChanges.length === 0 || !document.isDirty) return;
        if (document !== vscode.window.activeTextEditor?.document) return;
        this.#documents.get(document)?.timer.recordEdit(performance.now());
        this.#numbersDueAt = performance.now() + numberIntervalMs;
        this.#schedule(...this.#registrations);
      }),
    );
  }

  /** The provider stays registered until the pacer is disposed. */
  add(selector: vscode.DocumentSelector, source: LensSource): void {
    const changed = new vscode.EventEmitter<void>();
    const registration: Registration = { selector, source, changed, responses: new WeakMap(), version: 0 };
    this.#registrations.add(registration);
    this.#disposables.addAll(
      changed,
      source.onDidChange(() => {
        registration.version++;
        this.#schedule(registration);
      }),
      vscode.languages.registerCodeLensProvider(selector, {
        onDidChangeCodeLenses: changed.event,
        provideCodeLenses: (document, token) => this.#provide(registration, document, token),
        resolveCodeLens: (lens) => this.#resolvers.get(lens)?.(),
      }),
    );
    this.#schedule(registration);
  }

  dispose(): void {
    this.#registrations.clear();
    clearTimeout(this.#timeout);
    this.#disposables.dispose();
  }

  /**
   * A new editor shows the earlier lenses as plain text (`codeLensCache.ts`). If it loses the focus before it
   * requests their commands, only an event starts that request.
   */
  #updateEditors(editors: readonly vscode.TextEditor[]): void {
    for (const { document } of editors.filter((editor) => !this.#visibleEditors.includes(editor))) {
      this.#documents.get(document)?.timer.recordNewEditor(performance.now());
      for (const { responses } of this.#registrations) responses.delete(document);
    }
    this.#visibleEditors = editors;
    this.#schedule(...this.#registrations);
  }

  async #provide(
    registration: Registration,
    document: vscode.TextDocument,
    token: vscode.CancellationToken,
  ): Promise<vscode.CodeLens[]> {
    const request = this.#recordCall(registration, document);
    const { version } = registration;
    const response = await registration.source.provideCodeLenses(document);
    if (token.isCancellationRequested) return [];
    registration.responses.set(document, response);
    request.set(registration, response);
    if (registration.version !== version) this.#schedule(registration);
    const lenses = response.map((lens) => this.#commands.bind(lens));
    // A lens appears later if it must be resolved. At the end of its line, it then moves no other lens.
    const lastByLine = new Map(lenses.map((lens) => [lens.range.start.line, lens]));
    const deferred = new Set(lenses.filter(hasNumber).map(({ range }) => lastByLine.get(range.start.line)));
    return lenses.map((lens) => (deferred.has(lens) ? this.#defer(lens, document, request) : lens));
  }

  #recordCall(registration: Registration, document: vscode.TextDocument): LensRequest {
    // Output channels have editors too. They change constantly, and must not delay the events.
    if (document.uri.scheme !== 'file' && !this.#documents.has(document)) return new Map();
    const state = this.#getState(document);
    if (state.lastRequest.size === 0 || state.lastRequest.has(registration)) {
      state.lastRequest = new Map();
      state.lateRequest = undefined;
      state.timer.recordRequest(performance.now());
    }
    return state.lastRequest.set(registration, undefined);
  }

  /** Returns the lens without its command. The request for that command shows that the lens is displayed. */
  #defer(lens: vscode.CodeLens, document: vscode.TextDocument, request: LensRequest): vscode.CodeLens {
    const state = this.#getState(document);
    if (isInViewport(lens, document)) state.timer.expectDisplay(performance.now());
    const unresolved = new vscode.CodeLens(lens.range);
    this.#resolvers.set(unresolved, () => {
      state.timer.recordDisplay(performance.now());
      if (request !== state.lastRequest) {
        state.lateRequest = request;
        this.#schedule(...request.keys());
      }
      return lens;
    });
    return unresolved;
  }

  #schedule(...registrations: readonly Registration[]): void {
    for (const registration of registrations) this.#pending.set(registration, false);
    this.#startTimeout();
  }

  #checkAgain(registration: Registration, canWait: boolean): void {
    if (!this.#pending.has(registration)) this.#pending.set(registration, canWait);
    this.#startTimeout();
  }

  #startTimeout(): void {
    if (this.#registrations.size === 0) return;
    this.#timeout ??= setTimeout(() => {
      this.#timeout = undefined;
      const pending = [...this.#pending];
      this.#pending.clear();
      // VS Code logs a source's error when it requests the lenses itself.
      for (const [registration, canWait] of pending)
        this.#refresh(registration, canWait).catch(() => undefined);
    }, checkIntervalMs);
  }

  /** Repeats itself until VS Code has requested the current lenses, because an event can be lost. */
  async #refresh(registration: Registration, canWait: boolean): Promise<void> {
    const documents = listVisibleDocuments(registration.selector);
    if (!this.#isReady(documents, canWait)) return this.#checkAgain(registration, canWait);
    const change = await this.#findChange(registration, documents);
    if (change === undefined) return;
    this.#checkAgain(registration, change === 'numbers');
    if (!this.#isReady(documents, change === 'numbers')) return;
    const now = performance.now();
    for (const document of documents) this.#documents.get(document)?.timer.recordEvent(now);
    this.#numbersDueAt = now + numberIntervalMs;
    registration.changed.fire();
  }

  #isReady(documents: readonly vscode.TextDocument[], canWait: boolean): boolean {
    const now = performance.now();
    if (canWait && now < this.#numbersDueAt) return false;
    return documents.every((document) => this.#documents.get(document)?.timer.isReady(now, canWait) ?? true);
  }

  async #findChange(
    registration: Registration,
    documents: readonly vscode.TextDocument[],
  ): Promise<'numbers' | 'text' | undefined> {
    let change: 'numbers' | 'text' | undefined;
    for (const document of documents) {
      const current = await registration.source.provideCodeLenses(document);
      const last = registration.responses.get(document) ?? [];
      const late = this.#documents.get(document)?.lateRequest?.get(registration) ?? last;
      for (const displayed of new Set([last, late])) {
        if (JSON.stringify(current) === JSON.stringify(displayed)) continue;
        if (this.#getState(document).timer.isIgnored) continue;
        if (maskNumbers(current) === maskNumbers(displayed)) change ??= 'numbers';
        else change = 'text';
      }
    }
    return change;
  }

  #getState(document: vscode.TextDocument): DocumentState {
    const state = this.#documents.get(document) ?? { timer: new LensTimer(), lastRequest: new Map() };
    this.#documents.set(document, state);
    return state;
  }
}

function listVisibleDocuments(selector: vscode.DocumentSelector): vscode.TextDocument[] {
  const documents = new Set(vscode.window.visibleTextEditors.map(({ document }) => document));
  return [...documents].filter((document) => vscode.languages.match(selector, document) > 0);
}

/** The lens of the first visible line is above the viewport, except at the top of the file. */
function isInViewport({ range }: vscode.CodeLens, document: vscode.TextDocument): boolean {
  const { line } = range.start;
  return vscode.window.visibleTextEditors
    .filter((editor) => editor.document === document)
    .flatMap(({ visibleRanges }) => visibleRanges)
    .some(({ start, end }) => (line > start.line || start.line === 0) && line <= end.line);
}

function hasNumber({ command }: vscode.CodeLens): boolean {
  return /\d/.test(command?.title ?? '');
}

function maskNumbers(lenses: readonly vscode.CodeLens[]): string {
  return lenses
    .map(({ range, command }) => `${range.start.line} ${command?.title.replace(/\d[\d.,]*/g, '0')}`)
    .join('\n');
}
