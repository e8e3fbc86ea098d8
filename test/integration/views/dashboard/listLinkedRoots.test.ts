/** Tests the resolution of workspace folders with a real symbolic link. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { listLinkedRoots } from '../../../../src/views/dashboard/flow/listLinkedRoots.ts';

describe('listLinkedRoots', () => {
  it('lists a link once, and omits ordinary and missing folders', () => {
    const folder = realpathSync(mkdtempSync(join(tmpdir(), 'eddy-roots-')));
    const root = join(folder, 'link');
    const realPath = join(folder, 'shop');
    try {
      mkdirSync(realPath);
      symlinkSync(realPath, root, 'junction');
      assert.deepEqual(listLinkedRoots([root, root, realPath, join(folder, 'missing')]), [
        { root, realPath },
      ]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
