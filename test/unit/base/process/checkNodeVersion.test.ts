/** Tests the minimum version of Node.js. */
import assert from 'node:assert/strict';
import { checkNodeVersion } from '../../../../src/base/process/checkNodeVersion.ts';

describe('checkNodeVersion', () => {
  it('accepts the version of the oldest editor, and later ones', () => {
    for (const version of ['22.15.1', '22.20.0', '23.10.0', '24.0.0', '26.1.0'])
      assert.equal(checkNodeVersion(version), undefined);
  });

  it('names the running version and the one to install', () => {
    for (const version of ['18.20.4', '20.20.2', '22.14.0', '23.9.0'])
      assert.equal(
        checkNodeVersion(version),
        `Eddy does not run on Node.js ${version}, so install Node.js 26.`,
      );
  });
});
