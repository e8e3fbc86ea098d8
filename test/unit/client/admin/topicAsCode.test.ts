/** A topic as code: what is written is what those tools read. */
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

describe('a topic as code', () => {
  it('is a command', () => {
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

  it('is a command without empty configs, which kafka-topics.sh refuses', () => {
    const topic = { ...plainTopic, configs: { 'cleanup.policy': '', 'retention.ms': '1' } };
    const command = kafkaTopicsCommand(topic, { bootstrapServers: ['a:1'], security: {} });
    assert.match(command, /--replication-factor 2 \\\n {2}--config retention\.ms=1\n$/);
    assert.doesNotMatch(command, /command-config/);
  });

  it('is a command that needs a file on clusters with TLS or a login', () => {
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

  it('is a command that leaves the profile of Amazon MSK to the file', () => {
    assert.deepEqual(clientProperties({ tls: {}, sasl: { mechanism: 'AWS_MSK_IAM', profile: 'dev' } }), [
      'security.protocol=SASL_SSL',
      'sasl.mechanism=AWS_MSK_IAM',
      'sasl.jaas.config',
      'sasl.client.callback.handler.class',
    ]);
  });

  it('is a Strimzi resource whose names stay texts', () => {
    for (const name of ['42', 'yes', 'n', 'null', '1e3', '0x1f', '2026-01-01', '1.5', 'off', 'orders']) {
      const { metadata } = parse(strimziTopic({ ...plainTopic, name }, name), { version: '1.1' });
      assert.deepEqual(metadata, { name, labels: { 'strimzi.io/cluster': name } });
    }
  });

  it('is a Strimzi resource, with a name that Kubernetes takes', () => {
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

  it('is a Terraform resource, in which nothing is a template', () => {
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
