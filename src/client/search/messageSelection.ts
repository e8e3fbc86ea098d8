/**
 * Applies the time range, the filters and `--max` to the messages of `read`. It counts the messages that a
 * filter could not evaluate, and collects the warnings about `--where`.
 */

import { englishLocalizer } from '../../base/localizer.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import { compileConditions, type ExpressionCondition } from '../../formats/messages/filter/conditions.ts';
import {
  describeEvaluationFailure,
  describeFilterWarning,
} from '../../formats/messages/filter/describeFilterWarning.ts';
import type { EvaluationFailure, FilterWarning } from '../../formats/messages/filter/evaluationFailure.ts';
import type { MessageFilter, RecordTest } from '../../formats/messages/filter/filter.ts';
import { FilterWarningCollector } from '../../formats/messages/filter/filterWarnings.ts';
import { findUnsearchedPart } from '../../formats/messages/filter/findUnsearchedPart.ts';
import { convertEnvelope, hasKey } from '../../formats/messages/filter/searchedForms.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import { appendRemedies, type OptionTable, type Remedy } from '../../formats/messages/remedy.ts';
import type { ReadScope } from '../consume/readPlan.ts';
import { createPrefilter, type DecoderLookup } from './createPrefilter.ts';
import type { ScanRequest } from './scanRequest.ts';

export interface SelectionQuery extends Pick<ReadScope, 'from' | 'to'> {
  /** True if several topics or a pattern were requested, even if the pattern matches only one topic. */
  readonly isMultiTopic: boolean;
  /** A message must pass all of these filters. */
  readonly tests: readonly RecordTest[];
  /** The exact key after decoding. The `tests` apply only to the messages with this key. */
  readonly key?: string | undefined;
  /** The expression of `--where`, which is also one of the `tests`. */
  readonly where: string | undefined;
  /** The text of the first `--search`, which follows the expression in the `tests`. */
  readonly search?: string | undefined;
  readonly max: number;
}

/** The maximum number of distinct error reasons. Further reasons are counted together. */
const maxReasons = 5;
const encodedFieldsWarning = 'The decimals and dates of Kafka Connect were not decoded.';
const decodeFields: Remedy = { option: 'value-format', value: 'connect-json', goal: 'To compare them, {0}.' };
const opaqueValuesWarning = 'Some values are binary, so only their bytes were searched.';
const decodeValues: readonly Remedy[] = [
  { option: 'value-format', goal: 'To decode them, {0}.' },
  { option: 'value-schema', goal: 'To decode them, {0}.' },
];

export class MessageSelection {
  readonly #query: SelectionQuery;
  readonly #filterErrorCounts = new Map<string, { count: number; remedies: readonly Remedy[] }>();
  readonly #warningCollector: FilterWarningCollector;
  readonly #reportedParts = new Set<string>();
  #remaining: number;
  #hasSelected = false;
  #hasEncodedFields = false;
  #hasOpaqueValues = false;
  #hasRegistryFailure = false;
  #conditions: readonly ExpressionCondition[] | undefined;
  #isPastEnd = false;
  #isFollowing = false;

  constructor(query: SelectionQuery) {
    this.#query = query;
    this.#remaining = query.max;
    this.#warningCollector = new FilterWarningCollector(query.where?.trim() ? [query.where] : []);
  }

  /** True if the query has a filter or a key, and no message has been selected. */
  get hasNoMatch(): boolean {
    return !this.#hasSelected && (this.#query.tests.length > 0 || this.#query.key !== undefined);
  }

  /** True if a message that may match was skipped, because a request to the schema registry failed. */
  get hasRegistryFailure(): boolean {
    return this.#hasRegistryFailure;
  }

  /** True if no more messages will be selected. */
  get isFull(): boolean {
    return this.#remaining === 0 || this.#isPastEnd;
  }

  /**
   * Turns off the start time filter for `--follow`. Messages that arrive from now on are new, even if their
   * timestamps are before the start time.
   */
  follow(): void {
    this.#isFollowing = true;
  }

  /**
   * Derives a prefilter from the first of key, expression and text. A later one could hide messages that the
   * expression cannot evaluate.
   */
  createPrefilter(getDecoder: DecoderLookup): ScanRequest['prefilter'] {
    const { key, where, search = '', to } = this.#query;
    const filter: MessageFilter = {
      text: where || search,
      mode: where ? 'expression' : 'text',
      matchCase: false,
    };
    const prefilter = createPrefilter({ key, filters: key === undefined ? [filter] : [] }, getDecoder);
    if (prefilter === undefined) return undefined;
    return (topic, batch) => {
      if (key !== undefined) return prefilter(topic);
      // The first message after the end time ends such a read, even if it does not match.
      if (to.kind === 'time' && batch.timestampType === 'LogAppendTime') return undefined;
      if (!where) return prefilter(topic);
      // After one failure, more are likely, and only evaluating every message counts them all.
      const maySkip = this.#warningCollector.isSettled && this.#filterErrorCounts.size === 0;
      return maySkip ? prefilter(topic) : undefined;
    };
  }

