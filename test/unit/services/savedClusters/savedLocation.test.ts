/** Tests the notice for a cluster that was saved in a window on another machine. */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import type { SavedCluster } from '../../../../src/services/savedClusters/savedCluster.ts';
import {
  formatSavedElsewhere,
  windowLocation,
} from '../../../../src/services/savedClusters/savedLocation.ts';

const cluster: SavedCluster = {
  id: 'x1',
  name: 'staging',
  bootstrapServers: ['kafka.example.com:9093'],
  readOnly: false,
  protocol: 'SSL',
};

describe('formatSavedElsewhere', () => {
  const here = windowLocation('ssh-remote', 'dev-box');
  const noticeFor = (change: Partial<SavedCluster>): string | undefined =>
    formatSavedElsewhere({ ...cluster, savedIn: 'local', ...change }, here, englishLocalizer);

  it('returns a notice if the cluster uses local files or addresses', () => {
    const machine = /^Saved in a local window\. File paths and 127\.0\.0\.1 refer to that machine\.$/;
    assert.match(noticeFor({ caFile: '/home/me/ca.pem' }) ?? '', machine);
    assert.match(noticeFor({ awsProfile: 'dev' }) ?? '', machine);
    for (const server of ['127.0.0.1:9092', 'localhost:9092', '[::1]:9092']) {
      assert.match(noticeFor({ bootstrapServers: ['a:1', server] }) ?? '', machine);
    }
    assert.match(
      noticeFor({ keyFile: 'k', savedIn: windowLocation('wsl', 'x') }) ?? '',
      /remote window \(wsl\)/,
    );
    assert.match(
      noticeFor({ keyFile: 'k', savedIn: windowLocation('ssh-remote', 'x') }) ?? '',
      /remote window \(x\)/,
    );
  });

  it('returns no notice if the location is irrelevant, the same or unknown', () => {
    assert.equal(noticeFor({}), undefined);
    assert.equal(noticeFor({ caFile: '/ca.pem', savedIn: here }), undefined);
    const { savedIn: _, ...old } = { ...cluster, savedIn: '', caFile: '/ca.pem' };
    assert.equal(formatSavedElsewhere(old, here, englishLocalizer), undefined);
    for (const name of [undefined, 'wsl', 'dev-container'])
      assert.equal(windowLocation(name, 'x'), windowLocation(name, 'y'));
    // The same web workbench can be reached at different addresses.
    assert.equal(windowLocation('localhost:8080', 'x'), windowLocation('code.example.com', 'x'));
  });
});
