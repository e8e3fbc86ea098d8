/** Counts the messages that match an expectation, and explains a failure. It retains only a few messages. */

import type { Localizer } from '../../../base/localizer.ts';
import type { Zone } from '../../../base/time/timeZone.ts';
import type { Expectation } from '../../../formats/kafkaFile/expectation.ts';
import { type ExpressionCondition, formatFieldValue } from '../../../formats/messages/filter/conditions.ts';
import { describeFilterWarning } from '../../../formats/messages/filter/describeFilterWarning.ts';
import type { FilterWarning } from '../../../formats/messages/filter/evaluationFailure.ts';
import { FilterWarningCollector } from '../../../formats/messages/filter/filterWarnings.ts';
import { ignoreTypes, type LazyWarnings } from '../../../formats/messages/filter/mismatch/ignoreTypes.ts';
import { maxJsonBytes } from '../../../formats/messages/filter/recordFields.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import { appendRemedies, type OptionTable } from '../../../formats/messages/remedy.ts';
import { listBlockOptions } from '../listBlockOptions.ts';
import { maxReportedMessages, recordLines } from '../outcome.ts';
import {
  findBinarySide,
  listCompressedSides,
  testsGzipSignature,
  testsSize,
  type UnpackedRecord,
} from './compressedSides.ts';
import { findMisspeltField, hasBinaryValue } from './findBlindSpots.ts';

interface ExpectedCount extends Pick<Expectation, 'count' | 'withinMs'> {
  /** True if the block states `value-format: string`, so that the conditions are meant for the raw text. */
  readonly readsValuesAsText?: boolean;
}

interface FailureDescription {
  readonly sentence: string;
  readonly title: string;
  readonly record: StoredRecord | undefined;
}

const maxTypeWarnings = 10;

export class MatchCounter {
  readonly #conditions: readonly ExpressionCondition[];
  readonly #expected: ExpectedCount;
  readonly #warningCollector: FilterWarningCollector;
  readonly #matches: StoredRecord[] = [];
  #readCount = 0;
  #matchCount = 0;
  #undeterminedCount = 0;
  /**
   * The number of messages that only an undecoded binary value keeps from matching. If matches are expected,
   * they only cause a warning: the matches show that the conditions are meant for the topic's other messages.
   */
  #opaqueCount = 0;
  #firstOpaque: StoredRecord | undefined;
  /**
   * The number of compressed messages that may or may not match. They only cause a warning, if the count is
   * positive: its matches show that the conditions are meant for the topic's other messages.
   */
  #compressedCount = 0;
  /** The number of compressed messages whose stored bytes match, although their content does not. */
  #packedMatchCount = 0;
  #lastMatch: StoredRecord | undefined;
  #closestMismatch: { readonly record: StoredRecord; readonly score: number } | undefined;
  /**
   * The first message that may or may not match: one condition could not be evaluated, and no other condition
   * was false.
   */
  #firstUndetermined: StoredRecord | undefined;
  /** If no message is expected, these conditions ignore types, so that a wrong type cannot pass the test. */
  readonly #firstPassConditions: readonly ExpressionCondition[];
  /** The comparisons in which the first pass ignored a type of the current message. */
  readonly #ignoredTypes: LazyWarnings[] = [];
  /** The first message that matches only if types are ignored. */
  #typeMismatch: { readonly record: StoredRecord; readonly warnings: readonly FilterWarning[] } | undefined;

  constructor(conditions: readonly ExpressionCondition[], expected: ExpectedCount, zone: Zone = 'process') {
    this.#conditions = conditions;
    this.#expected = expected;
    this.#firstPassConditions =
      expected.count === 0
        ? conditions.map((condition) =>
            ignoreTypes(condition, zone, (warnings) => this.#ignoredTypes.push(warnings)),
          )
        : conditions;
    this.#warningCollector = new FilterWarningCollector(
      conditions.map(({ text }) => text),
      zone,
    );
  }

