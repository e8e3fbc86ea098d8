/** Reads the logical type of an Avro type. As in Avro, an unknown or mismatched logical type is ignored. */
import { getMember, type JsonNode } from '../exactJson.ts';
import { maxDigits } from './decimals.ts';
import type { AvroType, LogicalType } from './types.ts';

/** @param size The size, if the type is `fixed`. */
export function readLogicalType(
  node: JsonNode,
  type: AvroType['type'],
  size?: number,
): LogicalType | undefined {
  const name = getMember(node, 'logicalType');
  if (name?.type !== 'string') return undefined;
  if (!validCombinations.has(`${name.value} ${type}`)) return undefined;
  switch (name.value) {
    case 'decimal':
      return readDecimalType(node);
    case 'uuid':
      return type === 'string' || size === 16 ? { name: 'uuid' } : undefined;
    case 'date':
      return { name: 'date' };
    default: {
      const [kind, unit] = name.value.split(/-(?=\w+$)/);
      const digits = unit === 'millis' ? 3 : unit === 'micros' ? 6 : 9;
      return { name: kind === 'time' || kind === 'timestamp' ? kind : 'local-timestamp', digits };
    }
  }
}

const validCombinations: ReadonlySet<string> = new Set([
  'decimal bytes',
  'decimal fixed',
  'uuid string',
  'uuid fixed',
  'date int',
  'time-millis int',
  'time-micros long',
  'timestamp-millis long',
  'timestamp-micros long',
  'timestamp-nanos long',
  'local-timestamp-millis long',
  'local-timestamp-micros long',
  'local-timestamp-nanos long',
]);

function readDecimalType(node: JsonNode): LogicalType | undefined {
  const precision = readNonNegativeInteger(getMember(node, 'precision'));
  const scale = getMember(node, 'scale') === undefined ? 0 : readNonNegativeInteger(getMember(node, 'scale'));
  if (precision === undefined || precision === 0 || precision > maxDigits) return undefined;
  return scale === undefined || scale > precision ? undefined : { name: 'decimal', precision, scale };
}

function readNonNegativeInteger(node: JsonNode | undefined): number | undefined {
  return node?.type === 'number' && /^\d+$/.test(node.text) ? Number(node.value) : undefined;
}
