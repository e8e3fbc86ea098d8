/** Raises the counters that an example has invented, within the limits of the code and the schemas. */
import type { ProducerText } from '../../kafkaFile/producerText.ts';
import type { Schema } from '../../schema/schema.ts';
import type { RecordSide } from '../../schema/wire.ts';
import { splitCounter } from './createId.ts';
import type { DeclaredPayload, PayloadSchema } from './declaredPayload.ts';
import { type ListUsedIds, replaceFields } from './freshExample.ts';
import { scalarText } from './keyField.ts';
import { getMaxValue, listWidthLimits, raiseCounter } from './raiseCounter.ts';
import { removeQuotes } from './sampleKey.ts';
import { listValueFields, type TopicShape } from './topicShape.ts';

interface CounterContext {
  readonly listUsedIds: ListUsedIds;
  readonly payloads: readonly DeclaredPayload[];
  readonly encoders: { readonly [side in RecordSide]?: Pick<Schema, 'encode'> | undefined };
}

type Example = Pick<TopicShape, 'example' | 'renewedIds'>;

interface RaisedExample {
  readonly example: ProducerText;
  /** The new value of each raised ID. */
  readonly replacements: ReadonlyMap<string, string>;
}

/** An encoder does not expose its limits, so these widths are tried in turn. */
const digitCounts = [18, 9, 8, 7, 6, 5, 4, 3, 2];

export function raiseExampleCounters(shape: Example, context: CounterContext): RaisedExample {
  const isValid = (text: ProducerText, side: RecordSide): boolean =>
    context.encoders[side]?.encode(text[side]).problems === undefined;
  // A schema that also rejects the example is no evidence of a limit.
  const sides = (['key', 'value'] as const).filter((side) => isValid(shape.example, side));
  for (const digitCount of digitCounts) {
    const raised = raiseWithin(getMaxValue(digitCount), shape, context);
    if (sides.every((side) => isValid(raised.example, side))) return raised;
  }
  return { example: shape.example, replacements: new Map() };
}

function raiseWithin(
  max: bigint,
  { example, renewedIds = [] }: Example,
  { listUsedIds, payloads }: CounterContext,
): RaisedExample {
  const key = removeQuotes(example.key);
  const fields = listValueFields({ value: Buffer.from(example.value) }).filter(({ path }) =>
    renewedIds.includes(path),
  );
  const headers = example.headers.filter((header) => renewedIds.includes(header.key));
  const places = [
    ...fields.map((field) => ({
      name: `value.${field.path}`,
      id: scalarText(field) ?? '',
      schemas: payloads.flatMap(({ value }) => findSchemas(value, field.path.split('.'))),
    })),
    ...headers.map((header) => ({
      name: `header.${header.key}`,
      id: header.value,
      schemas: toSchemas(header.format),
    })),
  ];
  const renewsKey = renewedIds.includes('key');
  if (renewsKey)
    places.push({
      name: 'key',
      id: key,
      schemas: [...toSchemas(example.keyFormat), ...payloads.flatMap((payload) => payload.key?.schema ?? [])],
    });
  const replacements = new Map<string, string>();
  // If the value cannot be parsed, a raised key would differ from its field.
  if (places.length < renewedIds.length) return { example, replacements };
  for (const { id } of places) {
    const equalPlaces = places.filter((place) => place.id === id);
    const usedIds = equalPlaces.flatMap(({ name }) => listUsedIds(name));
    // The key `order-7` and the field `7` must get the same number.
    const limits = places
      .filter((place) => splitCounter(place.id)?.value === splitCounter(id)?.value)
      .flatMap((place) => [
        ...listWidthLimits(place.id),
        ...place.schemas.flatMap((schema) => listLimits(schema, place.id)),
      ]);
    const raised = raiseCounter(id, usedIds, [max, ...limits]);
    if (raised !== id) replacements.set(id, raised);
  }
  if (replacements.size === 0) return { example, replacements };
  const replace = (id: string): string => replacements.get(id) ?? id;
  const raisedText = {
    ...example,
    key: renewsKey ? example.key.replace(key, replace) : example.key,
    value: replaceFields(example.value, fields, replacements),
    headers: example.headers.map((header) =>
      headers.includes(header) ? { ...header, value: replace(header.value) } : header,
    ),
  };
  return { example: raisedText, replacements };
}

function toSchemas(format: string | undefined): readonly PayloadSchema[] {
  return format === 'short' ? [{ maximum: 2 ** 15 - 1 }] : [];
}

function findSchemas(schema: PayloadSchema | undefined, path: readonly string[]): readonly PayloadSchema[] {
  if (schema === undefined) return [];
  const [name, ...rest] = path;
  const own = name === undefined ? [schema] : findSchemas(schema.properties?.[name], rest);
  return [...own, ...(schema.anyOf ?? []).flatMap((option) => findSchemas(option, path))];
}

function listLimits(schema: PayloadSchema, id: string): readonly bigint[] {
  const { maximum = Infinity, exclusiveMaximum = Infinity, maxLength, pattern } = schema;
  const { prefix = '', digits = '' } = splitCounter(id) ?? {};
  const limits = [Math.floor(maximum), Math.ceil(exclusiveMaximum) - 1].filter(Number.isFinite).map(BigInt);
  if (maxLength !== undefined) limits.push(getMaxValue(Math.floor(maxLength) - prefix.length));
  // A pattern with `\d+` allows any width.
  if (pattern !== undefined && !/[d\]][+*]\$?$/.test(pattern)) limits.push(getMaxValue(digits.length));
  return limits;
}
