/** Messages with numbered placeholders. They are in English here, and the user interface translates them. */
import { fillPlaceholders } from '../../base/localizer.ts';

/** A template with `{0}` placeholders, and the values for them. */
export interface Sentence {
  readonly template: string;
  readonly values: readonly string[];
}

export function sentence(template: string, ...values: readonly string[]): Sentence {
  return { template, values };
}

/** Formats a sentence in English. */
export function toEnglish({ template, values }: Sentence): string {
  return fillPlaceholders(template, ...values);
}
