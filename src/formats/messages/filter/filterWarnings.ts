/**
 * Detects expressions that evaluate without an error but cannot work as intended: they name a field that no
 * message has, compare different types, read from binary data, or order times as text.
 *
 * A check ends at the first message that disproves its warning, so a correct filter usually costs nothing.
 */

import { isObject } from '../../../base/json/isObject.ts';
import { findSimilarName } from '../../../base/text/findSimilarName.ts';
import type { Zone } from '../../../base/time/timeZone.ts';
import { decodeUtf8, isReadableText } from '../bytes.ts';
import type { StoredRecord } from '../message.ts';
import type { FilterWarning } from './evaluationFailure.ts';
import { collectFieldPaths, formatFieldPath } from './fieldPath.ts';
import { type FieldReference, findFieldReferences } from './fieldReferences.ts';
import { findMixedTypeFields } from './mismatch/findMixedTypeFields.ts';
import { TimeOrderCheck } from './mismatch/timeOrderCheck.ts';
import { TypeCheck } from './mismatch/typeCheck.ts';
import { keyAsJson, maxJsonBytes, RecordFields } from './recordFields.ts';

/** The number of messages that are examined in full. Later ones are only searched for a counterexample. */
const sampleSize = 1000;
/** The number of messages that are searched for the same field name under another parent. */
const pathSampleSize = 20;
/** An expression is evaluated for this many messages before a prefilter may skip any. */
const minEvaluatedCount = 10_000;
const maxCandidates = 1000;
const integerFormats: Readonly<Record<number, string>> = { 2: 'short', 4: 'integer', 8: 'long' };

interface Check {
  /** Returns true if the record disproves the warning. */
  add(record: StoredRecord): boolean;
  readonly warning: FilterWarning | undefined;
}

export class FilterWarningCollector {
  readonly #checks: Set<Check>;
  readonly #typeChecks: readonly TypeCheck[];
  readonly #timeOrderChecks: readonly TimeOrderCheck[];
  #missingCount: number;

