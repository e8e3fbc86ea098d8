/** Raises a new counter value of a draft, within the limits of the code, the formats and the schemas. */

import type { ProducerPlan } from '../../kafkaFile/plan.ts';
import type { ProducerText } from '../../kafkaFile/producerText.ts';
import { renderSeededText } from '../../kafkaFile/render.ts';
import type { TemplateFunctions } from '../../kafkaFile/template.ts';
import type { RecordSide } from '../../schema/wire.ts';
import { splitCounter } from '../ids/createId.ts';
import { changeId, type IdCandidates, listRecentValues } from '../ids/findIds.ts';
import { type Place, writePlaces } from '../ids/places.ts';
import { getMaxValue, listWidthLimits, raiseCounter } from '../ids/raiseCounter.ts';
import type { DeclaredPayload, PayloadSchema } from './declaredPayload.ts';

export interface PlannedText {
  readonly draft: ProducerText;
  readonly plan: ProducerPlan;
  readonly functions: TemplateFunctions | undefined;
}

/** An encoder does not expose its limits, so these widths are tried in turn. */
const digitCounts = [19, 9, 8, 7, 6, 5, 4, 3, 2];

/** @param next the value that follows those of the application and `usedIds` */
export function raiseId(
  next: string,
  places: readonly Place[],
  { draft, plan, functions }: PlannedText,
  usedIds: readonly string[],
  payloads: readonly DeclaredPayload[],
  recent: readonly IdCandidates[] = [],
): string {
  const shown = splitCounter(next) && renderSeededText(plan, 1, 0, functions);
  if (shown === undefined || 'problem' in shown) return next;
  const limits = places.flatMap((place) => [
    // `ORD-201` no longer shows the padding of the application's `ORD-007`.
    ...listWidthLimits(listRecentValues([place], recent)[0] ?? ''),
    ...listWidthLimits(place.id),
    ...listSchemas(place, draft, payloads).flatMap((schema) => listLimits(schema, place.id)),
  ]);
  const isValid = (id: string, side: RecordSide): boolean =>
    plan.encoders?.[side]?.encode(writePlaces(shown.value, changeId(places, id))[side] ?? '').problems ===
    undefined;
  // A schema that also rejects the lowest value is no evidence of a limit.
  const sides = (['key', 'value'] as const).filter((side) => isValid(next, side));
  const candidates = digitCounts.map((count) => raiseCounter(next, usedIds, [getMaxValue(count), ...limits]));
  return candidates.find((id) => sides.every((side) => isValid(id, side))) ?? next;
}

function listSchemas(
  { field, name }: Place,
  draft: ProducerText,
  payloads: readonly DeclaredPayload[],
): readonly PayloadSchema[] {
  const format =
    field === 'headers' ? draft.headers.find(({ key }) => key === name)?.format : draft[`${field}Format`];
  if (format === 'short') return [{ maximum: 2 ** 15 - 1 }];
  if (field === 'value') return payloads.flatMap(({ value }) => findSchemas(value, name.split('.')));
  return field === 'key' ? payloads.flatMap(({ key }) => key?.schema ?? []) : [];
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
