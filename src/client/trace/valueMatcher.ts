/**
 * Finds the part of a decoded message that equals the traced value. Only whole values match, whatever their
 * type: 13 matches a long key and the JSON string "13", but not 130.
 *
 * A value that looks unique, or has no origin, matches any key, header or field. Other values match only
 * within their `IdentifierScope`.
 */

import { isObject } from '../../base/isObject.ts';
import { isUuid } from '../../base/isUuid.ts';
import { asBuffer, decodeUtf8 } from '../../formats/messages/bytes.ts';
import { decodedText, headerText } from '../../formats/messages/decoded.ts';
import { formatFieldPath } from '../../formats/messages/filter/fieldPath.ts';
import { convertEnvelope, hasKey, listUnicodeForms } from '../../formats/messages/filter/searchedForms.ts';
import { parseExactJson } from '../../formats/messages/json/json.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';
import { IdentifierScope } from './identifierScope.ts';
import { parseTraceId } from './traceContext.ts';
import type { TraceRequest } from './traceValue.ts';

type Path = (string | number)[];

const maxDepth = 64;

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

  constructor(request: TraceRequest) {
    const traceId = parseTraceId(request.value);
    this.#isTraceId = traceId !== undefined;
    this.#isUuid = isUuid(request.value);
    this.value = traceId ?? (this.#isUuid ? request.value.toLowerCase() : request.value);
    if (listUnicodeForms(this.value).length > 1) this.#composed = this.value.normalize();
    const matchesAnywhere = request.origin === undefined || looksUnique(request.value);
    this.#scope = matchesAnywhere ? undefined : new IdentifierScope(request);
  }

  /** Returns the first part that matches, such as `key`, `header traceparent` or `value.id`. */
  match(record: StoredRecord): string | undefined {
    return this.#matchSide(record, 'key') ?? this.#matchHeaders(record) ?? this.#matchSide(record, 'value');
  }

  #matchHeaders(record: StoredRecord): string | undefined {
    const header = record.headers.find(({ key, value }, index) => {
      const text = headerText(record, index) ?? '';
      // Spring's JSON header mapper writes strings with quotes.
      const isEqual = this.#equals(text.replace(/^"(.*)"$/s, '$1')) || this.#equalsBytes(value);
      return isEqual && this.#scope?.includesField(record.topic, [key]) !== false;
    });
    return header && `header ${header.key}`;
  }

  #matchSide(record: StoredRecord, side: RecordSide): string | undefined {
    const { topic, [side]: bytes } = record;
    if (bytes === null) return undefined;
    const decoded = record.decoded?.[side];
    const text = decodedText(decoded) ?? decodeUtf8(bytes);
    const isInScope = (path: Path): boolean =>
      // The field `key` of a windowed key and the payload of an envelope are the application's key.
      side === 'key' && path.every((name) => name === 'key' || name === 'payload')
        ? this.#scope?.includesKey(topic) !== false
        : this.#scope?.includesField(topic, path.map(String)) !== false;
    const isEqual = this.#equals(text) || (decoded?.json === undefined && this.#equalsBytes(bytes));
    if (isEqual) return isInScope([side]) ? side : undefined;
    const path: Path = [side];
    const hasField = (json = ''): boolean => this.#findField(parseContainer(json), path, isInScope);
    if (hasField(text) || hasField(convertEnvelope(record, side))) return formatFieldPath(path);
    return side === 'key' && hasKey(record, this.value) && isInScope(path) ? side : undefined;
  }

  /** If it returns true, `path` leads to the match. */
  #findField(node: unknown, path: Path, isInScope: (path: Path) => boolean): boolean {
    if (node === undefined || node === null) return false;
    if (typeof node !== 'object') {
      const isSameDecimal =
        typeof node === 'number' && this.value.includes('.') && node === Number(this.value);
      if (isSameDecimal || this.#equalsField(String(node))) return isInScope(path);
      // An outbox event contains its JSON as a string.
      const isNestedJson = typeof node === 'string' && /^\s*[[{].*[\]}]\s*$/s.test(node);
      return isNestedJson && this.#findField(parseContainer(node), path, isInScope);
    }
    if (path.length > maxDepth) return false;
    const isPlain = isObject(node) && !(node instanceof Map);
    for (const [name, child] of isPlain ? Object.entries(node) : (node as unknown[]).entries()) {
      path.push(name);
      if (this.#findField(child, path, isInScope)) return true;
      path.pop();
    }
    return false;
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

/** Returns undefined unless the text is a JSON object, list or string. */
function parseContainer(text: string): unknown {
  try {
    return /^\s*["[{]/.test(text) ? parseExactJson(text) : undefined;
  } catch {
    return undefined;
  }
}
