/**
 * Finds the part of a decoded message that equals the traced value. Only whole values match, whatever their
 * type: 13 matches a long key and the JSON string "13", but not 130.
 *
 * A value that looks unique, or has no origin, matches any key, header or field. Other values match only
 * within their `IdentifierScope`.
 */

import { isObject } from '../../base/json/isObject.ts';
import { isUuid } from '../../base/text/isUuid.ts';
import { asBuffer, decodeUtf8 } from '../../formats/messages/bytes.ts';
import { decodedText, headerText } from '../../formats/messages/decoded.ts';
import { formatFieldPath } from '../../formats/messages/filter/fieldPath.ts';
import { convertEnvelope, hasKey, listUnicodeForms } from '../../formats/messages/filter/searchedForms.ts';
import { parseExactJson } from '../../formats/messages/json/json.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';
import { classifyName, IdentifierScope, selectIdentifiers } from './identifierScope.ts';
import { parseTraceId } from './traceContext.ts';
import type { TraceRequest } from './traceValue.ts';

/**
 * The relation of a match to the traced entity.
 * - `same`: the message has the traced part in the origin's topic, or a correlation header.
 * - `contradicting`: it has the traced part, but another ID for the entity that its topic is named after.
 * - `named`: a field that is named after the entity matches.
 * - `possible`: the number matches only in a part that can identify something else.
 * - `possibleKey`: the same, and that part is the key.
 * - `other`: the message's own field for the entity has only other values.
 */
export type Relation = 'same' | 'contradicting' | 'named' | 'possible' | 'possibleKey' | 'other';

type Path = (string | number)[];
type FieldTest = (field: unknown, path: Path) => boolean;
/** Receives the path of a field, the name of a header, or undefined for the key. */
type PartFilter = (path: readonly string[] | undefined) => boolean;

const maxDepth = 64;
const maxEqualFields = 10;

/** Returns true for a value that is unlikely to occur by chance, such as a UUID or `ORD-20931`. */
export function looksUnique(value: string): boolean {
  return value.length >= 16 || (value.length >= 8 && /\d/.test(value) && /[a-z]/i.test(value));
}

export class ValueMatcher {
  /** The value to find. For a trace context, it is the trace ID. */
  readonly value: string;
  readonly #isTraceId: boolean;
  readonly #isUuid: boolean;
  /** The value in Unicode's composed form. It is undefined if the value has only one form. */
  readonly #composed: string | undefined;
  readonly #scope: IdentifierScope | undefined;
  /** The matchers of the origin's ID fields that equal its key, such as the `orderId` of a payment. */
  readonly #fieldMatchers: readonly ValueMatcher[];
  /** True if several IDs of the origin equal its key, so some of them can be a coincidence. */
  readonly #isAmbiguous: boolean;

