/** Tests the unit of the free blocks. */
import assert from 'node:assert/strict';
import { readFreeBytes } from '../../../../src/base/storedData/readFreeBytes.ts';
import { useFileSystemDoubles } from '../../fileSystemDoubles.ts';

describe('readFreeBytes', () => {
  const fileSystem = useFileSystemDoubles();

  for (const sizes of [{ bsize: 2 ** 20, frsize: 4_096 }, { bsize: 4_096 }]) {
    it(`counts blocks of 4 KiB for ${JSON.stringify(sizes)}`, () => {
      fileSystem.intercept('statfs', () => ({ bavail: 10, ...sizes }));
      assert.equal(readFreeBytes('.'), 40_960);
    });
  }

  it('distinguishes a volume without sizes from a full one', () => {
    let blocks = 0;
    fileSystem.intercept('statfs', () => ({ blocks, bavail: 0, bsize: 512 }));
    assert.equal(readFreeBytes('.'), Number.POSITIVE_INFINITY);
    blocks = 100;
    assert.equal(readFreeBytes('.'), 0);
  });
});
