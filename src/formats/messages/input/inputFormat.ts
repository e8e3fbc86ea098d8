/** The formats in which a file or a stream of messages can be read. */

/** The other tools whose files can be published, by the name that `--format` takes. */
export const toolNames = {
  kcat: 'kcat',
  rpk: 'rpk',
  kaf: 'kaf',
  kafkactl: 'kafkactl',
  kafbat: 'Kafbat UI',
  akhq: 'AKHQ',
  'redpanda-console': 'Redpanda Console',
  confluent: 'Confluent for VS Code',
} as const;

export type ToolFormat = keyof typeof toolNames;

/**
 * - `json`: each JSON item is a message with the fields of Eddy's export.
 * - `values`: each JSON item is sent whole.
 * - `csv-messages`: each CSV row is a message, and other columns are dropped.
 * - `text`: each line is a value.
 * - `whole`: all bytes of the input are one value.
 */
export type InputFormat = 'json' | 'values' | 'csv' | 'csv-messages' | 'text' | 'whole' | ToolFormat;

export const inputFormats: readonly [InputFormat, ...InputFormat[]] = [
  'json',
  'values',
  'csv',
  'csv-messages',
  'text',
  'whole',
  ...(Object.keys(toolNames) as ToolFormat[]),
];

export function isToolFormat(format: string | undefined): format is ToolFormat {
  return format !== undefined && Object.hasOwn(toolNames, format);
}

const nameFormats = [
  ['csv', /\.[ct]sv$/i],
  ['jsonl', /\.(?:jsonl|ndjson)$/i],
  ['json', /\.json$/i],
  ['text', /\.(?:txt|out|log(?:\.[\d-]+)?)$/i],
  ['binary', /\.(?:avro|bin|binpb|cbor|mpk|msgpack|pb|pdf)$/i],
] as const;

/** Returns the format that the extension of a file name indicates. */
export function formatOfName(name: string): (typeof nameFormats)[number][0] | undefined {
  return nameFormats.find(([, pattern]) => pattern.test(name))?.[0];
}
