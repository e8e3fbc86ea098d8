/** Tests how the dashboard and the terminal show envelopes and change events. */
import assert from 'node:assert/strict';
import { createTextFormatter } from '../../../../src/cli/read/messageText.ts';
import { toRecordRow } from '../../../../src/views/dashboard/messages/recordViews.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

const wrap = (payload: unknown): object => ({ schema: { type: 'struct' }, payload });
const change = (op: string): object => ({ before: { seats: 1 }, after: { seats: 2 }, source: {}, op });

function show(value: string | object): readonly unknown[] {
  const row = toRecordRow(record(0, { value }));
  return [row.operation, row.value];
}

describe('summarizeSide', () => {
  it('shows the operation and the row, with and without an envelope', () => {
    for (const [code, operation] of Object.entries({ c: 'insert', u: 'update', r: 'snapshot' }))
      assert.deepEqual(show(wrap(change(code))), [operation, '{"seats":2}']);
    assert.deepEqual(show(change('d')), ['delete', '{"seats":1}']);
    assert.deepEqual(show({ source: {}, op: 't' }), ['truncate', '{"source":{},"op":"t"}']);
  });

  it('shows a payload with its own digits and spaces, and a string without quotes', () => {
    const payload = '{"id": 9007199254740993, "price":1.50}';
    assert.deepEqual(show(`{ "schema": null, "payload": ${payload} }`), [undefined, payload]);
    assert.deepEqual(show(wrap(payload)), [undefined, payload]);
    assert.deepEqual(show(wrap('')), [undefined, '""']);
  });

  it('uses the decoded text, also after a long schema', () => {
    const json = JSON.stringify({ schema: { doc: 'x'.repeat(9_000) }, payload: change('u') });
    const row = toRecordRow({ ...record(0), decoded: { value: { json, format: 'connect-json' } } });
    assert.deepEqual([row.operation, row.value], ['update', '{"seats":2}']);
  });

  it('does not shorten other JSON', () => {
    const values = [
      { ...wrap(1), id: 7 },
      { schema: 'v2', payload: 1 },
      wrap(null),
      change('x'),
      { ...change('u'), source: 'web' },
    ];
    for (const value of values) assert.deepEqual(show(value), [undefined, JSON.stringify(value)]);
  });

  it('applies to a terminal, but not to a pipe', () => {
    const [key, value] = [JSON.stringify(wrap({ id: 7 })), JSON.stringify(wrap(change('u')))];
    const records = [record(0, { key, value })];
    const format = (columns: number): string => createTextFormatter({ columns, isColoured: false })(records);
    assert.equal(format(80).slice(25), '0:0  {"id":7}  (update) {"seats":2}\n');
    for (let columns = 20; columns < 50; columns++) assert.ok(format(columns).trimEnd().length <= columns);
    assert.ok(createTextFormatter(undefined)(records).endsWith(`\t${key}\t${value}\n`));
  });
});
