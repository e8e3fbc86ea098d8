/**
 * From a block to what it does: a plan that is checked once. `render.ts` makes records of it; nothing is sent
 * here.
 */

import type { Side } from '../schema/wire.ts';
import { type Encoder, type Format, plainText, readFormat, withSchema } from './formats.ts';
import { nullFormat } from './jsonPragmas.ts';
import { pragmaProblems } from './pragmaProblems.ts';
import { fieldsOf, type ProducerField, type ProducerFields, type Report } from './producerFields.ts';
import {
  type ConsumerBlock,
  isVerbatim,
  type KafkaFileBlock,
  type Problem,
  type ProducerBlock,
  pragmaOf,
  problem,
  propertyOf,
  type Read,
  shifted,
  type Text,
} from './syntax.ts';
import { parseTemplate, type Template, type TemplateFunctions, unknownCalls } from './template.ts';
import {
  type Acks,
  type From,
  readAcks,
  readFrom,
  readInterval,
  readPartition,
  readPartitions,
  readTimestamp,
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
  readonly topic: Text;
  readonly key: Template | undefined;
  /** undefined = tombstone. */
  readonly value: Template | undefined;
  /** `-- @messages: lines` or `array`: the value of each message. */
  readonly values?: readonly Template[] | undefined;
  /** `-- @messages: orders.csv` */
  readonly rowFile?: string;
  readonly headers: readonly HeaderPlan[];
  readonly keyFormat: Format;
  readonly valueFormat: Format;
  /** Added by who has loaded the schemas that the formats name. */
  readonly encoders?: Readonly<Partial<Record<Side, Encoder>>>;
  readonly partition: number | undefined;
  readonly timestamp: number | undefined;
  /** undefined = `all`. */
  readonly acks: Acks | undefined;
  /** Milliseconds between records; undefined when the block is run by hand. */
  readonly interval: number | undefined;
  /** The cluster the block insists on (`-- @cluster: embedded`). */
  readonly cluster: string | undefined;
  /** True when `renderRecord` needs template functions. */
  readonly callsFunctions: boolean;
}

interface HeaderPlan {
  readonly key: string;
  /** undefined = null. */
  readonly value: Template | undefined;
  readonly format: Format;
}

export interface ConsumerPlan {
  readonly topic: Text;
  /** undefined = read without a group. */
  readonly group: string | undefined;
  readonly from: From;
  readonly partitions: readonly number[] | undefined;
  readonly keyFormat: Format;
  readonly valueFormat: Format;
  readonly cluster: string | undefined;
}

export type Plan<T> =
  | { readonly plan: T; readonly warnings: readonly Problem[] }
  /** `error` is the first error among them. */
  | { readonly problems: readonly Problem[]; readonly error: Problem };

/**
 * What a producer block sends, or every reason why it cannot. Templates are looked up when functions are
 * given. Without a scope the plan only checks the block: its variables are not filled in.
 */
export function planProducer(
  block: ProducerBlock,
  functions?: TemplateFunctions,
  scope?: Scope,
): Plan<ProducerPlan> {
  const problems = pragmaMistakes(block, scope);
  const add = (found: Problem) => problems.push(found);
  const report: Report = (_field, found) => add(found);
  const topic = topicOf(block, scope, problems);
  const fields = fieldsOf(block, report);
  const source = readText(pragmaOf(block, 'messages')?.value, readRowSource, add);
  const isLeftOut = fields.value === undefined && pragmaOf(block, 'tombstone') === undefined;
  if (isLeftOut && source?.kind !== 'file') {
    const template =
      'This PRODUCER block has no value. Add a value, or add "-- @tombstone" to publish a null value.';
    add(problem('value-missing', 'error', block.keyword, template));
  }
  const partition = filled(fields.partition, scope, problems);
  const timestamp = filled(fields.timestamp, scope, problems);
  const cluster = scope?.cluster ?? fields.cluster;
  const plan = planFields(
    { ...fields, topic, partition, timestamp, cluster, hasVariables: true },
    report,
    functions,
  );
  const isInLines = block.value !== undefined && plan.value?.text.includes('\r') === true;
  const value = isInLines ? valueTemplate(block.value) : plan.value;
  if (source === undefined) return planned({ ...plan, value }, problems);
  if (source.kind === 'file')
    return planned({ ...plan, value: isLeftOut ? wholeRow : value, rowFile: source.path }, problems);
  const values = readText(block.value, (text) => splitValue(text, source.kind), add)?.map(valueTemplate);
  return planned({ ...plan, value, values }, problems);
}

const wholeRow = parseTemplate('{{row}}', true);

function valueTemplate({ text }: Text): Template {
  return parseTemplate(linesOf(text), true);
}

/** Lines end as the file was saved; what is sent does not depend on it. */
export function linesOf(value: string): string {
  return value.replace(/\r\n?/g, '\n');
}

function planned<T>(plan: T, problems: readonly Problem[]): Plan<T> {
  const error = problems.find(({ severity }) => severity === 'error');
  return error === undefined ? { plan, warnings: problems } : { problems, error };
}

