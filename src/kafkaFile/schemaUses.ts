/**
 * Where a block names a schema, and what that schema says of its key or value. Schemas are loaded elsewhere
 * and handed in.
 */
import type { Encoded } from '../schema/schema.ts';
import type { Side } from '../schema/wire.ts';
import { type Encoder, readFormat, withSchema } from './formats.ts';
import { fieldsOf } from './producerFields.ts';
import type { SchemaFormat } from './schemaFormat.ts';
import { type KafkaFile, type KafkaFileBlock, pragmaOf, propertyOf, type Span, type Text } from './syntax.ts';
import {
  parseTemplate,
  renderTemplate,
  TemplateFailure,
  type TemplateFunctions,
  unknownCalls,
} from './template.ts';

export interface SchemaUse {
  readonly topic: string;
  readonly side: Side;
  readonly format: SchemaFormat;
  /** The value of `value-schema:`, else that of `value-format:`. */
  readonly place: Span;
  /** What a producer encodes with it. */
  readonly text: Text | undefined;
}

/** False for most files, without reading their blocks. */
export function namesSchemas({ text }: KafkaFile): boolean {
  return /-format[ \t]*:[ \t]*(?:avro|protobuf|json-schema)/.test(text);
}

/** Also of a block that cannot run yet. A tombstone needs no schema for its value. */
export function schemaUses(block: KafkaFileBlock): readonly SchemaUse[] {
  const topic = propertyOf(block, 'topic')?.value.text ?? '';
  const sides: readonly Side[] = pragmaOf(block, 'tombstone') === undefined ? ['key', 'value'] : ['key'];
  return sides.flatMap((side) => {
    const written = propertyOf(block, `${side}-format`)?.value;
    if (written === undefined || topic === '') return [];
    const schema = propertyOf(block, `${side}-schema`)?.value;
    const format = schemaFormatOf(written.text, schema?.text);
    if (format === undefined) return [];
    const text = block.kind === 'producer' ? fieldsOf(block, () => undefined)[side] : undefined;
    return [{ topic, side, format, place: schema?.text ? schema : written, text }];
  });
}

/** undefined for any other format, and for a mistake in either text. */
export function schemaFormatOf(format: string, schema = ''): SchemaFormat | undefined {
  const named = readFormat(format, false);
  const read = 'value' in named ? withSchema(named.value, schema) : named;
  return 'value' in read && read.value.name === 'schema' ? read.value : undefined;
}

/**
 * Encodes one rendering of a template, with seed 0. Problems point into the text as it is written.
 * @returns undefined when the template itself is wrong, which is told elsewhere, or names values that only a
 * run has
 */
export function tryEncoding(
  text: string,
  encoder: Encoder,
  now: number,
  functions?: TemplateFunctions,
): Encoded | undefined {
  const filled = fill(text, now, functions);
  if (filled === undefined) return undefined;
  const encoded = encoder.encode(filled.json);
  if (encoded.problems === undefined) return encoded;
  const written = (offset: number, edge: keyof Span): number => {
    const last = filled.calls.findLast(({ result }) => result.start < offset);
    if (last === undefined) return offset;
    return offset < last.result.end ? last.call[edge] : last.call.end + offset - last.result.end;
  };
  const problems = encoded.problems.map(({ start, end, message }) => ({
    start: written(start, 'start'),
    end: written(end, 'end'),
    message,
  }));
  return { problems: problems.toSorted((one, other) => one.start - other.start) };
}

interface Filled {
  readonly json: string;
  /** Where each stands in the template, and its result in the JSON. */
  readonly calls: readonly { readonly call: Span; readonly result: Span }[];
}

function fill(text: string, now: number, functions: TemplateFunctions | undefined): Filled | undefined {
  const template = parseTemplate(text, true);
  if (template.calls.some(({ kind }) => kind === 'reference')) return undefined;
  const problems = [...template.problems, ...unknownCalls(template, functions ?? { modules: new Map() })];
  if (problems.some(({ severity }) => severity === 'error')) return undefined;
  const calls: Filled['calls'][number][] = [];
  functions?.seed(0);
  try {
    return {
      json: renderTemplate(template, now, functions, (call, result) => calls.push({ call, result })),
      calls,
    };
  } catch (error) {
    if (error instanceof TemplateFailure) return undefined;
    throw error;
  }
}
