/** Keeps a CodeMirror view and the value of the Publish form equal. */
import { autocompletion, closeBrackets } from '@codemirror/autocomplete';
import { history, historyField, isolateHistory, undo, undoDepth } from '@codemirror/commands';
import { bracketMatching, foldGutter, indentOnInput } from '@codemirror/language';
import { linter } from '@codemirror/lint';
import { search } from '@codemirror/search';
import { Compartment, EditorState, type Extension, type Transaction } from '@codemirror/state';
import { EditorView, highlightSpecialChars, keymap, lineNumbers, placeholder } from '@codemirror/view';
import { applyPlaceEdits, listPlaceEdits, type PlaceChange } from '../../src/formats/messages/ids/places.ts';
import type { EditorPhrases } from '../publish/editorPhrases.ts';
import { isFormatKey } from '../publish/formatKey.ts';
import { listFormatEdits } from '../publish/listFormatEdits.ts';
import { quoteTemplate } from '../publish/templates.ts';
import type { ValueEditor, ValueEditorOptions } from '../publish/valueEditor.ts';
import { completeFromHost } from './completeFromHost.ts';
import { editorKeys, takeOverHostCommands } from './editorKeys.ts';
import { editorTheme } from './editorTheme.ts';
import { findDiagnostics } from './findDiagnostics.ts';
import { createExactState, findFirstDifference, readExactValue, replaceExactValue } from './lineEndings.ts';
import { mergeManyChanges } from './mergeManyChanges.ts';
import { underlineIds } from './underlineIds.ts';
import { valueLanguage } from './valueLanguage.ts';

const lintDebounceMs = 400;
/** CodeMirror renders only a part of a line of this length. */
const minLongLineLength = 20_000;
const settings = new Compartment();
const undoHistory = new Compartment();
const separateStep = { annotations: isolateHistory.of('full') };

export class CodeMirrorEditor implements ValueEditor {
  readonly element = document.createElement('div');
  readonly #view: EditorView;
  readonly #getPhrases: () => EditorPhrases;
  #phrases: EditorPhrases;
  /** The last options, with the editor's current text as `value`. */
  #options: ValueEditorOptions;

