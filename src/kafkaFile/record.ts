/**
 * From a block to what it does: a plan that is checked once. `render.ts` makes records of it; nothing is sent
 * here.
 */

import type { Side } from '../schema/wire.ts';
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
  readAcks,
  readFrom,
  readInterval,
  readPartition,
  readPartitions,
  readTimestamp,
  type StartPosition,
} from './values.ts';
import { fillText } from './variables/fill.ts';
import { readRowSource, splitValue } from './variables/rows.ts';
import type { Scope } from './variables/scope.ts';
import { secretsNamed } from './variables/secrets.ts';

/** A record as a producer block describes it; the same shape as the client's `RecordToSend`. */
export interface FileRecord {
  readonly topic: string;
  readonly partition: number | undefined;
  readonly key: Uint8Array | undefined;
  /** null = tombstone. */
  readonly value: Uint8Array | null;
  readonly headers: readonly { readonly key: string; readonly value: Uint8Array | null }[];
  readonly timestamp: number | undefined;
}

export interface ProducerPlan {
  readonly topic: TextSpan;
  readonly key: Template | undefined;
  /** undefined = tombstone. */
  readonly value: Template | undefined;
  /** `-- @messages: lines` or `array`: the value of each message. */
  readonly values?: readonly Template[] | undefined;
  /** `-- @messages: orders.csv` */
  readonly rowFile?: string;
  readonly headers: readonly HeaderPlan[];
  readonly keyFormat: DataFormat;
  readonly valueFormat: DataFormat;
  /** Added by who has loaded the schemas that the formats name. */
  readonly encoders?: Readonly<Partial<Record<Side, SchemaEncoder>>>;
  readonly partition: number | undefined;
  readonly timestamp: number | undefined;
  /** undefined = `all`. */
  readonly acks: Acks | undefined;
  /** Milliseconds between records; undefined when the block is run by hand. */
  readonly intervalMs: number | undefined;
  /** The cluster the block insists on (`-- @cluster: embedded`). */
  readonly cluster: string | undefined;
  /** True when `renderRecord` needs template functions. */
  readonly callsFunctions: boolean;
}

interface HeaderPlan {
  readonly key: string;
  /** undefined = null. */
  readonly value: Template | undefined;
  readonly format: DataFormat;
}

export interface ConsumerPlan {
  readonly topic: TextSpan;
  /** undefined = read without a group. */
  readonly group: string | undefined;
  readonly from: StartPosition;
  readonly partitions: readonly number[] | undefined;
  readonly keyFormat: DataFormat;
  readonly valueFormat: DataFormat;
  readonly cluster: string | undefined;
}

export type PlanResult<T> =
  | { readonly plan: T; readonly warnings: readonly KafkaFileProblem[] }
  /** `error` is the first error among them. */
  | { readonly problems: readonly KafkaFileProblem[]; readonly error: KafkaFileProblem };

/**
 * What a producer block sends, or every reason why it cannot. Templates are looked up when functions are
 * given. Without a scope the plan only checks the block: its variables are not filled in.
 */
export function planProducer(
  block: ProducerBlock,
  functions?: TemplateFunctions,
  scope?: Scope,
): PlanResult<ProducerPlan> {
  const problems = initialProblems(block, scope);
  const add = (error: KafkaFileProblem) => problems.push(error);
  const report: FieldProblemReporter = (_field, error) => add(error);
  const topic = resolveTopic(block, scope, problems);
  const fields = readProducerFields(block, report);
  const source = readOptional(findPragma(block, 'messages')?.value, readRowSource, add);
  const isValueMissing = fields.value === undefined && findPragma(block, 'tombstone') === undefined;
  if (isValueMissing && source?.kind !== 'file') {
    const template =
      'This PRODUCER block has no value. Add a value, or add "-- @tombstone" to publish a null value.';
    add(createProblem('value-missing', 'error', block.keyword, template));
  }
  const partition = resolveVariables(fields.partition, scope, problems);
  const timestamp = resolveVariables(fields.timestamp, scope, problems);
  const cluster = scope?.cluster ?? fields.cluster;
  const plan = planFields(
    { ...fields, topic, partition, timestamp, cluster, hasVariables: true },
    report,
    functions,
  );
  const hasCarriageReturns = block.value !== undefined && plan.value?.text.includes('\r') === true;
  const value = hasCarriageReturns ? valueTemplate(block.value) : plan.value;
  if (source === undefined) return toPlanResult({ ...plan, value }, problems);
  if (source.kind === 'file')
    return toPlanResult(
      { ...plan, value: isValueMissing ? wholeRow : value, rowFile: source.path },
      problems,
    );
  const values = readOptional(block.value, (text) => splitValue(text, source.kind), add)?.map(valueTemplate);
  return toPlanResult({ ...plan, value, values }, problems);
}

const wholeRow = parseTemplate('{{row}}', true);

function valueTemplate({ text }: TextSpan): Template {
  return parseTemplate(normalizeLineEndings(text), true);
}

/** Lines end as the file was saved; what is sent does not depend on it. */
export function normalizeLineEndings(value: string): string {
  return value.replace(/\r\n?/g, '\n');
}

function toPlanResult<T>(plan: T, problems: readonly KafkaFileProblem[]): PlanResult<T> {
  const error = problems.find(({ severity }) => severity === 'error');
  return error === undefined ? { plan, warnings: problems } : { problems, error };
}

