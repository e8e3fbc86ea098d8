/** One entry of the completion list. Types only. */
import type { Span } from '../syntax.ts';
import type { Sentence } from './facts.ts';

export interface Suggestion {
  readonly label: string;
  readonly kind: 'keyword' | 'property' | 'value' | 'name' | 'file' | 'function' | 'variable' | 'field';
  /** What it replaces: in one line, around the cursor. */
  readonly span: Span;
  /** The label unless told. */
  readonly insert?: string;
  /** What the typed text is matched with; the label unless told. */
  readonly filter?: string;
  /** Beside the label: an example or a type. */
  readonly detail?: string | undefined;
  readonly meaning?: Sentence | undefined;
  /** A value follows, so the list opens again. */
  readonly continues?: boolean;
}
