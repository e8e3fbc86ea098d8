/** Derives names from a schema: its file name, its topic, and `.kafka` blocks that use it. */

import { portableFileName } from '../../base/files/portableFileName.ts';
import { writeSchemaFormat } from '../../formats/kafkaFile/schemaFormat.ts';
import type { SchemaKind } from '../../formats/schema/schema.ts';
import type { RegisteredSchema, SubjectVersion } from './registryService.ts';

const extensions: Readonly<Record<SchemaKind, string>> = {
  AVRO: 'avsc',
  PROTOBUF: 'proto',
  JSON: 'schema.json',
};

/** The result never contains a path separator, whatever the subject is called. */
export function schemaFileName({ kind, subject, id }: RegisteredSchema, suffix = ''): string {
  const name = (subject ?? `schema-${id}`).replace(/\.(avsc|proto|(schema\.)?json)$/, '');
  return portableFileName(`${name}${suffix}.${extensions[kind]}`);
}

/**
 * Returns the topic `orders` for the subjects `orders-value`, `orders-key` and `orders-shop.Order`. A suffix
 * counts as a record name only if the name is capitalized, so `orders-eu` returns undefined.
 */
export function topicForSubject(subject: string): string | undefined {
  return /^([\w.-]+)-(?:key|value|(?:\w+\.)*[A-Z]\w*)$/.exec(subject)?.[1];
}

/**
 * Creates a producer block and a consumer block.
 * @param example multi-line JSON text
 */
export function createKafkaBlocks(
  { kind, subject, version }: SubjectVersion,
  isPinned: boolean,
  topic: string,
  example: string,
): string {
  const side = subject.endsWith('-key') ? 'key' : 'value';
  const needsSchemaLine = isPinned || subject !== `${topic}-${side}`;
  const origin = { type: 'subject', subject, version: isPinned ? version : 'latest' } as const;
  const { format, schema } = writeSchemaFormat({ kind, origin, message: undefined });
  return [
    `PRODUCER ${topic}`,
    `topic: ${topic}`,
    `${side}-format: ${format}`,
    ...(needsSchemaLine ? [`${side}-schema: ${schema}`] : []),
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
