/** Reorders Kafka Connect's envelope for display, because its schema takes hundreds of lines. */
import { Lexer } from './valueLines.ts';

const envelopeStart = '{"schema":{';
const payloadStart = ',"payload":';
const maxSchemaLength = 256 * 1024;

/** @param json a complete value. It is returned unchanged unless it has the layout of `JsonConverter`. */
export function movePayloadFirst(json: string): string {
  if (!json.startsWith(envelopeStart) || !json.endsWith('}')) return json;
  const schemaEnd = findSchemaEnd(json.slice(0, maxSchemaLength));
  if (schemaEnd === undefined || !json.startsWith(payloadStart, schemaEnd)) return json;
  return `{${json.slice(schemaEnd + 1, -1)},${json.slice(1, schemaEnd)}}`;
}

/** Returns a function that converts an offset in the result of `movePayloadFirst` to one in its input. */
export function createOffsetRestorer(json: string, moved: string): (offset: number) => number {
  const schemaEnd = json === moved ? undefined : findSchemaEnd(json);
  if (schemaEnd === undefined) return (offset) => offset;
  const comma = json.length - schemaEnd - 1;
  return (offset) => {
    if (offset === 0 || offset === json.length - 1) return offset;
    if (offset === comma) return schemaEnd;
    return offset < comma ? offset + schemaEnd : offset - comma;
  };
}

function findSchemaEnd(json: string): number | undefined {
  const lexer = new Lexer(json);
  lexer.at = envelopeStart.length;
  let depth = 1;
  for (let token = lexer.next(); token !== undefined; token = lexer.next()) {
    if (token.text === '{') depth += 1;
    if (token.text === '}') depth -= 1;
    if (depth === 0) return lexer.at;
  }
  return undefined;
}