  select(records: readonly StoredRecord[]): readonly StoredRecord[] {
    const { from, to, tests, key } = this.#query;
    const selectsAll = from.kind !== 'time' && to.kind !== 'time' && tests.length === 0 && key === undefined;
    const matching = selectsAll ? records : records.filter((record) => this.#matches(record));
    const selected = matching.length > this.#remaining ? matching.slice(0, this.#remaining) : matching;
    this.#remaining -= selected.length;
    this.#hasSelected ||= selected.length > 0;
    return selected;
  }

  /** Returns the warnings about missing fields, types and binary data that no earlier call has returned. */
  takeFieldWarnings(options: OptionTable): readonly string[] {
    const warnings = this.#warningCollector.warnings.filter(({ part }) => !this.#reportedParts.has(part));
    for (const { part } of warnings) this.#reportedParts.add(part);
    return warnings.map((warning) => escapeUnprintable(describeWarning(warning, options)));
  }

  /** Returns one warning per error reason, and one if a missing format can explain an empty result. */
  filterWarnings(options: OptionTable): readonly string[] {
    const warnings = [...this.#filterErrorCounts].map(([reason, { count, remedies }]) =>
      addRemedies(
        `${count} ${count === 1 ? 'message' : 'messages'} could not be evaluated: ${escapeUnprintable(reason)}`,
        remedies,
        options,
      ),
    );
    if (this.#hasEncodedFields && this.hasNoMatch)
      warnings.push(addRemedies(`${options.where?.name}: ${encodedFieldsWarning}`, [decodeFields], options));
    if (this.#hasOpaqueValues && this.hasNoMatch)
      warnings.push(addRemedies(opaqueValuesWarning, decodeValues, options));
    return warnings;
  }

  /**
   * Applies the time range and the filters. The timestamp of every message is checked, because producer
   * clocks differ and the offset range can therefore contain messages outside the time range.
   */
  #matches(record: StoredRecord): boolean {
    const { from, to, tests, key, isMultiTopic } = this.#query;
    if (from.kind === 'time' && !this.#isFollowing && record.timestamp < from.time) return false;
    if (to.kind === 'time' && record.timestamp >= to.time) {
      // With LogAppendTime, timestamps never decrease, so all following messages are past the end too.
      // Another topic can use CreateTime, and a search for a key reads other partitions afterwards.
      this.#isPastEnd ||=
        record.batch.timestampType === 'LogAppendTime' && !isMultiTopic && key === undefined;
      return false;
    }
    if (key !== undefined && !hasKey(record, key)) {
      const failure = findUnsearchedPart(record, ['key']);
      if (failure !== undefined) this.#countFailure(record, failure);
      return false;
    }
    this.#warningCollector.add(record);
    if (this.#query.where?.includes('payload'))
      this.#hasEncodedFields ||= convertEnvelope(record, 'value') !== undefined;
    for (const test of tests) {
      const result = test(record);
      if (result === false) return false;
      if (result !== true) {
        this.#countFailure(record, result);
        return false;
      }
    }
    return true;
  }

  /** Returns true if a condition that needs no undecoded data rejects the message. */
  #isExcluded(record: StoredRecord): boolean {
    if (this.#conditions === undefined) {
      const compiled = compileConditions(this.#query.where?.trim() || 'true');
      this.#conditions = 'conditions' in compiled ? compiled.conditions : [];
    }
    return this.#conditions.some(({ test }) => test(record) === false);
  }

  #countFailure(record: StoredRecord, failure: EvaluationFailure): void {
    if (failure.isRegistryFailure) this.#hasRegistryFailure ||= !this.#isExcluded(record);
    // A count would be too low, because the prefilter can skip such values.
    if (failure.undecoded !== undefined && failure.undecoded.compression === undefined) {
      this.#hasOpaqueValues = true;
      return;
    }
    const counts = this.#filterErrorCounts;
    const text = describeFailure(failure);
    const hasOwnCount = counts.has(text) || counts.size < maxReasons;
    const reason = hasOwnCount ? text : 'for other reasons';
    const { undecoded } = failure;
    const remedies: Remedy[] = [];
    if (hasOwnCount && undecoded?.compression === 'gzip')
      remedies.push({ option: `${undecoded.side}-format`, value: 'gzip' });
    counts.set(reason, { count: (counts.get(reason)?.count ?? 0) + 1, remedies });
  }
}

function describeFailure(failure: EvaluationFailure): string {
  const { reason, suggestion, undecoded } = failure;
  if (undecoded?.compression === 'gzip') return `${reason}.`;
  return suggestion ? describeEvaluationFailure(failure, englishLocalizer) : reason;
}

function describeWarning(warning: FilterWarning, options: OptionTable): string {
  const problem = `${options.where?.name}: ${describeFilterWarning(warning, englishLocalizer)}`;
  if (warning.kind !== 'binary') return problem;
  const { side, format = 'auto' } = warning;
  const value = side === undefined ? 'auto' : format;
  return addRemedies(problem, [{ option: `${side ?? 'header'}-format`, value }], options);
}

function addRemedies(text: string, remedies: readonly Remedy[], options: OptionTable): string {
  return appendRemedies(text, remedies, options, englishLocalizer);
}
