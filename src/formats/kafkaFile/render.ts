/** Creates a record from a plan. It renders the key, value and headers as text and then encodes them. */
import { type DataFormat, encodeWithFormat, type SchemaEncoder } from './formats.ts';
import type { FileRecord, ProducerPlan } from './plan.ts';
import type { ValueOrProblem } from './syntax.ts';
import { renderTemplate, type Template, type TemplateFunctions, tryRendering } from './template.ts';
import type { MessageText } from './variables/scope.ts';

/**
 * Renders one record. The key, the value and each header start from the same seed, so the same template
 * yields the same value in all of them. Returns a problem if a text cannot be encoded or a template function
 * rejects its arguments.
 */
export function renderRecord(
  plan: ProducerPlan,
  seed: number,
  now: number,
  functions?: TemplateFunctions,
): ValueOrProblem<FileRecord> {
  const text = renderSeededText(plan, seed, now, functions);
  return 'problem' in text ? text : encodeRecord(plan, text.value);
}

/** Returns the texts that `renderRecord` encodes. */
export function renderSeededText(
  plan: ProducerPlan,
  seed: number,
  now: number,
  functions?: TemplateFunctions,
): ValueOrProblem<MessageText> {
  return renderText(plan, (template) => {
    functions?.seed(seed);
    return tryRendering(() => renderTemplate(template, now, functions));
  });
}

export function renderText(
  plan: ProducerPlan,
  renderField: (template: Template) => ValueOrProblem<string>,
): ValueOrProblem<MessageText> {
  const texts: (string | null)[] = [];
  for (const template of [plan.key, plan.value, ...plan.headers.map(({ value }) => value)]) {
    const result = template === undefined ? { value: null } : renderField(template);
    if ('problem' in result) return result;
    texts.push(result.value);
  }
  const [key = null, value = null, ...rest] = texts;
  const headers = plan.headers.map((header, index) => ({ key: header.key, value: rest[index] ?? null }));
  // A template that renders as empty text yields a null key. Only an explicitly empty key has zero bytes.
  return { value: { key: key === '' && plan.key?.text !== '' ? null : key, value, headers } };
}

export function encodeRecord(plan: ProducerPlan, text: MessageText): ValueOrProblem<FileRecord> {
  const encodePart = (
    part: string | null,
    format: DataFormat,
    encoder?: SchemaEncoder,
  ): ValueOrProblem<Uint8Array | null> =>
    part === null ? { value: null } : encodeWithFormat(part, format, encoder);
  const key = encodePart(text.key, plan.keyFormat, plan.encoders?.key);
  if ('problem' in key) return key;
  const value = encodePart(text.value, plan.valueFormat, plan.encoders?.value);
  if ('problem' in value) return value;
  const headers: FileRecord['headers'][number][] = [];
  for (const [index, header] of plan.headers.entries()) {
    const result = encodePart(text.headers[index]?.value ?? null, header.format);
    if ('problem' in result) return result;
    headers.push({ key: header.key, value: result.value });
  }
  const { partition, timestamp } = plan;
  const topic = plan.topic.text;
  return { value: { topic, partition, key: key.value ?? undefined, value: value.value, headers, timestamp } };
}
