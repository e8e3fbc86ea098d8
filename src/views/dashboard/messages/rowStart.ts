/** Finds the JSON field at which a row starts if its value does not fit. */
import { asBuffer, decodeUtf8 } from '../../../formats/messages/bytes.ts';
import type { FieldReference } from '../../../formats/messages/filter/fieldReferences.ts';
import { type JsonEntry, scanJson, skipSpace } from '../../../formats/messages/json/jsonScanner.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import { findEnvelopePayload, summarizeSide } from '../../../formats/messages/summarizeSide.ts';
import { isUuid } from './shortenUuids.ts';

interface Field extends JsonEntry {
  /** The position of the quote before the name, or of an array's item. */
  readonly nameStart: number;
  readonly depth: number;
}

/** Each level of nesting is scanned again, so both the size and the depth are limited. */
const maxScannedBytes = 256 * 1024;
const maxDepth = 8;

/**
 * Splits the row's value before the first referenced field that it has, or else after its leading IDs.
 * Returns undefined if there is nothing to omit.
 */
export function splitAtRowStart(
  record: StoredRecord,
  references: readonly FieldReference[],
): readonly [omitted: string, rest: string, isReferenced: boolean] | undefined {
  const { bytes: summary, operation } = summarizeSide(record, 'value', maxScannedBytes);
  if (summary === null) return undefined;
  const bytes = asBuffer(summary);
  const fields = listFields(bytes);
  // The row shows only the content of an envelope or a change event.
  const rowPath = findEnvelopePayload(record, 'value') === undefined ? [] : ['payload'];
  if (operation !== undefined) rowPath.push(operation === 'delete' ? 'before' : 'after');
  let field: Field | undefined;
  for (const { root, steps } of references) {
    const isInRow = root === 'value' && rowPath.every((name, index) => name === steps[index]);
    if (isInRow) field ??= findByPath(bytes, fields, steps.slice(rowPath.length));
  }
  const { bytes: key } = summarizeSide(record, 'key');
  const isReferenced = field !== undefined;
  field ??= skipIds(bytes, fields, key && decodeUtf8(key));
  if (field === undefined || field === fields[0]) return undefined;
  return [bytes.toString('utf8', 0, field.nameStart), bytes.toString('utf8', field.nameStart), isReferenced];
}

/** Returns the text from the name of the innermost field that contains the index, up to that index. */
export function readFieldUpTo(text: string, index: number): string | undefined {
  if (text.length > maxScannedBytes) return undefined;
  const bytes = Buffer.from(text);
  const position = Buffer.byteLength(text.slice(0, index));
  const findWithin = (parent?: Field): Field | undefined => {
    const field = listFields(bytes, parent).find(
      ({ nameStart, end }) => nameStart <= position && position < end,
    );
    if (field === undefined) return undefined;
    return findWithin(field) ?? (field.name === '' ? undefined : field);
  };
  const field = findWithin();
  return field && bytes.toString('utf8', field.nameStart, position);
}

/** A path through a list has no result, because the matching item is unknown. */
function findByPath(
  bytes: Buffer,
  fields: readonly Field[],
  [step, ...rest]: FieldReference['steps'],
): Field | undefined {
  const field = fields.findLast(({ name }) => name === step);
  if (field === undefined || rest.length === 0) return field;
  return findByPath(bytes, listFields(bytes, field), rest);
}

/** Returns the first field that is neither a UUID nor the key. Enters an object only to skip such IDs. */
function skipIds(bytes: Buffer, fields: readonly Field[], key: string | null): Field | undefined {
  for (const field of fields) {
    // The items of a list are never skipped.
    if (field.name === '') return field;
    const source = bytes.toString('utf8', field.start, field.end);
    const text: string = source.startsWith('"') ? JSON.parse(source) : source;
    if (isUuid(text) || key === text || key === source || key === `{"${field.name}":${source}}`) continue;
    const children = listFields(bytes, field);
    const child = skipIds(bytes, children, key);
    if (child === children[0]) return field;
    if (child !== undefined) return child;
  }
  return undefined;
}

function listFields(bytes: Buffer, parent?: Field): readonly Field[] {
  const { start, end, depth } = parent ?? { start: 0, end: bytes.length, depth: 0 };
  if (bytes.length > maxScannedBytes || depth === maxDepth) return [];
  return (scanJson(bytes, start, end) ?? []).map((entry, index, entries) => {
    const separator = skipSpace(bytes, entries[index - 1]?.end ?? start, end);
    return { ...entry, nameStart: skipSpace(bytes, separator + 1, end), depth: depth + 1 };
  });
}
