/** From a plan to a record: first the texts of key, value and headers, then their bytes. */
import { type Encoder, encode, type Format } from './formats.ts';
import type { FileRecord, ProducerPlan } from './record.ts';
import type { Read } from './syntax.ts';
import { renderTemplate, type Template, type TemplateFunctions, tryRendering } from './template.ts';
import type { MessageText } from './variables/scope.ts';

/**
 * One record. Key, each header and the value start from the same seed, so that the same template gives the
 * same value in all of them. The problem is a text that its format cannot hold, or a template's function
 * that refuses its arguments.
 */
export function renderRecord(
  plan: ProducerPlan,
  seed: number,
  now: number,
  functions?: TemplateFunctions,
): Read<FileRecord> {
  const text = renderText(plan, (template) => {
    functions?.seed(seed);
    return tryRendering(() => renderTemplate(template, now, functions));
  });
  return 'problem' in text ? text : encodeRecord(plan, text.value);
}

export function renderText(
  plan: ProducerPlan,
  fill: (template: Template) => Read<string>,
): Read<MessageText> {
  const texts: (string | null)[] = [];
  for (const template of [plan.key, plan.value, ...plan.headers.map(({ value }) => value)]) {
    const read = template === undefined ? { value: null } : fill(template);
    if ('problem' in read) return read;
    texts.push(read.value);
  }
  const [key = null, value = null, ...rest] = texts;
  const headers = plan.headers.map((header, index) => ({ key: header.key, value: rest[index] ?? null }));
  // A template may come out as no key; only what is written as empty is a key of no bytes.
  return { value: { key: key === '' && plan.key?.text !== '' ? null : key, value, headers } };
}

export function encodeRecord(plan: ProducerPlan, text: MessageText): Read<FileRecord> {
  const bytes = (part: string | null, format: Format, encoder?: Encoder): Read<Uint8Array | null> =>
    part === null ? { value: null } : encode(part, format, encoder);
  const key = bytes(text.key, plan.keyFormat, plan.encoders?.key);
  if ('problem' in key) return key;
  const value = bytes(text.value, plan.valueFormat, plan.encoders?.value);
  if ('problem' in value) return value;
  const headers: FileRecord['headers'][number][] = [];
  for (const [index, header] of plan.headers.entries()) {
    const read = bytes(text.headers[index]?.value ?? null, header.format);
    if ('problem' in read) return read;
    headers.push({ key: header.key, value: read.value });
  }
  const { partition, timestamp } = plan;
  const topic = plan.topic.text;
  return { value: { topic, partition, key: key.value ?? undefined, value: value.value, headers, timestamp } };
}
