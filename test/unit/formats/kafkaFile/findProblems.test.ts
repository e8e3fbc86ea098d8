/** Tests the diagnostics of `.kafka` files, including the absence of false positives. */

import assert from 'node:assert/strict';
import { fillPlaceholders } from '../../../../src/base/localizer.ts';
import { callsFunctions, findFileProblems } from '../../../../src/formats/kafkaFile/findProblems.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import type { KafkaFileProblem } from '../../../../src/formats/kafkaFile/syntax.ts';
import { checkTopicName } from '../../../../src/formats/naming/check.ts';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';
import { countingFunctions } from './countingFunctions.ts';

function findProblems(text: string): readonly KafkaFileProblem[] {
  return findFileProblems(parseKafkaFile(text), countingFunctions());
}

/** Formats each problem as `severity code "marked text"`. */
function summary(...lines: readonly string[]): readonly string[] {
  const text = lines.join('\n');
  return findProblems(text).map(
    ({ severity, code, start, end }) => `${severity} ${code} "${text.slice(start, end)}"`,
  );
}

function messages(...lines: readonly string[]): readonly string[] {
  return findProblems(lines.join('\n')).map(({ template, values }) => fillPlaceholders(template, ...values));
}

const producer = ['PRODUCER p', 'topic: a'];
const consumer = ['CONSUMER c', 'topic: a'];

describe('producer diagnostics', () => {
  it('reports nothing for a valid block', () => {
    assert.deepEqual(summary(...producer, 'key: {{string.uuid}}', 'headers: a=b', '{"a":{"b":1}}'), []);
    assert.deepEqual(summary(...producer, "{{helpers.arrayElement(['a','b'])}}"), []);
  });

  it('requires a topic', () => {
    assert.deepEqual(summary('PRODUCER', 'v'), ['error topic-missing "PRODUCER"']);
    assert.deepEqual(messages('PRODUCER', 'v'), [
      'The producer needs a topic: write "topic:" and its name below PRODUCER.',
    ]);
    assert.deepEqual(summary('PRODUCER', 'topic:', 'v'), ['error topic-missing "topic:"']);
  });

  it('requires a value unless the block is a tombstone', () => {
    assert.deepEqual(summary(...producer), ['error value-missing "PRODUCER"']);
    assert.deepEqual(messages(...producer), [
      'This PRODUCER block has no value. Add a value, or add "-- @tombstone" to publish a null value.',
    ]);
    assert.deepEqual(summary(...producer, '-- @tombstone'), []);
    assert.deepEqual(summary(...producer, '-- @tombstone', '{{x}}'), ['information tombstone-value "{{x}}"']);
  });

  it('reports a misplaced property together with the missing topic', () => {
    const lines = ['PRODUCER', '  topic: a'];
    assert.deepEqual(summary(...lines), [
      'error topic-missing "PRODUCER"',
      'warning property-misplaced "topic:"',
    ]);
    assert.deepEqual(summary('PRODUCER', 'topic : a'), [
      'error topic-missing "PRODUCER"',
      'warning property-misplaced "topic :"',
    ]);
    const text = lines.join('\n');
    const fix = findProblems(text)[1]?.fix;
    assert.ok(fix);
    assert.equal(text.slice(0, fix.start) + fix.newText + text.slice(fix.end), 'PRODUCER\ntopic: a');
  });

  it('treats an unknown property as the start of the value', () => {
    assert.deepEqual(summary(...producer, 'foo: bar'), []);
  });

  it('reports a schema without a format as an error for producers and a warning for consumers', () => {
    assert.deepEqual(summary(...producer, 'value-schema: x', 'v'), ['error schema "x"']);
    assert.deepEqual(summary(...consumer, 'key-schema: x'), ['warning schema "x"']);
  });

  it('warns about both occurrences of a duplicate property', () => {
    assert.deepEqual(summary('PRODUCER', 'topic: a', 'topic: b', 'v'), [
      'warning property-duplicate "topic"',
      'warning property-duplicate "topic"',
    ]);
  });

  it('warns about a missing separator and offers a fix', () => {
    const text = [...producer, 'v', 'CONSUMER g', 'topic: b'].join('\n');
    assert.deepEqual(summary(text), ['warning block-not-separated "CONSUMER"']);
    const fix = findProblems(text)[0]?.fix;
    assert.ok(fix);
    const fixed = text.slice(0, fix.start) + fix.newText + text.slice(fix.end);
    assert.equal(parseKafkaFile(fixed).blocks.length, 2);
    assert.deepEqual(summary(fixed), []);
  });

  it('does not validate the interval before the block runs', () => {
    assert.deepEqual(summary(...producer, 'every: 10x', 'v'), []);
  });

  it('reports unknown formats and encodings', () => {
    assert.deepEqual(summary(...producer, 'key-format: text', 'value-format: string(utf7)', 'v'), [
      'error format "text"',
      'error encoding "utf7"',
    ]);
    assert.deepEqual(summary(...producer, 'key-format: none', 'v'), ['error format "none"']);
    assert.deepEqual(summary(...producer, 'value-format: avro(x', 'v'), ['error format "avro(x"']);
  });

  it('reports template errors at their position in the key, headers and value', () => {
    assert.deepEqual(
      summary(...producer, 'key: {{a b}}', 'headers: x=1, y={{nope.x}}', 'v', '{{string.nope}}'),
      ['error template "{{a b}}"', 'error template "nope"', 'error template "nope"'],
    );
    const text = [...producer, 'headers: x=1, y={{nope.x}}', 'v'].join('\n');
    assert.equal(findProblems(text)[0]?.start, text.indexOf('nope'));
  });

  it('reports unknown functions only if the functions are provided', () => {
    const file = parseKafkaFile([...producer, '{{nope.x}}'].join('\n'));
    assert.deepEqual(findFileProblems(file), []);
    assert.equal(findFileProblems(file, countingFunctions()).length, 1);
    assert.ok(callsFunctions(file));
    assert.ok(!callsFunctions(parseKafkaFile([...producer, '{{$timestamp}}'].join('\n'))));
  });

  it('warns about headers that are not sent', () => {
    assert.deepEqual(summary(...producer, 'headers: a, b=1=2', 'v'), ['warning header "a"']);
  });

  it('reports invalid and unknown pragmas', () => {
    assert.deepEqual(summary(...producer, '-- @partition: x', '-- @timestamp: now', 'v'), [
      'error pragma "x"',
      'error pragma "now"',
    ]);
    assert.deepEqual(
      summary(...producer, '-- @partition: 2', '-- @timestamp: 0', '-- @expect x', '-- @todo', 'v'),
      ['error pragma "expect"', 'warning pragma-unknown "todo"'],
    );
  });
});

