/**
 * The keys and values of `.eddy/schemas.json`. `media/schemas.schema.json` is generated from this rule. The
 * problems of this file are reported in English only.
 */

import { parseReadFormat, readFormatNames } from '../../formats/messages/formats/readFormats.ts';
import { windowKinds } from '../../formats/messages/formats/windowedKey.ts';
import type { JsonNode } from '../../formats/schema/exactJson.ts';
import {
  annotated,
  described,
  type JsonRule,
  listOf,
  mapOf,
  objectOf,
  oneOf,
  string,
  valueRule,
} from '../../formats/schema/jsonRules.ts';

/**
 * A schema file is not accepted as the argument of a format. It belongs in `file`, where its path is checked.
 */
export function isFormat(node: JsonNode): boolean {
  return (
    node.type === 'string' &&
    'value' in parseReadFormat(node.value) &&
    !/(?:avro|protobuf|schema)\s*\(/.test(node.value)
  );
}

const isString = (node: JsonNode): boolean => node.type === 'string';

const formatWithArgument = `^(${['string', ...windowKinds].join('|')})\\(.+\\)$`;
const format = described(
  valueRule(
    { type: 'string', anyOf: [{ enum: readFormatNames }, { pattern: formatWithArgument }] },
    isFormat,
    () => `one of these formats: ${readFormatNames.join(', ')}`,
  ),
  'A format that needs no schema, or auto to detect it.',
);

const file = described(
  string(() => 'the path of a schema file'),
  'Path of an .avsc, .proto, or JSON Schema file, relative to the folder that contains .eddy.',
);

const version = valueRule(
  { type: 'integer', minimum: 1 },
  (node) => node.type === 'number' && /^[1-9]\d{0,8}$/.test(node.text),
  () => 'a number from 1',
);

const longChoice = objectOf(
  {
    file,
    subject: described(
      string(() => 'the name of a subject'),
      'Without file: the subject to decode with. With file: the subject that the file is registered under.',
    ),
    version: described(version, 'Version of the subject. The default is the latest.'),
    message: described(
      string(() => 'the full name of a message'),
      'Full name of the Protobuf message, such as shop.Order.',
    ),
    frame: described(
      oneOf(['none', 'confluent', 'glue']),
      'What precedes the encoded data. Detected by default. Without file and subject, none turns decoding off.',
    ),
    format,
  },
  '{ "subject": "orders-value" }',
);
const shortChoice = string(() => 'a format, the path of a schema file, or an object');

export const choiceRule: JsonRule = {
  schema: { anyOf: [format.schema, file.schema, longChoice.schema] },
  check: (node, name) => (node.type === 'object' ? longChoice : shortChoice).check(node, name),
};

const entryExample = '{ "topic": "orders", "value": "order.avsc" }';
const entry = objectOf(
  {
    topic: described(
      valueRule({ type: 'string', minLength: 1 }, isString, () => 'a topic name in quotes'),
      'Topic name. * matches any characters.',
    ),
    key: described(choiceRule, 'The format or schema of the keys.'),
    value: described(choiceRule, 'The format or schema of the values.'),
    headers: described(mapOf(format, '{ "retries": "integer" }'), 'The format of each header, by its name.'),
  },
  entryExample,
  { required: ['topic'] },
);

const ignored: JsonRule = { schema: {}, check: () => [] };

/** Only the schema rejects unknown keys at the top level. Eddy ignores them. */
export const topicChoicesRule = annotated(
  objectOf(
    {
      $schema: annotated(ignored, { type: 'string' }),
      topics: described(
        listOf(entry, `[${entryExample}]`),
        'The entry with the exact topic name applies, else the first pattern that matches.',
      ),
      protoPaths: described(
        listOf(
          valueRule({ type: 'string' }, isString, () => 'the path of a folder'),
          '["proto"]',
        ),
        'Folders to search for imports of .proto files.',
      ),
    },
    `{ "topics": [${entryExample}] }`,
    { otherKeys: ignored },
  ),
  { title: 'Schemas and formats of Kafka topics', additionalProperties: false },
);
