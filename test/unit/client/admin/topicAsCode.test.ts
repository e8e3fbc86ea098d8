/** Tests the export of a topic as a kafka-topics.sh command, a Strimzi resource and a Terraform resource. */
import assert from 'node:assert/strict';
import { parse } from 'yaml';
import {
  clientProperties,
  kafkaTopicsCommand,
  strimziTopic,
  terraformTopic,
} from '../../../../src/client/admin/topicAsCode.ts';

const plainTopic = {
  name: 'ecommerce.order.event.created.v1',
  partitions: 3,
  replicationFactor: 2,
  configs: { 'retention.ms': '86400000', 'cleanup.policy': 'compact,delete' },
};
const specialCharacterTopic = {
  name: '_Orders__2',
  partitions: 1,
  replicationFactor: 1,
  configs: { 'x.y': `it's \${a} %{b}` },
};

describe('topic as code', () => {
  it('generates a kafka-topics.sh command with shell quoting', () => {
    assert.equal(
      kafkaTopicsCommand(plainTopic, { bootstrapServers: ['a:1', 'b:2'] }),
      `kafka-topics.sh \\
  --bootstrap-server a:1,b:2 \\
  --create --topic ecommerce.order.event.created.v1 \\
  --partitions 3 \\
  --replication-factor 2 \\
  --config cleanup.policy=compact,delete \\
  --config retention.ms=86400000
`,
    );
    assert.match(
      kafkaTopicsCommand(specialCharacterTopic, { bootstrapServers: ['a:1'] }),
      /--config 'x\.y=it'\\''s \$\{a\} %\{b\}'/,
    );
  });

  it('omits empty configs, which kafka-topics.sh rejects', () => {
    const topic = { ...plainTopic, configs: { 'cleanup.policy': '', 'retention.ms': '1' } };
    const command = kafkaTopicsCommand(topic, { bootstrapServers: ['a:1'], security: {} });
    assert.match(command, /--replication-factor 2 \\\n {2}--config retention\.ms=1\n$/);
    assert.doesNotMatch(command, /command-config/);
  });

  it('adds --command-config and lists the client properties for TLS or SASL', () => {
    const password = { mechanism: 'SCRAM-SHA-512', username: 'me', password: 'hidden' } as const;
    const command = kafkaTopicsCommand(plainTopic, {
      bootstrapServers: ['a:1'],
      security: { sasl: password },
    });
    assert.match(
      command,
      /--bootstrap-server a:1 \\\n {2}--command-config client\.properties \\\n {2}--create/,
    );
    assert.deepEqual(clientProperties({}), []);
    assert.deepEqual(clientProperties({ sasl: password }), [
      'security.protocol=SASL_PLAINTEXT',
      'sasl.mechanism=SCRAM-SHA-512',
      'sasl.jaas.config',
    ]);
    const tls = { ca: 'A', cert: 'C', key: 'K', anyName: true };
    assert.deepEqual(clientProperties({ tls }), [
      'security.protocol=SSL',
      'ssl.truststore.type=PEM',
      'ssl.truststore.location',
      'ssl.keystore.type=PEM',
      'ssl.keystore.location',
      'ssl.endpoint.identification.algorithm=',
    ]);
    const bearer = {
      mechanism: 'OAUTHBEARER',
      tokenEndpoint: 'https://x/',
      clientId: 'c',
      clientSecret: 's',
    } as const;
    assert.deepEqual(clientProperties({ tls: {}, sasl: bearer }), [
      'security.protocol=SASL_SSL',
      'sasl.mechanism=OAUTHBEARER',
      'sasl.jaas.config',
      'sasl.login.callback.handler.class',
      'sasl.oauthbearer.token.endpoint.url=https://x/',
    ]);
  });

  it('lists the client properties for Amazon MSK without the profile name', () => {
    assert.deepEqual(clientProperties({ tls: {}, sasl: { mechanism: 'AWS_MSK_IAM', profile: 'dev' } }), [
      'security.protocol=SASL_SSL',
      'sasl.mechanism=AWS_MSK_IAM',
      'sasl.jaas.config',
      'sasl.client.callback.handler.class',
    ]);
  });

  it('quotes Strimzi names that YAML would not parse as strings', () => {
    for (const name of ['42', 'yes', 'n', 'null', '1e3', '0x1f', '2026-01-01', '1.5', 'off', 'orders']) {
      const { metadata } = parse(strimziTopic({ ...plainTopic, name }, name), { version: '1.1' });
      assert.deepEqual(metadata, { name, labels: { 'strimzi.io/cluster': name } });
    }
  });

  it('generates a Strimzi resource with a valid Kubernetes name', () => {
    assert.equal(
      strimziTopic(plainTopic, 'My Cluster'),
      `apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: ecommerce.order.event.created.v1
  labels:
    strimzi.io/cluster: my-cluster
spec:
  partitions: 3
  replicas: 2
  config:
    cleanup.policy: "compact,delete"
    retention.ms: 86400000
`,
    );
    assert.match(strimziTopic(specialCharacterTopic, 'c'), /name: orders--2\n[\s\S]*topicName: "_Orders__2"/);
    assert.match(strimziTopic({ ...specialCharacterTopic, name: '___' }, 'c'), /name: topic\n/);
  });

  it('generates a Terraform resource with escaped template sequences', () => {
    assert.equal(
      terraformTopic(specialCharacterTopic),
      `resource "kafka_topic" "_Orders__2" {
  name               = "_Orders__2"
  partitions         = 1
  replication_factor = 1

  config = {
    "x.y" = "it's $\${a} %%{b}"
  }
}
`,
    );
    assert.doesNotMatch(terraformTopic({ ...plainTopic, configs: {} }), /config/);
  });
});
