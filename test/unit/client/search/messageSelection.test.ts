/** Tests which messages `eddy read` prints and when it stops reading. */

import assert from 'node:assert/strict';
import { commandLineOptions } from '../../../../src/cli/common/commandLineOptions.ts';
import { parseReadArguments } from '../../../../src/cli/read/readArguments.ts';
import { MessageSelection } from '../../../../src/client/search/messageSelection.ts';
import { codecs } from '../../../../src/formats/compression/codecs.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { decodeRecords, encodeBatch } from '../../../../src/formats/protocol/records.ts';
import { record as createRecord, offsetsOf } from '../../views/dashboard/messages/recordFixtures.ts';

function select(...args: readonly string[]): MessageSelection {
  return new MessageSelection(parseReadArguments(['orders', ...args], 0));
}

function records(timestampType: 'CreateTime' | 'LogAppendTime', ...times: readonly number[]): StoredRecord[] {
  return times.map((timestamp, offset) => {
    const value = Buffer.from(offset % 2 === 0 ? `{"at": ${timestamp}}` : 'text');
    return {
      offset,
      timestamp,
      key: null,
      value,
      headers: [],
      batch: { timestampType },
    } as unknown as StoredRecord;
  });
}

const timestamps = (selected: readonly StoredRecord[]): readonly number[] =>
  selected.map(({ timestamp }) => timestamp);

