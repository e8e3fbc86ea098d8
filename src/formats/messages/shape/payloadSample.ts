/** Creates one sample message from the types that a topic's listeners and publishers declare. */
import { englishLocalizer } from '../../../base/localizer.ts';
import { escapeTemplate } from '../../kafkaFile/literal.ts';
import {
  emptyText,
  type HeaderText,
  type ProducerText,
  planProducerText,
} from '../../kafkaFile/producerText.ts';
import { renderRecord } from '../../kafkaFile/render.ts';
import type { TemplateFunctions } from '../../kafkaFile/template.ts';
import type { MessageToSend } from '../message.ts';
import type { CodeType } from './codeTypes.ts';
import { combineSchemas } from './combineSchemas.ts';
import type { ShapeText } from './compareShape.ts';
import type { CodeLocation, DeclaredPayload, PayloadSchema, TopicPayloads } from './declaredPayload.ts';
import { acceptsTypeId, measureDistance, rankSources, selectReceivers, typeIdHeader } from './listeners.ts';
import { createKey, createPartText, removeQuotes } from './sampleKey.ts';
import { describeSample } from './sampleNotes.ts';
import { createSampleValue, printSampleValue, quoteJson, type SampleValue } from './sampleValue.ts';

type SampleFields = Pick<
  ProducerText,
  'key' | 'keyFormat' | 'value' | 'valueFormat' | 'valueSchema' | 'headers'
>;

export interface PayloadSample {
  /** The texts can contain templates. */
  readonly fields: SampleFields;
  /** The payload whose type gave the value. If it is undefined, the value is `{}`. */
  readonly source: DeclaredPayload | undefined;
  /** The schema of the listener's class. `applySchemaFile` replaces the value with its example. */
  readonly schemaFile?: DeclaredPayload['schemaFile'];
  readonly label: ShapeText;
  /** The reasons why a listener may still reject the message. */
  readonly notes: readonly ShapeText[];
  /** The handlers that the sample does not satisfy. The notes name them. */
  readonly noted: readonly DeclaredPayload[];
}

interface SampleOptions {
  /** Milliseconds since the epoch. */
  readonly now: number;
  /** The use of the topic that the sample is for, such as the listener under a lens. */
  readonly preferred?: CodeLocation | undefined;
  /** Without it, the value can come from any payload of the topic. */
  readonly type?: CodeType | undefined;
}

/** The value is based on one type. Its texts, the key and the headers satisfy all listeners, if possible. */
export function createPayloadSample(
  topic: string,
  found: TopicPayloads,
  { now, preferred, type }: SampleOptions,
): PayloadSample {
  const { payloads } = found;
  const own = type?.payloads ?? payloads;
  const [source] = rankSources(own, preferred);
  const receivers = selectReceivers(payloads, own).flatMap(
    (handlers) => handlers.find((handler) => handler === source) ?? handlers[0] ?? [],
  );
  const involved = [...new Set([source ?? [], receivers].flat())];
  const keys = [...involved, ...payloads.filter(({ role }) => role === 'writes')].flatMap(({ key }) =>
    key === undefined || (key.schema['x-unknown'] && !key.isRequired) ? [] : key,
  );
  const keyPart = keys.find(({ format }) => format) ?? keys.find(({ isRequired }) => isRequired) ?? keys[0];
  const schema =
    source?.value && receivers.map(({ value }) => value).reduce<PayloadSchema>(combineSchemas, source.value);
  const generated = (schema && createSampleValue(schema, 'message', now)) ?? new Map();
  const { key, value } = keyPart
    ? createKey(keyPart, generated, { topic, typeName: source?.typeName ?? '' }, now)
    : { key: '', value: generated };
  const typeId = selectTypeId(involved);
  const headers = createHeaders(involved, now);
  if (typeId !== undefined) headers.set(typeIdHeader, { key: typeIdHeader, value: escapeTemplate(typeId) });
  return {
    fields: {
      key,
      keyFormat: keyPart?.format ?? '',
      value: printValue(value, source),
      valueFormat: '',
      headers: [...headers.values()],
    },
    source,
    schemaFile: source === undefined ? findSchemaFile(own, preferred) : undefined,
    ...describeSample(found, source && { ...source, value: schema }, receivers, typeId, type),
  };
}

function findSchemaFile(
  payloads: readonly DeclaredPayload[],
  preferred: CodeLocation | undefined,
): DeclaredPayload['schemaFile'] {
  return payloads
    .toSorted((a, b) => measureDistance(a, preferred) - measureDistance(b, preferred))
    .find(({ schemaFile }) => schemaFile !== undefined)?.schemaFile;
}

function printValue(value: SampleValue, source: DeclaredPayload | undefined): string {
  if (!source?.isQuoted) return removeQuotes(printSampleValue(value, ''));
  return typeof value === 'string' ? value : quoteJson(printSampleValue(value));
}

/** Replaces the templates, and encodes the fields. Throws if that fails. */
export function renderSample(
  fields: SampleFields,
  seed: number,
  now: number,
  functions: TemplateFunctions,
): MessageToSend {
  const planned = planProducerText({ ...emptyText, tombstone: false, ...fields }, functions);
  const rendered = 'plan' in planned ? renderRecord(planned.plan, seed, now, functions) : planned.problems[0];
  if (rendered !== undefined && 'value' in rendered) return rendered.value;
  const { template = '', values = [] } = rendered?.problem ?? {};
  throw new Error(`The sample cannot be created: ${englishLocalizer.t(template, ...values)}`);
}

/** Returns the value that the first listener and the most others resolve, if any of them needs the header. */
function selectTypeId(payloads: readonly DeclaredPayload[]): string | undefined {
  const needy = payloads.find(
    ({ role, typeId }) => typeId?.values.length && (typeId.isRequired || role === 'writes'),
  );
  const countAccepting = (value: string): number =>
    payloads.filter((payload) => acceptsTypeId(payload, value)).length;
  return needy?.typeId?.values.toSorted((a, b) => countAccepting(b) - countAccepting(a))[0];
}

function createHeaders(payloads: readonly DeclaredPayload[], now: number): Map<string, HeaderText> {
  const headers = new Map<string, HeaderText>();
  for (const header of payloads.flatMap((payload) => payload.headers)) {
    const { name, isRequired, format } = header;
    if (isRequired && !headers.has(name))
      headers.set(name, { key: name, value: createPartText(header, name, now), ...(format && { format }) });
  }
  return headers;
}