  constructor(getPhrases: () => EditorPhrases, options: ValueEditorOptions) {
    this.#getPhrases = getPhrases;
    this.#phrases = getPhrases();
    this.#options = options;
    this.element.focus = () => this.focus();
    // In a shadow root, CodeMirror uses a constructed style sheet. Elsewhere, it adds a <style> element,
    // which the content security policy blocks.
    const root = this.element.attachShadow({ mode: 'open' });
    this.#view = new EditorView({
      root,
      parent: root,
      state: this.#createState(),
      dispatchTransactions: (transactions) => this.#apply(transactions),
    });
    takeOverHostCommands(this.#view, () => this.undo());
  }

  update(options: ValueEditorOptions): void {
    const view = this.#view;
    const previous = this.#options;
    this.#options = options;
    const idChanges = findIdChanges(previous, options);
    if (idChanges.length > 0) this.#replaceIds(idChanges);
    const isReplaced = options.value !== previous.value && idChanges.length === 0;
    // Undo must not restore the preview of a large value, or a text that only preceded the suggestion.
    const canUndo = undoDepth(view.state) > 0 && !options.readOnly && !previous.readOnly;
    if (options.historyKey !== previous.historyKey || (isReplaced && !canUndo)) {
      const { selection, doc } = view.state;
      view.setState(this.#createState());
      // The suggestion after a send often differs only in its times.
      if (view.state.doc.length === doc.length) view.dispatch({ selection });
      return;
    }
    if (isReplaced) view.dispatch(replaceExactValue(view.state, options.value), separateStep);
    if (printSettings(options) !== printSettings(previous))
      view.dispatch({ effects: settings.reconfigure(this.#createSettings()) });
  }

  focus(): void {
    this.#view.focus();
  }

  undo(): boolean {
    if (this.#options.disabled) return false;
    this.focus();
    if (this.#options.readOnly) this.#options.onUndoPreview();
    else undo(this.#view);
    return true;
  }

  format(): boolean {
    const { state } = this.#view;
    if (state.readOnly) return true;
    this.#view.dispatch(
      { changes: listFormatEdits(state.doc.toString()), scrollIntoView: true },
      separateStep,
    );
    this.focus();
    return true;
  }

  insertTemplate(template: string): void {
    const { state } = this.#view;
    if (state.readOnly) return;
    const text = quoteTemplate(template, state.sliceDoc(0, state.selection.main.from));
    this.#view.dispatch(state.replaceSelection(text), { scrollIntoView: true, userEvent: 'input' });
    this.focus();
  }

  select(start: number, end: number): void {
    const { length } = this.#view.state.doc;
    const selection = { anchor: Math.min(start, length), head: Math.min(end, length) };
    this.#view.dispatch({ selection, scrollIntoView: true });
    this.focus();
  }

  /**
   * Also replaces the IDs in all Undo steps, so that Undo restores no ID that was sent. CodeMirror could map
   * its history instead, but undoing a paste would then leave the new ID behind as stray text.
   */
  #replaceIds(idChanges: readonly PlaceChange[]): void {
    const view = this.#view;
    const { historyKey, readUndoSteps, saveUndoSteps } = this.#options;
    saveUndoSteps(
      historyKey,
      readUndoSteps(historyKey).map((step) => applyPlaceEdits(step, listPlaceEdits(step, idChanges))),
    );
    const replayed = this.#createState().field(historyField);
    const edit = view.state.update({
      changes: listPlaceEdits(view.state.doc.toString(), idChanges),
      effects: undoHistory.reconfigure([]),
    });
    const effects = undoHistory.reconfigure([history(), historyField.init(() => replayed)]);
    view.update([edit, edit.state.update({ effects })]);
  }

  #apply(transactions: readonly Transaction[]): void {
    if (transactions.some(joinsManyLines)) this.#scrollToTop();
    this.#view.update(transactions);
    if (!transactions.some(({ docChanged }) => docChanged)) return;
    for (const transaction of transactions) this.#saveUndoStep(transaction);
    const value = readExactValue(this.#view.state);
    if (value === this.#options.value) return;
    this.#options = { ...this.#options, value };
    this.#options.onInput(value);
  }

  /**
   * If the scroll position is far below the end of a new long line, CodeMirror's layout does not converge.
   * It then renders most of that line repeatedly, which takes seconds.
   */
  #scrollToTop(): void {
    this.#view.scrollDOM.scrollTop = 0;
    this.#view.requestMeasure();
    // Reading the layout runs the measurement immediately.
    this.#view.lineBlockAtHeight(0);
  }

  /** CodeMirror can serialize its history, but that would lose the line endings. */
  #saveUndoStep(transaction: Transaction): void {
    const { startState, state } = transaction;
    if (undoDepth(state) === undoDepth(startState)) return;
    const { historyKey, readUndoSteps, saveUndoSteps } = this.#options;
    const steps = readUndoSteps(historyKey);
    if (transaction.isUserEvent('undo')) saveUndoSteps(historyKey, steps.slice(0, -1));
    else saveUndoSteps(historyKey, [...steps, readExactValue(startState)]);
  }

  /** Replays the saved steps to build the Undo history. */
  #createState(): EditorState {
    const { value, readOnly, historyKey, readUndoSteps, saveUndoSteps } = this.#options;
    const steps = readOnly ? [] : [...readUndoSteps(historyKey)];
    if (steps.at(-1) === value) steps.pop();
    if (!readOnly) saveUndoSteps(historyKey, steps);
    const [oldest = value, ...later] = [...steps, value];
    let state = createExactState(oldest, this.#createExtensions());
    for (const text of later) {
      // Undo returns the cursor to this position.
      state = state.update({ selection: { anchor: findFirstDifference(state, text) } }).state;
      state = state.update(replaceExactValue(state, text), { selection: { anchor: 0 } }, separateStep).state;
    }
    return state;
  }

  #createExtensions(): Extension {
    return [
      settings.of(this.#createSettings()),
      valueLanguage,
      editorTheme,
      EditorView.domEventHandlers({
        keydown: (event) => isFormatKey(event, navigator.userAgent) && this.format(),
      }),
      keymap.of([{ key: 'Mod-z', run: () => this.undo() }]),
      editorKeys,
      EditorView.lineWrapping,
      lineNumbers(),
      foldGutter(),
      highlightSpecialChars(),
      undoHistory.of(history()),
      mergeManyChanges,
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      search({ literal: true }),
      autocompletion({
        icons: false,
        interactionDelay: 0,
        override: [(context) => completeFromHost(context, this.#options.complete)],
      }),
      linter(({ state }) => findDiagnostics(state, this.#options.problems), {
        delay: lintDebounceMs,
        needsRefresh: ({ transactions }) => transactions.some(({ reconfigured }) => reconfigured),
      }),
    ];
  }

  #createSettings(): Extension {
    const { label, disabled, readOnly, invalid } = this.#options;
    const phrases = this.#getPhrases();
    // With another phrases object, CodeMirror rebuilds its DOM, which ends an open composition.
    if (JSON.stringify(phrases) !== JSON.stringify(this.#phrases)) this.#phrases = phrases;
    return [
      EditorState.phrases.of(this.#phrases),
      EditorState.readOnly.of(readOnly || disabled),
      EditorView.editable.of(!disabled),
      EditorView.contentAttributes.of({
        'aria-label': label,
        'aria-invalid': String(invalid),
        'aria-disabled': String(disabled),
        tabindex: disabled ? '-1' : '0',
      }),
      underlineIds(this.#options.underlinedIds),
      placeholder(this.#options.placeholder),
    ];
  }
}

/** Detects edits such as the Undo of Format, or a long line that is pasted over a formatted value. */
function joinsManyLines({ startState, newDoc }: Transaction): boolean {
  return newDoc.length >= minLongLineLength && newDoc.lines < startState.doc.lines / 2;
}

/** Returns an empty list unless the two values differ only in their IDs. */
function findIdChanges(previous: ValueEditorOptions, next: ValueEditorOptions): readonly PlaceChange[] {
  if (previous.value === next.value || previous.historyKey !== next.historyKey) return [];
  const changes = previous.ids.flatMap((placed) => {
    const nextId = next.ids.find(({ field, name }) => field === placed.field && name === placed.name)?.id;
    return nextId === undefined || nextId === placed.id ? [] : [{ ...placed, nextId }];
  });
  return applyPlaceEdits(previous.value, listPlaceEdits(previous.value, changes)) === next.value
    ? changes
    : [];
}

function printSettings({
  label,
  disabled,
  readOnly,
  invalid,
  problems,
  underlinedIds,
}: ValueEditorOptions): string {
  return JSON.stringify([label, disabled, readOnly, invalid, problems, underlinedIds]);
}
