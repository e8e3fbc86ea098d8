/** Tests which part of a connection test counts as failed. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import type { SavedCluster } from '../../../../src/services/savedClusters/savedCluster.ts';
import { summarizeTest } from '../../../../src/services/savedClusters/summarizeTest.ts';
import type { ConnectionTestResult } from '../../../../src/services/savedClusters/testCluster.ts';

const saved: SavedCluster = {
  id: 'x1',
  name: 'staging',
  bootstrapServers: ['localhost:9092'],
  readOnly: true,
  protocol: 'PLAINTEXT',
  savedIn: 'wsl',
};
const connected = { kind: 'connected', brokers: 1, clusterId: 'abc' } as const;
const registryFailed = { kind: 'registryFailed', reason: 'HTTP 401' } as const;
const summarize = (...findings: readonly ConnectionTestResult[]) =>
  summarizeTest(findings, saved, 'ssh', englishLocalizer);

describe('summarizeTest', () => {
  it('passes if the brokers respond, without a hint about the location', () => {
    const { failed, text } = summarize(connected);
    assert.deepEqual([failed, text], [undefined, 'Connected. Brokers: 1. Cluster ID: abc.']);
  });

  it('reports only the registry if the brokers respond', () => {
    const { failed, text } = summarize(connected, registryFailed);
    assert.deepEqual([failed, text], ['registry', 'HTTP 401']);
  });

  it('distinguishes a rejected login from a connection failure', () => {
    for (const kind of ['passwordRejected', 'loginFailed'] as const)
      assert.equal(summarize({ kind, server: 'localhost:9092', reason: 'Expired' }).failed, 'login');
  });

  it('reports the brokers first, with the window in which the cluster was saved', () => {
    const { failed, text } = summarize({ kind: 'refused', server: 'localhost:9092' }, registryFailed);
    assert.equal(failed, 'brokers');
    assert.match(text, /Saved in a remote window \(wsl\)/);
  });
});
