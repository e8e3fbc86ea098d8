/** Generates edge-case messages for round-trip tests. */
import * as fc from 'fast-check';
import type { RecordHeader } from '../../../../src/formats/messages/message.ts';

const encoder = new TextEncoder();

/** Texts that one of the formats could misinterpret. */
const trickyTexts = [
  '',
  ' ',
  ' a ',
  '\n',
  '\r',
  'a\rb',
  'a\r\nb',
  'a\nb\n',
  '\t',
  '\0',
  '\uFEFF',
  '\uFEFFa',
  '\uFFFD',
  '\u2028',
  '\x85',
  '\x1b[1m',
  '{{string.uuid}}',
  'Hello {{person.firstName}}',
  '{{name}}',
  '{{$timestamp}}',
  '{{',
  '}}',
  '{{{{a}}}}',
  '{{""}}',
  'a=b=c',
  'a,b',
  'a, b=c',
  '=1+1',
  "'=1+1",
  "''",
  '"',
  '"a""b"',
  '+1',
  '-1',
  '@a',
  'null',
  '"text"',
  '{"base64":"AA=="}',
  '9007199254740993',
  '{"id":9007199254740993}',
  ' {"a": 1.0}\n',
  '[1,\n2]',
  'topic: x',
  'key:',
  '-- x',
  '-- @tombstone',
  '###',
  'a\n### b',
  'PRODUCER',
  'CONSUMER a',
  '주문',
  '🎉',
  '\\',
  '\\u0041',
  'AA==',
  '00ff',
]; // prettier-ignore

const bytes = fc.oneof(
  fc.constantFrom(...trickyTexts).map((text) => encoder.encode(text)),
  fc.array(fc.constantFrom(...trickyTexts), { maxLength: 3 }).map((texts) => encoder.encode(texts.join(''))),
  fc.uint8Array({ maxLength: 40 }),
  fc.string({ unit: 'binary' }).map((text) => encoder.encode(text)),
);

const headerName = fc.oneof(
  fc.constantFrom('a', 'b', ...trickyTexts),
  fc.string({ unit: 'binary' }).filter((text) => !/\p{Surrogate}/u.test(text)),
);

export interface RandomMessage {
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
}

export const anyMessage: fc.Arbitrary<RandomMessage> = fc.record({
  partition: fc.nat({ max: 20 }),
  offset: fc.maxSafeNat(),
  timestamp: fc.oneof(fc.constantFrom(-1, 0), fc.integer({ min: 1_500_000_000_000, max: 1_900_000_000_000 })),
  key: fc.option(bytes),
  value: fc.option(bytes),
  headers: fc.array(fc.record({ key: headerName, value: fc.option(bytes) }), { maxLength: 4 }),
});

interface MessageContent {
  readonly key?: Uint8Array | null | undefined;
  readonly value: Uint8Array | null;
  readonly headers?: readonly RecordHeader[] | undefined;
}

/** Returns the key, the value and the headers in hex, for comparison and readable failures. */
export function toComparable({ key, value, headers = [] }: MessageContent): unknown {
  const hex = (part: Uint8Array | null | undefined) => part && Buffer.from(part).toString('hex');
  return {
    key: hex(key ?? null),
    value: hex(value),
    headers: headers.map((header) => [header.key, hex(header.value)]),
  };
}