/** The plan is of use only when no error was reported. */
export function planFields(
  fields: ProducerFields,
  report: FieldProblemReporter,
  functions?: TemplateFunctions,
): ProducerPlan {
  const template = (field: ProducerField, text: TextSpan | undefined): Template | undefined =>
    parseFieldTemplate(text, (error) => report(field, error), functions, fields.hasVariables);
  const read = <T>(
    field: ProducerField,
    text: TextSpan | undefined,
    reader: (text: string) => ValueOrProblem<T>,
  ) => readOptional(text, reader, (error) => report(field, error));
  const format = (side: Side): DataFormat => {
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
    const read = readOptional(formatText, readHeaderFormat, (error) => report('headers', error)) ?? plainText;
    return { key, value: template('headers', value), format: read };
  });
  return {
    topic: fields.topic ?? { text: '', start: 0, end: 0 },
    key,
    value,
    headers,
    keyFormat: format('key'),
    valueFormat: format('value'),
    partition: read('partition', fields.partition, readPartition),
    timestamp: read('timestamp', fields.timestamp, readTimestamp),
    acks: read('acks', fields.acks, readAcks),
    intervalMs: read('every', fields.every, readInterval),
    cluster: fields.cluster,
    callsFunctions: [key, value, ...headers.map((item) => item.value)].some(callsFunction),
  };
}

/**
 * How a consumer block reads, or every reason why it cannot. Without a scope its variables are not filled in.
 */
export function planConsumer(block: ConsumerBlock, scope?: Scope): PlanResult<ConsumerPlan> {
  const problems = initialProblems(block, scope);
  const read = <T>(text: TextSpan | undefined, reader: (text: string) => ValueOrProblem<T>) =>
    readOptional(text, reader, (error) => problems.push(error));
  const format = (side: Side): DataFormat => {
    const baseFormat = read(findProperty(block, `${side}-format`)?.value, readConsumerFormat) ?? plainText;
    // Reading without the schema does no harm.
    const warn = (error: KafkaFileProblem) => problems.push({ ...error, severity: 'warning' });
    return (
      readOptional(
        findProperty(block, `${side}-schema`)?.value,
        (text) => withSchema(baseFormat, text),
        warn,
      ) ?? baseFormat
    );
  };
  const partitions = resolveVariables(findProperty(block, 'partitions')?.value, scope, problems);
  const plan: ConsumerPlan = {
    topic: resolveTopic(block, scope, problems),
    group: (resolveVariables(block.label, scope, problems) ?? block.label).text || undefined,
    from: read(resolveVariables(findProperty(block, 'from')?.value, scope, problems), readFrom) ?? 'latest',
    partitions:
      partitions === undefined || partitions.text === '' ? undefined : read(partitions, readPartitions),
    keyFormat: format('key'),
    valueFormat: format('value'),
    cluster: scope?.cluster ?? findPragma(block, 'cluster')?.value.text,
  };
  return toPlanResult(plan, problems);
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
 * A text that is the same for all messages of a block. undefined when it has templates that cannot be filled
 * in.
 */
function resolveVariables(
  text: TextSpan | undefined,
  scope: Scope | undefined,
  problems: KafkaFileProblem[],
): TextSpan | undefined {
  if (text?.text.includes('{{') !== true) return text;
  const secret = scope && secretsNamed(text.text, scope)[0];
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
      (formatText) => fillText(formatText, scope),
      (error) => problems.push(error),
    );
  return resolved === undefined ? undefined : { ...text, text: resolved };
}

function initialProblems({ pragmas, kind }: KafkaFileBlock, scope: Scope | undefined): KafkaFileProblem[] {
  return [...(scope?.brokenGuard ? [scope.brokenGuard] : []), ...pragmaProblems(pragmas, kind)];
}

function resolveTopic(
  block: KafkaFileBlock,
  scope: Scope | undefined,
  problems: KafkaFileProblem[],
): TextSpan {
  const topic = findProperty(block, 'topic');
  const name = resolveVariables(topic?.value, scope, problems) ?? topic?.value;
  if (name !== undefined && name.text !== '') {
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

/** What does not stand in the file letter for letter, as in JSON, is marked as a whole. */
function relocateProblem(text: TextSpan, original: KafkaFileProblem): KafkaFileProblem {
  const { start, end } = text;
  if (isVerbatim(text)) return shiftProblem(original, start);
  const { fix: _fix, keepFix: _keep, ...rest } = original;
  return { ...rest, start, end };
}

/** Reads an optional value; its problem is reported at its place. */
function readOptional<T>(
  text: TextSpan | undefined,
  read: (text: string) => ValueOrProblem<T>,
  report: (result: KafkaFileProblem) => void,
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
  report: (error: KafkaFileProblem) => void,
  functions: TemplateFunctions | undefined,
  hasVariables: boolean | undefined,
): Template | undefined {
  if (text === undefined) {
    return undefined;
  }
  const template = parseTemplate(text.text, hasVariables);
  const unknown = functions === undefined ? [] : unknownCallProblems(template, functions);
  for (const error of [...template.problems, ...unknown]) {
    report(relocateProblem(text, error));
  }
  return template;
}

function callsFunction(template: Template | undefined): boolean {
  return template?.calls.some((call) => call.kind === 'function') === true;
}
