/** Tests that typos in `.kafka` files are reported and fixed, and that intended values cause no warnings. */
import assert from 'node:assert/strict';
import { findFileProblems } from '../../../../src/formats/kafkaFile/findProblems.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import {
  emptyText,
  readProducerText,
  writeProducerText,
} from '../../../../src/formats/kafkaFile/producerText.ts';
import type { QuickFix } from '../../../../src/formats/kafkaFile/syntax.ts';

const block = (...lines: readonly string[]): string => ['PRODUCER p', 'topic: a', ...lines].join('\n');

function warnings(text: string) {
  return findFileProblems(parseKafkaFile(text)).filter(
    ({ severity, code }) => severity === 'warning' || code === 'block-keyword',
  );
}

function applyFix(text: string, fix: QuickFix | undefined): string {
  assert.ok(fix, `no fix for ${JSON.stringify(text)}`);
  return text.slice(0, fix.start) + fix.newText + text.slice(fix.end);
}

describe('typos in a producer block', () => {
  const json = '{ "id": 1 }';
  const typos: readonly (readonly [typed: string, meant: string])[] = [
    ['Key: a', 'key: a'],
    ['KEY:a', 'key:a'],
    ['key： a', 'key: a'],
    ['ｋｅｙ：a', 'key:a'],
    ['key\u00a0: a', 'key: a'],
    ['\u3000key: a', 'key: a'],
    ['key = a', 'key: a'],
    ['"key": a', 'key: a'],
    ['“key”: a', 'key: a'],
    ['kye: a', 'key: a'],
    ['header: a=b', 'headers: a=b'],
    ['Headers : a=b', 'headers: a=b'],
    ['key_format: long', 'key-format: long'],
    ['valueFormat: string', 'value-format: string'],
    ['evrey: 3s', 'every: 3s'],
    ['partition: 2', '-- @partition: 2'],
    ['Timestamp: 2026-11-02', '-- @timestamp: 2026-11-02'],
    ['acks=1', '-- @acks:1'],
    ['# a comment', '-- a comment'],
    ['// a comment', '-- a comment'],
    ['— a comment', '-- a comment'],
    ['  -- a comment', '-- a comment'],
  ];
  for (const [typed, corrected] of typos) {
    it(`${typed} → ${corrected}`, () => {
      const text = block(typed, json);
      const reported = warnings(text);
      assert.equal(reported.length, 1);
      assert.equal(applyFix(text, reported[0]?.fix), block(corrected, json));
      const dismissed = applyFix(text, reported[0]?.keepFix);
      assert.deepEqual(warnings(dismissed), [], 'an empty line above marks the text as intended');
      const values = [text, dismissed].map((variant) => {
        const [first] = parseKafkaFile(variant).blocks;
        return first?.block.kind === 'producer' ? first.block.value?.text : undefined;
      });
      assert.equal(values[0], values[1], 'the published value is unchanged');
    });
  }

  it('removes a "value:" prefix', () => {
    for (const typed of ['value: {}', 'Value：{}', 'value = {}']) {
      const text = block(typed);
      assert.equal(applyFix(text, warnings(text)[0]?.fix), block('{}'));
    }
  });

  it('reports each typo, even with valid properties in between', () => {
    const text = block('Key: a', 'headers: x=1', 'partition: 2', '# why', json);
    assert.deepEqual(
      warnings(text).map(({ values }) => values[0]),
      ['Key:', 'partition:', '# why'],
    );
  });

  it('reports a mistyped topic after an empty line if the block has no topic', () => {
    const text = 'PRODUCER\n\ntopic = a\nv';
    assert.equal(applyFix(text, warnings(text)[0]?.fix), 'PRODUCER\n\ntopic: a\nv');
  });

  it('moves properties from below a JSON value to above it', () => {
    const text = block('{', '  "id": 1', '}', 'key: a', 'headers: x=1');
    const [reported, ...rest] = warnings(text);
    assert.deepEqual(rest, []);
    assert.equal(applyFix(text, reported?.fix), block('key: a', 'headers: x=1', '{', '  "id": 1', '}'));
  });

  it('fixes a full-width or indented separator', () => {
    for (const typed of ['＃＃＃', ' ###', '\t### ']) {
      const text = block('v', typed, 'w');
      assert.equal(applyFix(text, warnings(text)[0]?.fix), block('v', '###', 'w'));
    }
  });

  it('fixes typographic quotes in JSON', () => {
    const text = block('{ “id”: “x” }');
    assert.equal(applyFix(text, warnings(text)[0]?.fix), block('{ "id": "x" }'));
  });
});

describe('a comment in a JSON value', () => {
  it('is reported below and inside the value, also after an empty line', () => {
    for (const lines of [
      ['{"id": 1}', '-- old'],
      ['', '[{{number.int}}]', '', '-- old'],
      ['{', '  "id": 1', '  -- old', '}'],
      ['-- @messages: array', '[1, 2]', '-- old'],
      ['42', '-- old'],
    ])
      assert.partialDeepStrictEqual(warnings(block(...lines)), [
        { code: 'comment-misplaced', values: ['-- old'] },
      ]);
  });

  it('is written as a pragma if it belongs to a message', () => {
    const value = '{"id": 1}\n-- signed';
    const text = writeProducerText({ ...emptyText, topic: 'a', tombstone: false, value });
    assert.deepEqual(warnings(text), []);
    assert.equal(readProducerText(text)?.value, value);
  });
});