describe('MessageSelection', () => {
  const range = ['--from', '1790000000010', '--to', '1790000000020'];
  const [before, inside, after] = [1_790_000_000_000, 1_790_000_000_015, 1_790_000_000_020];

  it('prefilters an expression only after a sample without warnings or failures', () => {
    const [json, text] = records('CreateTime', inside, inside) as [StoredRecord, StoredRecord];
    const sample = Array.from({ length: 10_000 }, () => json);
    const prefiltersAfter = (where: string, evaluated: readonly StoredRecord[]): boolean => {
      const selection = select('--where', where);
      selection.select(evaluated);
      return selection.createPrefilter(() => undefined)?.('orders', json.batch) !== undefined;
    };
    assert.equal(prefiltersAfter('value.at == 4711', sample), true);
    assert.equal(prefiltersAfter('value.at == 4711', [json]), false);
    assert.equal(prefiltersAfter('value.at == 4711', [...sample, text]), false);
    assert.equal(prefiltersAfter('value.missing == 4711', sample), false);
  });

  it('prefilters by --key from the first message, even with an expression', () => {
    const [{ batch }] = records('CreateTime', inside) as [StoredRecord];
    const keys = ['order-7', 'order-8'].map((key) => Buffer.from(key));
    const bytes = encodeBatch({
      records: keys.map((key) => ({ key, value: Buffer.from('{"of":"order-7"}') })),
    });
    const selection = select('--key', 'order-7', '--where', 'value.at == 4711');
    const prefilter = selection.createPrefilter(() => undefined)?.('orders', batch);
    const candidates = Array.from(decodeRecords(bytes, codecs, undefined, prefilter), ({ key }) =>
      String(key),
    );
    assert.deepEqual(candidates, ['order-7']);
  });

  it('keeps reading past the end of a time range for CreateTime timestamps', () => {
    const selection = select(...range);
    assert.deepEqual(timestamps(selection.select(records('CreateTime', before, inside, after, inside))), [
      inside,
      inside,
    ]);
    assert.equal(selection.isFull, false);
  });

  it('stops at the end of a time range for LogAppendTime timestamps', () => {
    const selection = select(...range);
    assert.deepEqual(timestamps(selection.select(records('LogAppendTime', before, inside))), [inside]);
    assert.equal(selection.isFull, false);
    selection.select(records('LogAppendTime', after));
    assert.equal(selection.isFull, true);
  });

  it('selects every new message while following, regardless of its timestamp', () => {
    const selection = select('--from', '1790000000010', '--follow');
    assert.deepEqual(timestamps(selection.select(records('CreateTime', before, inside))), [inside]);
    selection.follow();
    assert.deepEqual(timestamps(selection.select(records('CreateTime', before, inside))), [before, inside]);
  });

  it('stops after --max messages', () => {
    const selection = select('--max', '3');
    assert.equal(selection.select(records('CreateTime', 1, 2)).length, 2);
    assert.equal(selection.select(records('CreateTime', 3, 4)).length, 1);
    assert.equal(selection.isFull, true);
  });

  it('warns once about a misspelt field, also if --search excludes every message', () => {
    const selection = select('--where', 'has(value.ta)', '--search', 'absent');
    assert.deepEqual(selection.takeFieldWarnings(commandLineOptions), []);
    selection.select(records('CreateTime', 1, 2));
    assert.deepEqual(selection.takeFieldWarnings(commandLineOptions), [
      '--where: No message that was read has value.ta. Did you mean value.at?',
    ]);
    assert.deepEqual(selection.takeFieldWarnings(commandLineOptions), []);
  });

  it('suggests a format option for a binary key that is compared with a number', () => {
    const selection = select('--where', 'key == 42');
    selection.select(records('CreateTime', 1).map((record) => ({ ...record, key: Buffer.alloc(8) })));
    assert.deepEqual(selection.takeFieldWarnings(commandLineOptions), [
      '--where: Cannot filter by key because it is binary data. Add --key-format long.',
    ]);
  });

  it('counts the messages that the filter could not evaluate, by reason', () => {
    const selection = select('--where', 'value.at > 1');
    assert.deepEqual(timestamps(selection.select(records('CreateTime', 1, 2, 3, 4, 5))), [3, 5]);
    assert.deepEqual(selection.filterWarnings(commandLineOptions), [
      '2 messages could not be evaluated: value is a string',
    ]);
  });

  it('counts five reasons separately, and the others together', () => {
    const tests = [({ offset }: StoredRecord) => ({ reason: `reason ${offset % 7}` }) as never];
    const selection = new MessageSelection({ ...parseReadArguments(['orders'], 0), tests });
    selection.select(records('CreateTime', 1, 2, 3, 4, 5, 6, 7, 8));
    assert.deepEqual(selection.filterWarnings(commandLineOptions), [
      '2 messages could not be evaluated: reason 0',
      ...[1, 2, 3, 4].map((id) => `1 message could not be evaluated: reason ${id}`),
      '2 messages could not be evaluated: for other reasons',
    ]);
  });

  it('includes the start time, and excludes the end time', () => {
    const all = records('CreateTime', before, inside, after);
    assert.deepEqual(timestamps(select('--from', String(inside)).select(all)), [inside, after]);
    assert.deepEqual(timestamps(select('--to', String(inside)).select(all)), [before]);
  });

  it('reads past the end time if other topics or the other partitions of a key follow', () => {
    for (const selection of [select('payments', ...range), select('--key', 'a', ...range)]) {
      selection.select(records('LogAppendTime', after));
      assert.equal(selection.isFull, false);
    }
  });

  it('reports no match only until a key or a filter has selected a message', () => {
    assert.equal(select().hasNoMatch, false);
    for (const option of ['--key', '--search']) {
      const selection = select(option, 'order-2');
      const steps = [1, 2, 3].map((offset) => [
        offsetsOf(selection.select([createRecord(offset)])),
        selection.hasNoMatch,
      ]);
      assert.deepEqual(steps, [
        [[], true],
        [[2], false],
        [[], false],
      ]);
    }
  });

  it('prefilters --search in any case, unless a rejected message could end the read', () => {
    const bytes = encodeBatch({
      records: ['SEOUL', 'Busan'].map((city) => ({ key: null, value: Buffer.from(city) })),
    });
    const listCandidates = (type: 'CreateTime' | 'LogAppendTime', ...args: readonly string[]): string => {
      const [{ batch }] = records(type, inside) as [StoredRecord];
      const prefilter = select(...args).createPrefilter(() => undefined)?.('orders', batch);
      return Array.from(decodeRecords(bytes, codecs, undefined, prefilter), ({ value }) => value).join();
    };
    assert.equal(listCandidates('CreateTime'), 'SEOUL,Busan');
    assert.equal(listCandidates('CreateTime', '--search', 'seoul', ...range), 'SEOUL');
    assert.equal(listCandidates('LogAppendTime', '--search', 'seoul'), 'SEOUL');
    assert.equal(listCandidates('LogAppendTime', '--search', 'seoul', ...range), 'SEOUL,Busan');
  });
});
