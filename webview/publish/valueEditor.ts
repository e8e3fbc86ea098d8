/** Loads the value editor on first use, and places it in the form. Its code is in `webview/valueEditor`. */

import * as l10n from '@vscode/l10n';
import { html, render, type TemplateResult } from 'lit-html';
import { ref } from 'lit-html/directives/ref.js';
import type { SchemaStatus } from '../../src/views/dashboard/dashboardProtocol.ts';
import { loadScript } from '../page/bundleFiles.ts';
import { pageLifetime } from '../page/lifetime.ts';
import { type EditorPhrases, getEditorPhrases } from './editorPhrases.ts';
import type { SuggestedIds } from './suggestedIds.ts';
import type { ValueCompletions } from './valueCompletions.ts';

/** Offsets count each line ending as one character. */
export interface ValueEditorOptions {
  /** The Undo history is cleared when this key changes. */
  readonly historyKey: string;
  readonly label: string;
  readonly value: string;
  /** A change of only these IDs retains the cursor and an open composition, and is not an Undo step. */
  readonly ids: SuggestedIds;
  readonly underlinedIds: SuggestedIds;
  readonly placeholder: string;
  readonly disabled: boolean;
  readonly readOnly: boolean;
  readonly invalid: boolean;
  readonly problems: SchemaStatus['problems'];
  readonly onInput: (value: string) => void;
  /** Called for Undo while the editor shows the read-only preview of a large value. */
  readonly onUndoPreview: () => void;
  readonly readUndoSteps: (historyKey: string) => readonly string[];
  readonly saveUndoSteps: (historyKey: string, values: readonly string[]) => void;
  readonly complete: (text: string, offset: number) => Promise<ValueCompletions>;
}

export interface ValueEditor {
  readonly element: HTMLElement;
  update(options: ValueEditorOptions): void;
  focus(): void;
  undo(): void;
  /** Indents JSON as one Undo step. */
  format(): void;
  /** Replaces the selection, and adds quotes where JSON requires them. */
  insertTemplate(template: string): void;
  /** Selects a range and scrolls to it. */
  select(start: number, end: number): void;
}

declare global {
  interface Window {
    /** Set by `valueEditor.js`. */
    createValueEditor?: (getPhrases: () => EditorPhrases, options: ValueEditorOptions) => ValueEditor;
  }
}

/** The page has one editor, so that its selection and history survive a visit to another tab. */
const editor = pageLifetime.variable<ValueEditor | undefined>(undefined);
const loading = pageLifetime.variable<Promise<void> | undefined>(undefined);
const rendered = pageLifetime.variable<
  { readonly container: Element; readonly options: ValueEditorOptions } | undefined
>(undefined);

export function renderValueEditor(options: ValueEditorOptions): TemplateResult {
  const attach = (container: Element | undefined): void => {
    if (container === undefined) return;
    const isNew = container !== rendered.value?.container;
    rendered.value = { container, options };
    if (editor.value !== undefined) showEditor();
    else if (isNew) loading.value ??= loadEditor();
  };
  return html`<div class="editor ${options.invalid ? 'invalid' : ''}" ${ref(attach)}></div>`;
}

/** Runs an action when the editor has loaded, unless the user has moved the focus by then. */
export function withValueEditor(action: (editor: ValueEditor) => void): void {
  if (editor.value !== undefined) {
    action(editor.value);
    return;
  }
  const focused = document.activeElement;
  void loading.value?.then(() => {
    if (editor.value !== undefined && document.activeElement === focused) action(editor.value);
  });
}

async function loadEditor(): Promise<void> {
  const isLoaded = await loadScript('valueEditor.js');
  loading.value = undefined;
  if (rendered.value === undefined) return;
  if (isLoaded && window.createValueEditor !== undefined) {
    editor.value = window.createValueEditor(getEditorPhrases, rendered.value.options);
    editor.value.element.id = 'value';
    showEditor();
  } else {
    rendered.value.container.replaceChildren(createFailureNotice());
  }
}

function showEditor(): void {
  if (editor.value === undefined || rendered.value === undefined) return;
  const { container, options } = rendered.value;
  if (editor.value.element.parentNode !== container) container.replaceChildren(editor.value.element);
  editor.value.update(options);
}

function createFailureNotice(): HTMLElement {
  const notice = document.createElement('div');
  const retry = (): void => {
    loading.value ??= loadEditor();
  };
  render(
    html`<p role="alert">${l10n.t('The editor could not be loaded. Check that Eddy is still running.')}</p>
      <button type="button" class="link" @click=${retry}>${l10n.t('Try again')}</button>`,
    notice,
  );
  return notice;
}
