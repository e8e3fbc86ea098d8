/**
 * Finds the schemas that a block uses, and validates its key or value against them. The caller loads the
 * schemas.
 */
import type { EncodeResult } from '../schema/schema.ts';
import type { RecordSide } from '../schema/wire.ts';
import { readFormat, type SchemaEncoder, withSchema } from './formats.ts';
import { readProducerFields } from './producerFields.ts';
import type { ProducerText } from './producerText.ts';
import { type SchemaFormat, writeSchemaFormat } from './schemaFormat.ts';
import {
  findPragma,
  findProperty,
  type KafkaFile,
  type KafkaFileBlock,
  type Span,
  type TextSpan,
} from './syntax.ts';
import {
  parseTemplate,
  renderTemplate,
  TemplateCallError,
  type TemplateFunctions,
  unknownCallProblems,
} from './template.ts';

export interface SchemaUse {
  readonly topic: string;
  readonly side: RecordSide;
  readonly format: SchemaFormat;
  /** The span of the `value-schema:` value, or else of the `value-format:` value. */
  readonly span: Span;
  /** The text that a producer encodes with the schema. */
  readonly text: TextSpan | undefined;
}

/**
 * Returns true if the file may use a schema. This fast check excludes most files without parsing their
 * blocks.
 */
export function usesSchemas({ text }: KafkaFile): boolean {
  return /-format[ \t]*:[ \t]*(?:avro|protobuf|json)/.test(text);
}

/** Returns the schemas that a block uses, even if the block has errors. A tombstone needs no value schema. */
export function findSchemaUses(block: KafkaFileBlock): readonly SchemaUse[] {
  const topic = findProperty(block, 'topic')?.value.text ?? '';
  const sides: readonly RecordSide[] =
    findPragma(block, 'tombstone') === undefined ? ['key', 'value'] : ['key'];
  return sides.flatMap((side) => {
    const formatText = findProperty(block, `${side}-format`)?.value;
    if (formatText === undefined || topic === '') return [];
    const schema = findProperty(block, `${side}-schema`)?.value;
    const format = parseSchemaFormat(formatText.text, schema?.text);
    if (format === undefined) return [];
    const text = block.kind === 'producer' ? readProducerFields(block, () => undefined)[side] : undefined;
    return [{ topic, side, format, span: schema?.text ? schema : formatText, text }];
  });
}

/**
 * Returns true if the block may run even though its schema failed to load. For example, a consumer does not
 * need the subject if it can decode with a local file or with the schema ID in each message.
 */
export function isSchemaOptional(
  block: KafkaFileBlock,
  { format: { origin }, topic }: SchemaUse,
  hasLocalSchema: boolean,
): boolean {
  const usesSchemaIdOfMessage = origin.type === 'subject' && origin.subject === undefined;
  // If the topic name contains variables, its subject is known only when the block runs.
  const isSubjectOptional = block.kind === 'consumer' || topic.includes('{{');
  return isSubjectOptional && (usesSchemaIdOfMessage || hasLocalSchema);
}

/** Returns undefined if the format is not a schema format, or if either text is invalid. */
export function parseSchemaFormat(format: string, schema = ''): SchemaFormat | undefined {
  const baseFormat = readFormat(format, false);
  const result = 'value' in baseFormat ? withSchema(baseFormat.value, schema) : baseFormat;
  return 'value' in result && result.value.name === 'schema' ? result.value : undefined;
}

/** Returns the message with other paths for its schema files. */
export function mapSchemaPaths(text: ProducerText, convert: (path: string) => string): ProducerText {
  let result = text;
  for (const side of ['key', 'value'] as const) {
    const parsed = parseSchemaFormat(text[`${side}Format`], text[`${side}Schema`]);
    if (parsed === undefined || !('path' in parsed.origin)) continue;
    const path = convert(parsed.origin.path);
    if (path === parsed.origin.path) continue;
    const { format, schema } = writeSchemaFormat({ ...parsed, origin: { ...parsed.origin, path } });
    result = { ...result, [`${side}Format`]: format, [`${side}Schema`]: schema || undefined };
  }
  return result;
}

/**
 * Renders a template once with seed 0 and encodes the result. Problem offsets refer to the template text.
 * @returns Undefined if the template is invalid (which is reported elsewhere) or refers to values that only
 * exist at run time.
 */
export function tryEncoding(
  text: string,
  encoder: SchemaEncoder,
  now: number,
  functions?: TemplateFunctions,
): EncodeResult | undefined {
  const sample = renderSample(text, now, functions);
  if (sample === undefined) return undefined;
  const encoded = encoder.encode(sample.json);
  if (encoded.problems === undefined) return encoded;
  const toTemplateOffset = (offset: number, edge: keyof Span): number => {
    const last = sample.calls.findLast(({ result }) => result.start < offset);
    if (last === undefined) return offset;
    return offset < last.result.end ? last.call[edge] : last.call.end + offset - last.result.end;
  };
  const problems = encoded.problems.map(({ start, end, message }) => ({
    start: toTemplateOffset(start, 'start'),
    end: toTemplateOffset(end, 'end'),
    message,
  }));
  return { problems: problems.toSorted((a, b) => a.start - b.start) };
}

interface RenderedSample {
  readonly json: string;
  /** The span of each call in the template, and the span of its result in the JSON. */
  readonly calls: readonly { readonly call: Span; readonly result: Span }[];
}

function renderSample(
  text: string,
  now: number,
  functions: TemplateFunctions | undefined,
): RenderedSample | undefined {
  const template = parseTemplate(text, true);
  if (template.calls.some(({ kind }) => kind === 'reference')) return undefined;
  const problems = [
    ...template.problems,
    ...unknownCallProblems(template, functions ?? { modules: new Map() }),
  ];
  if (problems.some(({ severity }) => severity === 'error')) return undefined;
  const calls: RenderedSample['calls'][number][] = [];
  functions?.seed(0);
  try {
    return {
      json: renderTemplate(template, now, functions, (call, result) => calls.push({ call, result })),
      calls,
    };
  } catch (error) {
    if (error instanceof TemplateCallError) return undefined;
    throw error;
  }
}
