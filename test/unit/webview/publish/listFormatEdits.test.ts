/** Tests Format in the Publish form. */
import assert from 'node:assert/strict';
import { applyPlaceEdits, scanPlaces } from '../../../../src/formats/messages/ids/places.ts';
import { isFormatKey } from '../../../../webview/publish/formatKey.ts';
import { listFormatEdits } from '../../../../webview/publish/listFormatEdits.ts';

const format = (value: string): string => applyPlaceEdits(value, listFormatEdits(value));

describe('formatting a value', () => {
  it('indents by two spaces, and retains the places of IDs', () => {
    const order = { id: 'a-1', items: [{ sku: 7 }, [], {}], note: '{"id": 1, "b":[]} \\' };
    const value = JSON.stringify(order);
    const listIds = (text: string) => scanPlaces(text).map(({ name, id }) => [name, id]);
    assert.equal(format(value), JSON.stringify(order, null, 2));
    assert.deepEqual(listIds(format(value)), listIds(value));
  });

  it('retains numbers, escapes, templates and duplicate names', () => {
    const templates = ['{{number.int({"min":1,"max":9})}}', `"{{'{{a, b}}'}}"`];
    for (const token of ['9007199254740993', '1.0E3', '"\\ubc30\\/"', ...templates])
      assert.equal(format(`{"a":1,"a":${token}}`), `{\n  "a": 1,\n  "a": ${token}\n}`);
  });

  it('skips text, invalid JSON, formatted JSON and a result that is too long to edit', () => {
    for (const value of ['', 'a, b', '{"a":1', '[\r\n  1\r\n]\r\n', '['.repeat(900) + ']'.repeat(900)])
      assert.deepEqual(listFormatEdits(value), []);
  });

  it("uses VS Code's key on each platform", () => {
    const shiftAltF = { keyCode: 70, shiftKey: true, altKey: true, ctrlKey: false, metaKey: false };
    const ctrlShiftI = { ...shiftAltF, keyCode: 73, altKey: false, ctrlKey: true };
    for (const platform of ['Windows', 'Macintosh', 'Linux']) {
      assert.equal(isFormatKey(shiftAltF, platform), platform !== 'Linux');
      assert.equal(isFormatKey(ctrlShiftI, platform), platform === 'Linux');
    }
  });
});
