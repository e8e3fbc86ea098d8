/** Tests the conversion between the producer form and a PRODUCER block. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { findFileProblems } from '../../../../src/formats/kafkaFile/findProblems.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import {
  emptyText,
  type HeaderText,
  isTemplate,
  literalKey,
  type ProducerText,
  planProducerText,
  readProducerText,
  writeProducerText,
} from '../../../../src/formats/kafkaFile/producerText.ts';
import { renderRecord } from '../../../../src/formats/kafkaFile/render.ts';
import { scaleRuns } from '../../../shortRun.ts';
import { countingFunctions } from './countingFunctions.ts';

const order: ProducerText = {
  topic: 'ecommerce.order.event.created.v1',
  key: 'order-{{number.int}}',
  value: '{\n  "at": {{$timestamp}}\n}',
  tombstone: false,
  headers: [
    { key: 'source', value: 'web' },
    { key: 'traceId', value: '{{string.uuid}}' },
  ],
  keyFormat: '',
  valueFormat: 'string(utf8)',
  partition: 2,
  timestamp: '2026-11-02T10:00:00Z',
  acks: '1',
  every: '3s',
};

function problemsWith(change: Partial<ProducerText>): readonly string[] {
  const planned = planProducerText({ ...order, ...change }, countingFunctions());
  return 'plan' in planned ? [] : planned.problems.map(({ field, problem }) => `${field} ${problem.code}`);
}

describe('ProducerText', () => {
  it('writes a readable block and reads it back', () => {
    assert.equal(
      writeProducerText(order),
      [
        'PRODUCER',
        'topic: ecommerce.order.event.created.v1',
        'key: order-{{number.int}}',
        'headers: source=web, traceId={{string.uuid}}',
        'every: 3s',
        '-- @partition: 2',
        '-- @timestamp: 2026-11-02T10:00:00Z',
        '-- @acks: 1',
        'value-format: string(utf8)',
        '{',
        '  "at": {{$timestamp}}',
        '}',
        '###\n',
      ].join('\n'),
    );
    assert.deepEqual(readProducerText(writeProducerText(order)), order);
    const tombstone = { ...order, tombstone: true, value: '', valueFormat: '' };
    assert.deepEqual(readProducerText(writeProducerText(tombstone)), tombstone);
  });

  it('renders the same record after a round trip, for any text', async () => {
    const text = fc.oneof(
      fc.string({ unit: 'binary', minLength: 1 }),
      fc.constantFrom('topic: x', '-- x', '###', 'a\n### b', ' a ', 'a\r\nb', '\n', 'a: b'),
    );
    const key = fc.stringMatching(/^[a-z0-9é-]{1,20}$/u);
    await fc.assert(
      fc.property(key, text, (key, value) => {
        fc.pre(!value.includes('{{') && !value.includes('\0'));
        const before = planProducerText({ ...order, key, value });
        const after = readProducerText(writeProducerText({ ...order, key, value }));
        assert.ok('plan' in before && after !== undefined);
        const planned = planProducerText(after);
        assert.ok('plan' in planned);
        assert.deepEqual(
          renderRecord(planned.plan, 1, 0, countingFunctions()),
          renderRecord(before.plan, 1, 0, countingFunctions()),
        );
      }),
      { numRuns: scaleRuns(300) },
    );
  });

  it('uses JSON pragmas for values that plain lines cannot express', () => {
    const text = {
      ...order,
      key: ' {{string.uuid}} ',
      value: '',
      headers: [
        { key: 'a', value: '1' },
        { key: 'b', value: 'x,y' },
        { key: 'c', value: '00ff', format: 'string(hex)' },
        { key: 'a', value: '', format: 'null' },
      ],
    };
    const block = writeProducerText(text);
    assert.match(block, /\n-- @key: " \{\{string.uuid\}\} "\nheaders: a=1\n-- @header: \["b", "x,y"\]\n/);
    assert.match(block, /\n-- @value: ""\n###\n$/);
    assert.deepEqual(readProducerText(block), text);
  });

  it('writes a block without problems if the last line of the value resembles a property', () => {
    const text = { ...order, value: '[request]\nkey: 7' };
    const block = writeProducerText(text);
    assert.deepEqual(findFileProblems(parseKafkaFile(block), countingFunctions()), []);
    assert.deepEqual(readProducerText(block), text);
  });

  it('returns undefined for text without a producer', () => {
    assert.equal(readProducerText('CONSUMER\ntopic: a\n###\n'), undefined);
  });

  it('reports the invalid field and returns no plan', () => {
    assert.deepEqual(problemsWith({}), []);
    assert.deepEqual(problemsWith({ key: '{{no.such}}' }), ['key template']);
    assert.deepEqual(problemsWith({ value: '{{string.uuid' }), ['value template']);
    assert.deepEqual(problemsWith({ headers: [{ key: 'a', value: '{{no.such}}' }] }), ['headers template']);
    assert.deepEqual(problemsWith({ keyFormat: 'thrift', valueFormat: 'string(utf99)' }), [
      'keyFormat format',
      'valueFormat encoding',
    ]);
    assert.deepEqual(problemsWith({ timestamp: 'noon', every: '0s' }), [
      'timestamp pragma',
      'every interval',
    ]);
  });

  it('returns the encoded bytes of a constant key', () => {
    assert.deepEqual(literalKey({ key: 'k', keyFormat: '' }), Buffer.from('k'));
    assert.deepEqual(literalKey({ key: '258', keyFormat: 'short' }), Buffer.from([1, 2]));
    for (const key of ['', '{{string.uuid}}']) assert.equal(literalKey({ key, keyFormat: '' }), undefined);
    assert.equal(literalKey({ key: 'x', keyFormat: 'long' }), undefined);
    assert.equal(isTemplate('{"a":{{"b":1}}'), false, 'braces of something else');
  });

  it('rejects a header that has a value but no name, unless a format marks it as intended', () => {
    const listFields = (header: HeaderText): readonly string[] => {
      const planned = planProducerText({ ...emptyText, headers: [header] });
      return 'problems' in planned ? planned.problems.map(({ field }) => field) : [];
    };
    assert.deepEqual(listFields({ key: '', value: 'eu' }), ['headers']);
    assert.deepEqual(listFields({ key: '', value: '' }), []);
    assert.deepEqual(listFields({ key: '', value: 'eu', format: 'string' }), []);
  });
});