  constructor(request: TraceRequest) {
    const traceId = parseTraceId(request.value);
    this.#isTraceId = traceId !== undefined;
    this.#isUuid = isUuid(request.value);
    this.value = traceId ?? (this.#isUuid ? request.value.toLowerCase() : request.value);
    if (listUnicodeForms(this.value).length > 1) this.#composed = this.value.normalize();
    const matchesAnywhere = request.origin === undefined || looksUnique(request.value);
    this.#scope = matchesAnywhere ? undefined : new IdentifierScope(request);
    const { equalFields = [], ...rest } = request;
    const identifiers = selectIdentifiers(equalFields);
    this.#isAmbiguous = identifiers.length > 1;
    this.#fieldMatchers = identifiers
      .filter((path) => !this.#isInScope(request.originTopic ?? '', path))
      .slice(0, maxEqualFields)
      .map((path) => new ValueMatcher({ ...rest, origin: { kind: 'field', path } }));
  }

  /** Returns the first part that matches, such as `key`, `header traceparent` or `value.id`. */
  match(record: StoredRecord): string | undefined {
    const matchers = [this, ...this.#fieldMatchers];
    return this.#findMatch(record, (path) => matchers.some((item) => item.#isInScope(record.topic, path)));
  }

  /** @param record a message that matches */
  relate(record: StoredRecord): Relation {
    if (this.#fieldMatchers.length === 0) return this.#relateToOrigin(record);
    const matchesKey = this.#findMatch(record, (path) => this.#isInScope(record.topic, path)) !== undefined;
    const own = matchesKey ? this.#relateToOrigin(record) : 'other';
    if (own === 'same' || own === 'contradicting') return own;
    const relations = this.#fieldMatchers
      .filter((matcher) => matcher.match(record) !== undefined)
      .map((matcher) => matcher.relate(record));
    const isCertain = relations.some((relation) => relation === 'same' || relation === 'named');
    if (isCertain && !this.#isAmbiguous) return 'same';
    return own === 'other' && relations.some((relation) => relation !== 'other') ? 'possible' : own;
  }

  #relateToOrigin(record: StoredRecord): Relation {
    const scope = this.#scope;
    if (scope === undefined) return 'same';
    const { topic } = record;
    const matchesField = (accepts: (path: readonly string[]) => boolean): boolean =>
      this.#findMatch(
        record,
        (path) => path !== undefined && accepts(path) && this.#isInScope(topic, path),
      ) !== undefined;
    const isNamed = matchesField((path) => scope.isNamedAfterEntity(path));
    const hasOtherEntity = !isNamed && hasSetField(record, (path) => scope.isEntityField(path));
    if (this.#findMatch(record, (path) => scope.isTracedPart(topic, path)) !== undefined) {
      const hasOtherId =
        !isNamed &&
        hasSetField(record, (path) => scope.isOriginId(topic, path)) &&
        !matchesField((path) => classifyName(path) === 'plain');
      return hasOtherEntity || hasOtherId ? 'contradicting' : 'same';
    }
    if (hasOtherEntity && !matchesField((path) => classifyName(path) === 'entity')) return 'other';
    // Only the path of a header has a single segment.
    if (!scope.isNumber || matchesField((path) => path.length === 1 && classifyName(path) === 'correlation'))
      return 'same';
    if (isNamed) return 'named';
    return matchesField(() => true) ? 'possible' : 'possibleKey';
  }

  #isInScope(topic: string, path: readonly string[] | undefined): boolean {
    if (this.#scope === undefined) return true;
    return path === undefined ? this.#scope.includesKeys : this.#scope.includesField(topic, path);
  }

  #findMatch(record: StoredRecord, accepts: PartFilter): string | undefined {
    return (
      this.#matchSide(record, 'key', accepts) ??
      this.#matchHeaders(record, accepts) ??
      this.#matchSide(record, 'value', accepts)
    );
  }

  #matchHeaders(record: StoredRecord, accepts: PartFilter): string | undefined {
    const header = record.headers.find(({ key, value }, index) => {
      const text = headerText(record, index) ?? '';
      // Spring's JSON header mapper writes strings with quotes.
      const isEqual = this.#equals(text.replace(/^"(.*)"$/s, '$1')) || this.#equalsBytes(value);
      return isEqual && accepts([key]);
    });
    return header && `header ${header.key}`;
  }

  #matchSide(record: StoredRecord, side: RecordSide, accepts: PartFilter): string | undefined {
    const bytes = record[side];
    if (bytes === null) return undefined;
    const decoded = record.decoded?.[side];
    const text = decodedText(decoded) ?? decodeUtf8(bytes);
    const acceptsPath = (path: Path): boolean => {
      // The field `key` of a windowed key and the payload of an envelope are the application's key.
      const isKey = side === 'key' && path.every((name) => name === 'key' || name === 'payload');
      return accepts(isKey ? undefined : path.map(String));
    };
    const isEqual = this.#equals(text) || (decoded?.json === undefined && this.#equalsBytes(bytes));
    if (isEqual) return acceptsPath([side]) ? side : undefined;
    const path: Path = [side];
    const isMatch: FieldTest = (field) => {
      const isSameDecimal =
        typeof field === 'number' && this.value.includes('.') && field === Number(this.value);
      return (isSameDecimal || this.#equalsField(String(field))) && acceptsPath(path);
    };
    const hasField = (json = ''): boolean => findField(parseContainer(json), path, isMatch);
    if (hasField(text) || hasField(convertEnvelope(record, side))) return formatFieldPath(path);
    return side === 'key' && hasKey(record, this.value) && acceptsPath(path) ? side : undefined;
  }

  /** A string that is copied from a row still has its JSON escapes. */
  #equalsField(text: string): boolean {
    if (this.#equals(text)) return true;
    return this.value.includes('\\') && this.#equals(JSON.stringify(text).slice(1, -1));
  }

  #equals(text: string): boolean {
    if (this.#isTraceId) return parseTraceId(text) === this.value;
    if (this.#isUuid) return text.length === 36 && text.toLowerCase() === this.value;
    return text === this.value || (this.#composed !== undefined && text.normalize() === this.#composed);
  }

  /** Compares a long, an integer or a UUID whose format was not detected, as in a topic with mixed keys. */
  #equalsBytes(bytes: Uint8Array | null): boolean {
    if (bytes?.length === 16) return asBuffer(bytes).toString('hex') === this.value.replaceAll('-', '');
    if (bytes?.length === 8) return String(asBuffer(bytes).readBigInt64BE()) === this.value;
    return bytes?.length === 4 && bytes[0] === 0 && String(asBuffer(bytes).readInt32BE()) === this.value;
  }
}

/** Empty text and 0 do not count, because they are the defaults of an unset field. */
function hasSetField(record: StoredRecord, accepts: (path: readonly string[]) => boolean): boolean {
  const isSet: FieldTest = (field, path) =>
    String(field) !== '' && String(field) !== '0' && accepts(path.map(String));
  if (record.headers.some(({ key }, index) => isSet(headerText(record, index) ?? '', [key]))) return true;
  return (['key', 'value'] as const).some((side) => {
    const bytes = record[side];
    if (bytes === null) return false;
    const text = decodedText(record.decoded?.[side]) ?? decodeUtf8(bytes);
    return findField(parseContainer(text), [side], isSet);
  });
}

/** If it returns true, `path` leads to the first field that passes the test. */
function findField(node: unknown, path: Path, test: FieldTest): boolean {
  if (node === undefined || node === null) return false;
  if (typeof node !== 'object') {
    if (test(node, path)) return true;
    // An outbox event contains its JSON as a string.
    const isNestedJson = typeof node === 'string' && /^\s*[[{].*[\]}]\s*$/s.test(node);
    return isNestedJson && findField(parseContainer(node), path, test);
  }
  if (path.length > maxDepth) return false;
  const isPlain = isObject(node) && !(node instanceof Map);
  for (const [name, child] of isPlain ? Object.entries(node) : (node as unknown[]).entries()) {
    path.push(name);
    if (findField(child, path, test)) return true;
    path.pop();
  }
  return false;
}

/** Returns undefined unless the text is a JSON object, list or string. */
function parseContainer(text: string): unknown {
  try {
    return /^\s*["[{]/.test(text) ? parseExactJson(text) : undefined;
  } catch {
    return undefined;
  }
}
