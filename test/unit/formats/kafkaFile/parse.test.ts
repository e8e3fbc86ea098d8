/** Tests the `.kafka` grammar, which matches "Tools for Apache Kafka", and the source range of every part. */
import assert from 'node:assert/strict';
import * as fastCheck from 'fast-check';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import type { KafkaFileBlock, TextSpan } from '../../../../src/formats/kafkaFile/syntax.ts';
import { scaleRuns } from '../../../shortRun.ts';

const example = [
  '-- a comment',
  'PRODUCER keyed-message',
  'topic: ecommerce.order.event.created.v1',
  'key: order-{{string.uuid}}',
  'headers: source=web, traceId={{string.uuid}}',
  'key-format: string(utf8)',
  'every: 3s',
  '{ "id": "{{string.uuid}}", "at": {{$timestamp}} }',
  '###',
  'CONSUMER my-group',
  'topic: ecommerce.order.event.created.v1',
  'from: earliest',
  'partitions: 0,2-3',
  'value-format: string(base64)',
].join('\n');

/** Formats a block as `producer label {name=value} [value]`. */
function summary(block: KafkaFileBlock): string {
  const properties = block.properties.map(({ name, value }) => `${name.text}=${value.text}`).join(' ');
  const value = block.kind === 'producer' ? ` [${block.value?.text ?? '-'}]` : '';
  return `${block.kind} ${block.label.text} {${properties}}${value}`;
}

function blocks(...lines: readonly string[]): readonly string[] {
  return parseKafkaFile(lines.join('\n')).blocks.map(({ block }) => summary(block));
}

describe('.kafka files: blocks', () => {
  it('parses the example', () => {
    assert.deepEqual(blocks(example), [
      'producer keyed-message {topic=ecommerce.order.event.created.v1 key=order-{{string.uuid}} ' +
        'headers=source=web, traceId={{string.uuid}} key-format=string(utf8) every=3s} ' +
        '[{ "id": "{{string.uuid}}", "at": {{$timestamp}} }]',
      'consumer my-group {topic=ecommerce.order.event.created.v1 from=earliest partitions=0,2-3 ' +
        'value-format=string(base64)}',
    ]);
  });

  it('ignores text outside blocks', () => {
    assert.deepEqual(blocks('junk', '', 'topic: a', '###', 'PRODUCER', 'topic: b', 'v', '###', 'junk'), [
      'producer  {topic=b} [v]',
    ]);
  });

  it('does not start a block at a lowercase or indented keyword', () => {
    assert.deepEqual(blocks('producer x', 'topic: a', 'v'), []);
    assert.deepEqual(blocks('  PRODUCER', 'topic: a', 'v'), []);
  });

  it('matches the keyword as a prefix', () => {
    assert.deepEqual(blocks('PRODUCERX', 'topic: a', 'v'), ['producer X {topic=a} [v]']);
    assert.deepEqual(blocks('CONSUMERgroup'), ['consumer group {}']);
  });

  it('treats a keyword without a preceding ### as part of the producer value', () => {
    assert.deepEqual(blocks('PRODUCER', 'topic: a', 'v', 'PRODUCER', 'topic: b', 'w'), [
      'producer  {topic=a} [v\nPRODUCER\ntopic: b\nw]',
    ]);
    assert.deepEqual(blocks('PRODUCER', 'topic: a', 'v', 'CONSUMER g'), [
      'producer  {topic=a} [v\nCONSUMER g]',
    ]);
  });

  it('ends a consumer at the next keyword, even without ###', () => {
    assert.deepEqual(blocks('CONSUMER a', 'topic: a', 'CONSUMER b', 'PRODUCER', 'topic: c', 'v'), [
      'consumer a {topic=a}',
      'consumer b {}',
      'producer  {topic=c} [v]',
    ]);
  });

  it('allows text after the separator', () => {
    assert.deepEqual(blocks('PRODUCER', 'topic: a', 'v', '### the end', 'CONSUMER b'), [
      'producer  {topic=a} [v]',
      'consumer b {}',
    ]);
    assert.deepEqual(blocks('PRODUCER', 'v', ' ###', '## x'), ['producer  {} [v\n ###\n## x]']);
  });

  it('uses the trimmed rest of the line as the group, which may be empty', () => {
    assert.deepEqual(blocks('CONSUMER   my group \t'), ['consumer my group {}']);
    assert.deepEqual(blocks('CONSUMER'), ['consumer  {}']);
  });
});