/** The plan is of use only when no error was reported. */
export function planFields(
  fields: ProducerFields,
  report: Report,
  functions?: TemplateFunctions,
): ProducerPlan {
  const template = (field: ProducerField, text: Text | undefined): Template | undefined =>
    templateOf(text, (found) => report(field, found), functions, fields.hasVariables);
  const read = <T>(field: ProducerField, text: Text | undefined, reader: (text: string) => Read<T>) =>
    readText(text, reader, (found) => report(field, found));
  const format = (side: Side): Format => {
    const written = fields[`${side}Format`];
    const named = written === undefined ? plainText : read(`${side}Format`, written, readProducerFormat);
    if (named === undefined) return plainText;
    return read(`${side}Schema`, fields[`${side}Schema`], (text) => withSchema(named, text)) ?? named;
  };
  const key = template('key', fields.key);
  const value = template('value', fields.value);
  const headers = fields.headers.map(({ key, value, format }): HeaderPlan => {
    if (format === nullFormat) return { key, value: undefined, format: plainText };
    const written = format === '' ? undefined : { ...value, text: format };
    const read = readText(written, readHeaderFormat, (found) => report('headers', found)) ?? plainText;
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
    interval: read('every', fields.every, readInterval),
    cluster: fields.cluster,
    callsFunctions: [key, value, ...headers.map((item) => item.value)].some(callsFunction),
  };
}

/**
 * How a consumer block reads, or every reason why it cannot. Without a scope its variables are not filled in.
 */
export function planConsumer(block: ConsumerBlock, scope?: Scope): Plan<ConsumerPlan> {
  const problems = pragmaMistakes(block, scope);
  const read = <T>(text: Text | undefined, reader: (text: string) => Read<T>) =>
    readText(text, reader, (found) => problems.push(found));
  const format = (side: Side): Format => {
    const named = read(propertyOf(block, `${side}-format`)?.value, readConsumerFormat) ?? plainText;
    // Reading without the schema does no harm.
    const warn = (found: Problem) => problems.push({ ...found, severity: 'warning' });
    return (
      readText(propertyOf(block, `${side}-schema`)?.value, (text) => withSchema(named, text), warn) ?? named
    );
  };
  const partitions = filled(propertyOf(block, 'partitions')?.value, scope, problems);
  const plan: ConsumerPlan = {
    topic: topicOf(block, scope, problems),
    group: (filled(block.label, scope, problems) ?? block.label).text || undefined,
    from: read(filled(propertyOf(block, 'from')?.value, scope, problems), readFrom) ?? 'latest',
    partitions:
      partitions === undefined || partitions.text === '' ? undefined : read(partitions, readPartitions),
    keyFormat: format('key'),
    valueFormat: format('value'),
    cluster: scope?.cluster ?? pragmaOf(block, 'cluster')?.value.text,
  };
  return planned(plan, problems);
}

function readProducerFormat(text: string): Read<Format> {
  return readFormat(text, false);
}

function readHeaderFormat(text: string): Read<Format> {
  const read = readProducerFormat(text);
  if ('problem' in read || read.value.name !== 'schema') return read;
  const template = 'Format "{0}" is for keys and values. Use a text or number format for a header.';
  return { problem: problem('format', 'error', { start: 0, end: text.length }, template, text) };
}

function readConsumerFormat(text: string): Read<Format> {
  return readFormat(text, true);
}

/**
 * A text that is the same for all messages of a block. undefined when it has templates that cannot be filled
 * in.
 */
function filled(text: Text | undefined, scope: Scope | undefined, problems: Problem[]): Text | undefined {
  if (text?.text.includes('{{') !== true) return text;
  const secret = scope && secretsNamed(text.text, scope)[0];
  if (secret !== undefined) {
    const template =
      'Secret "{0}" would be visible here. Use it only in keys, headers, values and expectations.';
    problems.push(problem('variable', 'error', text, template, secret));
    return undefined;
  }
  const found =
    scope &&
    readText(
      text,
      (written) => fillText(written, scope),
      (one) => problems.push(one),
    );
  return found === undefined ? undefined : { ...text, text: found };
}

function pragmaMistakes({ pragmas, kind }: KafkaFileBlock, scope: Scope | undefined): Problem[] {
  return [...(scope?.brokenGuard ? [scope.brokenGuard] : []), ...pragmaProblems(pragmas, kind)];
}

function topicOf(block: KafkaFileBlock, scope: Scope | undefined, problems: Problem[]): Text {
  const topic = propertyOf(block, 'topic');
  const name = filled(topic?.value, scope, problems) ?? topic?.value;
  if (name !== undefined && name.text !== '') {
    return name;
  }
  const template = 'The {0} needs a topic: write "topic:" and its name below {1}.';
  problems.push(
    problem('topic-missing', 'error', topic ?? block.keyword, template, block.kind, block.kind.toUpperCase()),
  );
  return { text: '', ...block.keyword };
}

/** What does not stand in the file letter for letter, as in JSON, is marked as a whole. */
function placedIn(text: Text, found: Problem): Problem {
  const { start, end } = text;
  if (isVerbatim(text)) return shifted(found, start);
  const { fix: _fix, keep: _keep, ...said } = found;
  return { ...said, start, end };
}

/** Reads an optional value; its problem is reported at its place. */
function readText<T>(
  text: Text | undefined,
  read: (text: string) => Read<T>,
  report: (found: Problem) => void,
): T | undefined {
  if (text === undefined) {
    return undefined;
  }
  const found = read(text.text);
  if ('problem' in found) {
    report(placedIn(text, found.problem));
    return undefined;
  }
  return found.value;
}

function templateOf(
  text: Text | undefined,
  report: (found: Problem) => void,
  functions: TemplateFunctions | undefined,
  hasVariables: boolean | undefined,
): Template | undefined {
  if (text === undefined) {
    return undefined;
  }
  const template = parseTemplate(text.text, hasVariables);
  const unknown = functions === undefined ? [] : unknownCalls(template, functions);
  for (const found of [...template.problems, ...unknown]) {
    report(placedIn(text, found));
  }
  return template;
}

function callsFunction(template: Template | undefined): boolean {
  return template?.calls.some((call) => call.kind === 'function') === true;
}
