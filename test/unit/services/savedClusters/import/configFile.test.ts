/** Tests finding clusters in YAML and .properties files, including Spring profiles and client roles. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the placeholders of Spring look like those of JavaScript.
import assert from 'node:assert/strict';
import { importCluster } from '../../../../../src/services/savedClusters/import/clientProperties.ts';
import {
  baseFileNames,
  type ImportCandidate,
  readCandidates,
} from '../../../../../src/services/savedClusters/import/configFile.ts';
import { toClientSettings } from './toClientSettings.ts';

const yml = (text: string, name = 'application.yml') => ({ name, text });
const summarize = ({ profile, role, settings }: ImportCandidate) => [
  profile,
  role,
  settings.get('bootstrap.servers')?.text,
];

async function importSingle(text: string, name?: string) {
  const candidates = await readCandidates(yml(text, name));
  assert.equal(candidates.length, 1);
  const [candidate] = candidates;
  assert.ok(candidate);
  return importCluster(toClientSettings(candidate.settings));
}

describe('readCandidates with Spring configuration', () => {
  it('reads a cluster and its login from nested and dotted YAML keys', async () => {
    const { connection, secrets, notes } = await importSingle(`
spring:
  application:
    name: orders
  kafka:
    bootstrap-servers:
      - kafka-1.example.com:9093
      - kafka-2.example.com:9093
    properties:
      security.protocol: SASL_SSL
      sasl:
        mechanism: SCRAM-SHA-256
        jaas.config: >-
          org.apache.kafka.common.security.scram.ScramLoginModule required
          username="orders" password="0123";
      "[ssl.endpoint.identification.algorithm]": ""
    ssl:
      trustStoreLocation: classpath:certs/ca.pem
      trust-store-type: PEM
    consumer:
      group-id: orders
      auto-offset-reset: earliest
    listener:
      ack-mode: record
server:
  port: 8080
`);
    assert.deepEqual(connection, {
      bootstrapServers: ['kafka-1.example.com:9093', 'kafka-2.example.com:9093'],
      protocol: 'SASL_SSL',
      mechanism: 'SCRAM-SHA-256',
      username: 'orders',
      caFile: 'classpath:certs/ca.pem',
      anyName: true,
    });
    assert.deepEqual(secrets, { password: '0123' });
    assert.deepEqual(notes, [{ kind: 'notConnection', keys: ['spring.kafka.listener.ack-mode'] }]);
  });

  it('reads .properties files, including indexed lists', async () => {
    const { connection, secrets, notes } = await importSingle(
      `spring.kafka.bootstrapServers[0]=a:1
spring.kafka.bootstrapServers[1]=b:2
spring.kafka.security.protocol=SASL_PLAINTEXT
spring.kafka.properties[sasl.mechanism]=PLAIN
spring.kafka.jaas.enabled=true
spring.kafka.jaas.login-module=org.apache.kafka.common.security.plain.PlainLoginModule
spring.kafka.jaas.options.username=me
spring.kafka.jaas.options.password=a"b\\\\c
spring.kafka.ssl.bundle=kafka`,
      'application.properties',
    );
    assert.deepEqual(connection, {
      bootstrapServers: ['a:1', 'b:2'],
      protocol: 'SASL_PLAINTEXT',
      mechanism: 'PLAIN',
      username: 'me',
    });
    assert.deepEqual(secrets, { password: 'a"b\\c' });
    assert.deepEqual(notes, [{ kind: 'unsupported', keys: ['spring.kafka.ssl.bundle'] }]);
  });

  const profiles = `
spring:
  kafka:
    bootstrap-servers: localhost:9092
---
spring:
  config.activate.on-profile: staging,qa
  kafka.bootstrap-servers: staging:9092
---
spring:
  profiles: prod
  kafka:
    bootstrap-servers: \${PROD_SERVERS}
    properties: { security.protocol: SSL }
`;

  it('returns one cluster per profile and merges identical ones', async () => {
    const candidates = await readCandidates(yml(profiles));
    assert.deepEqual(candidates.map(summarize), [
      [undefined, undefined, 'localhost:9092'],
      ['staging', undefined, 'staging:9092'],
      ['prod', undefined, '${PROD_SERVERS}'],
    ]);
    assert.equal(candidates[2]?.settings.get('security.protocol')?.text, 'SSL');
  });

  it('returns separate clusters for clients with their own servers', async () => {
    const candidates = await readCandidates(
      yml(`
spring.kafka:
  client-id: x
  security.protocol: SSL
  consumer: { bootstrap-servers: in:9092, ssl.key-password: k, group-id: g }
  producer:
    bootstrap-servers: out:9092
    properties.security.protocol: PLAINTEXT
`),
    );
    assert.deepEqual(candidates.map(summarize), [
      [undefined, 'consumer', 'in:9092'],
      [undefined, 'producer', 'out:9092'],
    ]);
    assert.equal(candidates[0]?.settings.get('ssl.key.password')?.text, 'k');
    assert.equal(candidates[1]?.settings.get('security.protocol')?.text, 'PLAINTEXT');
  });

  it('merges a profile-specific file with the base file', async () => {
    assert.deepEqual(baseFileNames('application.yml'), []);
    assert.equal(baseFileNames('application-prod.yml')[0], 'application.yml');
    const base = yml(
      'spring.kafka: { bootstrap-servers: "localhost:9092", properties: { sasl.mechanism: PLAIN } }',
    );
    const candidates = await readCandidates(
      yml('spring.kafka.bootstrap-servers: prod:9092', 'application-prod.yml'),
      base,
    );
    assert.deepEqual(candidates.map(summarize), [['prod', undefined, 'prod:9092']]);
    assert.equal(candidates[0]?.settings.get('sasl.mechanism')?.text, 'PLAIN');
  });

  it('supports YAML anchors and keeps scalars as written', async () => {
    const { connection, secrets } = await importSingle(`
common: &common
  security.protocol: SASL_PLAINTEXT
  sasl.mechanism: PLAIN
spring:
  kafka:
    bootstrap-servers: a:1
    jaas: { enabled: true, login-module: org.x.PlainLoginModule, options: { username: yes, password: 007 } }
    properties:
      <<: *common
`);
    assert.equal(connection.username, 'yes');
    assert.deepEqual(secrets, { password: '007' });
  });

  it('lists the active profile first and evaluates profile expressions', async () => {
    const candidates = await readCandidates(
      yml(`
spring.profiles.active: dev
spring.kafka.bootstrap-servers: common:1
---
spring.config.activate.on-profile: dev & !prod
spring.kafka.bootstrap-servers: dev:1
---
spring.config.activate.on-profile: "!dev"
spring.kafka.bootstrap-servers: others:1
`),
    );
    assert.deepEqual(candidates.map(summarize), [
      ['dev', undefined, 'dev:1'],
      [undefined, undefined, 'others:1'],
    ]);
  });

  it('finds clusters that require several profiles', async () => {
    const text = `
spring.kafka.bootstrap-servers: local:1
---
spring.config.activate.on_profile: prod & (eu | us)
spring.kafka.bootstrap-servers: \${region}:1
---
spring.config.activate.on-profile: us
region: us
`;
    assert.deepEqual((await readCandidates(yml(text))).map(summarize), [
      [undefined, undefined, 'local:1'],
      ['prod,eu', undefined, '${region}:1'],
      ['prod,us', undefined, '${region}:1'],
    ]);
    const profileFile = yml(
      'spring.config.activate.on-profile: eu\nspring.kafka.bootstrap-servers: eu:1',
      'application-prod.yml',
    );
    const base = yml('spring.kafka.bootstrap-servers: local:1');
    assert.deepEqual((await readCandidates(profileFile, base)).map(summarize), [
      ['prod,eu', undefined, 'eu:1'],
    ]);
  });

  it('skips documents for a cloud platform and reports those that define a cluster', async () => {
    const skipped: string[] = [];
    const candidates = await readCandidates(
      yml(`
spring.kafka.bootstrap-servers: local:1
---
spring.config.activate.on-cloud-platform: kubernetes
spring.config.import: never-asked-for.yml
spring.kafka.bootstrap-servers: pods:1
---
spring.config.activate.onCloudPlatform: HEROKU
server.port: 80
---
spring.config.activate.on-cloud-platform: none
spring.kafka.client-id: x
`),
      undefined,
      async (location) => assert.fail(location),
      ({ text, where }) => skipped.push(`${where} ${text}`),
    );
    assert.deepEqual(candidates.map(summarize), [[undefined, undefined, 'local:1']]);
    assert.equal(candidates[0]?.settings.get('client.id')?.text, 'x');
    assert.deepEqual(skipped, ['application.yml:4 kubernetes']);
  });

  it('applies relaxed binding and uses the last value', async () => {
    const { connection } = await importSingle(
      `spring.kafka.bootstrapservers=old:1
spring.kafka.bootstrap-servers=a:1
spring.kafka.security.protocol=SSL
spring.kafka.ssl.trust-store-location=old.pem
spring.kafka.ssl.truststore-location=ca.pem
spring.kafka.ssl.keyStoreLocation=client.pem`,
      'application.properties',
    );
    assert.deepEqual(connection, {
      bootstrapServers: ['a:1'],
      protocol: 'SSL',
      caFile: 'ca.pem',
      certFile: 'client.pem',
      keyFile: 'client.pem',
    });
  });

  it('imports the stores of an SSL bundle', async () => {
    const { connection, secrets, notes } = await importSingle(`
spring:
  kafka: { bootstrap-servers: 'a:1', security.protocol: SSL, ssl.bundle: kafka }
  ssl.bundle.jks.kafka:
    truststore: { location: 'classpath:trust.jks', password: t }
    keystore: { location: client.p12, password: s }
    key.password: k`);
    assert.partialDeepStrictEqual(connection, { caFile: 'classpath:trust.jks', certFile: 'client.p12' });
    assert.deepEqual(secrets, { trustStorePassword: 't', keyStorePassword: 's', passphrase: 'k' });
    assert.deepEqual(notes, []);
  });

  it('applies spring.config.import after the importing document, in the same profile', async () => {
    const requested: string[] = [];
    const files: Readonly<Record<string, string>> = {
      'optional:file:.env[.properties]': 'spring.kafka.bootstrap-servers=env:1',
      'prod.properties': 'spring.kafka.bootstrap-servers=prod:1',
    };
    const text = `
spring:
  config.import: ["optional:file:.env[.properties]", "vault://"]
  kafka: { bootstrap-servers: "own:1", client-id: x }
---
spring.config: { activate.on-profile: prod, import: prod.properties }
`;
    const candidates = await readCandidates(yml(text), undefined, async (location, where) => {
      requested.push(`${where} ${location}`);
      const imported = files[location];
      return imported === undefined ? undefined : { name: 'x.properties', text: imported };
    });
    assert.deepEqual(candidates.map(summarize), [
      [undefined, undefined, 'env:1'],
      ['prod', undefined, 'prod:1'],
    ]);
    assert.deepEqual(requested, [
      'application.yml:3 optional:file:.env[.properties]',
      'application.yml:3 vault://',
      'application.yml:6 prod.properties',
    ]);
  });

  it('tolerates Maven placeholders, CRLF and non-breaking spaces', async () => {
    const text = `spring:
  application:
    name: @project.name@
  kafka:
    bootstrap-servers: a:1,
    jaas: { enabled: TRUE, login-module: x.PlainLoginModule, options: { username: me, password: s } }
    properties: { security.protocol: SASL_PLAINTEXT, sasl.mechanism: PLAIN }
`;
    const expected = await importSingle(text);
    assert.deepEqual(expected.connection.bootstrapServers, ['a:1']);
    assert.deepEqual(expected.secrets, { password: 's' });
    for (const variant of [
      text.replaceAll('\n', '\r\n'),
      text.replaceAll(/^ +/gm, (spaces) => '\u00a0'.repeat(spaces.length)),
    ]) {
      assert.deepEqual(await importSingle(variant), expected);
    }
  });

  it('records the line of each value', async () => {
    const [candidate] = await readCandidates(
      yml('spring:\n  kafka:\n    bootstrap-servers:\n      - a:1\n      - b:2\n    client-id: x\n'),
    );
    assert.equal(candidate?.settings.get('bootstrap.servers')?.where, 'application.yml:4');
    assert.equal(candidate?.settings.get('client.id')?.where, 'application.yml:6');
  });

  it('rejects invalid YAML without quoting a possible password', async () => {
    for (const value of ['*hidden', '|hidden', '|5 hidden', '"hidden', '"a" hidden', '`hidden']) {
      await assert.rejects(readCandidates(yml(`a: 1\npassword: ${value}\nb: 2\n`)), (error: Error) => {
        assert.match(error.message, /^Invalid YAML at line \d, column \d+\. [A-Z].+\.$/);
        assert.doesNotMatch(error.message, /hidden/);
        return true;
      });
    }
  });

  it('reports the position of a YAML syntax error', async () => {
    await assert.rejects(readCandidates(yml('spring:\n  kafka: [')), /line 2/);
  });
});

describe('readCandidates with other configuration', () => {
  it('reads plain client settings from .properties and YAML', async () => {
    const name = 'client.properties';
    assert.equal((await readCandidates({ name, text: 'bootstrap.servers=a:1' })).length, 1);
    assert.equal((await readCandidates(yml('bootstrap:\n  servers: a:1', 'kafka.yaml'))).length, 1);
  });

  it('returns no cluster without bootstrap servers', async () => {
    assert.deepEqual(await readCandidates(yml('server.port: 8080')), []);
    assert.deepEqual(await readCandidates(yml('')), []);
    assert.deepEqual(await readCandidates({ name: 'x.properties', text: '' }), []);
    assert.deepEqual(await readCandidates(yml('spring.kafka.consumer.group-id: g')), []);
  });
});
