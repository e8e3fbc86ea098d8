/** Converts the host's suggestions to the editor's completion list. */
import {
  type Completion,
  type CompletionContext,
  type CompletionResult,
  insertCompletionText,
  startCompletion,
} from '@codemirror/autocomplete';
import type { ValueCompletions } from '../publish/valueCompletions.ts';
import type { ValueEditorOptions } from '../publish/valueEditor.ts';

/** The list opens by itself only for these two patterns. Elsewhere, Enter must start a new line. */
const afterQuoteOrBraces = /(?:"|\{\{)[\p{L}\p{N}_$.-]*$/u;
const unquotedWord = /(?<=(?:^|[{[,:])\s*)[\p{L}_$][\p{L}\p{N}_$.-]*$/u;
const jsonKeywords = ['true', 'false', 'null'];
const partialName = /^"?[\p{L}\p{N}_$.-]*$/u;

export async function completeFromHost(
  context: CompletionContext,
  complete: ValueEditorOptions['complete'],
): Promise<CompletionResult | null> {
  const { state, pos: offset, explicit } = context;
  if (state.readOnly) return null;
  const needsWord = !explicit && context.matchBefore(afterQuoteOrBraces) === null;
  const word = needsWord ? context.matchBefore(unquotedWord) : null;
  if (needsWord && word === null) return null;
  const suggestions = await complete(state.doc.toString(), offset);
  const [first] = suggestions;
  if (first === undefined) return null;
  if (word !== null && !canReplaceWord(first, word)) return null;
  const hasQuote = state.sliceDoc(first.span.start, offset).startsWith('"');
  const options = suggestions.map(
    ({ label, detail = '', insertText = label, span, retriggers }): Completion => ({
      ...createLabels(label, hasQuote),
      detail,
      apply(view, _completion, from, to): void {
        // The text after the cursor, such as a closing quote, is replaced but does not filter the list.
        const end = Math.min(to + span.end - offset, view.state.doc.length);
        view.dispatch(insertCompletionText(view.state, insertText, from, end));
        if (retriggers) startCompletion(view);
      },
    }),
  );
  // A quote that is typed later gets a closing quote, which these suggestions would not replace.
  const validFor = (text: string): boolean => partialName.test(text) && text.startsWith('"') === hasQuote;
  return { from: first.span.start, options, validFor };
}

/** Returns false for a word inside a string, and for a value that can become a JSON keyword. */
function canReplaceWord(
  { kind, span }: ValueCompletions[number],
  word: { readonly from: number; readonly text: string },
): boolean {
  if (span.start !== word.from) return false;
  return kind === 'field' || !jsonKeywords.some((keyword) => keyword.startsWith(word.text));
}

/** CodeMirror matches a single letter only at the start of `label`. */
function createLabels(label: string, hasQuote: boolean): Pick<Completion, 'label' | 'displayLabel'> {
  if (hasQuote || !label.startsWith('"')) return { label };
  return { label: label.slice(1, -1), displayLabel: label };
}
