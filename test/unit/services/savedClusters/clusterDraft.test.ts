/** Tests whether a draft has everything that is needed to connect. If it does not, the user is prompted. */
import assert from 'node:assert/strict';
import {
  type ClusterDraft,
  dependsOnEncoding,
  hasSecret,
  isComplete,
} from '../../../../src/services/savedClusters/clusterDraft.ts';
import type { SavedCluster } from '../../../../src/services/savedClusters/savedCluster.ts';

const saved: SavedCluster = {
  id: 'x',
  name: '',
  bootstrapServers: ['a:1'],
  readOnly: false,
  protocol: 'PLAINTEXT',
};
const noSecrets: Omit<ClusterDraft, 'saved'> = { secrets: {}, stored: new Set() };

describe('ClusterDraft', () => {
  it('has a secret that was entered, or is stored and not removed', () => {
    assert.equal(hasSecret({ saved, ...noSecrets }, 'key'), false);
    assert.equal(hasSecret({ saved, ...noSecrets, secrets: { key: 'k' } }, 'key'), true);
    assert.equal(hasSecret({ saved, secrets: {}, stored: new Set(['key']) }, 'key'), true);
    assert.equal(hasSecret({ saved, secrets: { key: null }, stored: new Set(['key']) }, 'key'), false);
  });

  it('depends on URL encoding if the credentials have special characters or the secret is only stored', () => {
    const draft = { saved: { ...saved, clientId: 'me' }, ...noSecrets, secrets: { clientSecret: 'a-Z_0.~' } };
    assert.equal(dependsOnEncoding(draft), false);
    assert.equal(dependsOnEncoding({ ...draft, secrets: { clientSecret: 'a+b' } }), true);
    assert.equal(dependsOnEncoding({ ...draft, saved: { ...saved, clientId: 'api://me' } }), true);
    const stored = new Set(['clientSecret'] as const);
    assert.equal(dependsOnEncoding({ ...draft, stored }), false);
    assert.equal(dependsOnEncoding({ ...draft, secrets: {}, stored }), true);
  });

  it('is complete with only servers if there is no login', () => {
    assert.equal(isComplete({ saved, ...noSecrets }), true);
    assert.equal(isComplete({ saved: { ...saved, bootstrapServers: [] }, ...noSecrets }), false);
  });

  it('requires a user name and password, a token, or client credentials for SASL', () => {
    const sasl: SavedCluster = { ...saved, protocol: 'SASL_SSL' };
    const secrets = { password: 'p', token: 't' };
    assert.equal(isComplete({ saved: sasl, ...noSecrets, secrets }), false);
    const plain: SavedCluster = { ...sasl, mechanism: 'PLAIN', username: 'me' };
    assert.equal(isComplete({ saved: plain, ...noSecrets }), false);
    assert.equal(isComplete({ saved: plain, ...noSecrets, secrets }), true);
    const oauth: SavedCluster = { ...sasl, mechanism: 'OAUTHBEARER' };
    assert.equal(isComplete({ saved: oauth, ...noSecrets, secrets }), true);
    const withEndpoint = { ...oauth, tokenEndpoint: 'https://x/' };
    assert.equal(isComplete({ saved: withEndpoint, ...noSecrets, secrets }), false);
    assert.equal(isComplete({ saved: withEndpoint, ...noSecrets, secrets: { clientSecret: 's' } }), true);
  });

  it('requires a region for Amazon MSK, and keys if the cluster uses its own', () => {
    const iam: SavedCluster = { ...saved, protocol: 'SASL_SSL', mechanism: 'AWS_MSK_IAM' };
    assert.equal(isComplete({ saved: iam, ...noSecrets }), false);
    assert.equal(isComplete({ saved: { ...iam, awsRegion: 'eu-west-1' }, ...noSecrets }), true);
    const mskHost = { ...iam, bootstrapServers: ['b-1.x.kafka.eu-west-1.amazonaws.com:9098'] };
    assert.equal(isComplete({ saved: mskHost, ...noSecrets }), true);
    const withKeys = { ...mskHost, hasAwsKeys: true };
    assert.equal(isComplete({ saved: withKeys, ...noSecrets }), false);
    const secrets = { accessKeyId: 'i', secretAccessKey: 's' };
    assert.equal(isComplete({ saved: withKeys, ...noSecrets, secrets }), true);
  });
});
