/** What is answered about a registry stays apart from what was answered about the brokers. */
import assert from 'node:assert/strict';
import { type ClusterDraft, isComplete } from '../../../src/connection/clusterDraft.ts';
import {
  toRegistryDraft,
  withRegistryDraft,
  withRegistryUrl,
} from '../../../src/connection/registryDraft.ts';
import { mergeSecrets } from '../../../src/connection/savedCluster.ts';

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

describe('draft of a registry', () => {
  it('moves the password of a URL to the secrets', () => {
    assert.doesNotMatch(JSON.stringify(draft.saved), /pasted/);
    assert.deepEqual(toRegistryDraft(draft).secrets, { password: 'pasted' });
  });

  it('changes nothing of the brokers', () => {
    const saved = { ...toRegistryDraft(draft).saved, username: 'other' };
    const next = withRegistryDraft(draft, { saved, secrets: { password: 'new' } });
    assert.deepEqual(next.saved, {
      ...cluster.saved,
      schemaRegistry: { ...draft.saved.schemaRegistry, username: 'other' },
    });
    assert.deepEqual(next.secrets, { password: 'of brokers', 'registry.password': 'new' });
  });

  it('is complete without a registry, or with a password of its own', () => {
    const drafts = [cluster, draft, withRegistryDraft(draft, { secrets: {} })];
    assert.deepEqual(drafts.map(toRegistryDraft).map(isComplete), [true, true, false]);
  });

  it('forgets the secrets with the URL', () => {
    const { saved, secrets } = withRegistryUrl(draft, '');
    assert.deepEqual(saved, cluster.saved);
    assert.deepEqual(mergeSecrets({ 'registry.token': 'old' }, secrets), cluster.secrets);
  });
});
