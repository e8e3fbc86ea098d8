/**
 * Converts the logical types of Kafka Connect and Debezium to the same texts as Avro's. A value that does not
 * fit its type is unchanged.
 */
import { formatDecimal, maxDigits } from '../../schema/avro/decimals.ts';
import { formatTime } from '../../schema/avro/times.ts';
import type { LogicalType } from '../../schema/avro/types.ts';
import { getMember, type JsonNode, stringNode } from '../../schema/exactJson.ts';
import { stringValue } from '../../schema/jsonText.ts';

export type ValueConverter = (value: JsonNode) => JsonNode;

const connect = 'org.apache.kafka.connect.data.';
const debezium = 'io.debezium.time.';
const variableScaleDecimal = 'io.debezium.data.VariableScaleDecimal';

/** The name of each converted type starts with one of these. */
export const typeNamePrefixes: readonly string[] = [connect, debezium, variableScaleDecimal];

/** Debezium's timestamps come from columns without a time zone. */
const timeTypes = new Map<string | undefined, LogicalType>([
  [`${connect}Date`, { name: 'date' }],
  [`${connect}Time`, { name: 'time', digits: 3 }],
  [`${connect}Timestamp`, { name: 'timestamp', digits: 3 }],
  [`${debezium}Date`, { name: 'date' }],
  [`${debezium}Time`, { name: 'time', digits: 3 }],
  [`${debezium}MicroTime`, { name: 'time', digits: 6 }],
  [`${debezium}NanoTime`, { name: 'time', digits: 9 }],
  [`${debezium}Timestamp`, { name: 'local-timestamp', digits: 3 }],
  [`${debezium}MicroTimestamp`, { name: 'local-timestamp', digits: 6 }],
  [`${debezium}NanoTimestamp`, { name: 'local-timestamp', digits: 9 }],
]);

/** Returns undefined if the schema contains no logical type. */
export function createValueConverter(schema: JsonNode | undefined): ValueConverter | undefined {
  if (schema === undefined) return undefined;
  const name = stringValue(getMember(schema, 'name'));
  const timeType = timeTypes.get(name);
  if (timeType !== undefined) return (value) => toTime(value, timeType) ?? value;
  if (name === variableScaleDecimal) return (value) => toDecimal(getMember(value, 'value'), value) ?? value;
  if (name === `${connect}Decimal`)
    return (value) => toDecimal(value, getMember(schema, 'parameters')) ?? value;
  switch (stringValue(getMember(schema, 'type'))) {
    case 'struct':
      return createStructConverter(getMember(schema, 'fields'));
    case 'array': {
      const convertItem = createValueConverter(getMember(schema, 'items'));
      return convertItem && ((value) => convertChildren(value, () => convertItem));
    }
    case 'map':
      return createMapConverter(schema);
    default:
      return undefined;
  }
}

function createStructConverter(fields: JsonNode | undefined): ValueConverter | undefined {
  if (fields?.type !== 'array') return undefined;
  const converters = new Map<unknown, ValueConverter>();
  for (const field of fields.items) {
    const convert = createValueConverter(field);
    if (convert !== undefined) converters.set(stringValue(getMember(field, 'field')), convert);
  }
  if (converters.size === 0) return undefined;
  return (value) => convertChildren(value, (name) => converters.get(name));
}

/** A map with string keys is an object. Any other map is a list of pairs. */
function createMapConverter(schema: JsonNode): ValueConverter | undefined {
  const convertKey = createValueConverter(getMember(schema, 'keys'));
  const convertValue = createValueConverter(getMember(schema, 'values'));
  if ((convertKey ?? convertValue) === undefined) return undefined;
  const convertPair: ValueConverter = (pair) =>
    convertChildren(pair, (index) => (index === 0 ? convertKey : convertValue));
  return (map) => convertChildren(map, () => (map.type === 'array' ? convertPair : convertValue));
}

function convertChildren(
  node: JsonNode,
  getConverter: (nameOrIndex: string | number) => ValueConverter | undefined,
): JsonNode {
  const convert = (child: JsonNode, key: string | number): JsonNode => getConverter(key)?.(child) ?? child;
  if (node.type === 'array') return { ...node, items: node.items.map(convert) };
  if (node.type !== 'object') return node;
  return {
    ...node,
    members: node.members.map(({ name, value }) => ({ name, value: convert(value, name.value) })),
  };
}

function toTime(node: JsonNode, type: LogicalType): JsonNode | undefined {
  if (node.type !== 'number' || !/^-?\d{1,19}$/.test(node.text)) return undefined;
  const text = formatTime(node.value, type);
  return text === undefined ? undefined : stringNode(text);
}

/** @param parameters the object that has the member `scale` */
function toDecimal(unscaled: JsonNode | undefined, parameters: JsonNode | undefined): JsonNode | undefined {
  const scaleNode = parameters && getMember(parameters, 'scale');
  const scale = scaleNode?.type === 'number' ? scaleNode.text : stringValue(scaleNode);
  if (!/^-?\d+$/.test(scale ?? '') || Math.abs(Number(scale)) > maxDigits) return undefined;
  const base64 = stringValue(unscaled) ?? '';
  const bytes = Buffer.from(base64, 'base64');
  if (base64 === '' || bytes.toString('base64') !== base64) return undefined;
  const text = formatDecimal(bytes, Number(scale));
  return text === undefined ? undefined : stringNode(text);
}
