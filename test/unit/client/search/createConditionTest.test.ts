/** Tests that a prefilter retains every message that can match after decoding, and rejects the others. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { type DecoderOptions, RecordDecoder } from '../../../../src/client/formats/recordDecoder.ts';
import { createPrefilter } from '../../../../src/client/search/createPrefilter.ts';
import { codecs } from '../../../../src/formats/compression/codecs.ts';
import type { MessageFilter } from '../../../../src/formats/messages/filter/filter.ts';
import { batchHeaderSize } from '../../../../src/formats/protocol/recordBatch.ts';
import { decodeRecords, encodeBatch, type NewRecord } from '../../../../src/formats/protocol/records.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';
import { avroOrder, bytes, FakeRegistry } from '../schemas/orders.ts';

type Data = string | Buffer;

interface PrefilterCase {
  readonly filter: MessageFilter;
  readonly options?: Partial<DecoderOptions>;
  readonly retained: readonly Partial<NewRecord>[];
  readonly rejected: readonly Partial<NewRecord>[];
}

const search = (text: string): MessageFilter => ({ text, mode: 'text', matchCase: false });
const where = (text: string): MessageFilter => ({ text, mode: 'expression', matchCase: false });
const key = (data: Data): Partial<NewRecord> => ({ key: Buffer.from(data) });
const value = (data: Data): Partial<NewRecord> => ({ value: Buffer.from(data) });
const header = (name: string, data: Data): Partial<NewRecord> => ({
  headers: [
    { key: 'first', value: null },
    { key: name, value: Buffer.from(data) },
  ],
});
const valueFormat = (format: string): Partial<DecoderOptions> => ({ choices: { value: { format } } });
const envelope = (schema: object, payload: unknown): Partial<NewRecord> =>
  value(JSON.stringify({ schema, payload }));

const [int4700, int7] = [bytes('0000125c'), bytes('00000007')];
const knownOrder = bytes(`00 00000001 ${avroOrder}`);

const cases: Readonly<Record<string, PrefilterCase>> = {
  'text in any part': {
    filter: search('Seoul'),
    retained: [key('seoul'), value('in SEOUL'), header('city', 'Seoul')],
    rejected: [{}, key('Busan'), value('Busan'), header('city', 'Busan')],
  },
  'several conditions, each for one part': {
    filter: where('key == "Seoul" && value.city == "Busan"'),
    retained: [{ ...key('Seoul'), ...value('{"city":"Busan"}') }],
    rejected: [
      { ...key('Seoul'), ...value('{}'), ...header('city', 'Busan') },
      { ...key('Busan'), ...value('{"city":"Busan","from":"Seoul"}') },
    ],
  },
  'alternatives, of which one reads a field': {
    filter: where('key == "Seoul" || value.city == "Busan"'),
    retained: [value('text}'), value('{text'), { ...key('Seoul'), ...value('{}') }],
    rejected: [value('{}\n'), { ...key('Daegu'), ...value('{}') }],
  },
  'binary data, whose format may still be detected': {
    filter: search('4700'),
    options: { choices: { key: { format: 'auto' }, value: { format: 'auto' } } },
    retained: [
      value(int7),
      value(bytes('ff41')),
      value('{\x01\x02}'),
      key(`{${'\x01'.repeat(20)}}`),
      value('\x01'.repeat(20)),
    ],
    rejected: [value('plain text ~'), value('서울'), value('{"city":"서울특별시"}')],
  },
  'a value that is not decoded': {
    filter: search('4700'),
    options: valueFormat('none'),
    retained: [value('4700')],
    rejected: [value(int4700)],
  },
  'a string with invalid bytes': {
    filter: search('Seoul'),
    options: valueFormat('string'),
    retained: [value(bytes('ff'))],
    rejected: [value('not here ~')],
  },
  'digits in a number': {
    filter: where('value == 4700 || value == "Seoul"'),
    options: valueFormat('integer'),
    retained: [value(int4700)],
    rejected: [value(int7), {}],
  },
  'a word, if only an invalid number can contain it': {
    filter: search('Seoul'),
    options: valueFormat('integer'),
    retained: [value(bytes('010203'))],
    rejected: [value(int7), value(int4700)],
  },
  'a number that is displayed as a word': {
    filter: search('Infinity'),
    options: valueFormat('float'),
    retained: [value(bytes('7f800000'))],
    rejected: [value(bytes('3f800000'))],
  },
  'a known binary header': {
    filter: search('4700'),
    retained: [header('kafka_deliveryAttempt', int4700)],
    rejected: [header('kafka_deliveryAttempt', int7), header('other', int4700)],
  },
  'a header with a format': {
    filter: search('4700'),
    options: { headerFormats: () => 'integer' },
    retained: [header('count', int4700)],
    rejected: [header('count', int7)],
  },
  'schemas that are not loaded yet': {
    filter: search('Seoul'),
    retained: [value(bytes(`00 00000009 ${avroOrder}`)), header('__value_schema_id', bytes('00 00000009'))],
    rejected: [value(knownOrder)],
  },
  "a date in Connect's envelope": {
    filter: search('2024-03'),
    options: { ...valueFormat('auto'), detectsConnectJson: true },
    retained: [envelope({ type: 'int32', name: 'org.apache.kafka.connect.data.Date' }, 19_800)],
    rejected: [envelope({ type: 'int32' }, 19_800), value('org.apache.kafka.connect.data.Date')],
  },
  "an escape in Connect's envelope": {
    filter: search('Seoul'),
    options: { ...valueFormat('auto'), detectsConnectJson: true },
    retained: [value('{"schema":{"type":"string"},"payload":"Se\\u006ful"}')],
    rejected: [envelope({ type: 'string' }, 'Busan')],
  },
};

describe('the candidates of a prefilter', () => {
  for (const [name, { filter, options, retained, rejected }] of Object.entries(cases)) {
    it(`are exact for ${name}`, async () => {
      const decoder = new RecordDecoder({
        choices: {},
        registry: new FakeRegistry(),
        l10n: englishLocalizer,
        ...options,
      });
      if (options === undefined) await decoder.decode([record(0, { value: knownOrder })]);
      // The tests cache facts about the previous record, so both orders matter.
      const records = [...rejected, ...retained, ...rejected].map((parts) => ({
        key: null,
        value: null,
        ...parts,
      }));
      const prefilter = createPrefilter({ filters: [filter] }, () => decoder)?.('orders');
      const candidates = decodeRecords(encodeBatch({ records }), codecs, undefined, prefilter);
      assert.deepEqual(
        Array.from(candidates, ({ offset }) => offset - rejected.length),
        [...retained.keys()],
      );
    });
  }

  it('are all messages if the filter requires no text', () => {
    assert.equal(
      createPrefilter({ filters: [where('value.amount > 5')], key: '' }, () => undefined),
      undefined,
    );
  });

  it('include a malformed batch, so that decoding reports it', () => {
    const batch = encodeBatch({ records: [{ key: Buffer.from('SEOUL'), value: Buffer.from('Seoul') }] });
    const prefilter = createPrefilter({ filters: [], key: 'Seoul' }, () => undefined)?.('orders');
    assert.equal(prefilter?.(batch.subarray(batchHeaderSize)), undefined);
    // In zigzag encoding, this makes the value one byte longer.
    batch[batch.indexOf('Seoul') - 1] = 12;
    assert.throws(() => Array.from(decodeRecords(batch, codecs, undefined, prefilter)), {
      name: 'RecordError',
    });
  });
});
