/**
 * Validates a block once and converts it to a plan, which holds the parsed settings and templates of the
 * block. `render.ts` creates records from the plan. This module sends nothing.
 */

import type { RecordSide } from '../schema/wire.ts';
import { type DataFormat, plainText, readFormat, type SchemaEncoder, withSchema } from './formats.ts';
import { nullFormat } from './jsonPragmas.ts';
import { pragmaProblems } from './pragmaProblems.ts';
import {
  type FieldProblemReporter,
  type ProducerField,
  type ProducerFields,
  readProducerFields,
} from './producerFields.ts';
import {
  type ConsumerBlock,
  createProblem,
  findPragma,
  findProperty,
  isVerbatim,
  type KafkaFileBlock,
  type KafkaFileProblem,
  type ProducerBlock,
  shiftProblem,
  type TextSpan,
  type ValueOrProblem,
} from './syntax.ts';
import { parseTemplate, type Template, type TemplateFunctions, unknownCallProblems } from './template.ts';
import {
  type Acks,
  checkStartPosition,
  parseStartPosition,
  readAcks,
  readInterval,
  readPartition,
  readPartitions,
  readTimestamp,
  type StartPosition,
} from './values.ts';
import { readRowSource, splitValue } from './variables/rows.ts';
import type { VariableScope } from './variables/scope.ts';
import { referencedSecrets } from './variables/secrets.ts';
import { substituteText } from './variables/substitute.ts';

/** A record created from a producer block. It has the same shape as the record that the client sends. */
export interface FileRecord {
  readonly topic: string;
  readonly partition: number | undefined;
  readonly key: Uint8Array | undefined;
  /** Null means a tombstone. */
  readonly value: Uint8Array | null;
  readonly headers: readonly { readonly key: string; readonly value: Uint8Array | null }[];
  readonly timestamp: number | undefined;
}

export interface ProducerPlan {
  readonly topic: TextSpan;
  readonly key: Template | undefined;
  /** Undefined means a tombstone. */
  readonly value: Template | undefined;
  /** The value of each message, for `-- @messages: lines` or `array`. */
  readonly values?: readonly Template[] | undefined;
  /** The path of the data file, as in `-- @messages: orders.csv`. */
  readonly rowFile?: string;
  readonly headers: readonly HeaderPlan[];
  readonly keyFormat: DataFormat;
  readonly valueFormat: DataFormat;
  /** The sides without a format, which get the encoding of their topic. */
  readonly unformattedSides: readonly RecordSide[];
  /** Set by the caller after it has loaded the schemas that the formats refer to. */
  readonly encoders?: Readonly<Partial<Record<RecordSide, SchemaEncoder>>>;
  readonly partition: number | undefined;
  readonly timestamp: number | undefined;
  /** The source of `timestamp`, with resolved variables. */
  readonly timestampText: string | undefined;
  /** Undefined means `all`. */
  readonly acks: Acks | undefined;
  /** The time between records. Undefined if the block does not repeat. */
  readonly intervalMs: number | undefined;
}

interface HeaderPlan {
  readonly key: string;
  /** Undefined means a null value. */
  readonly value: Template | undefined;
  readonly format: DataFormat;
}

export interface ConsumerPlan {
  readonly topic: TextSpan;
  /** Undefined means that the consumer reads without a group. */
  readonly group: string | undefined;
  readonly from: StartPosition;
  readonly partitions: readonly number[] | undefined;
  readonly keyFormat: DataFormat;
  readonly valueFormat: DataFormat;
}

export type PlanResult<T> =
  | { readonly plan: T; readonly warnings: readonly KafkaFileProblem[] }
  /** `error` is the first problem with error severity. */
  | { readonly problems: readonly KafkaFileProblem[]; readonly error: KafkaFileProblem };

/**
 * Returns the plan for a producer block, or all of its problems. If `functions` is passed, template calls are
 * also validated. Without a scope, variables are not resolved, so the plan is only useful for validation.
 */