describe('values that cause no warning', () => {
  const messages: Readonly<Record<string, readonly string[]>> = {
    JSON: ['{', '  "key": "a",', '  "value": { "topic": "x" }', '}'],
    'JSON lines': ['{"key":1}', '{"key":2}'],
    'JSON with typographic quotes inside': ['{ "says": "“hi”, “you”" }'],
    'JSON lines with a comment, which is skipped': ['-- @messages: lines', '{"key":1}', '-- old'],
    SQL: ['SELECT 1', '-- one row'],
    'a template with a signature': ['{{lorem.words}}', '-- Kim'],
    'a JSON string': ['"key"'],
    YAML: ['name: Kim', 'key: 5', 'topic: x'],
    'YAML that begins with a property-like key': ['value: 21.5', 'unit: C'],
    'YAML of offsets': ['partition: 2', 'offset: 17'],
    'YAML with a comment': ['# sensors of the east', 'name: a', 'unit: C'],
    'a YAML list': ['- topic: a', '- topic: b'],
    Markdown: ['# Orders', '', 'How they are sent.', '', '## Keys', 'key: a number'],
    'a list in Markdown': ['- one', '- two'],
    XML: ['<key>a</key>'],
    CSV: ['key,value', '1,2'],
    'a form': ['id=5&key=a'],
    'a URL': ['https://example.com/?topic=a'],
    'a log line': ['12:30:01 INFO topic: a'],
    prose: ['Dear all,', 'the key: patience.'],
    'a question': ['Whose key is this?'],
    'a colour': ['#fff'],
    'a script': ['#!/bin/sh', 'echo a'],
    'a template': ['{{string.uuid}}'],
    base64: ['a2V5OiBh=='],
  };
  for (const [name, lines] of Object.entries(messages)) {
    it(name, () => {
      assert.deepEqual(warnings(block(...lines)), []);
    });
  }
});

describe('typos in a block keyword', () => {
  const body = '\ntopic: a\nv';
  const typos: readonly (readonly [typed: string, meant: string])[] = [
    ['producer x', 'PRODUCER x'],
    ['  PRODUCER x', 'PRODUCER x'],
    ['Consumer g', 'CONSUMER g'],
    ['ＰＲＯＤＵＣＥＲ x', 'PRODUCER x'],
    ['PRODUCR x', 'PRODUCER x'],
    ['# PRODUCER x', 'PRODUCER x'],
    ['### PRODUCER x', '###\nPRODUCER x'],
  ];
  for (const [typed, corrected] of typos) {
    it(`${typed} → ${corrected}`, () => {
      for (const above of ['', '\n', 'PRODUCER y\ntopic: b\nw\n###\n', '-- a note\n']) {
        const text = above + typed + body;
        const reported = warnings(text);
        assert.equal(reported.length, 1, JSON.stringify(text));
        assert.equal(applyFix(text, reported[0]?.fix), above + corrected + body);
      }
    });
  }

  it('adds a missing keyword line', () => {
    const text = 'topic: a\nkey: b\nv';
    assert.equal(warnings(text).length, 1);
    assert.equal(applyFix(text, warnings(text)[0]?.fix), `PRODUCER\n${text}`);
  });

  it('fixes a mistyped keyword directly after a consumer', () => {
    const text = 'CONSUMER g\ntopic: a\nproducer x';
    assert.equal(applyFix(text, warnings(text)[0]?.fix), 'CONSUMER g\ntopic: a\nPRODUCER x');
  });

  it('ignores notes outside blocks', () => {
    for (const note of [
      'Producers of the order service',
      'See the topic list',
      'key: none',
      '### the topics: all',
    ]) {
      assert.deepEqual(warnings(`${note}\n\nPRODUCER\ntopic: a\nv`), [], note);
    }
  });
});

describe('typos in a consumer block', () => {
  const typos: readonly (readonly [typed: string, meant: string])[] = [
    ['From: latest', 'from: latest'],
    ['from： latest', 'from: latest'],
    ['from = latest', 'from: latest'],
    ['form: latest', 'from: latest'],
    ['partition: 0', 'partitions: 0'],
    ['from: EARLIEST', 'from: earliest'],
    ['from: ｌａｔｅｓｔ', 'from: latest'],
    ['from: １２', 'from: 12'],
    ['partitions: 0，2－3', 'partitions: 0,2-3'],
    ['partitions: [0, 1]', 'partitions: 0, 1'],
  ];
  for (const [typed, corrected] of typos) {
    it(`${typed} → ${corrected}`, () => {
      const text = `CONSUMER g\ntopic: a\n${typed}`;
      const [reported] = findFileProblems(parseKafkaFile(text));
      assert.equal(applyFix(text, reported?.fix), `CONSUMER g\ntopic: a\n${corrected}`);
    });
  }
});
