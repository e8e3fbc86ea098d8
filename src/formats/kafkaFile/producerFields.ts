/**
 * The input fields of a producer with their positions. They come from a PRODUCER block or from the Publish
 * form.
 */
import { type HeaderField, readHeaderPragma, readTextPragma } from './jsonPragmas.ts';
import {
  findPragma,
  findProperty,
  type KafkaFileProblem,
  type ProducerBlock,
  type TextSpan,
  type ValueOrProblem,
} from './syntax.ts';
import { readHeaders } from './values.ts';

/** Omitted fields are undefined. */
export interface ProducerFields {
  readonly topic: TextSpan | undefined;
  /** An empty text means a key of zero bytes. */
  readonly key: TextSpan | undefined;
  /** Undefined means a tombstone. */
  readonly value: TextSpan | undefined;
  readonly headers: readonly HeaderField[];
  readonly keyFormat: TextSpan | undefined;
  readonly valueFormat: TextSpan | undefined;
  readonly keySchema: TextSpan | undefined;
  readonly valueSchema: TextSpan | undefined;
  readonly partition: TextSpan | undefined;
  readonly timestamp: TextSpan | undefined;
  readonly acks: TextSpan | undefined;
  readonly every: TextSpan | undefined;
  /** True for a block. The Publish form does not support variables. */
  readonly hasVariables?: boolean;
}

export type ProducerField = Exclude<keyof ProducerFields, 'hasVariables'>;

/** Receives a problem and the field that it belongs to. */
export type FieldProblemReporter = (field: ProducerField, problem: KafkaFileProblem) => void;

/**
 * Collects the fields of a block. `-- @key:` and `-- @value:` only apply if the block has no regular key or
 * value.
 */
export function readProducerFields(block: ProducerBlock, report: FieldProblemReporter): ProducerFields {
  const pragma = (name: string): TextSpan | undefined => findPragma(block, name)?.value;
  const property = (name: string): TextSpan | undefined => findProperty(block, name)?.value;
  const unwrap = <T>(field: ProducerField, result: ValueOrProblem<T>): readonly T[] => {
    if ('value' in result) return [result.value];
    report(field, result.problem);
    return [];
  };
  const readFromPragma = (name: 'key' | 'value'): TextSpan | undefined => {
    const textPragma = findPragma(block, name);
    return textPragma && unwrap(name, readTextPragma(textPragma))[0];
  };
  const key = property('key');
  return {
    topic: property('topic'),
    key: key === undefined || key.text === '' ? readFromPragma('key') : key,
    value:
      findPragma(block, 'tombstone') === undefined ? (block.value ?? readFromPragma('value')) : undefined,
    headers: [
      ...readHeadersProperty(property('headers')),
      ...block.pragmas
        .filter(({ name }) => name.text === 'header')
        .flatMap((header) => unwrap('headers', readHeaderPragma(header))),
    ],
    keyFormat: property('key-format'),
    valueFormat: property('value-format'),
    keySchema: property('key-schema'),
    valueSchema: property('value-schema'),
    partition: pragma('partition'),
    timestamp: pragma('timestamp'),
    acks: pragma('acks'),
    every: property('every'),
  };
}

function readHeadersProperty(line: TextSpan | undefined): readonly HeaderField[] {
  if (line === undefined) return [];
  return readHeaders(line.text).headers.map(({ key, value }) => ({
    key: key.text,
    value: { text: value.text, start: line.start + value.start, end: line.start + value.end },
    format: '',
  }));
}