describe('.kafka files: properties and values', () => {
  it('skips a leading byte order mark', () => {
    assert.deepEqual(blocks('\uFEFFPRODUCER', 'topic: a', 'v'), ['producer  {topic=a} [v]']);
    assert.deepEqual(blocks('', '\uFEFFPRODUCER', 'topic: a', 'v'), []);
  });

  it('treats a producer property with extra spaces as the value', () => {
    assert.deepEqual(blocks('PRODUCER', '  topic: a'), ['producer  {} [topic: a]']);
    assert.deepEqual(blocks('PRODUCER', 'topic : a'), ['producer  {} [topic : a]']);
  });

  it('trims the spaces around a consumer property', () => {
    assert.deepEqual(blocks('CONSUMER g', '\ttopic : a  '), ['consumer g {topic=a}']);
  });

  it('treats an unknown name as the value in a producer and as a property in a consumer', () => {
    assert.deepEqual(blocks('PRODUCER', 'foo: bar', 'topic: a'), ['producer  {} [foo: bar\ntopic: a]']);
    assert.deepEqual(blocks('PRODUCER', 'from: earliest'), ['producer  {} [from: earliest]']);
    assert.deepEqual(blocks('CONSUMER g', 'foo: bar'), ['consumer g {foo=bar}']);
  });

  it('splits at the first colon', () => {
    assert.deepEqual(blocks('PRODUCER', 'key: a:b', 'v'), ['producer  {key=a:b} [v]']);
    assert.deepEqual(blocks('CONSUMER', 'from: a:b'), ['consumer  {from=a:b}']);
  });

  it('treats -- as a comment before the value and as text inside it', () => {
    assert.deepEqual(blocks('PRODUCER', '-- x', 'topic: a', '', '-- y', 'v', '-- z', '', 'w'), [
      'producer  {topic=a} [v\n-- z\n\nw]',
    ]);
    assert.deepEqual(blocks('PRODUCER', ' -- x'), ['producer  {} [-- x]']);
  });

  it('keeps every duplicate, in order', () => {
    assert.deepEqual(blocks('PRODUCER', 'topic: a', 'topic: b', 'v'), ['producer  {topic=a topic=b} [v]']);
  });

  it('preserves CRLF inside the value', () => {
    const [block] = parseKafkaFile('PRODUCER x\r\ntopic: a\r\nv\r\nw\r\n\r\n###\r\n').blocks.map(
      ({ block }) => block,
    );
    assert.equal(block?.kind === 'producer' ? block.value?.text : '', 'v\r\nw');
    assert.equal(block?.label.text, 'x');
    assert.equal(block?.properties[0]?.value.text, 'a');
  });

  it('trims only the ends of the value', () => {
    assert.deepEqual(blocks('PRODUCER', '  {', '    "a": 1', '  }  ', '', ''), [
      'producer  {} [{\n    "a": 1\n  }]',
    ]);
  });

  it('parses a consumer line without a colon as a property without a value', () => {
    const [block] = parseKafkaFile('CONSUMER g\ntopic').blocks.map(({ block }) => block);
    assert.deepEqual([block?.properties[0]?.name.text, block?.properties[0]?.colon], ['topic', undefined]);
  });
});

