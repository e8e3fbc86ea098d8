/** What a schema is called: as a file and in a `.kafka` block, and to which topic its subject leads. Pure. */
import type { RegisteredSchema, SubjectVersion } from '../../client/schemas/registryService.ts';
import type { SchemaKind } from '../../schema/schema.ts';

const names = {
  AVRO: { extension: 'avsc', format: 'avro' },
  PROTOBUF: { extension: 'proto', format: 'protobuf' },
  JSON: { extension: 'schema.json', format: 'json-schema' },
} as const satisfies Record<SchemaKind, object>;

/** Without folders, whatever the subject is called. */
export function fileNameOf({ kind, subject, id }: RegisteredSchema, suffix = ''): string {
  const name = (subject ?? `schema-${id}`).replace(/\.(avsc|proto|(schema\.)?json)$/, '');
  return `${name.replaceAll(/[^\p{L}\p{N}_.-]/gu, '_')}${suffix}.${names[kind].extension}`;
}

/** Of `orders-value`, `orders-key` and `orders-shop.Order`. A record's name is known by its capital: `orders-eu` is none. */
export function topicOfSubject(subject: string): string | undefined {
  return /^([\w.-]+)-(?:key|value|(?:\w+\.)*[A-Z]\w*)$/.exec(subject)?.[1];
}

/** A producer and a consumer. @param example JSON text over several lines */
export function blocksFor(
  { kind, subject, version }: SubjectVersion,
  isPinned: boolean,
  topic: string,
  example: string,
): string {
  const side = subject.endsWith('-key') ? 'key' : 'value';
  const isNamed = isPinned || subject !== `${topic}-${side}`;
  return [
    `PRODUCER ${topic}`,
    `topic: ${topic}`,
    `${side}-format: ${names[kind].format}`,
    ...(isNamed ? [`${side}-schema: ${subject}${isPinned ? ` ${version}` : ''}`] : []),
    ...(side === 'key' ? [`key: ${example.replaceAll(/\n\s*/g, ' ')}`, '{}'] : [example]),
    '',
    '###',
    '',
    `CONSUMER ${topic}-reader`,
    `topic: ${topic}`,
    'from: earliest',
    '',
  ].join('\n');
}
