import assert from 'node:assert/strict';
import { toCsvCell, writeCsvRow } from '../../../../../src/formats/messages/csv/csvRow.ts';
import {
  type ExportFormat,
  formatRecordJson,
  writeRecords,
} from '../../../../../src/views/dashboard/messages/exportRecords.ts';
import type { MessagesActionResult } from '../../../../../src/views/dashboard/messages/messagesProtocol.ts';
import { type MatchSource, runExport } from '../../../../../src/views/dashboard/messages/runExport.ts';
import { record } from './recordFixtures.ts';

const fixedTime = { timestamp: Date.UTC(2026, 10, 22, 5, 7, 21, 47) };

describe('record export', () => {
  it('writes JSON values without losing digits, text as strings and bytes as base64', () => {
    const big = formatRecordJson(record(1, { ...fixedTime, value: ' {"id": 12345678901234567890}\n' }));
    assert.match(big, /"value":\{"id": 12345678901234567890\},/);
    assert.deepEqual(
      JSON.parse(
        formatRecordJson(record(2, { ...fixedTime, key: null, value: 'no {json', headers: { a: '"' } })),
      ),
      {
        partition: 0,
        offset: 2,
        timestamp: '2026-11-22T05:07:21.047Z',
        key: null,
        value: 'no {json',
        headers: [{ key: 'a', value: '"' }],
      },
    );
    assert.deepEqual(JSON.parse(formatRecordJson(record(3, { value: new Uint8Array([0, 255]) }))).value, {
      base64: 'AP8=',
    });
    assert.equal(JSON.parse(formatRecordJson(record(3, { value: null }))).value, null);
  });

  it('adds exactValue when the JSON value is ambiguous', () => {
    const fields = (value: string) => {
      const { value: json, exactValue } = JSON.parse(formatRecordJson(record(1, { value })));
      return [json, exactValue];
    };
    assert.deepEqual(fields('{"a":1}\n'), [{ a: 1 }, '{"a":1}\n']);
    assert.deepEqual(fields('"a"'), ['a', '"a"']);
    assert.deepEqual(fields('null'), [null, 'null']);
    assert.deepEqual(fields('{"base64":"AA=="}'), [{ base64: 'AA==' }, '{"base64":"AA=="}']);
    for (const plain of ['{"a":1}', '[]', '12', 'true', 'text']) assert.equal(fields(plain)[1], undefined);
  });

  it('writes repeated headers and null header values to CSV', () => {
    const headers = ['1', '2', null].map((value) => ({
      key: 'a',
      value: value === null ? null : Buffer.from(value),
    }));
    const row = writeCsvRow({ ...record(5, { ...fixedTime, key: null, value: null }), headers });
    assert.match(row, /,"\[\[""a"",""1""\],\[""a"",""2""\],\[""a"",null\]\]",/);
  });

  it('quotes CSV cells and escapes spreadsheet formulas', () => {
    assert.equal(
      writeCsvRow(record(5, { ...fixedTime, key: 'a"b', value: 'x,\ny', headers: { h: '1' } })),
      '2026-11-22T05:07:21.047Z,0,5,"a""b","x,\ny","{""h"":""1""}",8',
    );
    for (const text of ['=1+1', '+1', '-1', '@x', '\t=1', '\r=1']) {
      assert.equal(toCsvCell(text), `"'${text}"`);
    }
    assert.equal(toCsvCell('a=1'), '"a=1"');
    assert.equal(
      writeCsvRow(record(5, { ...fixedTime, key: null, value: null })),
      '2026-11-22T05:07:21.047Z,0,5,,,,0',
    );
  });

  it('writes in chunks and awaits each one', async () => {
    const records = Array.from({ length: 2_000 }, (_, offset) =>
      record(offset, { value: { text: 'x'.repeat(200) } }),
    );
    const chunks: string[] = [];
    const progress: number[] = [];
    let writing = false;
    const target = {
      write: async (text: string): Promise<void> => {
        assert.equal(writing, false);
        writing = true;
        await new Promise((resolve) => setImmediate(resolve));
        writing = false;
        chunks.push(text);
      },
    };
    await writeRecords(records, 'json', target, (count) => progress.push(count));
    assert.ok(chunks.length > 5);
    assert.equal((JSON.parse(chunks.join('')) as unknown[]).length, 2_000);
    assert.ok(progress.length > 1);
    assert.deepEqual(
      progress,
      progress.toSorted((item, other) => item - other),
    );
    assert.deepEqual(JSON.parse(await exportToString([], 'json')), []);
  });

  it('marks messages of aborted and open transactions', async () => {
    const outcomes = ['aborted', 'open', 'committed'] as const;
    const records = [
      record(0, { ...fixedTime, value: 'v' }),
      ...outcomes.map((outcome, index) =>
        record(index + 1, { ...fixedTime, value: 'v', transaction: { outcome } }),
      ),
    ];
    const objects = JSON.parse(await exportToString(records, 'json')) as { readonly transaction?: string }[];
    assert.deepEqual(
      objects.map(({ transaction }) => transaction),
      [undefined, 'aborted', 'open', undefined],
    );
    const lines = (await exportToString(records, 'jsonl')).trimEnd().split('\n');
    assert.deepEqual(
      lines.map((line) => (JSON.parse(line) as { readonly transaction?: string }).transaction),
      [undefined, 'aborted', 'open', undefined],
    );
    const [head, ...rows] = (await exportToString(records, 'csv')).trimEnd().split('\r\n');
    assert.equal(head, '\uFEFFtimestamp,partition,offset,key,value,headers,size,transaction');
    assert.deepEqual(
      rows.map((row) => row.split(',').slice(6)),
      [
        ['8', ''],
        ['8', 'aborted'],
        ['8', 'open'],
        ['8', ''],
      ],
    );
  });

  it('omits the transaction column if all messages are committed', async () => {
    const records = [record(0), record(1, { transaction: { outcome: 'committed' } })];
    const [head, ...rows] = (await exportToString(records, 'csv')).trimEnd().split('\r\n');
    assert.equal(head, '\uFEFFtimestamp,partition,offset,key,value,headers,size');
    assert.deepEqual(
      rows,
      records.map((item) => writeCsvRow(item)),
    );
  });

  async function exportToString(
    records: Parameters<typeof writeRecords>[0],
    format: ExportFormat,
  ): Promise<string> {
    let text = '';
    const write = async (chunk: string): Promise<void> => {
      text += chunk;
    };
    await writeRecords(records, format, { write }, () => undefined);
    return text;
  }

  it('writes the decoded fields of a match that follows plain matches in CSV', async () => {
    const matches: MatchSource = {
      includesUncommitted: false,
      async read(write) {
        await write([record(1)]);
        const decoded = { value: { json: '{"total":7}', format: 'msgpack' } } as const;
        await write([{ ...record(2, { value: new Uint8Array([0, 255]) }), decoded }]);
        return { hasDeleted: false };
      },
    };
    const chunks: string[] = [];
    const write = async (chunk: string): Promise<void> => void chunks.push(chunk);
    await runExport(
      { topic: 'orders', all: [], shown: [], selected: undefined, matches },
      async () => ({ scope: 'matches', format: 'csv', name: 'a.csv', write, close: async () => {} }),
      () => {},
    );
    assert.match(chunks.join(''), /,exactValue\r\n.*,,\r\n.*""total"":7.*AP8=/);
  });

  it('keeps the order of each partition if the list has another one', async () => {
    const chunks: string[] = [];
    const write = async (text: string) => void chunks.push(text);
    const all = [record(2), record(5, { partition: 1 }), record(0), record(4, { partition: 1 }), record(1)];
    await runExport(
      { topic: 'orders', all, shown: all, selected: undefined },
      async () => ({ scope: 'shown', format: 'json', name: 'a.json', write, close: async () => {} }),
      () => {},
    );
    const exported: readonly { offset: number }[] = JSON.parse(chunks.join(''));
    assert.deepEqual(
      exported.map(({ offset }) => offset),
      [0, 4, 1, 5, 2],
    );
  });

  it('exports the selected scope, reports the result, and closes the file even if the disk is full', async () => {
    const results: MessagesActionResult[] = [];
    let closed = 0;
    const all = [record(1), record(2)];
    const lists = { topic: 'orders', all, shown: all.slice(1), selected: undefined };
    const open = (write: () => Promise<void>) => async () => ({
      scope: 'shown' as const,
      format: 'csv' as const,
      name: 'orders.csv',
      write,
      close: async () => {
        closed++;
      },
    });
    await runExport(
      lists,
      open(async () => undefined),
      (result) => results.push(result),
    );
    assert.deepEqual(results.at(-1), { kind: 'exported', count: 1, file: 'orders.csv' });
    await runExport(
      lists,
      open(async () => Promise.reject(new Error('ENOSPC'))),
      (result) => results.push(result),
    );
    assert.deepEqual(results.at(-1), { kind: 'exportFailed', message: 'ENOSPC' });
    assert.equal(closed, 2);
    results.length = 0;
    await runExport(
      lists,
      async () => undefined,
      (result) => results.push(result),
    );
    assert.deepEqual(results, []);
  });
});
