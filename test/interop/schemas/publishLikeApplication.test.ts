/**
 * Tests that a Spring application can read the message that Eddy suggests for each of its topics, after only
 * a field value was edited. The message takes the path of the Publish form.
 */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../src/base/localizer.ts';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { createTopicDecoder } from '../../../src/client/formats/createTopicDecoder.ts';
import { loadTopicShape } from '../../../src/client/formats/loadTopicShape.ts';
import { loadEncoder } from '../../../src/client/schemas/encoder.ts';
import { RegistryClient } from '../../../src/client/schemas/registryClient.ts';
import { noChoices } from '../../../src/client/schemas/topicChoices.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';
import { planProducerText } from '../../../src/formats/kafkaFile/producerText.ts';
import { renderRecord } from '../../../src/formats/kafkaFile/render.ts';
import { compareShape } from '../../../src/formats/messages/shape/compareShape.ts';
import { withEncoders } from '../../../src/services/run/planEncoders.ts';
import { cleanUp, eventually } from '../../conformance/support.ts';
import { splitLines } from '../clients/command.ts';
import { compileJava, runJava } from '../javaPrograms.ts';

const paymentSchema = JSON.stringify({
  type: 'record',
  name: 'shop.Payment',
  fields: [
    { name: 'paymentId', type: 'string' },
    { name: 'amount', type: 'long' },
  ],
});
const kafkaSerializers = 'org.apache.kafka.common.serialization';
const springSerializers = 'org.springframework.kafka.support.serializer';
const springSettings = {
  'spring.kafka.producer.key-serializer': `${kafkaSerializers}.LongSerializer`,
  'spring.kafka.producer.value-serializer': `${springSerializers}.JacksonJsonSerializer`,
  'spring.kafka.consumer.key-deserializer': `${kafkaSerializers}.LongDeserializer`,
  'spring.kafka.consumer.value-deserializer': `${springSerializers}.JacksonJsonDeserializer`,
  'spring.kafka.consumer.properties.spring.json.trusted.packages': 'shop',
  'spring.kafka.consumer.auto-offset-reset': 'earliest',
  'spring.main.banner-mode': 'off',
  'logging.level.root': 'off',
  'logging.level.org.springframework.boot': 'error',
};
/** The text that the user replaces in the value, by topic. */
const edits = { orders: ['100', '250'], payments: ['100', '250'], notes: ['once', 'twice'] } as const;

describe('the suggested message', function () {
  this.timeout(300_000);
  const clean = cleanUp();

  it('reaches a Spring application with long keys and a type header, with Avro, and with text', async () => {
    const classPath = await compileJava('java-spring-orders');
    const topics = Object.keys(edits);
    const server = await startCluster(
      {
        autoCreateTopics: false,
        defaultPartitions: 1,
        defaultReplicationFactor: 1,
        topics: [],
        ports: [0],
        schemaRegistryPort: 0,
        memoryLimitMebibytes: 64,
      },
      { onFailure: (error) => assert.fail(String(error)), log: () => {}, memoryChanged: () => {} },
    );
    clean.defer(() => server.close());
    await server.createTopics(topics.map((name) => ({ name, partitions: 1 })));
    const bootstrapServers = server.listening.map(({ port }) => `127.0.0.1:${port}`);
    const service = new ClusterClient({ profile: { id: 'shop', name: 'shop', bootstrapServers } });
    clean.defer(() => service.close());
    const registry = new RegistryClient({ url: server.schemaRegistry?.url ?? '' });
    const { id } = await registry.register('payments-value', {
      kind: 'AVRO',
      text: paymentSchema,
      references: [],
    });
    const settings = {
      ...springSettings,
      'spring.kafka.bootstrap-servers': bootstrapServers.join(','),
      'shop.schema': paymentSchema,
      'shop.schema-id': id,
    };
    const args = Object.entries(settings).map((pair) => `--${pair.join('=')}`);

    const publishSuggestions = async (): Promise<void> => {
      const hasOwnMessages = async (): Promise<true | undefined> =>
        (await service.offsets(topics)).every(({ high }) => high === 3) || undefined;
      await eventually('the messages of the application', hasOwnMessages, 120_000);
      for (const [topic, [from, to]] of Object.entries(edits))
        await publishSuggestion(service, registry, topic, from, to);
    };
    const [output] = await Promise.all([runJava(classPath, 'shop.Shop', args), publishSuggestions()]);

    assert.deepEqual(
      splitLines(output)
        .filter((line) => /250|twice/.test(line))
        .sort(),
      [
        '4 Order[id=4, customerId=7, price=250, status=NEW]',
        'Ring twice',
        'payment-4 {"paymentId": "payment-4", "amount": 250}',
      ],
    );
  });
});

async function publishSuggestion(
  service: ClusterClient,
  registry: RegistryClient,
  topic: string,
  from: string,
  to: string,
): Promise<void> {
  const l10n = englishLocalizer;
  const decoder = createTopicDecoder(topic, { registry, teamChoices: noChoices, detects: true, l10n });
  const shape = (await loadTopicShape(service, topic, decoder)) ?? assert.fail(`${topic} has no shape`);
  const planned = planProducerText({ ...shape.example, value: shape.example.value.replace(from, to) });
  assert.ok('plan' in planned);
  const loaded = await withEncoders(planned.plan, (request) =>
    loadEncoder(request, { registry, choices: noChoices, folder: '.', l10n }),
  );
  assert.ok('plan' in loaded);
  const rendered = renderRecord(loaded.plan, 1, Date.now());
  assert.ok('value' in rendered);
  assert.deepEqual(compareShape(rendered.value, shape), []);
  await service.produce([rendered.value]);
}
