/**
 * `--config`: what a Java client's settings make of a connection, and what is said when they do not suffice.
 */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readClientConfig } from '../../../src/cli/clientConfig.ts';
import { UsageError } from '../../../src/server/usageError.ts';
import { temporaryDirectory } from '../server/temporaryDirectory.ts';

describe('a client.properties on the command line', () => {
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

  it('says where the cluster is, whom to trust and who logs in', async () => {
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

  it('may leave the servers to --bootstrap-servers, which also goes before its own', async () => {
    assert.deepEqual((await read(login, ['c:9092'])).bootstrapServers, ['c:9092']);
    assert.deepEqual((await read(['bootstrap.servers=a:1'], ['c:9092'])).bootstrapServers, ['c:9092']);
  });

  it('never becomes another connection than it describes', async () => {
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
