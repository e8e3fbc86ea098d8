/** Tests the keys that end the typed input of `publish`. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { readTerminal } from '../../../../src/cli/publish/terminalInput.ts';

describe('readTerminal', () => {
  const type = (...lines: readonly string[]) => Readable.from(lines.map((line) => Buffer.from(line)));

  for (const [name, key] of Object.entries({ 'Ctrl+Z': '\x1a', 'Ctrl+D': '\x04' })) {
    it(`ends at ${name} on Windows, and omits the key`, async () => {
      const input = type('서울\r\n', `last${key}\r\n`, 'ignored\r\n');
      const { chunks, endKeys } = readTerminal(input, 'win32');
      assert.equal(await text(chunks), '서울\r\nlast');
      assert.equal(endKeys, 'Ctrl+D and then Enter');
      assert.ok(input.destroyed);
    });
  }

  it('passes control characters on other platforms', async () => {
    const { chunks, endKeys } = readTerminal(type('a\x1a\n', 'b\n'), 'darwin');
    assert.deepEqual([await text(chunks), endKeys], ['a\x1a\nb\n', 'Ctrl+D']);
  });
});
