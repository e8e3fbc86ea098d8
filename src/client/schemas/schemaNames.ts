/** What a schema is called: as a file and in a `.kafka` block, and to which topic its subject leads. Pure. */

import { writeSchemaFormat } from '../../kafkaFile/schemaFormat.ts';
import type { SchemaKind } from '../../schema/schema.ts';
import type { RegisteredSchema, SubjectVersion } from './registryService.ts';

const extensions: Readonly<Record<SchemaKind, string>> = {
  AVRO: 'avsc',
  PROTOBUF: 'proto',
  JSON: 'schema.json',
};

/** Without folders, whatever the subject is called. */
export function schemaFileName({ kind, subject, id }: RegisteredSchema, suffix = ''): string {
  const name = (subject ?? `schema-${id}`).replace(/\.(avsc|proto|(schema\.)?json)$/, '');
  return `${name.replaceAll(/[^\p{L}\p{N}_.-]/gu, '_')}${suffix}.${extensions[kind]}`;
}

/**
 * Of `orders-value`, `orders-key` and `orders-shop.Order`. A record's name is known by its capital:
 * `orders-eu` is none.
 */
export function topicForSubject(subject: string): string | undefined {
  return /^([\w.-]+)-(?:key|value|(?:\w+\.)*[A-Z]\w*)$/.exec(subject)?.[1];
}

/** A producer and a consumer. @param example JSON text over several lines */
export function createKafkaBlocks(
  { kind, subject, version }: SubjectVersion,
  isPinned: boolean,
  topic: string,
  example: string,
): string {
  const side = subject.endsWith('-key') ? 'key' : 'value';
  const isNamed = isPinned || subject !== `${topic}-${side}`;
  const origin = { type: 'subject', subject, version: isPinned ? version : 'latest' } as const;
  const { format, schema } = writeSchemaFormat({ kind, origin, message: undefined });
  return [
    `PRODUCER ${topic}`,
    `topic: ${topic}`,
    `${side}-format: ${format}`,
    ...(isNamed ? [`${side}-schema: ${schema}`] : []),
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