describe('consumer diagnostics', () => {
  it('warns if only the first digits of the start position are used', () => {
    for (const text of ['2026-12-30', '14:05', '10m', '1,000'])
      assert.deepEqual(summary(...consumer, `from: ${text}`), [`warning from "${text}"`]);
  });

  it('reports nothing for a valid block', () => {
    assert.deepEqual(summary(...consumer, 'from: 1', 'partitions: 0,2-3', 'key-format: none'), []);
    assert.deepEqual(summary('CONSUMER', ' topic : a', '-- x', ''), []);
  });

  it('warns about an unknown property', () => {
    assert.deepEqual(summary(...consumer, 'foo: bar'), ['warning property-unknown "foo"']);
    assert.deepEqual(summary(...consumer, 'every: 3s'), ['warning property-unknown "every"']);
  });

  it('requires a property name and a colon', () => {
    assert.deepEqual(summary(...consumer, 'from'), ['error property-colon "from"']);
    assert.deepEqual(messages(...consumer, 'from'), ['Missing ":" after "from".']);
    assert.deepEqual(summary(...consumer, ': x'), ['error property-name ": x"']);
  });

  it('validates from and partitions', () => {
    assert.deepEqual(summary(...consumer, 'from: never', 'partitions: 0,x'), [
      'error from "never"',
      'error partitions "x"',
    ]);
    assert.deepEqual(summary(...consumer, 'partitions: 2-0'), ['warning partitions "2-0"']);
  });

  it('requires a topic', () => {
    assert.deepEqual(messages('CONSUMER g'), [
      'The consumer needs a topic: write "topic:" and its name below CONSUMER.',
    ]);
  });
});

describe('topic names in .kafka files', () => {
  it('exposes the name and its range so that the linter can reject it', () => {
    for (const name of ['.', '..', 'x'.repeat(250), 'a/b', 'a b']) {
      const text = `PRODUCER\ntopic: ${name}\nv`;
      const topic = parseKafkaFile(text).blocks[0]?.block.properties[0]?.value;
      assert.ok(topic);
      assert.equal(text.slice(topic.start, topic.end), name);
      assert.deepEqual(
        checkTopicName(topic.text, defaultConvention).map(({ severity }) => severity),
        ['error'],
        name,
      );
    }
  });
});
