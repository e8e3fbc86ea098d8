import assert from 'node:assert/strict';
import type { PickCall, PickRow } from '../../../../src/views/dashboard/host/browserProtocol.ts';
import { filterRows } from '../../../../webview/browser/pickerRows.ts';

function row(label: string, fields: Partial<PickRow> = {}): PickRow {
  const defaults = {
    description: '',
    detail: '',
    icon: '',
    isSelected: false,
    buttons: [],
  };
  return { kind: 'item', label, ...defaults, ...fields };
}

function filter(rows: PickRow[], text: string, fields: Partial<PickCall> = {}) {
  const call = { rows, typed: { text, rows: [] }, ...fields } as PickCall;
  return filterRows(call, text);
}

describe("the rows of the browser's picker", () => {
  it('move a fallback below the matches of a typed text', () => {
    const rows = [row('Save the filter', { isFallback: true }), row('Savings')];
    assert.deepEqual(
      ['', 'sav'].map((text) => filter(rows, text).rows[0]?.index),
      [0, 1],
    );
  });

  it('match every word, keep their index, and drop the separators of empty sections', () => {
    const rows = [
      row('Recent', { kind: 'separator' }),
      row('payments', { description: 'new order' }),
      row('All', { kind: 'separator' }),
      row('Orders.new'),
      row('Other…', { isFallback: true }),
    ];
    const indexes = (fields = {}) => filter(rows, 'NEW ord', fields).rows.map(({ index }) => index);
    assert.deepEqual(indexes(), [2, 3]);
    assert.deepEqual(indexes({ matchOnDescription: true }), [0, 1, 2, 3]);
  });

  it('are limited, and end with the items for the typed text', () => {
    const many = Array.from({ length: 250 }, (_, index) => row(`t${index}`));
    const { rows, more } = filter(many, 't', { typed: { text: 't', rows: [row('Create t')] } });
    assert.deepEqual([rows.length, more, rows.at(-1)?.isTyped], [201, 50, true]);
  });
});
