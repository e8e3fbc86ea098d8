/** Tests building a cluster profile from a saved cluster and its secrets. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import {
  buildClusterProfile,
  parseServers,
  type SavedCluster,
} from '../../../../src/services/savedClusters/savedCluster.ts';
import { fixture } from './keyStore/support.ts';

const base: SavedCluster = {
  id: 'x1',
  name: 'staging',
  bootstrapServers: ['a:1'],
  readOnly: true,
  protocol: 'PLAINTEXT',
};

describe('parseServers', () => {
  it('accepts only comma-separated host:port pairs', () => {
    assert.deepEqual(parseServers('a:1, b.example.com:65535,[::1]:9092, '), [
      'a:1',
      'b.example.com:65535',
      '[::1]:9092',
    ]);
    for (const text of ['', 'a', 'a:', 'a:0', 'a:65536', 'http://a:1', ',', 'a b:1', '::1:9092']) {
      assert.equal(parseServers(text), undefined, text);
    }
  });
});

describe('buildClusterProfile', () => {
  it('ignores leftover files and secrets for a plaintext cluster', async () => {
    const profile = await buildClusterProfile({ ...base, caFile: 'ca.pem' }, { password: 'p' });
    assert.deepEqual(profile.security, {});
    assert.equal(profile.readOnly, true);
  });

  it('reads certificates from their files and passwords from the secrets', async () => {
    const saved: SavedCluster = {
      ...base,
      protocol: 'SASL_SSL',
      mechanism: 'SCRAM-SHA-512',
      username: 'me',
      caFile: fixture('root.pem'),
      certFile: fixture('broker.pem'),
      keyFile: fixture('broker.pem'),
    };
    const [ca, pem] = ['root.pem', 'broker.pem'].map((name) => readFileSync(fixture(name), 'utf8'));
    const { security } = await buildClusterProfile(saved, { password: 'p', passphrase: 'q' });
    assert.deepEqual(security, {
      tls: { ca, cert: pem, key: pem, passphrase: 'q' },
      sasl: { mechanism: 'SCRAM-SHA-512', username: 'me', password: 'p' },
    });
  });

  it('uses inline certificates and the host name verification options', async () => {
    const saved: SavedCluster = {
      ...base,
      protocol: 'SSL',
      ca: 'A',
      cert: 'C',
      serverName: 'kafka.internal',
    };
    const { security } = await buildClusterProfile(saved, { key: 'K' });
    assert.deepEqual(security, { tls: { ca: 'A', cert: 'C', key: 'K', serverName: 'kafka.internal' } });
    const any = await buildClusterProfile({ ...base, protocol: 'SSL', anyName: true }, {});
    assert.deepEqual(any.security, { tls: { anyName: true } });
  });

  it('uses a static token or a token endpoint', async () => {
    const oauth: SavedCluster = { ...base, protocol: 'SASL_PLAINTEXT', mechanism: 'OAUTHBEARER' };
    assert.deepEqual((await buildClusterProfile(oauth, { token: 't' })).security?.sasl, {
      mechanism: 'OAUTHBEARER',
      token: 't',
    });
    const fetched = { ...oauth, tokenEndpoint: 'https://x/token', clientId: 'c' };
    assert.deepEqual((await buildClusterProfile(fetched, { clientSecret: 's' })).security?.sasl, {
      mechanism: 'OAUTHBEARER',
      tokenEndpoint: 'https://x/token',
      clientId: 'c',
      clientSecret: 's',
    });
  });

  it('uses an AWS profile or the stored keys for Amazon MSK', async () => {
    const iam: SavedCluster = { ...base, protocol: 'SASL_SSL', mechanism: 'AWS_MSK_IAM' };
    const mechanism = 'AWS_MSK_IAM';
    assert.deepEqual((await buildClusterProfile(iam, {})).security?.sasl, { mechanism });
    const secrets = { accessKeyId: 'i', secretAccessKey: 's', sessionToken: 't' };
    const dev = { ...iam, awsProfile: 'dev', awsRegion: 'eu-west-1' };
    const region = 'eu-west-1';
    assert.deepEqual((await buildClusterProfile(dev, secrets)).security?.sasl, {
      mechanism,
      profile: 'dev',
      region,
    });
    const withKeys = {
      ...iam,
      hasAwsKeys: true,
      bootstrapServers: ['b-1.x.kafka.eu-west-1.amazonaws.com:9098'],
    };
    assert.deepEqual((await buildClusterProfile(withKeys, secrets)).security?.sasl, {
      mechanism,
      keys: secrets,
      region,
    });
  });

  it('includes the token extensions and the URL encoding option', async () => {
    const extensions = { logicalCluster: 'lkc-1' };
    const oauth: SavedCluster = {
      ...base,
      protocol: 'SASL_SSL',
      mechanism: 'OAUTHBEARER',
      headerUrlencode: false,
      extensions,
    };
    const pasted = await buildClusterProfile(oauth, { token: 't' });
    assert.deepEqual(pasted.security?.sasl, { mechanism: 'OAUTHBEARER', token: 't', extensions });
    const fetched = await buildClusterProfile(
      { ...oauth, tokenEndpoint: 'https://x/token', clientId: 'c' },
      {},
    );
    assert.deepEqual(fetched.security?.sasl, {
      mechanism: 'OAUTHBEARER',
      tokenEndpoint: 'https://x/token',
      clientId: 'c',
      clientSecret: '',
      headerUrlencode: false,
      extensions,
    });
  });
});
