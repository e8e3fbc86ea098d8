/** Parses the JSON of an Avro schema. As in Apache Avro, it may have comments, but no trailing commas. */
import { type JsonNode, type ParsedJson, parseExtendedJson } from '../exactJson.ts';
import { nodeOrThrow } from '../jsonText.ts';

export const avroIdlMessage =
  'Avro IDL is not supported. Convert it to .avsc files with "avro-tools idl2schemata", and use one of those.';

/** The first words of an IDL file. A comment can precede them. */
const idlStart = /^(?:@\w|(?:protocol|namespace|schema|import|record|enum|fixed)\s+[\w`])/;

export function parseAvroJson(text: string): ParsedJson {
  const parsed = parseExtendedJson(text, { comments: true });
  const { problem } = parsed;
  if (problem === undefined || !idlStart.test(text.slice(problem.start))) return parsed;
  const isFirstWord = parseExtendedJson(`${text.slice(0, problem.start)}0`, { comments: true }).node;
  return isFirstWord?.type === 'number' ? { problem: { ...problem, message: avroIdlMessage } } : parsed;
}

/** @throws {SchemaError} If the text is not valid JSON. */
export function parseAvroJsonOrThrow(text: string): JsonNode {
  return nodeOrThrow(parseAvroJson(text), text);
}

/** Returns a schema as standard JSON with the same line numbers. Only Java clients accept comments. */
export function withoutAvroComments(text: string): string {
  if (parseAvroJson(text).problem !== undefined) return text;
  return text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|\/\/[^\r\n]*|\/\*.*?\*\//gs, (token) =>
    token.startsWith('"') ? token : token.replace(/[^\r\n]+/g, ''),
  );
}