  /** @param expressions valid filter expressions */
  constructor(expressions: readonly string[], zone: Zone = 'process') {
    const references = expressions.map(findFieldReferences);
    const fields = distinct(references.flatMap(({ named }) => named));
    const payloads = distinct(references.flatMap(({ numeric }) => numeric)).filter(
      ({ root, steps }) => root !== 'schema' && steps.length === (root === 'headers' ? 1 : 0),
    );
    this.#missingCount = expressions.length === 0 ? 0 : minEvaluatedCount;
    const mixedTypeFields = findMixedTypeFields(expressions);
    this.#typeChecks = expressions.map((expression) => new TypeCheck(expression, mixedTypeFields, zone));
    this.#timeOrderChecks = expressions.map((expression) => new TimeOrderCheck(expression, zone));
    this.#checks = new Set([
      ...payloads.map((reference) => new NumberCheck(reference)),
      ...fields.map((reference) => new FieldCheck(reference)),
    ]);
  }

  /** True if enough messages were added and no warning is possible, so that messages can be skipped. */
  get isSettled(): boolean {
    if (this.#typeChecks.some((check) => check.hasMismatch)) return false;
    return this.#missingCount <= 0 && this.#checks.size === 0;
  }

  add(record: StoredRecord): void {
    this.#missingCount--;
    for (const check of this.#typeChecks) check.add(record);
    for (const check of this.#timeOrderChecks) check.add(record);
    for (const check of this.#checks) {
      if (check.add(record)) this.#checks.delete(check);
    }
  }

  /** The warnings about the messages that were added so far, at most one for each part of a message. */
  get warnings(): readonly FilterWarning[] {
    const warnings = [...this.#checks].flatMap(({ warning }) => warning ?? []);
    warnings.push(...this.#typeChecks.flatMap((check) => check.warnings));
    warnings.push(...this.#timeOrderChecks.flatMap((check) => check.warnings));
    return warnings.filter(({ part }, index) => warnings.findIndex((other) => other.part === part) === index);
  }
}

/** Checks a key, value or header that the expression uses as a number. */
class NumberCheck implements Check {
  readonly #reference: FieldReference;
  readonly #binarySizes: number[] = [];
  #sampleCount = 0;

  constructor(reference: FieldReference) {
    this.#reference = reference;
  }

  add({ key, value, headers, decoded }: StoredRecord): boolean {
    const { root, steps } = this.#reference;
    const index = root === 'headers' ? headers.findLastIndex((header) => header.key === steps[0]) : -1;
    const [bytes, decodedText] =
      root === 'headers'
        ? [headers[index]?.value, decoded?.headers?.[index]]
        : root === 'key'
          ? [key, decoded?.key?.json]
          : [value, decoded?.value?.json];
    if (!bytes) return false;
    if (decodedText !== undefined || isNumberText(bytes)) return true;
    if (this.#sampleCount === sampleSize) return !this.#isMostlyBinary;
    this.#sampleCount++;
    if (!isReadableText(bytes)) this.#binarySizes.push(bytes.length);
    return false;
  }

  get warning(): FilterWarning | undefined {
    if (!this.#isMostlyBinary) return undefined;
    const { root, steps } = this.#reference;
    const [size = 0, ...otherSizes] = new Set(this.#binarySizes);
    return {
      kind: 'binary',
      part: formatFieldPath([root, ...steps]),
      side: root === 'key' || root === 'value' ? root : undefined,
      format: otherSizes.length === 0 ? integerFormats[size] : undefined,
    };
  }

  /** The bytes of some binary numbers are valid text by chance. */
  get #isMostlyBinary(): boolean {
    return this.#binarySizes.length * 2 > this.#sampleCount;
  }
}

/** Checks the last name of a path. If an earlier name is missing, only the check of that name warns. */
class FieldCheck implements Check {
  readonly #reference: FieldReference;
  readonly #name: string;
  readonly #quotedNames: readonly string[];
  /** The start of an escape sequence that can hide a name in JSON text. */
  readonly #escape: string;
  readonly #siblingNames = new Set<string>();
  #pathWithSameName: string | undefined;
  #sampleCount = 0;
  #hasBinary = false;
  #hasParent = false;

  constructor(reference: FieldReference) {
    this.#reference = reference;
    this.#name = reference.steps.at(-1) ?? '';
    const names = reference.steps.filter((step) => step !== null);
    this.#quotedNames = names.map((name) => `"${name}"`);
    this.#escape = /^[\w-]*$/.test(names.join('')) ? '\\u00' : '\\';
  }

  add(record: StoredRecord): boolean {
    const { root, steps } = this.#reference;
    const isSample = this.#sampleCount < sampleSize;
    if (!isSample && !this.#mayHaveField(record)) return false;
    if (root === 'key' || root === 'value') {
      const bytes = record[root];
      const decoded = record.decoded?.[root];
      // The decoder reports its own failures, and the fields of such a message are unknown.
      if (decoded?.reason !== undefined) return false;
      if (decoded === undefined && bytes !== null) {
        // A value of this size is not parsed, so its fields are unknown too.
        if (bytes.length > maxJsonBytes && this.#mayHaveField(record)) return true;
        this.#hasBinary ||= steps.length === 1 && !isReadableText(bytes);
      }
    }
    if (isSample && ++this.#sampleCount <= pathSampleSize) this.#findPathWithSameName(record);
    const parents = resolveSteps(
      new RecordFields(record)[root === 'key' ? keyAsJson : root],
      steps.slice(0, -1),
    );
    this.#hasParent ||= parents.length > 0;
    for (const parent of parents.filter(isObject)) {
      if (Object.hasOwn(parent, this.#name)) return true;
      if (!isSample || this.#siblingNames.size >= maxCandidates) continue;
      for (const name of Object.keys(parent)) this.#siblingNames.add(name);
    }
    return false;
  }

  get warning(): FilterWarning | undefined {
    const { root, steps } = this.#reference;
    if (!this.#hasParent) return undefined;
    if ((root === 'key' || root === 'value') && this.#hasBinary && this.#siblingNames.size === 0) {
      return { kind: 'binary', part: root, side: root, format: undefined };
    }
    const names = [...this.#siblingNames];
    // `headers.routing-key` compiles, as the subtraction of `key` from `headers.routing`.
    const hyphenated = names.find((name) => name.startsWith(`${this.#name}-`));
    const similar = findSimilarName(this.#name, names)?.name ?? hyphenated;
    return {
      kind: 'missingField',
      part: formatFieldPath([root, ...steps]),
      suggestion:
        similar === undefined ? this.#pathWithSameName : formatFieldPath([root, ...steps.with(-1, similar)]),
    };
  }

  /** Searches the text, which is much faster than parsing it. */
  #mayHaveField(record: StoredRecord): boolean {
    const { root } = this.#reference;
    if (root === 'headers') return record.headers.some(({ key }) => key === this.#name);
    if (root === 'schema') return record.decoded?.value?.schema !== undefined;
    const bytes = record[root];
    const text = record.decoded?.[root]?.json ?? (bytes === null ? '' : decodeUtf8(bytes));
    return this.#quotedNames.every((name) => text.includes(name)) || text.includes(this.#escape);
  }

  #findPathWithSameName(record: StoredRecord): void {
    const lastStep = formatFieldPath(['', this.#name]);
    this.#pathWithSameName ??= collectFieldPaths([record]).find((path) => path.endsWith(lastStep));
  }
}

/** Returns all values at the end of the steps. */
function resolveSteps(root: unknown, steps: FieldReference['steps']): readonly unknown[] {
  let values = [root];
  for (const step of steps) {
    values = values.flatMap((value) => {
      if (step === null) return typeof value === 'object' && value !== null ? Object.values(value) : [];
      return isObject(value) && Object.hasOwn(value, step) ? [value[step]] : [];
    });
  }
  return values;
}

function isNumberText(bytes: Uint8Array): boolean {
  const firstByte = bytes[0] ?? 0;
  return firstByte >= 0x2d && firstByte <= 0x39 && /^-?\d+(?:\.\d+)?$/.test(decodeUtf8(bytes));
}

function distinct(references: readonly FieldReference[]): readonly FieldReference[] {
  return [...new Map(references.map((reference) => [JSON.stringify(reference), reference])).values()];
}