  add(record: UnpackedRecord): void {
    this.#readCount += 1;
    this.#warningCollector.add(record);
    const results = this.#evaluate(record);
    if (isMatch(results)) {
      this.#matchCount += 1;
      this.#lastMatch = record;
      if (this.#matches.length < maxReportedMessages) this.#matches.push(record);
      return;
    }
    if (this.#mayMeanStoredBytes(record, results)) this.#packedMatchCount += 1;
    if (!results.includes(false)) {
      this.#addUndetermined(record, results);
    } else if (this.#mayMatchAfterDecoding(record, results)) {
      this.#opaqueCount += 1;
      this.#firstOpaque ??= record;
    }
    // The first condition breaks ties, because it usually identifies the intended message.
    const score = results.filter((result) => result === true).length + (results[0] === true ? 0.5 : 0);
    if (score >= (this.#closestMismatch?.score ?? 0)) this.#closestMismatch = { record, score };
  }

  /** True if no further message can change the result. */
  get isDecided(): boolean {
    return this.#matchCount > (this.#expected.count ?? 0) || this.#typeMismatch !== undefined;
  }

  /** The number of messages that may or may not match. */
  get undeterminedCount(): number {
    return this.#undeterminedCount;
  }

  get isMet(): boolean {
    if (this.#typeMismatch !== undefined) return false;
    const { count } = this.#expected;
    return count === undefined
      ? this.#matchCount > 0
      : this.#matchCount === count && this.#firstUndetermined === undefined && !this.#isBlind;
  }

  /**
   * The first matching messages. If the expectation failed without a match, this is the message that came
   * closest to matching.
   */
  get messages(): readonly StoredRecord[] {
    if (this.#typeMismatch !== undefined) return [this.#typeMismatch.record];
    return this.#matchCount > 0 || this.isMet || this.#closestMismatch === undefined
      ? this.#matches
      : [this.#closestMismatch.record];
  }

  /** Returns a summary, followed by the message that explains a failure. */
  report(topic: string, l10n: Localizer): string {
    const counts = l10n.t(
      'Messages read from {0}: {1}, matching: {2}.',
      topic,
      this.#readCount,
      this.#matchCount,
    );
    if (this.isMet) return counts;
    const { sentence, title, record } = this.#describeFailure(l10n);
    if (record === undefined) return `${sentence}\n${counts}`;
    const reasons = this.explainMismatches(record, l10n);
    return [
      sentence,
      counts,
      title,
      ...[...reasons, ...recordLines(record, l10n)].map((line) => `  ${line}`),
    ].join('\n');
  }

  /** Returns one line for each condition that the message does not meet. */
  explainMismatches(record: StoredRecord, l10n: Localizer): readonly string[] {
    return this.#conditions.flatMap((condition) => explainMismatch(condition, record, l10n) ?? []);
  }

  describeWarnings(l10n: Localizer, options: OptionTable = listBlockOptions(l10n)): readonly string[] {
    const warnings = [...this.#warningCollector.warnings];
    for (const warning of this.#typeMismatch?.warnings ?? []) {
      if (!warnings.some(({ part }) => part === warning.part)) warnings.push(warning);
    }
    const texts = warnings.map((warning) => {
      const problem = describeFilterWarning(warning, l10n);
      if (warning.kind !== 'binary' || warning.side === undefined) return problem;
      return appendRemedies(
        problem,
        [{ option: `${warning.side}-format`, value: warning.format }],
        options,
        l10n,
      );
    });
    const notes = [...this.#describeUncounted(warnings, l10n, options)];
    const hasTooFewMatches = this.#matchCount < (this.#expected.count ?? 1);
    const mayMissMatches = this.#expected.count === 0 && this.isMet;
    if ((hasTooFewMatches || mayMissMatches) && this.#packedMatchCount > 0) {
      notes.push(
        l10n.t(
          'Compressed messages that match only before unpacking: {0}. To test their stored bytes, use the format string(hex).',
          this.#packedMatchCount,
        ),
      );
    }
    return [...texts, ...notes];
  }

  /** True if no match is expected, but the conditions could not have found one. */
  get #isBlind(): boolean {
    return this.#expected.count === 0 && (this.#firstOpaque ?? this.#findUnreadablePart()) !== undefined;
  }

  /** Returns a misspelt field, or a binary key or header that a condition reads as a number or as JSON. */
  #findUnreadablePart(): { readonly part: string; readonly isMisspelt: boolean } | undefined {
    const { warnings } = this.#warningCollector;
    const field = findMisspeltField(this.#conditions, warnings);
    if (field !== undefined) return { part: field, isMisspelt: true };
    const binary = warnings.find((warning) => warning.kind === 'binary' && warning.side !== 'value');
    return binary && { part: binary.part, isMisspelt: false };
  }

  #mayMatchAfterDecoding(record: StoredRecord, results: readonly (boolean | string)[]): boolean {
    if (this.#expected.readsValuesAsText) return false;
    const isExcluded = this.#conditions.some(
      ({ sides }, index) => results[index] === false && !sides.includes('value'),
    );
    return !isExcluded && hasBinaryValue(record);
  }

  #describeBlindSpot(l10n: Localizer): FailureDescription {
    const unreadable = this.#findUnreadablePart();
    const title = l10n.t('Nearest message:');
    const record = this.#firstOpaque ?? this.#closestMismatch?.record;
    if (unreadable?.isMisspelt) {
      const sentence = l10n.t(
        'The condition cannot match, because {0} looks misspelt. Correct it, or test it with has() if it is optional.',
        unreadable.part,
      );
      return { sentence, title, record };
    }
    const sentence = l10n.t(
      'The count is unknown because {0} is binary data. Select its format or schema.',
      unreadable?.part ?? 'value',
    );
    return { sentence, title, record };
  }

  #describeUncounted(
    warnings: readonly FilterWarning[],
    l10n: Localizer,
    options: OptionTable,
  ): readonly string[] {
    if (this.isDecided) return [];
    const notes: string[] = [];
    const hasBinaryWarning = warnings.some(({ kind, part }) => kind === 'binary' && part === 'value');
    if (this.#opaqueCount > 0 && !hasBinaryWarning) {
      const problem = l10n.t('Binary values that may match after decoding: {0}.', this.#opaqueCount);
      notes.push(appendRemedies(problem, [{ option: 'value-format' }], options, l10n));
    }
    if (this.#compressedCount > 0) {
      notes.push(
        l10n.t(
          'Compressed messages that could not be evaluated, and were not counted: {0}.',
          this.#compressedCount,
        ),
      );
    }
    return notes;
  }

  /** Returns true if the stored bytes meet the conditions, and the user may have meant these bytes. */
  #mayMeanStoredBytes({ packed }: UnpackedRecord, results: readonly (boolean | string)[]): boolean {
    if (!packed || !this.#conditions.every(({ test }) => test(packed) === true)) return false;
    if (this.#expected.count !== 0) return true;
    // Only a size is ambiguous. Stored bytes would also match every guard such as `!has(value.id)`.
    return this.#conditions.every((condition, index) => results[index] === true || testsSize(condition));
  }

  #addUndetermined(record: UnpackedRecord, results: readonly (boolean | string)[]): void {
    this.#undeterminedCount += 1;
    const { count = 0 } = this.#expected;
    const dependsOnCompressedData = this.#conditions.every(
      (condition, index) => results[index] === true || listCompressedSides(record, [condition]).length > 0,
    );
    if (count > 0 && dependsOnCompressedData) this.#compressedCount += 1;
    else this.#firstUndetermined ??= record;
  }

  /** Returns the exact result of each condition. A second pass is needed only if a type was ignored. */
  #evaluate(record: StoredRecord): readonly (boolean | string)[] {
    const firstResults = this.#firstPassConditions.map((condition) => evaluate(condition, record));
    if (this.#ignoredTypes.length === 0) return firstResults;
    const ignoredTypes = this.#ignoredTypes.splice(0).slice(0, maxTypeWarnings);
    const results = this.#conditions.map((condition) => evaluate(condition, record));
    if (isMatch(firstResults) && !isMatch(results))
      this.#typeMismatch ??= { record, warnings: ignoredTypes.flatMap((createWarnings) => createWarnings()) };
    return results;
  }

  #describeFailure(l10n: Localizer): FailureDescription {
    const { count, withinMs } = this.#expected;
    const closestMismatch = { title: l10n.t('Nearest message:'), record: this.#closestMismatch?.record };
    if (count === undefined)
      return {
        ...closestMismatch,
        sentence: l10n.t('No message matched within {0}s.', withinMs / 1_000),
      };
    if (this.#matchCount < count) {
      return {
        ...closestMismatch,
        sentence: l10n.t(
          '{0} of {1} expected messages arrived within {2}s.',
          this.#matchCount,
          count,
          withinMs / 1_000,
        ),
      };
    }
    const title = l10n.t('Unexpected message:');
    if (this.#typeMismatch !== undefined) {
      return {
        title,
        record: this.#typeMismatch.record,
        sentence: l10n.t(
          'No message was expected, but one arrived that differs from the condition only in a type.',
        ),
      };
    }
    if (this.#matchCount === count) {
      if (this.#firstUndetermined === undefined) return this.#describeBlindSpot(l10n);
      return {
        title,
        record: this.#firstUndetermined,
        sentence: l10n.t('The count is unknown because a message could not be evaluated.'),
      };
    }
    const sentence =
      count === 0
        ? l10n.t('A message arrived, but none was expected.')
        : l10n.t('More messages arrived than the expected {0}.', count);
    return { title, record: this.#lastMatch, sentence };
  }
}

function isMatch(results: readonly (boolean | string)[]): boolean {
  return results.every((result) => result === true);
}

/**
 * Returns true, false, or the reason why the condition cannot be evaluated. A key or value that could not be
 * decoded counts as not evaluable. Otherwise `!has(value.error)` would be true for it, only because raw bytes
 * have no fields.
 */
function evaluate(condition: ExpressionCondition, record: UnpackedRecord): boolean | string {
  if (record.packed && testsGzipSignature(condition)) return evaluate(condition, record.packed);
  const { test, fields } = condition;
  for (const side of ['key', 'value'] as const) {
    const reason = record.decoded?.[side]?.reason;
    if (reason !== undefined && fields.some((field) => field.startsWith(side))) return reason;
  }
  const readsValueField = fields.some((field) => field.startsWith('value.'));
  const isUnparsed = record.decoded?.value === undefined && (record.value?.length ?? 0) > maxJsonBytes;
  if (isUnparsed && readsValueField) return `value > ${maxJsonBytes / 1024 / 1024} MiB`;
  const result = test(record);
  if (result === true) return true;
  if (result === false) {
    const side = findBinarySide(record, fields);
    return side === undefined ? false : `the unpacked ${side} is binary, and has no format or schema`;
  }
  return result.reason;
}

function explainMismatch(
  condition: ExpressionCondition,
  record: StoredRecord,
  l10n: Localizer,
): string | undefined {
  const result = evaluate(condition, record);
  if (result === true) return undefined;
  if (result !== false) return l10n.t('cannot be evaluated: {0} ({1})', condition.text, result);
  const actualValues = condition.fields.flatMap((field) => {
    const text = formatFieldValue(field, record);
    return text === undefined ? [] : [l10n.t('{0} is {1}', field, text)];
  });
  return l10n.t(
    'false: {0}',
    actualValues.length === 0 ? condition.text : `${condition.text} (${actualValues.join(', ')})`,
  );
}