export function planProducer(
  block: ProducerBlock,
  functions?: TemplateFunctions,
  scope?: VariableScope,
): PlanResult<ProducerPlan> {
  const problems = initialProblems(block, scope);
  const addProblem = (problem: KafkaFileProblem) => problems.push(problem);
  const report: FieldProblemReporter = (_field, problem) => addProblem(problem);
  const topic = resolveTopic(block, scope, problems);
  const fields = readProducerFields(block, report);
  const source = readOptional(findPragma(block, 'messages')?.value, readRowSource, addProblem);
  const isValueMissing = fields.value === undefined && findPragma(block, 'tombstone') === undefined;
  if (isValueMissing && source?.kind !== 'file') {
    const template =
      'This PRODUCER block has no value. Add a value, or add "-- @tombstone" to publish a null value.';
    addProblem(createProblem('value-missing', 'error', block.keyword, template));
  }
  const partition = resolveVariables(fields.partition, scope, problems);
  const timestamp = resolveVariables(fields.timestamp, scope, problems);
  const plan = planFields({ ...fields, topic, partition, timestamp, hasVariables: true }, report, functions);
  const hasCarriageReturns = block.value !== undefined && plan.value?.text.includes('\r') === true;
  const value = hasCarriageReturns ? valueTemplate(block.value) : plan.value;
  if (source === undefined) return toPlanResult({ ...plan, value }, problems);
  if (source.kind === 'file')
    return toPlanResult(
      { ...plan, value: isValueMissing ? parseTemplate('{{row}}', true) : value, rowFile: source.path },
      problems,
    );
  const values = readOptional(block.value, (text) => splitValue(text, source.kind), addProblem)?.map(
    valueTemplate,
  );
  return toPlanResult({ ...plan, value, values }, problems);
}

function valueTemplate({ text }: TextSpan): Template {
  return parseTemplate(normalizeLineEndings(text), true);
}

/** Converts line endings to `\n`, so that the message does not depend on how the file was saved. */
export function normalizeLineEndings(value: string): string {
  return value.replace(/\r\n?/g, '\n');
}

function toPlanResult<T>(plan: T, problems: readonly KafkaFileProblem[]): PlanResult<T> {
  const error = problems.find(({ severity }) => severity === 'error');
  return error === undefined ? { plan, warnings: problems } : { problems, error };
}

/** Builds a plan from producer fields. The plan is only valid if no error was reported. */
export function planFields(
  fields: ProducerFields,
  report: FieldProblemReporter,
  functions?: TemplateFunctions,
): ProducerPlan {
  const template = (field: ProducerField, text: TextSpan | undefined): Template | undefined =>
    parseFieldTemplate(text, (problem) => report(field, problem), functions, fields.hasVariables);
  const read = <T>(
    field: ProducerField,
    text: TextSpan | undefined,
    reader: (text: string) => ValueOrProblem<T>,
  ) => readOptional(text, reader, (problem) => report(field, problem));
  const format = (side: RecordSide): DataFormat => {
    const formatText = fields[`${side}Format`];
    const baseFormat =
      formatText === undefined ? plainText : read(`${side}Format`, formatText, readProducerFormat);
    if (baseFormat === undefined) return plainText;
    return (
      read(`${side}Schema`, fields[`${side}Schema`], (text) => withSchema(baseFormat, text)) ?? baseFormat
    );
  };
  const key = template('key', fields.key);
  const value = template('value', fields.value);
  const headers = fields.headers.map(({ key, value, format }): HeaderPlan => {
    if (format === nullFormat) return { key, value: undefined, format: plainText };
    const formatText = format === '' ? undefined : { ...value, text: format };
    const read =
      readOptional(formatText, readHeaderFormat, (problem) => report('headers', problem)) ?? plainText;
    return { key, value: template('headers', value), format: read };
  });
  return {
    topic: fields.topic ?? { text: '', start: 0, end: 0 },
    key,
    value,
    headers,
    keyFormat: format('key'),
    valueFormat: format('value'),
    unformattedSides: listUnformattedSides(fields),
    partition: read('partition', fields.partition, readPartition),
    timestamp: read('timestamp', fields.timestamp, readTimestamp),
    timestampText: fields.timestamp?.text,
    acks: read('acks', fields.acks, readAcks),
    intervalMs: read('every', fields.every, readInterval),
  };
}

/**
 * Returns the plan for a consumer block, or all of its problems. Without a scope, variables are not resolved.
 */
export function planConsumer(block: ConsumerBlock, scope?: VariableScope): PlanResult<ConsumerPlan> {
  const problems = initialProblems(block, scope);
  const read = <T>(text: TextSpan | undefined, reader: (text: string) => ValueOrProblem<T>) =>
    readOptional(text, reader, (problem) => problems.push(problem));
  const format = (side: RecordSide): DataFormat => {
    const baseFormat = read(findProperty(block, `${side}-format`)?.value, readConsumerFormat) ?? plainText;
    // This is only a warning, because consuming without the schema is harmless.
    const warn = (problem: KafkaFileProblem) => problems.push({ ...problem, severity: 'warning' });
    return (
      readOptional(
        findProperty(block, `${side}-schema`)?.value,
        (text) => withSchema(baseFormat, text),
        warn,
      ) ?? baseFormat
    );
  };
  const readStart = (): StartPosition => {
    const source = resolveVariables(findProperty(block, 'from')?.value, scope, problems);
    const position = read(source, parseStartPosition) ?? 'latest';
    if (source !== undefined) problems.push(...checkStartPosition(source, position));
    return position;
  };
  const partitions = resolveVariables(findProperty(block, 'partitions')?.value, scope, problems);
  const plan: ConsumerPlan = {
    topic: resolveTopic(block, scope, problems),
    group: (resolveVariables(block.label, scope, problems) ?? block.label).text || undefined,
    from: readStart(),
    partitions:
      partitions === undefined || partitions.text === '' ? undefined : read(partitions, readPartitions),
    keyFormat: format('key'),
    valueFormat: format('value'),
  };
  return toPlanResult(plan, problems);
}

