/** Tests the payloads of typed Kafka Streams sources. */
import assert from 'node:assert/strict';
import { scanPayloads } from '../scanPayloads.ts';

async function readFields(source: string) {
  const payloads = await scanPayloads({
    'pom.xml': '<project/>',
    'src/main/java/shop/Order.java': 'package shop; public record Order(String id, int quantity) {}',
    'src/main/java/shop/Orders.java': `package shop;\n${source}`,
  });
  return payloads.map(({ role, typeName, value }) => [role, typeName, Object.keys(value?.properties ?? {})]);
}

describe('the payloads of Kafka Streams', () => {
  it('takes the value type of a KStream variable', async () => {
    const source = `import org.apache.kafka.streams.StreamsBuilder;
      import org.apache.kafka.streams.kstream.*;
      import org.springframework.kafka.support.serializer.JsonSerde;
      class Orders {
        void build(StreamsBuilder builder) {
          KStream<String, Order> orders =
            builder.stream("orders", Consumed.with(Serdes.String(), new JsonSerde<>(Order.class)));
        }
      }`;
    assert.deepEqual(await readFields(source), [['reads', 'Order', ['id', 'quantity']]]);
  });
});
