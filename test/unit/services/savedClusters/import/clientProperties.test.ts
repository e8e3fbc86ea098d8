/** Tests importing clusters from typical Java and librdkafka client settings. */
import assert from 'node:assert/strict';
import {
  type ImportNote,
  importCluster,
} from '../../../../../src/services/savedClusters/import/clientProperties.ts';
import { formatImportNote } from '../../../../../src/services/savedClusters/import/formatImportNote.ts';
import { readProperties } from '../../../../../src/services/savedClusters/import/propertiesFile.ts';
import { l10n } from '../../../views/sidebar/support.ts';
import { toClientSettings } from './toClientSettings.ts';

function read(text: string) {
  const [document = new Map()] = readProperties({ name: 'client.properties', text });
  const { connection, secrets, notes } = importCluster(toClientSettings(document));
  const noteLocation = (note: ImportNote) => ('key' in note ? document.get(note.key)?.where : undefined);
  return {
    connection,
    secrets,
    notes: notes.map((note) => formatImportNote(note, l10n, noteLocation(note))),
  };
}

const jaas = 'org.apache.kafka.common.security';

describe('importCluster', () => {
  it('imports a hosted cluster with an API key', () => {
    const cluster = read(`
# Required connection configs for Kafka producer, consumer, and admin
bootstrap.servers=pkc-4r000.europe-west1.gcp.example.cloud:9092
security.protocol=SASL_SSL
sasl.jaas.config=${jaas}.plain.PlainLoginModule required username='KEY' password='SECRET+/x';
sasl.mechanism=PLAIN
# Required for correctness in clients prior to 2.6
client.dns.lookup=use_all_dns_ips
# Best practice for higher availability in clients prior to 3.0
session.timeout.ms=45000
acks=all
schema.registry.url=https://psrc-x.example.cloud
basic.auth.user.info=SR:SRSECRET`);
    assert.deepEqual(cluster.connection, {
      bootstrapServers: ['pkc-4r000.europe-west1.gcp.example.cloud:9092'],
      protocol: 'SASL_SSL',
      mechanism: 'PLAIN',
      username: 'KEY',
    });
    assert.deepEqual(cluster.secrets, { password: 'SECRET+/x' });
    assert.deepEqual(cluster.notes, ['Not needed to connect: session.timeout.ms, acks']);
  });

  it('imports inline certificates and keys, including single-line ones', () => {
    const body = 'QUFB'.repeat(20);
    const { connection, secrets, notes } = read(`
bootstrap.servers=SSL://kafka-1:9093, SSL://kafka-2:9093
security.protocol=SSL
ssl.truststore.type=PEM
ssl.truststore.certificates=-----BEGIN CERTIFICATE-----${body}-----END CERTIFICATE-----
ssl.keystore.type=PEM
ssl.keystore.certificate.chain=-----BEGIN CERTIFICATE-----\\n${body}\\n-----END CERTIFICATE-----
ssl.keystore.key=-----BEGIN ENCRYPTED PRIVATE KEY----- \\
  ${body} \\
  -----END ENCRYPTED PRIVATE KEY-----
ssl.key.password=phrase
ssl.endpoint.identification.algorithm=`);
    const lines = `${'QUFB'.repeat(16)}\n${'QUFB'.repeat(4)}`;
    const cert = `-----BEGIN CERTIFICATE-----\n${lines}\n-----END CERTIFICATE-----\n`;
    assert.deepEqual(connection, {
      bootstrapServers: ['kafka-1:9093', 'kafka-2:9093'],
      protocol: 'SSL',
      ca: cert,
      cert,
      anyName: true,
    });
    const key = `-----BEGIN ENCRYPTED PRIVATE KEY-----\n${lines}\n-----END ENCRYPTED PRIVATE KEY-----\n`;
    assert.deepEqual(secrets, { key, passphrase: 'phrase' });
    assert.deepEqual(notes, []);
  });

  it('imports PEM files, including one with both certificate and key', () => {
    const { connection, secrets, notes } = read(`
bootstrap.servers=kafka:9093
security.protocol=SSL
ssl.truststore.location=/etc/kafka/ca.pem
ssl.truststore.type=PEM
ssl.keystore.location=/etc/kafka/client.pem
ssl.keystore.type=PEM`);
    assert.deepEqual(connection, {
      bootstrapServers: ['kafka:9093'],
      protocol: 'SSL',
      caFile: '/etc/kafka/ca.pem',
      certFile: '/etc/kafka/client.pem',
      keyFile: '/etc/kafka/client.pem',
    });
    assert.deepEqual([secrets, notes], [{}, []]);
  });

  it('imports Java stores, with their passwords as secrets', () => {
    const { connection, secrets, notes } = read(`
bootstrap.servers=kafka:9093
security.protocol=SSL
ssl.truststore.location=/etc/kafka/truststore.jks
ssl.truststore.password=trust 
ssl.keystore.location=/etc/kafka/client.p12
ssl.keystore.type=PKCS12
ssl.keystore.password=store
ssl.key.password=key`);
    assert.deepEqual(connection, {
      bootstrapServers: ['kafka:9093'],
      protocol: 'SSL',
      caFile: '/etc/kafka/truststore.jks',
      certFile: '/etc/kafka/client.p12',
      keyFile: '/etc/kafka/client.p12',
    });
    assert.deepEqual(secrets, { trustStorePassword: 'trust', keyStorePassword: 'store', passphrase: 'key' });
    assert.deepEqual(notes, []);
  });

  it('imports SCRAM and reports unused JAAS options', () => {
    const { connection, secrets, notes } = read(`
bootstrap.servers=kafka:9096
security.protocol=SASL_PLAINTEXT
sasl.mechanism=SCRAM-SHA-512
sasl.jaas.config=${jaas}.scram.ScramLoginModule required username="me" password="p" tokenauth="true";`);
    assert.deepEqual([connection.mechanism, connection.username], ['SCRAM-SHA-512', 'me']);
    assert.deepEqual(secrets, { password: 'p' });
    assert.deepEqual(notes, ['Not imported: sasl.jaas.config: tokenauth']);
  });

  it('imports OAUTHBEARER client credentials under their Kafka and Strimzi names', () => {
    const common = 'bootstrap.servers=k:1\nsecurity.protocol=SASL_SSL\nsasl.mechanism=OAUTHBEARER\n';
    const java = read(`${common}
sasl.login.callback.handler.class=${jaas}.oauthbearer.OAuthBearerLoginCallbackHandler
sasl.oauthbearer.token.endpoint.url=https://login.example.com/token
sasl.jaas.config=${jaas}.oauthbearer.OAuthBearerLoginModule required clientId="c" clientSecret="s" scope="kafka" extension_logicalCluster="lkc-1";`);
    const expected = {
      bootstrapServers: ['k:1'],
      protocol: 'SASL_SSL',
      mechanism: 'OAUTHBEARER',
      tokenEndpoint: 'https://login.example.com/token',
      clientId: 'c',
      headerUrlencode: false,
    };
    const extensions = { logicalCluster: 'lkc-1' };
    assert.deepEqual(java.connection, { ...expected, scope: 'kafka', extensions });
    assert.deepEqual(java.secrets, { clientSecret: 's' });
    assert.deepEqual(java.notes, []);
    const strimzi = read(
      `${common}sasl.jaas.config=${jaas}.oauthbearer.OAuthBearerLoginModule required oauth.client.id="c" oauth.client.secret="s" oauth.token.endpoint.uri="https://login.example.com/token" ;`,
    );
    assert.deepEqual(
      [strimzi.connection, strimzi.secrets, strimzi.notes],
      [expected, { clientSecret: 's' }, []],
    );
    const unencrypted = read(`${common}sasl.oauthbearer.token.endpoint.url=http://login.example.com/token`);
    assert.equal(unencrypted.connection.tokenEndpoint, undefined);
    assert.match(
      unencrypted.notes.join(),
      /Token endpoint http:\/\/login\.example\.com\/token was not imported because it does not start with https:\/\/\./,
    );
  });

  it('prefers OAUTHBEARER settings to JAAS options and validates extensions, as Kafka does', () => {
    const common = `bootstrap.servers=k:1
security.protocol=SASL_SSL
sasl.mechanism=OAUTHBEARER
sasl.oauthbearer.token.endpoint.url=https://login.example.com/token
`;
    const java = read(`${common}
sasl.oauthbearer.client.credentials.client.id=setting
sasl.oauthbearer.scope=api://kafka/.default
sasl.oauthbearer.header.urlencode=TRUE
sasl.jaas.config=${jaas}.oauthbearer.OAuthBearerLoginModule required clientId="option" scope="old" \\
  extension_logicalCluster="lkc-1" extension_identityPoolId="pool-1" extension_a1="x" extension_auth="x";`);
    const { clientId, scope, headerUrlencode, extensions } = java.connection;
    assert.deepEqual([clientId, scope, headerUrlencode], ['setting', 'api://kafka/.default', true]);
    assert.deepEqual(extensions, { logicalCluster: 'lkc-1', identityPoolId: 'pool-1' });
    assert.deepEqual(java.notes, [
      'Not imported: sasl.jaas.config: extension_a1, sasl.jaas.config: extension_auth',
    ]);
    const librdkafka = read(`${common}
sasl.oauthbearer.method=oidc
sasl.oauthbearer.extensions=logicalCluster=lkc-1, identityPoolId=pool-1,auth=x,`);
    assert.deepEqual(librdkafka.connection.extensions, extensions);
    assert.deepEqual(librdkafka.notes, ['Not imported: sasl.oauthbearer.extensions: auth']);
  });

  it('imports the setting names of librdkafka', () => {
    const { connection, secrets, notes } = read(`
bootstrap.servers=kafka:9093
security.protocol=sasl_ssl
sasl.mechanisms=PLAIN
sasl.username=me
sasl.password=p
ssl.ca.location=/etc/ca.pem
ssl.endpoint.identification.algorithm=none
enable.ssl.certificate.verification=false`);
    assert.deepEqual(connection, {
      bootstrapServers: ['kafka:9093'],
      protocol: 'SASL_SSL',
      mechanism: 'PLAIN',
      username: 'me',
      caFile: '/etc/ca.pem',
      anyName: true,
    });
    assert.deepEqual(secrets, { password: 'p' });
    assert.deepEqual(notes, ['Not imported: enable.ssl.certificate.verification']);
  });

  it('reports that ssl.ca.location=probe is not imported', () => {
    const { connection, notes } = read('bootstrap.servers=a:1\nsecurity.protocol=SSL\nssl.ca.location=probe');
    assert.deepEqual(connection, { bootstrapServers: ['a:1'], protocol: 'SSL' });
    assert.deepEqual(notes, [
      'ssl.ca.location=probe was not imported because it is not a file. The CAs that Node.js and the system trust are used instead. If the cluster has its own CA, select its file.',
    ]);
  });

  it('tolerates quotes, non-breaking spaces and other copy-and-paste artifacts', () => {
    const expected = {
      connection: {
        bootstrapServers: ['a:1', 'b:2'],
        protocol: 'SASL_SSL',
        mechanism: 'PLAIN',
        username: 'me',
        caFile: 'ca.pem',
      },
      secrets: { password: 's' },
      notes: [],
    };
    const module = `${jaas}.plain.PlainLoginModule required`;
    for (const text of [
      `bootstrap.servers=a:1,b:2,
security.protocol=SASL_SSL
sasl.mechanism=PLAIN
sasl.jaas.config=${module} username="me" password="s";
ssl.truststore.location=ca.pem`,
      `\u00a0bootstrap.servers\u00a0=\u00a0"a:1, b:2"\r
security.protocol : "sasl_ssl"\r
sasl.mechanism PLAIN.\r
sasl.jaas.config = ${module} \\\r
  username=“me” \\\r
  password=“s”;\r
ssl.truststore.type = PEM.\r
ssl.truststore.location = "ca.pem"`,
    ]) {
      assert.deepEqual(read(text), expected);
    }
  });

  it('warns about suspicious credentials with their line and imports them unchanged', () => {
    const { connection, secrets, notes } = read(`bootstrap.servers=a:1
security.protocol=SASL_PLAINTEXT
sasl.mechanism=PLAIN
sasl.username=me\x20
sasl.password="hidden"`);
    assert.deepEqual([connection.username, secrets.password], ['me ', '"hidden"']);
    assert.deepEqual(notes, [
      'client.properties:4: The value of username begins or ends with a space. If authentication fails, enter it without the space.',
      'client.properties:5: The value of password includes the quotation marks around it. If authentication fails, enter it without them.',
    ]);
  });

  it('explains how to escape a Windows path', () => {
    const { caFile = '' } = read(
      'bootstrap.servers=a:1\nsecurity.protocol=SSL\nssl.ca.location=C:\\certs\\ca.pem',
    ).connection;
    assert.match(
      formatImportNote({ kind: 'missingFile', file: caFile }, l10n),
      /write every backslash twice/,
    );
  });

  it('imports Amazon MSK IAM as AWS_MSK_IAM and as OAUTHBEARER', () => {
    const common = `
bootstrap.servers=b-1.demo.x1.c2.kafka.eu-west-1.amazonaws.com:9098
security.protocol=SASL_SSL`;
    const iam = read(`${common}
sasl.mechanism=AWS_MSK_IAM
sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required awsProfileName="dev" awsRoleArn="arn:x";
sasl.client.callback.handler.class=software.amazon.msk.auth.iam.IAMClientCallbackHandler`);
    const connection = {
      bootstrapServers: ['b-1.demo.x1.c2.kafka.eu-west-1.amazonaws.com:9098'],
      protocol: 'SASL_SSL',
      mechanism: 'AWS_MSK_IAM',
    };
    assert.deepEqual(iam, {
      connection: { ...connection, awsProfile: 'dev' },
      secrets: {},
      notes: ['Not imported: sasl.jaas.config: awsRoleArn'],
    });
    const token = read(`${common}
sasl.mechanism=OAUTHBEARER
sasl.jaas.config=${jaas}.oauthbearer.OAuthBearerLoginModule required;
sasl.login.callback.handler.class=software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler`);
    assert.deepEqual(token, { connection, secrets: {}, notes: [] });
  });

  it('reports unsupported settings without revealing secrets', () => {
    const { connection, notes } = read(`
bootstrap.servers=b-1.example.com
security.protocol=SASL_TLS
sasl.jaas.config=some nonsense password="hunter2"`);
    assert.deepEqual(connection, { bootstrapServers: [], protocol: 'PLAINTEXT' });
    assert.equal(notes.length, 3);
    assert.match(notes.join('\n'), /"b-1\.example\.com" are not a comma-separated list of host:port/);
    assert.match(notes.join('\n'), /Unknown security protocol SASL_TLS\./);
    const kerberos = read(
      'bootstrap.servers=b:9098\nsecurity.protocol=SASL_SSL\nsasl.kerberos.service.name=kafka',
    );
    assert.match(kerberos.notes.join(), /GSSAPI.*Not imported: sasl\.kerberos\.service\.name/);
    const encrypted = read(
      'bootstrap.servers=b:1\nsecurity.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.jaas.config=ENC(hunter2)',
    );
    assert.match(encrypted.notes.join(), /Enter the user name and password yourself/);
    for (const note of [...notes, ...encrypted.notes]) assert.doesNotMatch(note, /hunter2/);
  });
});
