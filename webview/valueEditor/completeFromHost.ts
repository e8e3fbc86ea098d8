/** Converts the host's suggestions to the editor's completion list. */
import {
  type Completion,
  type CompletionContext,
  type CompletionResult,
  insertCompletionText,
  startCompletion,
} from '@codemirror/autocomplete';
import type { ValueEditorOptions } from '../publish/valueEditor.ts';

/** The list opens by itself only after a quote or in a template. Elsewhere, Enter must start a new line. */
const trigger = /(?:"|\{\{)[\p{L}\p{N}_$.-]*$/u;
const partialName = /^"?[\p{L}\p{N}_$.-]*$/u;

export async function completeFromHost(
  context: CompletionContext,
  complete: ValueEditorOptions['complete'],
): Promise<CompletionResult | null> {
  const { state, pos: offset, explicit } = context;
  if (state.readOnly) return null;
  if (!explicit && context.matchBefore(trigger) === null) return null;
  const suggestions = await complete(state.doc.toString(), offset);
  const [first] = suggestions;
  if (first === undefined) return null;
  const options = suggestions.map(
    ({ label, detail = '', insertText = label, span, retriggers }): Completion => ({
      label,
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
  const hasQuote = state.sliceDoc(first.span.start, offset).startsWith('"');
  const validFor = (text: string): boolean => partialName.test(text) && text.startsWith('"') === hasQuote;
  return { from: first.span.start, options, validFor };
}
