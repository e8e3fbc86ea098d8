/** Tests that the registry settings of a draft are independent of its broker settings. */
import assert from 'node:assert/strict';
import { type ClusterDraft, isComplete } from '../../../../src/services/savedClusters/clusterDraft.ts';
import {
  toRegistryDraft,
  withRegistryDraft,
  withRegistryUrl,
} from '../../../../src/services/savedClusters/registryDraft.ts';
import { mergeSecrets } from '../../../../src/services/savedClusters/savedCluster.ts';

const cluster: ClusterDraft = {
  saved: {
    id: 'a',
    name: 'a',
    bootstrapServers: ['a:1'],
    readOnly: false,
    protocol: 'SASL_SSL',
    username: 'kafka',
  },
  secrets: { password: 'of brokers' },
  stored: new Set(['password']),
};
const draft = withRegistryUrl(cluster, 'https://me:pasted@registry.example/');

describe('registry draft', () => {
  it('moves the password from the URL to the secrets', () => {
    assert.doesNotMatch(JSON.stringify(draft.saved), /pasted/);
    assert.deepEqual(toRegistryDraft(draft).secrets, { password: 'pasted' });
  });

  it('leaves the broker settings unchanged', () => {
    const saved = { ...toRegistryDraft(draft).saved, username: 'other' };
    const next = withRegistryDraft(draft, { saved, secrets: { password: 'new' } });
    assert.deepEqual(next.saved, {
      ...cluster.saved,
      schemaRegistry: { ...draft.saved.schemaRegistry, username: 'other' },
    });
    assert.deepEqual(next.secrets, { password: 'of brokers', 'registry.password': 'new' });
  });

  it('is complete without a registry or with its own password', () => {
    const drafts = [cluster, draft, withRegistryDraft(draft, { secrets: {} })];
    assert.deepEqual(drafts.map(toRegistryDraft).map(isComplete), [true, true, false]);
  });

  it('removes the registry secrets when the URL is cleared', () => {
    const { saved, secrets } = withRegistryUrl(draft, '');
    assert.deepEqual(saved, cluster.saved);
    assert.deepEqual(mergeSecrets({ 'registry.token': 'old' }, secrets), cluster.secrets);
  });
});
