/** The error for an invalid line in a message file or a data file. */
import { fillPlaceholders, type Localizer } from '../../base/localizer.ts';
import type { Remedy } from './remedy.ts';

/** The kinds of errors. Code compares these, and never the text of an error. */
export type LineErrorCode =
  | 'invalidMessage'
  | 'invalidSyntax'
  | 'invalidEncoding'
  | 'ambiguousInput'
  | 'notEncodable'
  | 'notApplied'
  | 'notCompared'
  | 'invalidClusterFile'
  | 'missingEncoder'
  | 'foreignSchemaId'
  | 'foreignFrame'
  | 'noRegistry'
  | 'registryFailure'
  | 'schemaRule'
  | 'severalTypes'
  | 'unknownSchemaId'
  | 'unreadTopic'
  | 'unusableSchema'
  | 'unusedSubject'
  | 'unknownPartition'
  | 'unknownPartitioner'
  | 'tooLarge';

/** `message` is the reason in English. It names no option, because `remedies` has them. */
export class LineError extends Error {
  /** The line number, starting at 1. */
  readonly line: number;
  code: LineErrorCode = 'invalidMessage';
  remedies: readonly Remedy[] = [];
  readonly #template: string;
  readonly #values: readonly (string | number)[];

  /** @param template an English string for localization, with placeholders such as `{0}` */
  constructor(line: number, template: string, ...values: readonly (string | number)[]) {
    super(fillPlaceholders(template, ...values));
    this.line = line;
    this.#template = template;
    this.#values = values;
  }

  withRemedies(code: LineErrorCode, ...remedies: readonly Remedy[]): this {
    this.code = code;
    this.remedies = remedies;
    return this;
  }

  /** Returns a copy whose only remedy is a localized sentence. */
  withAdvice(advice: string, l10n: Localizer): LineError {
    return new LineError(this.line, '{0} {1}', this.localize(l10n), advice).withRemedies('notApplied');
  }

  localize(l10n: Localizer): string {
    return l10n.t(this.#template, ...this.#values);
  }
}

/** The input is not valid JSON, CSV or text. The user may have meant to publish it as plain lines. */
export class FileSyntaxError extends LineError {
  override code: LineErrorCode = 'invalidSyntax';
}
