/**
 * From a block to what it does: a plan that is checked once, and records made from it, each with its own
 * seed. Nothing is sent here.
 */
import type { Side } from '../schema/wire.ts';
import { type Encoder, encode, type Format, plainText, readFormat, withSchema } from './formats.ts';
import { nullFormat } from './jsonPragmas.ts';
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
import {
  parseTemplate,
  renderTemplate,
  type Template,
  TemplateFailure,
  type TemplateFunctions,
  unknownCalls,
} from './template.ts';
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
  /** Errors among them. */
  | { readonly problems: readonly Problem[] };

/** What a producer block sends, or every reason why it cannot. Templates are looked up when functions are given. */
export function planProducer(block: ProducerBlock, functions?: TemplateFunctions): Plan<ProducerPlan> {
  const problems: Problem[] = [];
  const report: Report = (_field, found) => problems.push(found);
  const topic = topicOf(block, problems);
  const fields = fieldsOf(block, report);
  if (fields.value === undefined && pragmaOf(block, 'tombstone') === undefined) {
    problems.push(
      problem(
        'value-missing',
        'error',
        block.keyword,
        'This PRODUCER block has no value. Add a value, or add "-- @tombstone" to publish a null value.',
      ),
    );
  }
  const plan = planFields({ ...fields, topic }, report, functions);
  const isInLines = block.value !== undefined && plan.value?.text.includes('\r') === true;
  const value = isInLines ? parseTemplate(linesOf(block.value.text)) : plan.value;
  return planned({ ...plan, value }, problems);
}

/** Lines end as the file was saved; what is sent does not depend on it. */
export function linesOf(value: string): string {
  return value.replace(/\r\n?/g, '\n');
}

function planned<T>(plan: T, problems: readonly Problem[]): Plan<T> {
  return problems.some(({ severity }) => severity === 'error') ? { problems } : { plan, warnings: problems };
}

/** The plan is of use only when no error was reported. */
export function planFields(
  fields: ProducerFields,
  report: Report,
  functions?: TemplateFunctions,
): ProducerPlan {
  const template = (field: ProducerField, text: Text | undefined): Template | undefined =>
    templateOf(text, (found) => report(field, found), functions);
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

/** How a consumer block reads, or every reason why it cannot. */
export function planConsumer(block: ConsumerBlock): Plan<ConsumerPlan> {
  const problems: Problem[] = [];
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
  const partitions = propertyOf(block, 'partitions')?.value;
  const plan: ConsumerPlan = {
    topic: topicOf(block, problems),
    group: block.label.text === '' ? undefined : block.label.text,
    from: read(propertyOf(block, 'from')?.value, readFrom) ?? 'latest',
    partitions:
      partitions === undefined || partitions.text === '' ? undefined : read(partitions, readPartitions),
    keyFormat: format('key'),
    valueFormat: format('value'),
    cluster: pragmaOf(block, 'cluster')?.value.text,
  };
  return planned(plan, problems);
}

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
  try {
    return render(plan, seed, now, functions);
  } catch (error) {
    if (error instanceof TemplateFailure) {
      const { call, message } = error;
      const nowhere = { start: 0, end: 0 };
      return {
        problem: problem('template', 'error', nowhere, 'Template "{0}" failed: {1}', call, message),
      };
    }
    throw error;
  }
}

function render(
  plan: ProducerPlan,
  seed: number,
  now: number,
  functions: TemplateFunctions | undefined,
): Read<FileRecord> {
  const fill = (template: Template): string => {
    functions?.seed(seed);
    return renderTemplate(template, now, functions);
  };
  const keyText = plan.key && fill(plan.key);
  // A template may come out as no key; only what is written as empty is a key of no bytes.
  const hasKey = keyText !== undefined && (keyText !== '' || plan.key?.text === '');
  const key = hasKey ? encode(keyText, plan.keyFormat, plan.encoders?.key) : undefined;
  if (key !== undefined && 'problem' in key) return key;
  const value = plan.value && encode(fill(plan.value), plan.valueFormat, plan.encoders?.value);
  if (value !== undefined && 'problem' in value) return value;
  const headers: { readonly key: string; readonly value: Uint8Array | null }[] = [];
  for (const header of plan.headers) {
    const read = header.value && encode(fill(header.value), header.format);
    if (read !== undefined && 'problem' in read) return read;
    headers.push({ key: header.key, value: read?.value ?? null });
  }
  const { partition, timestamp } = plan;
  const topic = plan.topic.text;
  return { value: { topic, partition, key: key?.value, value: value?.value ?? null, headers, timestamp } };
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

function topicOf(block: KafkaFileBlock, problems: Problem[]): Text {
  const topic = propertyOf(block, 'topic');
  if (topic !== undefined && topic.value.text !== '') {
    return topic.value;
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
): Template | undefined {
  if (text === undefined) {
    return undefined;
  }
  const template = parseTemplate(text.text);
  const unknown = functions === undefined ? [] : unknownCalls(template, functions);
  for (const found of [...template.problems, ...unknown]) {
    report(placedIn(text, found));
  }
  return template;
}

function callsFunction(template: Template | undefined): boolean {
  return template?.calls.some((call) => call.kind === 'function') === true;
}
