/** Tests the output document of a consumer, which keeps the newest records and notes what it omits. */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { RecordDecoder } from '../../../../src/client/formats/recordDecoder.ts';
import { plainText } from '../../../../src/formats/kafkaFile/formats.ts';
import type { ReceivedRecord } from '../../../../src/formats/messages/message.ts';
import { RecordHistory } from '../../../../src/services/run/recordHistory.ts';
import { avroOrder, bytes, FakeRegistry } from '../../client/schemas/orders.ts';

const formats = { keyFormat: plainText, valueFormat: plainText };

function record(offset: number, value = 'v'): ReceivedRecord {
  return {
    topic: 't',
    partition: 0,
    offset,
    timestamp: 0,
    key: null,
    value: Buffer.from(value),
    headers: [],
    batch: {
      leaderEpoch: 0,
      timestampType: 'CreateTime',
      compression: 'none',
      records: 1,
      transactional: false,
    },
  };
}

/** Returns the displayed offsets and the notes between them. */
async function summary(history: RecordHistory): Promise<readonly string[]> {
  return (await history.text())
    .split('\n')
    .flatMap((line) => [/offset (\d+) /.exec(line)?.[1] ?? (line.startsWith('— ') ? line : [])].flat());
}

describe('RecordHistory', () => {
  it('keeps records and notes in order', async () => {
    const history = new RecordHistory(formats, englishLocalizer);
    history.addNote('begin');
    history.addNote('begin');
    history.add(record(1));
    history.add(record(2));
    history.addNote('end');
    history.add(record(3));
    assert.deepEqual(await summary(history), ['— begin', '1', '2', '— end', '3']);
    assert.deepEqual(await summary(history), await summary(history));
  });

  it('shows the newest records of a burst and counts the others', async () => {
    const history = new RecordHistory(formats, englishLocalizer);
    for (let offset = 0; offset < 10_000; offset += 1) history.add(record(offset));
    const lines = await summary(history);
    assert.equal(lines[0], '— Messages not shown because too many arrived at once: 9800.');
    assert.deepEqual([lines.length, lines[1], lines.at(-1)], [201, '9800', '9999']);
  });

  it('removes old entries and adds a note', async () => {
    const history = new RecordHistory(formats, englishLocalizer);
    for (let offset = 0; offset < 3000; offset += 1) {
      history.add(record(offset));
      if (offset % 100 === 0) await history.text();
    }
    const lines = await summary(history);
    assert.match(lines[0] ?? '', /Older messages were removed from this view\./);
    assert.deepEqual([lines.length, lines[1], lines.at(-1)], [1001, '2000', '2999']);
  });

  it('limits the total number of characters', async () => {
    const history = new RecordHistory(formats, englishLocalizer);
    for (let offset = 0; offset < 500; offset += 1) {
      history.add(record(offset, 'x'.repeat(10_000)));
      if (offset % 50 === 0) await history.text();
    }
    assert.ok((await history.text()).length < 1_100_000);
    assert.equal((await summary(history)).at(-1), '499');
  });

  it('formats each record with the formats of its run', async () => {
    const history = new RecordHistory(formats, englishLocalizer);
    history.add(record(1, 'ab'));
    history.formats = { ...formats, valueFormat: { name: 'string', encoding: 'hex' } };
    history.add(record(2, 'ab'));
    assert.match(await history.text(), /value: ab\n[\s\S]*value: 6162\n/);
  });

  it('shows decoded values, and hex with the reason if decoding fails', async () => {
    const decoder = new RecordDecoder({ registry: new FakeRegistry(), choices: {}, l10n: englishLocalizer });
    const history = new RecordHistory({ ...formats, decoder }, englishLocalizer);
    history.add({ ...record(1), value: bytes(`00 00000001 ${avroOrder}`) });
    history.add({ ...record(2), value: bytes('00 00000009 02') });
    history.addNote('end');
    assert.match(
      await history.text(),
      /value: \{"id":9007199254740993,"name":"Kim"\}\n.*\n.*00 09 02\n +Not decoded: Schema 9 is not in the registry\.\n— end/,
    );
  });
});
