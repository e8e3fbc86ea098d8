/** One entry of the completion list. Types only. */
import type { Span } from '../syntax.ts';
import type { LocalizableText } from './facts.ts';

export interface CompletionSuggestion {
  readonly label: string;
  readonly kind: 'keyword' | 'property' | 'value' | 'name' | 'file' | 'function' | 'variable' | 'field';
  /** What it replaces: in one line, around the cursor. */
  readonly span: Span;
  /** The label unless told. */
  readonly insertText?: string;
  /** What the typed text is matched with; the label unless told. */
  readonly filterText?: string;
  /** Beside the label: an example or a type. */
  readonly detail?: string | undefined;
  readonly documentation?: LocalizableText | undefined;
  /** A value follows, so the list opens again. */
  readonly retriggers?: boolean;
}
