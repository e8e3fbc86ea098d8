/** Decodes the output of Kafka Connect's `JsonConverter` with schemas: `{"schema": …, "payload": …}`. */
import { getMember, parseJson, printJson } from '../../schema/exactJson.ts';
import { createValueConverter, typeNamePrefixes, type ValueConverter } from './connectTypes.ts';

const firstName = Buffer.from('"schema"');
const typeNames = typeNamePrefixes.map((prefix) => Buffer.from(prefix));
const maxDetectedBytes = 1024 * 1024;

/** Returns true if `bytes[start, end)` starts like an envelope. It reads only a few bytes of other data. */
export function startsLikeConnectJson(bytes: Uint8Array, start: number, end: number): boolean {
  if (bytes[start] !== 0x7b || end - start > maxDetectedBytes) return false;
  let position = start + 1;
  while (position < end && (bytes[position] as number) <= 0x20) position++;
  for (let index = 0; index < firstName.length; index++)
    if (bytes[position + index] !== firstName[index]) return false;
  return true;
}

export function namesLogicalType(bytes: Buffer): boolean {
  return typeNames.some((name) => bytes.includes(name));
}

/** The part of an envelope before its payload. */
interface EnvelopeHead {
  readonly text: string;
  readonly json: string;
  readonly convert: ValueConverter | undefined;
}

export class ConnectJsonDecoder {
  /** The schema is most of a message and rarely changes, so the last one is cached. */
  #head: EnvelopeHead | undefined;

  /** Returns single-line JSON, or undefined if the text is not an envelope with a logical type. */
  decode(text: string): string | undefined {
    const head = this.#head;
    if (head === undefined || text.slice(0, head.text.length) !== head.text)
      return this.#decodeEnvelope(text);
    if (head.convert === undefined) return undefined;
    const payload = parseJson(text.slice(head.text.length, -1)).node;
    if (payload === undefined || !text.endsWith('}')) return this.#decodeEnvelope(text);
    return `${head.json}${printJson(head.convert(payload))}}`;
  }

  #decodeEnvelope(text: string): string | undefined {
    const { node } = parseJson(text);
    if (node?.type !== 'object' || node.members.length !== 2) return undefined;
    const [schema, payload] = [getMember(node, 'schema'), getMember(node, 'payload')];
    if (schema === undefined || payload === undefined) return undefined;
    const convert = createValueConverter(schema);
    const json = `{"schema":${printJson(schema)},"payload":`;
    if (schema.start < payload.start) this.#head = { text: text.slice(0, payload.start), json, convert };
    return convert && `${json}${printJson(convert(payload))}}`;
  }
}
