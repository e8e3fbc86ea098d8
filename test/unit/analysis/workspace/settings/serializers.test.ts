/** Tests how the serializers in configuration files become the formats and headers of a topic. */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../../src/analysis/workspace/folderScan.ts';
import { installedGrammars } from '../analysis/installedGrammars.ts';
import { TestFolder } from '../testFolder.ts';

const kafka = 'org.apache.kafka.common.serialization';
const spring = 'org.springframework.kafka.support.serializer';

/** Returns the key format, the value format and the headers for the topic `orders`. */
async function choose(files: Readonly<Record<string, string>>, code: Readonly<Record<string, string>> = {}) {
  const folder = new TestFolder();
  folder.create();
  folder.write({ 'a/pom.xml': '', 'b/pom.xml': '', 'c/pom.xml': '', ...files, ...code });
  const scan = new FolderScan(folder.root, installedGrammars);
  const chosen = (await scan.findTopicPayloads('orders').finally(() => folder.remove())).serializers;
  return (
    chosen && [
      chosen.keyFormat,
      chosen.valueFormat,
      ...chosen.headers.map(({ key, value }) => `${key}=${value}`),
    ]
  );
}

const listener = `import shop.Sale;
import org.springframework.kafka.annotation.KafkaListener;
class Sales { @KafkaListener(topics = "orders") void on(Sale sale) {} }`;

describe('the serializers of a workspace', () => {
  const jsonConsumer = (...properties: readonly string[]) => ({
    'a/application.yml': [
      'spring.kafka.consumer:',
      `  keyDeserializer: ${kafka}.LongDeserializer`,
      `  value-deserializer: ${spring}.ErrorHandlingDeserializer`,
      '  properties:',
      `    spring.deserializer.value.delegate.class: ${spring}.JsonDeserializer`,
      ...properties.map((property) => `    ${property}`),
    ].join('\n'),
  });

  it('takes the type header from a mapping, a default type or the listener', async () => {
    const mapping = '"[spring.json.type.mapping]": refund:shop.Refund, order:shop.Order';
    assert.deepEqual(await choose(jsonConsumer(mapping)), ['long', 'string', '__TypeId__=order']);
    const defaultType = 'spring.json.value.default.type: shop.Order';
    assert.deepEqual(await choose(jsonConsumer(defaultType)), ['long', 'string', '__TypeId__=shop.Order']);
    const trusting = jsonConsumer('spring.json.trusted.packages: shop');
    assert.deepEqual(await choose(trusting, { 'a/Sales.java': listener }), [
      'long',
      'string',
      '__TypeId__=shop.Sale',
    ]);
  });

  it('leaves an unknown type header empty, and omits one that the consumer ignores', async () => {
    assert.deepEqual(await choose(jsonConsumer()), ['long', 'string', '__TypeId__=']);
    assert.deepEqual(await choose(jsonConsumer('spring.json.use.type.headers: false')), ['long', 'string']);
  });

  it('reads serdes, plain client properties and placeholders', async () => {
    const text = `default.key.serde=${kafka}.Serdes$IntegerSerde\nvalue.serializer=\${FORMAT:io.confluent.kafka.serializers.KafkaAvroSerializer}`;
    assert.deepEqual(await choose({ 'client.properties': text }), ['integer', 'avro']);
  });

  it('uses only the channel or binding of the topic', async () => {
    const channels = [
      'mp.messaging.incoming.new-sales.topic=orders',
      `%dev.mp.messaging.incoming.new-sales.value.deserializer=${kafka}.DoubleDeserializer`,
      `mp.messaging.outgoing.orders.key.serializer=${kafka}.UUIDSerializer`,
      `mp.messaging.outgoing.prices.value.serializer=${kafka}.FloatSerializer`,
    ];
    assert.deepEqual(await choose({ 'application.properties': channels.join('\n') }), ['string', 'double']);
    const bindings = [
      'spring.cloud.stream.bindings.sell-in-0.destination=refunds, orders',
      `spring.cloud.stream.kafka.streams.bindings.sell-in-0.consumer.keySerde=${kafka}.Serdes$LongSerde`,
    ];
    assert.deepEqual(await choose({ 'application.properties': bindings.join('\n') }), ['long', undefined]);
  });

  it('prefers the services that use the topic, and omits a side on which they disagree', async () => {
    const files = {
      'a/client.properties': `key.serializer=${kafka}.LongSerializer\nvalue.serializer=${kafka}.StringSerializer`,
      'b/client.properties': `key.deserializer=${kafka}.ShortDeserializer\nkey.serializer=${kafka}.FloatSerializer`,
    };
    assert.deepEqual(await choose(files), [undefined, 'string']);
    assert.deepEqual(await choose(files, { 'a/application.properties': 'kafka.topic=orders' }), [
      'long',
      'string',
    ]);
    assert.deepEqual(await choose(files, { 'b/Sales.java': listener }), ['short', undefined]);
    assert.equal(await choose(files, { 'c/Sales.java': listener }), undefined);
  });

  it('suggests nothing for classes with an unknown format', async () => {
    const text = `key.serializer=${kafka}.ByteArraySerializer\nvalue.serializer=shop.OrderSerializer`;
    assert.equal(await choose({ 'client.properties': text }), undefined);
  });
});
