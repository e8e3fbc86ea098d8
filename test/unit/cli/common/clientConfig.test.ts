/** Tests `--config`, which reads the connection settings from the properties file of a Java client. */
import assert from 'node:assert/strict';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../../../src/base/errors.ts';
import { readClientConfig } from '../../../../src/cli/common/clientConfig.ts';
import { temporaryDirectory } from '../../cluster/server/storage/temporaryDirectory.ts';
import { fixture } from '../../services/savedClusters/keyStore/support.ts';

describe('readClientConfig', () => {
  const directory = temporaryDirectory();
  const warnings: string[] = [];

  function read(lines: readonly string[], servers?: readonly string[]) {
    const path = join(directory(), 'client.properties');
    writeFileSync(path, lines.join('\n'));
    warnings.length = 0;
    return readClientConfig(path, servers, (warning) => warnings.push(warning));
  }

  const login = [
    'security.protocol=SASL_SSL',
    'sasl.mechanism=SCRAM-SHA-512',
    'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="me" password="a=b";',
  ];

  it('reads the bootstrap servers, the truststore and the SASL credentials', async () => {
    writeFileSync(join(directory(), 'ca.pem'), '-----BEGIN CERTIFICATE-----');
    const lines = [
      'bootstrap.servers=a:9092,b:9092',
      ...login,
      'ssl.truststore.location=ca.pem',
      'group.id=x',
    ];
    const { bootstrapServers, security } = await read(lines);
    assert.deepEqual(bootstrapServers, ['a:9092', 'b:9092']);
    assert.deepEqual(security, {
      tls: { ca: '-----BEGIN CERTIFICATE-----' },
      sasl: { mechanism: 'SCRAM-SHA-512', username: 'me', password: 'a=b' },
    });
    assert.deepEqual(warnings, []);
  });

  it('reads a JKS trust store next to the file', async () => {
    copyFileSync(fixture('trust.jks'), join(directory(), 'trust.jks'));
    const lines = [
      'security.protocol=SSL',
      'ssl.truststore.location=trust.jks',
      'ssl.truststore.password=changeit',
    ];
    const { security } = await read(lines, ['a:1']);
    assert.ok(security?.tls?.ca?.includes(readFileSync(fixture('root.pem'), 'utf8')));
    assert.deepEqual(warnings, []);
  });

  async function readPassword(password: string, ...lines: readonly string[]): Promise<unknown> {
    const plain = ['security.protocol=SASL_PLAINTEXT', 'sasl.mechanism=PLAIN'];
    const jaas = `sasl.jaas.config=PlainLoginModule required username="anna" password="${password}";`;
    return Object((await read([...plain, jaas, ...lines], ['a:1'])).security?.sasl).password;
  }

  it('uses an undefined variable in a password as literal text', async () => {
    assert.equal(await readPassword(`p\${not_set}w`), `p\${not_set}w`);
    assert.deepEqual(warnings, []);
    assert.equal(await readPassword(`\${not_set}`), `\${not_set}`);
    assert.match(warnings.join(), /used as literal text/);
    assert.doesNotMatch(warnings.join(), /not_set/);
  });

  it('resolves the built-in config providers, and rejects other references', async () => {
    writeFileSync(join(directory(), 'secrets'), `pw=a\${PATH}`);
    const providers = [
      'config.providers=f, d, e, custom',
      ...Object.entries({ f: 'File', d: 'Directory', e: 'EnvVar' }).map(
        ([name, type]) =>
          `config.providers.${name}.class=org.apache.kafka.common.config.provider.${type}ConfigProvider`,
      ),
      'config.providers.custom.class=com.example.Provider',
    ];
    assert.equal(await readPassword(`\${f:secrets:pw}`, ...providers), `a\${PATH}`);
    assert.equal(await readPassword(`\${d:.:secrets}`, ...providers), `pw=a\${PATH}`);
    process.env.EDDY_TEST_PASSWORD = 'set';
    try {
      for (const name of ['e:', 'env:', ''])
        assert.equal(await readPassword(`a\${${name}EDDY_TEST_PASSWORD}`, ...providers), 'aset');
    } finally {
      delete process.env.EDDY_TEST_PASSWORD;
    }
    for (const reference of ['f:secrets:other', 'f:gone:pw', 'custom:a:b', 'file:secrets:pw'])
      await assert.rejects(readPassword(`\${${reference}}`, ...providers), /no config provider resolves/);
    await assert.rejects(readPassword(`\${env:NOT_SET}`), /Set the variable NOT_SET/);
  });

  it('prefers --bootstrap-servers to the servers in the file', async () => {
    assert.deepEqual((await read(login, ['c:9092'])).bootstrapServers, ['c:9092']);
    assert.deepEqual((await read(['bootstrap.servers=a:1'], ['c:9092'])).bootstrapServers, ['c:9092']);
  });

  it('rejects a missing, incomplete or unsupported configuration', async () => {
    const servers = 'bootstrap.servers=a:9092';
    const unsetVariable = ['$', '{NOWHERE_TO_BE_FOUND}'].join('');
    const invalidConfigs: readonly (readonly [readonly string[], RegExp])[] = [
      [[], /no bootstrap.servers/],
      [[servers, 'security.protocol=SLL'], /client.properties:2: Unknown security protocol SLL/],
      [[servers, 'security.protocol=SASL_SSL'], /GSSAPI/],
      [[servers, 'security.protocol=SASL_SSL', 'sasl.mechanism=PLAIN'], /no user name/],
      [[servers, 'security.protocol=SSL', 'ssl.truststore.location=x.jks'], /x.jks was not found/],
      [[servers, 'security.protocol=SSL', 'ssl.truststore.location=client.properties'], /not a PEM, JKS/],
      [[servers, 'security.protocol=SSL', 'ssl.truststore.location=x.pem'], /x.pem/],
      [[`bootstrap.servers=${unsetVariable}`], /NOWHERE_TO_BE_FOUND/],
    ];
    for (const [lines, expectedMessage] of invalidConfigs) {
      const isExpectedError = (error: unknown): boolean =>
        error instanceof UsageError && expectedMessage.test(error.message);
      await assert.rejects(read(lines), isExpectedError, lines.join('\n'));
    }
    await assert.rejects(
      readClientConfig('/no/such/file', undefined, () => {}),
      /ENOENT/,
    );
  });
});
