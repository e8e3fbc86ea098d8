/** The names, limits and files of snapshots. */
import assert from 'node:assert/strict';
import { mkdtemp, readdir, readFile, rm, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { SnapshotStore } from '../../../../../src/services/clusters/embedded/snapshotStore.ts';

describe('the snapshot store', () => {
  let storage: string;
  let store: SnapshotStore;
  const save = (name: string, text: string) => store.save(name, (path) => writeFile(path, text));
  const readAll = async () =>
    Promise.all(
      (await store.list()).map(async ({ name, path }) => `${name}=${await readFile(path, 'utf8')}`),
    );

  beforeEach(async () => {
    storage = await mkdtemp(join(tmpdir(), 'eddy-snapshots-'));
    const limits = { maxCount: 2, maxTotalBytes: 10 };
    store = new SnapshotStore(join(storage, 'snapshots'), englishLocalizer, limits);
  });
  afterEach(() => rm(storage, { recursive: true }));

  it('lists the newest snapshot first, and deletes one', async () => {
    assert.deepEqual(await store.list(), []);
    await save(' 주문 1.0 ', 'abc');
    const [first] = await store.list();
    assert.equal(first?.sizeBytes, 3);
    await utimes(first.path, 1, 1);
    await save('con', 'd');
    assert.deepEqual(await readAll(), ['con=d', '주문 1.0=abc']);
    await store.delete(first);
    assert.deepEqual(await readAll(), ['con=d']);
  });

  it('deletes the file that a crashed worker has left', async () => {
    const crash = async (path: string): Promise<void> => {
      await writeFile(`${path}.tmp`, 'part');
      await utimes(`${path}.tmp`, 1, 1);
      throw new Error('crashed');
    };
    await assert.rejects(store.save('a', crash), /crashed/);
    assert.deepEqual(await store.list(), []);
    assert.deepEqual(await readdir(join(storage, 'snapshots')), []);
  });

  it('does not write a snapshot that is known to be too large', async () => {
    await assert.rejects(
      store.save('a', () => assert.fail('written'), 11),
      /would exceed/,
    );
  });

  it('rejects a name that is empty, too long or a path', async () => {
    for (const name of [' ', 'a'.repeat(51)]) await assert.rejects(save(name, ''), /1 to 50 characters/);
    for (const name of ['../a', 'a\\b', 'a:b']) await assert.rejects(save(name, ''), /Use only letters/);
  });

  it('replaces a snapshot whose name differs only in case, even at the limits', async () => {
    await save('a', '12345');
    await save('b', '12345');
    await assert.rejects(save('c', ''), /can have 2 snapshots/);
    await save('A', '54321');
    assert.deepEqual((await readAll()).sort(), ['a=54321', 'b=12345']);
  });

  it('keeps the old snapshot and leaves no file if the new one is too large or fails', async () => {
    await save('a', 'old');
    await assert.rejects(save('a', 'x'.repeat(11)), /would exceed/);
    const fail = (path: string) => writeFile(path, 'x').then(() => Promise.reject(new Error('Disk full')));
    await assert.rejects(store.save('a', fail), /Disk full/);
    assert.deepEqual(await readAll(), ['a=old']);
    assert.equal((await readdir(join(storage, 'snapshots'))).length, 1);
  });
});
