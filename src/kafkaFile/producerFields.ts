/** What a producer is told, field by field and each with its place, by a block of a file or by a form. */
import { type HeaderField, readHeader, readText } from './jsonPragmas.ts';
import { type Problem, type ProducerBlock, pragmaOf, propertyOf, type Read, type Text } from './syntax.ts';
import { readHeaders } from './values.ts';

/** What is left out is undefined. */
export interface ProducerFields {
  readonly topic: Text | undefined;
  /** An empty text is empty key. */
  readonly key: Text | undefined;
  /** undefined = tombstone. */
  readonly value: Text | undefined;
  readonly headers: readonly HeaderField[];
  readonly keyFormat: Text | undefined;
  readonly valueFormat: Text | undefined;
  readonly keySchema: Text | undefined;
  readonly valueSchema: Text | undefined;
  readonly partition: Text | undefined;
  readonly timestamp: Text | undefined;
  readonly acks: Text | undefined;
  readonly every: Text | undefined;
  readonly cluster: string | undefined;
  /** A block can name variables; the form cannot. */
  readonly hasVariables?: boolean;
}

export type ProducerField = Exclude<keyof ProducerFields, 'hasVariables'>;

/** Hears of what is wrong, and in which field. */
export type Report = (field: ProducerField, found: Problem) => void;

/** `-- @key:` and `-- @value:` count where the block says nothing else. */
export function fieldsOf(block: ProducerBlock, report: Report): ProducerFields {
  const pragma = (name: string): Text | undefined => pragmaOf(block, name)?.value;
  const property = (name: string): Text | undefined => propertyOf(block, name)?.value;
  const read = <T>(field: ProducerField, found: Read<T>): readonly T[] => {
    if ('value' in found) return [found.value];
    report(field, found.problem);
    return [];
  };
  const written = (name: 'key' | 'value'): Text | undefined => {
    const found = pragmaOf(block, name);
    return found && read(name, readText(found))[0];
  };
  const key = property('key');
  return {
    topic: property('topic'),
    key: key === undefined || key.text === '' ? written('key') : key,
    value: pragmaOf(block, 'tombstone') === undefined ? (block.value ?? written('value')) : undefined,
    headers: [
      ...headersInLine(property('headers')),
      ...block.pragmas
        .filter(({ name }) => name.text === 'header')
        .flatMap((header) => read('headers', readHeader(header))),
    ],
    keyFormat: property('key-format'),
    valueFormat: property('value-format'),
    keySchema: property('key-schema'),
    valueSchema: property('value-schema'),
    partition: pragma('partition'),
    timestamp: pragma('timestamp'),
    acks: pragma('acks'),
    every: property('every'),
    cluster: pragma('cluster')?.text,
  };
}

function headersInLine(line: Text | undefined): readonly HeaderField[] {
  if (line === undefined) return [];
  return readHeaders(line.text).headers.map(({ key, value }) => ({
    key: key.text,
    value: { text: value.text, start: line.start + value.start, end: line.start + value.end },
    format: '',
  }));
}
