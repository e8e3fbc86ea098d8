/** Tests the text output for consumed and sent records. */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { SentOffsets } from '../../../../src/client/produce/send/sentOffsets.ts';
import { plainText } from '../../../../src/formats/kafkaFile/formats.ts';
import type { ReceivedRecord } from '../../../../src/formats/messages/message.ts';
import { formatRecord } from '../../../../src/services/run/formatRecord.ts';
import { summarizeSent } from '../../../../src/services/run/sentSummary.ts';

const record: ReceivedRecord = {
  topic: 'orders',
  partition: 2,
  offset: 41,
  timestamp: new Date(2026, 10, 2, 9, 5, 7, 42).getTime(),
  key: Buffer.from('order-1'),
  value: Buffer.from('{\n  "id": 1\n}'),
  headers: [
    { key: 'source', value: Buffer.from('web') },
    { key: 'n', value: Buffer.from('') },
  ],
  batch: {
    leaderEpoch: 0,
    timestampType: 'CreateTime',
    compression: 'none',
    records: 1,
    transactional: false,
  },
};
const formats = { keyFormat: plainText, valueFormat: plainText };

describe('formatRecord', () => {
  it('shows a well-known binary header as a number', () => {
    const headers = [{ key: 'kafka_dlt-original-offset', value: Buffer.from('00000000000004d2', 'hex') }];
    const text = formatRecord({ ...record, headers }, formats, englishLocalizer);
    assert.match(text, /^ {4}headers: kafka_dlt-original-offset=1234$/m);
  });

  it('shows the position, timestamp, key, headers and value', () => {
    assert.equal(
      formatRecord(record, formats, englishLocalizer),
      [
        'partition 2  offset 41  2026-11-02 09:05:07.042',
        '    key: order-1',
        '    headers: source=web, n=',
        '    value: {',
        '        "id": 1',
        '      }',
      ].join('\n'),
    );
  });

  it('shows the timestamp in UTC on request, unless it is missing', () => {
    const firstLine = (timestamp: number, utc: boolean) =>
      formatRecord(
        { ...record, timestamp },
        { ...formats, zone: utc ? 'utc' : 'process' },
        englishLocalizer,
      ).split('\n')[0];
    assert.equal(
      firstLine(Date.UTC(2026, 10, 2, 9, 5), true),
      'partition 2  offset 41  2026-11-02 09:05:00.000 UTC',
    );
    assert.equal(firstLine(-1, false), 'partition 2  offset 41  no timestamp');
  });

  it('omits a missing key and headers, and labels a tombstone', () => {
    const text = formatRecord({ ...record, key: null, headers: [], value: null }, formats, englishLocalizer);
    assert.deepEqual(text.split('\n').slice(1), ['    value: (tombstone)']);
  });

  it('hides the format "none" and reports bytes that do not match their format', () => {
    const none = { keyFormat: { name: 'none' }, valueFormat: { name: 'long' } } as const;
    const lines = formatRecord({ ...record, headers: [] }, none, englishLocalizer).split('\n');
    assert.deepEqual(lines.slice(1), ['    value: A long value must be 8 bytes long, but this one has 13.']);
  });

  it('truncates a large value', () => {
    const text = formatRecord({ ...record, value: Buffer.alloc(1_000_000, 'x') }, formats, englishLocalizer);
    assert.ok(text.length < 20_000);
    assert.match(text, /\(first 16384 of 1000000 bytes\)$/);
  });

  it('labels a missing timestamp', () => {
    assert.match(
      formatRecord({ ...record, timestamp: -1 }, formats, englishLocalizer),
      /^partition 2 {2}offset 41 {2}no timestamp\n/,
    );
  });

  it('shows an out-of-range timestamp as a number', () => {
    assert.match(
      formatRecord({ ...record, timestamp: 1e18 }, formats, englishLocalizer),
      /^partition 2 {2}offset 41 {2}1000000000000000000\n/,
    );
  });
});

describe('summarizeSent', () => {
  const sent = (...positions: readonly (readonly [number, number])[]) =>
    summarizeSent(
      new SentOffsets(
        positions.map(([partition, offset]) => ({ topic: 't', partition, offset, inSync: 3, replicas: 3 })),
      ),
      englishLocalizer,
    );

  it('shows the position of one record and the offset ranges of several', () => {
    assert.equal(sent([0, 12]), 'partition 0, offset 12');
    assert.equal(sent([2, 7], [0, 5], [2, 8], [2, 9]), '4 messages, 0: 5, 2: 7–9');
    assert.equal(sent([0, 1], [1, 1], [2, 1], [3, 1], [4, 1]), '5 messages, 0: 1, 1: 1, 2: 1, and 2 more');
    assert.equal(sent(), 'nothing sent');
  });

  it('shows no offsets for acks=0', () => {
    assert.equal(sent([0, -1], [2, -1]), '2 messages, not acknowledged (acks=0)');
  });
});
