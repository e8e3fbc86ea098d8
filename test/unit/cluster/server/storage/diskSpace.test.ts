import assert from 'node:assert/strict';
import { tmpdir } from 'node:os';
import { requireDiskSpace } from '../../../../../src/cluster/server/storage/diskSpace.ts';

const mebibyte = 1024 * 1024;

describe('requireDiskSpace', () => {
  it('reports the free and the required space if the disk is full', () => {
    const getFreeBytes = (): number => 3 * mebibyte;
    assert.throws(() => requireDiskSpace('/data', 4 * mebibyte, getFreeBytes), {
      name: 'StorageError',
      code: 'ENOSPC',
      message: 'The disk has 3 MiB free, and the cluster needs 20 MiB to start. (/data)',
    });
  });

  it('succeeds if there is enough space', () => {
    requireDiskSpace(tmpdir(), 0);
    requireDiskSpace('/data', 0, () => 16 * mebibyte);
  });
});
