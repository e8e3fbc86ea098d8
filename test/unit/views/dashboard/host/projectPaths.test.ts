import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { findRootFolder, toDisplayPath } from '../../../../../src/views/dashboard/host/projectPaths.ts';

describe('project paths', () => {
  const folders = [resolve('/shop'), resolve('/shop/billing')];

  it('finds the innermost root folder, and none for a sibling with the same prefix', () => {
    assert.equal(findRootFolder(folders, resolve('/shop/billing/a.avsc')), folders[1]);
    assert.equal(findRootFolder(folders, resolve('/shopping/a.avsc')), undefined);
  });

  it('names the root folder only if there are several', () => {
    const file = resolve('/shop/avro/a.avsc');
    assert.equal(toDisplayPath(folders, file), 'shop/avro/a.avsc');
    assert.equal(toDisplayPath(folders.slice(0, 1), file), 'avro/a.avsc');
  });
});
