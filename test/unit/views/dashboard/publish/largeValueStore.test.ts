import assert from 'node:assert/strict';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { createLargeValueStore } from '../../../../../src/views/dashboard/publish/largeValueStore.ts';
import { temporaryDirectory } from '../../../cluster/server/storage/temporaryDirectory.ts';

describe('large value store', () => {
  const directory = temporaryDirectory();

  it('persists the last written value and deletes the file when it is cleared', async () => {
    const path = join(directory(), 'storage', 'value.txt');
    const values = createLargeValueStore(path);
    assert.equal(await values.read(), '');
    await Promise.all([values.write('x'.repeat(100_000)), values.write('한'.repeat(70_000))]);
    assert.equal(await createLargeValueStore(path).read(), '한'.repeat(70_000));
    await values.write('');
    assert.deepEqual(await readdir(join(directory(), 'storage')), []);
  });
});
