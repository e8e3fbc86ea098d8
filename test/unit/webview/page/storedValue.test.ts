import assert from 'node:assert/strict';
import { StoredValue } from '../../../../webview/page/storedValue.ts';

describe("a value in the browser's storage", () => {
  it('stays in memory while the storage is full, and does not destroy the stored value', () => {
    const items = new Map<string, string>();
    const open = () =>
      new StoredValue('key', () => ({
        getItem: (key) => items.get(key) ?? null,
        setItem(key, text) {
          if (text.length > 5) throw new Error('QuotaExceededError');
          items.set(key, text);
        },
      }));
    const value = open();
    value.write('a');
    assert.deepEqual([value.isSaved, open().read()], [true, 'a']);
    value.write('too long');
    assert.deepEqual([value.isSaved, value.read(), open().read()], [false, 'too long', 'a']);
  });
});
