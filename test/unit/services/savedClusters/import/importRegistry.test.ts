/** Tests importing a schema registry from client settings into a cluster profile. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readClientConfig } from '../../../../../src/cli/common/clientConfig.ts';
import { RegistryClient } from '../../../../../src/client/schemas/registryClient.ts';
import { readProperties } from '../../../../../src/services/savedClusters/import/propertiesFile.ts';
import { findSpringClients } from '../../../../../src/services/savedClusters/import/springConfig.ts';
import { fixture } from '../keyStore/support.ts';

const url = 'schema.registry.url=https://registry.example';

async function read(...lines: readonly string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'eddy-registry-'));
  const file = join(folder, 'client.properties');
  writeFileSync(file, ['bootstrap.servers=kafka.example:9092', ...lines].join('\n'));
  writeFileSync(join(folder, 'ca.pem'), '-----BEGIN CERTIFICATE-----');
  const warnings: string[] = [];
  const profile = await readClientConfig(file, undefined, (warning) => warnings.push(warning)).finally(() =>
    rmSync(folder, { recursive: true }),
  );
  return { registry: profile.schemaRegistry, warnings: warnings.join('\n') };
}

describe('schema registry import', () => {
  const sasl = [
    'security.protocol=SASL_SSL',
    'sasl.mechanism=PLAIN',
    'sasl.username=me',
    'sasl.password=p:w',
  ];
  for (const lines of [
    ['schema.registry.url=https://me:p%3Aw@registry.example/, https://second.example'],
    ['basic.auth.user.info=me:p:w', 'basic.auth.credentials.source=USER_INFO', url],
    ['schema.registry.basic.auth.user.info=me:p:w', url],
    ['basic.auth.credentials.source=SASL_INHERIT', url, ...sasl],
  ]) {
    it(`reads the login from ${lines[0]}`, async () => {
      const registry = {
        url: 'https://registry.example',
        login: { username: 'me', password: 'p:w' },
        tls: {},
      };
      assert.deepEqual(await read(...lines), { registry, warnings: '' });
    });
  }

  it('does not reuse the broker login without SASL_INHERIT', async () => {
    assert.deepEqual((await read(url, ...sasl)).registry, { url: 'https://registry.example', tls: {} });
  });

  it('imports a token and a CA file relative to the config file', async () => {
    const { registry } = await read(
      url,
      'bearer.auth.token=t',
      'schema.registry.ssl.truststore.location=ca.pem',
    );
    assert.deepEqual(registry?.login, { mechanism: 'OAUTHBEARER', token: 't' });
    assert.deepEqual(registry?.tls, { ca: '-----BEGIN CERTIFICATE-----' });
  });

  it('reads Java stores, and reports a wrong password only when the registry is used', async () => {
    const stores = (password: string) =>
      [
        `truststore.location=${fixture('trust-pkcs12.jks').replaceAll('\\', '/')}`,
        `truststore.password=${password}`,
        `keystore.location=${fixture('rsa.jks').replaceAll('\\', '/')}`,
        'keystore.password=changeit',
      ].map((setting) => `schema.registry.ssl.${setting}`);
    const { registry, warnings } = await read(url, ...stores('changeit'));
    assert.deepEqual([Object.keys(registry?.tls ?? {}), warnings], [['ca', 'cert', 'key'], '']);
    const rejected = await read(url, ...stores('x'));
    assert.match(rejected.registry?.problem ?? '', /^Cannot read trust store .* password is wrong/);
  });

  it('imports a token endpoint', async () => {
    const settings = [
      'issuer.endpoint.url=https://id.example',
      'client.id=a',
      'client.secret=b',
      'identity.pool.id=p',
    ];
    const { registry } = await read(url, ...settings.map((setting) => `bearer.auth.${setting}`));
    assert.partialDeepStrictEqual(registry, {
      login: { tokenEndpoint: 'https://id.example', clientId: 'a', clientSecret: 'b' },
      identityPool: 'p',
    });
  });

  for (const [line, reason] of [
    ['schema.registry.url=https://me:12/secret@registry.example', /not a valid HTTP/],
    ['schema.registry.ssl.truststore.location=trust.jks', /trust\.jks was not found/],
    [`basic.auth.user.info=\${EDDY_NOT_SET}`, /Set the variable/],
    ['bearer.auth.issuer.endpoint.url=http://id.example', /https/],
  ] as const) {
    it(`imports the brokers, and a registry that fails, with ${line}`, async () => {
      const { registry, warnings } = await read(url, line);
      assert.ok(registry);
      await assert.rejects(new RegistryClient(registry).subjects(), reason);
      assert.match(warnings, reason);
      assert.doesNotMatch(warnings, /secret/);
    });
  }

  it('fails with an unset variable as its URL, and is absent only without a URL', async () => {
    assert.match(
      (await read(`schema.registry.url=\${EDDY_NOT_SET}`)).registry?.problem ?? '',
      /EDDY_NOT_SET/,
    );
    assert.equal((await read(`basic.auth.user.info=\${EDDY_NOT_SET}`)).registry, undefined);
  });

  it('shares the registry of Spring consumers with clients of the same servers', () => {
    const lines = ['bootstrap-servers=a:1', `consumer.properties.${url}`, 'admin.bootstrap-servers=b:1'];
    const text = lines.map((line) => `spring.kafka.${line}`).join('\n');
    const clients = findSpringClients(readProperties({ name: 'application.properties', text }));
    assert.deepEqual(
      clients.map(({ role, settings }) => [role, settings.has('schema.registry.url')]),
      [
        [undefined, true],
        ['admin', false],
      ],
    );
  });
});
