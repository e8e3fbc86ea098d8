/** Tests the file names in notes and warnings. */
import assert from 'node:assert/strict';
import { shortenPath } from '../../../../src/base/files/projectPaths.ts';

const shortenAll = (...paths: string[]) => paths.map((path) => shortenPath(path, paths));

describe('shortenPath', () => {
  it('omits the folders of a unique file name', () => {
    assert.deepEqual(shortenAll('shop/src/In.java', 'shop/src/SignIn.java'), ['In.java', 'SignIn.java']);
  });

  it('distinguishes files with the same name', () => {
    assert.deepEqual(shortenAll('apps/shop/src/In.java', 'apps/mail/In.java', 'apps/src/In.java'), [
      'shop/…/In.java',
      'mail/In.java',
      'apps/src/In.java',
    ]);
  });
});