/** An empty key is a format of its own. */
function listUnformattedSides({ key, keyFormat, valueFormat }: ProducerFields): readonly RecordSide[] {
  const sides: RecordSide[] = [];
  if (keyFormat === undefined && key?.text !== '') sides.push('key');
  if (valueFormat === undefined) sides.push('value');
  return sides;
}

function readProducerFormat(text: string): ValueOrProblem<DataFormat> {
  return readFormat(text, false);
}

function readHeaderFormat(text: string): ValueOrProblem<DataFormat> {
  const read = readProducerFormat(text);
  if ('problem' in read || read.value.name !== 'schema') return read;
  const template = 'Format "{0}" is for keys and values. Use a text or number format for a header.';
  return { problem: createProblem('format', 'error', { start: 0, end: text.length }, template, text) };
}

function readConsumerFormat(text: string): ValueOrProblem<DataFormat> {
  return readFormat(text, true);
}

/**
 * Resolves the templates in a field that is the same for all messages of a block, such as the topic. Returns
 * undefined if the templates cannot be resolved.
 */
function resolveVariables(
  text: TextSpan | undefined,
  scope: VariableScope | undefined,
  problems: KafkaFileProblem[],
): TextSpan | undefined {
  if (text?.text.includes('{{') !== true) return text;
  const secret = scope && referencedSecrets(text.text, scope)[0];
  if (secret !== undefined) {
    const template =
      'Secret "{0}" would be visible here. Use it only in keys, headers, values and expectations.';
    problems.push(createProblem('variable', 'error', text, template, secret));
    return undefined;
  }
  const resolved =
    scope &&
    readOptional(
      text,
      (fieldText) => substituteText(fieldText, scope),
      (problem) => problems.push(problem),
    );
  return resolved === undefined ? undefined : { ...text, text: resolved };
}

function initialProblems(
  { pragmas, kind }: KafkaFileBlock,
  scope: VariableScope | undefined,
): KafkaFileProblem[] {
  return [...(scope?.blocker ? [scope.blocker] : []), ...pragmaProblems(pragmas, kind)];
}

function resolveTopic(
  block: KafkaFileBlock,
  scope: VariableScope | undefined,
  problems: KafkaFileProblem[],
): TextSpan {
  const topic = findProperty(block, 'topic');
  const name = resolveVariables(topic?.value, scope, problems) ?? topic?.value;
  if (name !== undefined && name.text !== '') {
    scope?.variables.names.add(name.text);
    return name;
  }
  const template = 'The {0} needs a topic: write "topic:" and its name below {1}.';
  problems.push(
    createProblem(
      'topic-missing',
      'error',
      topic ?? block.keyword,
      template,
      block.kind,
      block.kind.toUpperCase(),
    ),
  );
  return { text: '', ...block.keyword };
}

/**
 * Makes the offsets of a problem relative to the block instead of the field. If the field was decoded from a
 * JSON pragma, its offsets do not match the file, so the problem covers the whole field.
 */
function relocateProblem(text: TextSpan, original: KafkaFileProblem): KafkaFileProblem {
  const { start, end } = text;
  if (isVerbatim(text)) return shiftProblem(original, start);
  const { fix: _fix, keepFix: _keep, ...rest } = original;
  return { ...rest, start, end };
}

/** Parses an optional field and reports any problem at the position of the field. */
function readOptional<T>(
  text: TextSpan | undefined,
  read: (text: string) => ValueOrProblem<T>,
  report: (problem: KafkaFileProblem) => void,
): T | undefined {
  if (text === undefined) {
    return undefined;
  }
  const result = read(text.text);
  if ('problem' in result) {
    report(relocateProblem(text, result.problem));
    return undefined;
  }
  return result.value;
}

function parseFieldTemplate(
  text: TextSpan | undefined,
  report: (problem: KafkaFileProblem) => void,
  functions: TemplateFunctions | undefined,
  hasVariables: boolean | undefined,
): Template | undefined {
  if (text === undefined) {
    return undefined;
  }
  const template = parseTemplate(text.text, hasVariables);
  const unknownCalls = functions === undefined ? [] : unknownCallProblems(template, functions);
  for (const problem of [...template.problems, ...unknownCalls]) {
    report(relocateProblem(text, problem));
  }
  return template;
}
