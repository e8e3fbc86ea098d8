/** Tests the hint for lines that have a key before a JSON object. */
import assert from 'node:assert/strict';
import { readInput } from './readInput.ts';

describe('lines with a key before a JSON object', () => {
  it('names the separator if the file is rejected', async () => {
    const { error } = await readInput('\n7|{"row": 1}\r\nseat:8|{"row": 2}\r\n', { fileName: 'a.json' });
    assert.match(error, /^2 .* add --key-separator .\|.\.$/);
  });

  it('sends text unchanged, with a warning', async () => {
    const { messages, warnings } = await readInput('seat 7\t{"row":1}\n');
    assert.equal(String(messages[0]?.value), 'seat 7\t{"row":1}');
    assert.match(warnings.join(), /add --key-separator .\\t.\.$/);
  });

  it('does not warn about other text, or if the user chose the format or the key', async () => {
    for (const text of ['INFO: {"a":1}', '10:15:{"a":1}', 'a:{b}', 'plain\na:{}', '{"a":{}}'])
      assert.deepEqual((await readInput(text, { fileName: 'a.txt' })).warnings, [], text);
    for (const options of [{ format: 'text' }, { overrides: { key: 'k' } }] as const)
      assert.deepEqual((await readInput('a:{}', options)).warnings, []);
  });
});
