/** Tests the minimum version of Node.js. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { checkNodeVersion } from '../../../../src/base/process/checkNodeVersion.ts';

describe('checkNodeVersion', () => {
  it('accepts the versions that package.json declares', () => {
    const { engines } = JSON.parse(
      readFileSync(new URL('../../../../package.json', import.meta.url), 'utf8'),
    );
    assert.equal(engines.node, '^20.12.0 || >=21.7.0');
    for (const version of ['20.12.0', '20.20.2', '21.7.0', '22.0.0', '24.1.0'])
      assert.equal(checkNodeVersion(version), undefined);
  });

  it('names the required and the running version', () => {
    assert.match(checkNodeVersion('18.20.4') ?? '', /20\.12 or later .* 18\.20\.4/);
    assert.match(checkNodeVersion('20.11.1') ?? '', /20\.12 or later .* 20\.11\.1/);
    assert.match(checkNodeVersion('21.6.2') ?? '', /21\.7 or later .* 21\.6\.2/);
  });
});
