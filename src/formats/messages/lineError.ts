/** The error for an invalid line in a message file or a data file. */
import { fillPlaceholders, type Localizer } from '../../base/localizer.ts';

/** `message` is the reason in English. */
export class LineError extends Error {
  /** The line number, starting at 1. */
  readonly line: number;
  readonly #template: string;
  readonly #values: readonly (string | number)[];

  /** @param template an English string for localization, with placeholders such as `{0}` */
  constructor(line: number, template: string, ...values: readonly (string | number)[]) {
    super(fillPlaceholders(template, ...values));
    this.line = line;
    this.#template = template;
    this.#values = values;
  }

  localize(l10n: Localizer): string {
    return l10n.t(this.#template, ...this.#values);
  }
}

/** The input is not valid JSON, CSV or text. The user may have meant to publish it as plain lines. */
export class FileSyntaxError extends LineError {}
