/** Generates JSON lines as bytes: messages, other JSON, and lines that are damaged by a few edits. */
import * as fc from 'fast-check';
import { jsonChecksum } from '../../../../../src/formats/messages/jsonLines/jsonChecksum.ts';

type Text = fc.Arbitrary<string>;

/** Mostly generates the usual values, so that many lines are valid. */
function mostly(usual: Text, rare: Text, weight = 6): Text {
  return fc.oneof({ arbitrary: usual, weight }, rare);
}

const space = fc.constantFrom('', '', '', '', ' ', '\t', '  ');
const padded = (text: Text): Text => fc.tuple(space, text, space).map((parts) => parts.join(''));
const listOf = (items: fc.Arbitrary<readonly string[]>): Text =>
  fc.tuple(items, space).map(([texts, gap]) => `[${gap}${texts.join(',')}]`);
const objectOf = (members: fc.Arbitrary<readonly string[]>): Text =>
  fc.tuple(members, space).map(([texts, gap]) => `{${gap}${texts.join(',')}}`);
const memberOf = (name: Text, value: Text): Text =>
  fc.tuple(padded(name), padded(value)).map((parts) => parts.join(':'));
const upTo = (maxLength: number, item: Text) => fc.array(padded(item), { maxLength });
const words = (text: string): Text => fc.constantFrom(...text.split(' '));

const stringPart = mostly(
  fc.oneof(
    words('a b base64 null é 주문 🎉 \u2028 \x7f / ] } , : u0041'),
    words('\\" \\\\ \\/ \\b \\f \\n \\r \\t'),
  ),
  words('\\u0041 \\u00e9 \\u00E9 \\u0000 \\uFfAa \\ud83c\\udf89 \\ud800 \\udc00'),
);
const string = fc.array(stringPart, { maxLength: 4 }).map((parts) => `"${parts.join('')}"`);
const number = words(
  '0 -0 1 7 -1 -2 1.0 1.5 0.25 1e3 1E+2 5e-1 0e0 1e999 1790000000 1790000000000 999999999999999 9007199254740991 9007199254740993 123456789012345678901234567890',
);
const nearlyJson = words(
  '01 -01 - +1 1. .5 1e 1e+ 1.e1 0x1 NaN tru fals nul nulll True \'a\' "\\x" "\\u12" "\\u00g0" "\\u00@0" "\\U0041" "\t" "\x1f" \f1 \xa01 [1,] [,] {,} {"a"} {"a":} {"a":1,} {a:1} {1:1} [} {] [1} {"a":1] [1:2]',
);
const scalar = mostly(fc.oneof(string, number, words('true false null')), nearlyJson, 30);
// Names have no `\\`, because V8 in Node 24 can confuse the keys "\\" and "\t".
const name = words('"a" "b" "" "1" "0" "é" "\\u0061" "a\\n" "\\ud800" "base64" "key" "value" "__proto__"');
const base64 = objectOf(
  fc.array(
    memberOf(words('"base64" "base64" "b\\u0061se64"'), words('"AP+A" "AA==" "" "AA=" "\\u0041A==" 1')),
    {
      minLength: 1,
      maxLength: 2,
    },
  ),
);
const deep = fc
  .constantFrom(2, 101, 20_000)
  .map((depth) => `${'[{"a":'.repeat(depth)}1${'}]'.repeat(depth)}`);

function nested(depth: number): Text {
  if (depth === 0) return scalar;
  const inner = nested(depth - 1);
  return fc.oneof(scalar, listOf(upTo(3, inner)), objectOf(upTo(3, memberOf(name, inner))));
}

export const anyJson = mostly(fc.oneof(string, nested(3), nested(2), base64), deep, 200);
const bytes = mostly(string, fc.oneof(base64, fc.constant('null'), anyJson), 3);
const pair = listOf(fc.tuple(padded(mostly(string, scalar)), padded(bytes)));
const header = mostly(
  pair,
  fc.oneof(
    listOf(upTo(4, string)),
    objectOf(fc.tuple(memberOf(words('"key"'), string), memberOf(words('"value"'), bytes))),
    words('["a",{"base64":"AAc="},"7"] {"a":"b","c":"d"} "ab"'),
  ),
);
const headers = mostly(fc.oneof(listOf(upTo(3, header)), objectOf(upTo(3, memberOf(name, bytes)))), scalar);
const value = memberOf(mostly(words('"value"'), words('"v\\u0061lue"')), anyJson);

/** The members of a decoded side, which was edited if the checksum belongs to another text. */
function decoded(side: string, exactName: string): Text {
  const json = words('1 {"a":1} "a" null');
  return fc.tuple(json, fc.oneof(bytes, words('"1"')), fc.option(json)).map(([shown, exact, exported]) => {
    const checksum = exported === null ? '' : `,"${side}Checksum":"${jsonChecksum(exported)}"`;
    return `"${side}":${shown},"${exactName}":${exact}${checksum}`;
  });
}

const member = fc.oneof(
  value,
  memberOf(words('"key"'), anyJson),
  memberOf(words('"headers"'), headers),
  memberOf(words('"headers"'), headers),
  memberOf(
    words('"partition" "timestamp"'),
    mostly(number, fc.oneof(scalar, words('"2026-11-02T10:00:00Z"'))),
  ),
  // "kzy" and "vague" have the same length, first letter and last letter as "key" and "value".
  memberOf(words('"offset" "schema" "keySchema" "exactKey" "kzy" "vague" "é" "" "x\\\\n" "x\\n"'), scalar),
  fc.oneof(decoded('key', 'exactKey'), decoded('value', 'exactValue')),
);
const members = fc
  .tuple(upTo(2, member), mostly(value, member, 20), upTo(2, member))
  .map(([before, middle, after]) => [...before, middle, ...after]);

export const anyMessageText = padded(mostly(objectOf(members), anyJson, 20));

const insertedBytes = fc.oneof(
  fc.constantFrom(...Buffer.from('"\\{}[],: 0-.eu')).map((byte) => [byte]),
  fc.uint8Array({ maxLength: 1 }).map((array) => [...array].filter((byte) => byte !== 0x0a && byte !== 0x0d)),
);
const edit = fc.record({ at: fc.nat(), removed: fc.constantFrom(0, 1, 1, 1_000), inserted: insertedBytes });

/** A line without a line ending. An edit can make it invalid JSON or invalid UTF-8. */
export const anyLine: fc.Arbitrary<Buffer> = fc
  .tuple(
    anyMessageText,
    fc.oneof({ arbitrary: fc.constant([]), weight: 2 }, fc.array(edit, { maxLength: 2 })),
  )
  .map(([text, edits]) => {
    let line = Buffer.from(text);
    for (const { at, removed, inserted } of edits) {
      const start = at % (line.length + 1);
      line = Buffer.concat([line.subarray(0, start), Buffer.from(inserted), line.subarray(start + removed)]);
    }
    return line;
  });
