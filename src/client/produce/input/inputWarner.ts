/**
 * Warns about the parts of an input that are changed or lost. Each kind of warning appears once. A field is
 * dropped only if the user has chosen the format, or if it belongs to another tool's export.
 */
import { truncateText } from '../../../formats/kafkaFile/syntax.ts';
import type { InputFormat } from '../../../formats/messages/input/inputFormat.ts';
import { RawJson } from '../../../formats/messages/json/rawJson.ts';
import {
  isAmbiguousField,
  isDroppedField,
  isUncommitted,
} from '../../../formats/messages/jsonLines/jsonLine.ts';
import type { ParsedMessage } from '../../../formats/messages/jsonLines/readJsonLine.ts';
import { describeMessageUtcDate } from '../../../formats/messages/jsonLines/utcDateNote.ts';
import { LineError } from '../../../formats/messages/lineError.ts';
import type { MessageToSend } from '../../../formats/messages/message.ts';
import type { LayoutOptions } from './chooseLayout.ts';

/** Limits the warnings for a file that has new field names in every line. */
const maxIgnoredFields = 20;
const maxListedFields = 5;

type WarningKind =
  'json' | 'edited' | 'rounded' | 'unchecked' | 'uncommitted' | 'utcDate' | `tool: ${string}`;

export class InputWarner {
  readonly #options: LayoutOptions;
  readonly #hasOverrides: boolean;
  readonly #warnings = new Set<WarningKind>();
  readonly #ignoredFields = new Set<string>();
  #isFirst = true;
  /** True for another tool's export, whose other fields only describe the message. */
  isToolExport = false;

  constructor(options: LayoutOptions, hasOverrides: boolean) {
    this.#options = options;
    this.#hasOverrides = hasOverrides;
  }

  hasWarned(kind: WarningKind): boolean {
    return this.#warnings.has(kind);
  }

  /** @throws {LineError} if the message would lose a field */
  checkMessage(parsed: ParsedMessage, encoded: MessageToSend, line: number): void {
    const { l10n, zone } = this.#options;
    const { message, editedSides, isUnchecked } = parsed;
    this.#checkFields(parsed, line);
    const dateNote = this.#warnings.has('utcDate') ? undefined : describeMessageUtcDate(parsed, l10n, zone);
    if (dateNote !== undefined) this.warn('utcDate', l10n.t('Line {0}: {1}', line, dateNote));
    if (isUncommitted(parsed.members) && !this.#warnings.has('uncommitted'))
      this.warn(
        'uncommitted',
        l10n.t(
          'Messages of aborted or open transactions become ordinary messages, first in line {0}. To omit them, export only committed messages.',
          line,
        ),
      );
    if (parsed.isRestored && !this.#warnings.has('rounded'))
      this.warn(
        'rounded',
        l10n.t('Rounded integers are restored from "exactKey" or "exactValue", first in line {0}.', line),
      );
    if (editedSides.length > 0 && !this.#warnings.has('edited'))
      this.warn('edited', l10n.t('Edited keys and values are encoded again, first in line {0}.', line));
    const keepsBytes = encoded.value === message.value && (encoded.key === message.key || this.#hasOverrides);
    if (isUnchecked && keepsBytes && !parsed.encodedSides && !this.#warnings.has('unchecked')) {
      const text = l10n.t(
        'Line {0} has no checksum. Its "exactKey" or "exactValue" is sent, even if "key" or "value" was edited.',
        line,
      );
      this.warn('unchecked', text);
    }
  }

  #checkFields({ unknownFields, members }: ParsedMessage, line: number): void {
    if (
      this.#isFirst &&
      this.#options.format === undefined &&
      !this.isToolExport &&
      members instanceof RawJson
    ) {
      const ambiguous = listAmbiguousFields(members.entries.map(({ name }) => name));
      if (ambiguous.length > 0) throw new AmbiguousFieldsError(line, ambiguous, 'json');
    }
    this.#isFirst = false;
    let names = unknownFields;
    if (members instanceof RawJson)
      for (const { name } of members.entries)
        if (isDroppedField(name, members) && !names.includes(name)) names = [...names, name];
    if (names.length > 0 && isUncommitted(members)) names = names.filter((name) => name !== 'transaction');
    if (names.length === 0) return;
    if (this.#options.format === undefined && !this.isToolExport) {
      const lost = names.filter((name) => unknownFields.includes(name) || isAmbiguousField(name, members));
      if (lost.length > 0) throw new AmbiguousFieldsError(line, lost, 'json');
    }
    if (this.#ignoredFields.size >= maxIgnoredFields) return;
    const newNames = names.filter((name) => !this.#ignoredFields.has(name));
    if (newNames.length === 0) return;
    for (const name of newNames) this.#ignoredFields.add(name);
    const { l10n, onWarning } = this.#options;
    onWarning(l10n.t('These fields are ignored, first in line {0}: {1}.', line, formatFields(newNames)));
  }

  warn(kind: WarningKind, text: string): void {
    if (this.#warnings.has(kind)) return;
    this.#warnings.add(kind);
    this.#options.onWarning(text);
  }
}

/** An item or a table can be a message as well as a row of data. */
export class AmbiguousFieldsError extends LineError {
  /** @param format the format that reads the input as messages */
  constructor(line: number, names: readonly string[], format: InputFormat) {
    super(
      line,
      'This can be a message or a row of data, because it has these fields: {0}.',
      formatFields(names),
    );
    this.withRemedies(
      'ambiguousInput',
      { option: 'format', value: 'values', goal: 'To send it whole, {0}.' },
      { option: 'format', value: format, goal: 'To send only "value" as the value, {0}.' },
    );
  }
}

export function listAmbiguousFields(names: readonly string[]): readonly string[] {
  const fields = new Set(names);
  return names.filter((name) => isAmbiguousField(name, fields));
}

export function formatFields(names: readonly string[]): string {
  const listed = names
    .slice(0, maxListedFields)
    .map((name) => truncateText(name))
    .join(', ');
  return names.length > maxListedFields ? `${listed}, …` : listed;
}