describe('.kafka files: pragmas', () => {
  const pragmas = (...lines: readonly string[]) =>
    parseKafkaFile(lines.join('\n')).blocks[0]?.block.pragmas.map(
      ({ name, value }) => `${name.text}=${value.text}`,
    );

  it('parses comments that start with @ before the value', () => {
    const lines = [
      'PRODUCER',
      '-- @partition: 2',
      '--@tombstone',
      '-- @expect offset 3',
      '-- a@b',
      'v',
      '-- @x: 1',
    ];
    assert.deepEqual(pragmas(...lines), ['partition=2', 'tombstone=', 'expect=offset 3']);
  });

  it('parses pragmas in consumers', () => {
    assert.deepEqual(pragmas('CONSUMER g', '-- @cluster: embedded'), ['cluster=embedded']);
  });
});

describe('.kafka files: source ranges', () => {
  /** Returns every part of a block that has a source range. */
  function textSpans(block: KafkaFileBlock): readonly TextSpan[] {
    const value = block.kind === 'producer' && block.value !== undefined ? [block.value] : [];
    const pairs = [...block.properties, ...block.pragmas].flatMap(({ name, value: text }) => [name, text]);
    return [block.label, ...pairs, ...value];
  }

  const line = fastCheck.constantFrom(
    'PRODUCER a b',
    'CONSUMER  g ',
    'topic: t',
    ' topic :\tt ',
    'key:',
    'headers: a=b, c',
    '-- c',
    '-- @partition:  2 ',
    '--@tombstone',
    '###',
    '',
    '  ',
    '{ "a": "{{string.uuid}}" }',
    'plain',
    ':',
    'é😀: 1',
  );
  const file = fastCheck
    .array(fastCheck.tuple(line, fastCheck.constantFrom('\n', '\r\n', '\r')), { maxLength: 20 })
    .map((lines) => lines.flat().join(''));

  it('gives each part the range of its text', async () => {
    await fastCheck.assert(
      fastCheck.property(file, (text) => {
        for (const { start, end, block } of parseKafkaFile(text).blocks) {
          assert.ok(start <= end && end <= text.length);
          const source = text.slice(start, end);
          assert.match(source.slice(block.keyword.start, block.keyword.end), /^(PRODUCER|CONSUMER)$/);
          for (const part of textSpans(block)) {
            assert.equal(source.slice(part.start, part.end), part.text);
            assert.ok(part.start >= 0 && part.end <= source.length);
          }
          for (const { colon } of block.properties) {
            assert.ok(colon === undefined || source[colon] === ':');
          }
        }
      }),
      { numRuns: scaleRuns(2000) },
    );
  });

  it('produces ordered blocks that do not overlap', async () => {
    await fastCheck.assert(
      fastCheck.property(file, (text) => {
        const parsedBlocks = parseKafkaFile(text).blocks;
        for (const [index, block] of parsedBlocks.entries()) {
          assert.ok(block.start >= (parsedBlocks[index - 1]?.end ?? 0));
        }
      }),
    );
  });
});

describe('.kafka files: incremental parsing', () => {
  const piece = fastCheck.constantFrom(
    'PRODUCER a',
    'CONSUMER b',
    'PRODUC',
    'ER',
    '###',
    '#',
    'topic: t',
    '-- c',
    'v',
    '\n',
    '\n',
    '\r\n',
    '\r',
    '\uFEFF',
  );
  const pieces = fastCheck.array(piece, { maxLength: 30 }).map((all) => all.join(''));

  it('returns the same result as a full parse', async () => {
    const offset = fastCheck.nat(60);
    await fastCheck.assert(
      fastCheck.property(pieces, offset, offset, pieces, (text, from, length, typed) => {
        const edited = text.slice(0, from) + typed + text.slice(from + length);
        assert.deepEqual(parseKafkaFile(edited, parseKafkaFile(text)), parseKafkaFile(edited));
      }),
      { numRuns: scaleRuns(3000) },
    );
  });

  it('reuses unchanged blocks', () => {
    const text = 'PRODUCER\ntopic: a\nv\n###\n'.repeat(5);
    const before = parseKafkaFile(text);
    const after = parseKafkaFile(`${text.slice(0, 60)}x${text.slice(60)}`, before);
    const isReused = after.blocks.map(({ block }, index) => block === before.blocks[index]?.block);
    assert.deepEqual(isReused, [true, true, false, true, true]);
  });
});
