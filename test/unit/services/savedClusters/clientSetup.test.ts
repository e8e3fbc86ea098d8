/** Tests the generated client configuration. The interop tests verify that real clients accept it. */
import assert from 'node:assert/strict';
import { generateClientSetup } from '../../../../src/services/savedClusters/clientSetup.ts';
import { importCluster } from '../../../../src/services/savedClusters/import/clientProperties.ts';
import { readJaas } from '../../../../src/services/savedClusters/import/jaas.ts';
import { readProperties } from '../../../../src/services/savedClusters/import/propertiesFile.ts';

const bootstrapServers = ['127.0.0.1:9092', '127.0.0.1:9093'];
const specialCredentials = { username: 'anna "ü"', password: `a\\b"c'd ;=€` };

describe('generateClientSetup', () => {
  it('generates only the servers and the protocol for a plaintext cluster', () => {
    assert.equal(
      generateClientSetup('java', { bootstrapServers }),
      'bootstrap.servers=127.0.0.1:9092,127.0.0.1:9093\nsecurity.protocol=PLAINTEXT\n',
    );
  });

  it('round-trips through the import with special characters in the password', () => {
    const login = { mechanism: 'SCRAM-SHA-512', ...specialCredentials } as const;
    const tls = { caFile: 'C:\\Users\\me\\ca.pem', clientFile: '/home/me/app.pem' };
    const text = generateClientSetup('java', { bootstrapServers, tls, login });
    assert.match(text, /^[\n -~]+$/);
    const [document] = readProperties({ name: 'client.properties', text });
    const settings = new Map([...(document ?? [])].map(([name, { text: value }]) => [name, value]));
    assert.equal(settings.get('ssl.truststore.location'), tls.caFile);
    const { connection, secrets } = importCluster(settings);
    assert.deepEqual(
      [connection.protocol, connection.username, secrets.password],
      ['SASL_SSL', specialCredentials.username, specialCredentials.password],
    );
  });

  it('leaves Spring no placeholder and YAML no line break in a password', () => {
    const login = { mechanism: 'PLAIN', username: 'app', password: `$1$${'{a:b}'}\n7` } as const;
    const yaml = generateClientSetup('spring', { bootstrapServers, login });
    const [, jaas = ''] = /sasl\.jaas\.config: '(.*)'\n/.exec(yaml) ?? [];
    assert.doesNotMatch(jaas, /\$\{/);
    assert.equal(readJaas(jaas)?.options.get('password'), login.password);
  });

  it('includes the schema registry for Java and Spring', () => {
    const access = { bootstrapServers, schemaRegistryUrl: 'http://127.0.0.1:8081' };
    assert.ok(generateClientSetup('java', access).endsWith('\nschema.registry.url=http://127.0.0.1:8081\n'));
    assert.ok(
      generateClientSetup('spring', access).endsWith("      schema.registry.url: 'http://127.0.0.1:8081'\n"),
    );
  });

  it('generates runnable JavaScript, and Python with the same string literals', async () => {
    const login = { mechanism: 'PLAIN', ...specialCredentials } as const;
    const text = generateClientSetup('node', { bootstrapServers, login });
    const code = text.replace(
      /^import .*$/m,
      'class Kafka { constructor(options) { this.options = options; } }',
    );
    const { kafka } = await import(`data:text/javascript,${encodeURIComponent(code)}`);
    assert.deepEqual(kafka.options, {
      brokers: bootstrapServers,
      sasl: { mechanism: 'plain', ...specialCredentials },
    });
    const line = /'sasl\.password': ('.*'),/.exec(
      generateClientSetup('python', { bootstrapServers, login }),
    )?.[1];
    assert.ok(text.includes(`password: ${line},`));
  });
});
