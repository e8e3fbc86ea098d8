/** Tests `--config`, which reads the connection settings from the properties file of a Java client. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readClientConfig } from '../../../src/cli/clientConfig.ts';
import { UsageError } from '../../../src/server/usageError.ts';
import { temporaryDirectory } from '../server/temporaryDirectory.ts';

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
    writeFileSync(join(directory(), 'ca.pem'), 'PEM');
    const lines = [
      'bootstrap.servers=a:9092,b:9092',
      ...login,
      'ssl.truststore.location=ca.pem',
      'group.id=x',
    ];
    const { bootstrapServers, security } = await read(lines);
    assert.deepEqual(bootstrapServers, ['a:9092', 'b:9092']);
    assert.deepEqual(security, {
      tls: { ca: 'PEM' },
      sasl: { mechanism: 'SCRAM-SHA-512', username: 'me', password: 'a=b' },
    });
    assert.deepEqual(warnings, []);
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
      [[servers, 'security.protocol=SSL', 'ssl.truststore.location=x.jks'], /keytool/],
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
