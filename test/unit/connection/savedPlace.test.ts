/** When it matters that a cluster was saved in another window. */

import assert from 'node:assert/strict';
import { englishLocalizer as words } from '../../../src/base/localizer.ts';
import type { SavedCluster } from '../../../src/connection/savedCluster.ts';
import { elsewhereText, placeOf } from '../../../src/connection/savedPlace.ts';

const cluster: SavedCluster = {
  id: 'x1',
  name: 'staging',
  bootstrapServers: ['kafka.example.com:9093'],
  readOnly: false,
  protocol: 'SSL',
};

describe('the place where a cluster was saved', () => {
  const here = placeOf('ssh-remote', 'dev-box');
  const said = (change: Partial<SavedCluster>): string | undefined =>
    elsewhereText({ ...cluster, savedIn: 'local', ...change }, here, words);

  it('is told where it has files or addresses of its machine', () => {
    const machine = /^Saved in a local window\. File paths and 127\.0\.0\.1 refer to that machine\.$/;
    assert.match(said({ caFile: '/home/me/ca.pem' }) ?? '', machine);
    assert.match(said({ awsProfile: 'dev' }) ?? '', machine);
    for (const server of ['127.0.0.1:9092', 'localhost:9092', '[::1]:9092']) {
      assert.match(said({ bootstrapServers: ['a:1', server] }) ?? '', machine);
    }
    assert.match(said({ keyFile: 'k', savedIn: placeOf('wsl', 'x') }) ?? '', /remote window \(wsl\)/);
    assert.match(said({ keyFile: 'k', savedIn: placeOf('ssh-remote', 'x') }) ?? '', /remote window \(x\)/);
  });

  it('is not told where it makes no difference, or is not known', () => {
    assert.equal(said({}), undefined);
    assert.equal(said({ caFile: '/ca.pem', savedIn: here }), undefined);
    const { savedIn: _, ...old } = { ...cluster, savedIn: '', caFile: '/ca.pem' };
    assert.equal(elsewhereText(old, here, words), undefined);
    for (const name of [undefined, 'wsl', 'dev-container'])
      assert.equal(placeOf(name, 'x'), placeOf(name, 'y'));
    // The same workbench at another address.
    assert.equal(placeOf('localhost:8080', 'x'), placeOf('code.example.com', 'x'));
  });
});
