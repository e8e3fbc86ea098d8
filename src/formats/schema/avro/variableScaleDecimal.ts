/**
 * Debezium's record for a decimal without a fixed scale. Its JSON has the member `decimal` in addition to the
 * fields `scale` and `value`. The fields stay, because scripts read them and they define the exact bytes.
 */
import {
  getMember,
  type JsonNode,
  type JsonObject,
  numberNode,
  objectNode,
  stringNode,
} from '../exactJson.ts';
import { stringValue } from '../jsonText.ts';
import type { SchemaProblem } from '../schema.ts';
import {
  decimalBytes,
  formatDecimal,
  isSameNumber,
  maxDigits,
  parseDecimal,
  plainDigits,
} from './decimals.ts';
import type { AvroRecord } from './types.ts';

export function isVariableScaleDecimal({ name, fields }: AvroRecord): boolean {
  return (
    name === 'io.debezium.data.VariableScaleDecimal' &&
    fields.map((field) => `${field.name} ${field.type.type}`).join() === 'scale int,value bytes'
  );
}

/** Adds `decimal` to a decoded record, unless the number has too many digits. */
export function withDecimalMember(record: JsonObject): JsonObject {
  const decimal = formatFields(record);
  if (decimal === undefined) return record;
  return objectNode([...record.members, { name: stringNode('decimal'), value: stringNode(decimal) }]);
}

/** Returns the record's own fields. They are computed from `decimal` if it is the only member. */
export function withoutDecimalMember(record: JsonObject): JsonObject | SchemaProblem {
  const node = getMember(record, 'decimal');
  if (node === undefined) return record;
  const { start, end } = node;
  const text = node.type === 'number' ? (plainDigits(node.text) ?? '') : (stringValue(node) ?? '');
  const scale = text.split('.')[1]?.length ?? 0;
  const unscaled = parseDecimal(text, Number.POSITIVE_INFINITY, scale);
  const members = record.members.filter((member) => member.value !== node);
  if (members.length > 0) {
    const actual = formatFields(record);
    // The encoder reports the invalid fields, and `decimal` as an unknown one.
    if (actual === undefined) return record;
    if (isSameNumber(actual, text)) return { ...record, members };
    const message = `"scale" and "value" mean ${actual}. To publish another number, keep only "decimal".`;
    return { start, end, message };
  }
  const bytes = unscaled === undefined ? undefined : decimalBytes(unscaled, undefined);
  if (bytes === undefined) return { start, end, message: 'Expected a decimal number such as "12.34".' };
  return objectNode([
    { name: stringNode('scale'), value: numberNode(scale) },
    { name: stringNode('value'), value: stringNode(bytes.toString('latin1')) },
  ]);
}

function formatFields(record: JsonNode): string | undefined {
  const scaleNode = getMember(record, 'scale');
  const scale = scaleNode?.type === 'number' ? Number(scaleNode.value) : Number.NaN;
  const value = stringValue(getMember(record, 'value'));
  if (value === undefined || !Number.isInteger(scale) || Math.abs(scale) > maxDigits) return undefined;
  return formatDecimal(Buffer.from(value, 'latin1'), scale);
}
