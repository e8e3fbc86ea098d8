/** An item of the completion list. */
import type { Span } from '../syntax.ts';
import type { LocalizableText } from './serviceData.ts';

export interface CompletionSuggestion {
  readonly label: string;
  readonly kind: 'keyword' | 'property' | 'value' | 'name' | 'file' | 'function' | 'variable' | 'field';
  /** The range to replace. It is on one line and contains the cursor. */
  readonly span: Span;
  /** Defaults to the label. */
  readonly insertText?: string;
  /** The text to match against the user's input. Defaults to the label. */
  readonly filterText?: string;
  /** An example or a type, shown next to the label. */
  readonly detail?: string | undefined;
  readonly documentation?: LocalizableText | undefined;
  /** True if a value follows, so the completion list should open again. */
  readonly retriggers?: boolean;
}
