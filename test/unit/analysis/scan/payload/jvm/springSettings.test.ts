/** The key, the headers, the type ID and the naming strategy that a Spring listener's settings require. */
import assert from 'node:assert/strict';
import { checkPayload } from '../../../../../../src/formats/messages/shape/checkPayload.ts';
import { createTypeSample } from '../../../../../../src/formats/messages/shape/createTypeSample.ts';
import { scanPayloads } from '../scanPayloads.ts';
import { formatPayload, java, kotlin, listener, resources, scanShapes, springJson } from './jvmProject.ts';

const model = java('record Order(int orderId) {}');
const jsonDeserializer = `spring.kafka.consumer.value-deserializer=${springJson}`;
const json = (setting: string): string => `spring.kafka.consumer.properties.spring.json.${setting}`;
const properties = (...lines: string[]) => ({ [`${resources}/application.properties`]: lines.join('\n') });

async function read(...files: Record<string, string>[]) {
  const [payload] = await scanPayloads(Object.assign({}, model, java(listener('Order order')), ...files));
  assert.ok(payload);
  return payload;
}

function factory(body: string): Record<string, string> {
  return java(`class Config {
    @Bean ConcurrentKafkaListenerContainerFactory<String, Order> kafkaListenerContainerFactory() { factory.setConsumerFactory(orders()); }
    ConsumerFactory<String, Order> orders() { ${body} }
    ConsumerFactory<String, Order> unused() { props.put(JsonDeserializer.USE_TYPE_INFO_HEADERS, false); } }`);
}

describe('the type ID of a Spring listener', () => {
  const required = (...values: string[]) => ({ values, isRequired: true, isIgnored: false });
  const optional = (...values: string[]) => ({ values, isRequired: false, isIgnored: false });
  const ignored = { values: [], isRequired: false, isIgnored: true };

  for (const [setting, expected] of [
    ['trusted.packages=*', required('shop.Order')],
    ['trusted.packages=other', required()],
    ['type.mapping=refund:shop.Refund, placed:shop.Order', required('placed', 'shop.Order')],
    ['value.default.type=shop.Order', optional('shop.Order')],
    ['value.default.type=shop.Refund', required('shop.Order')],
    ['use.type.headers=false', ignored],
  ] as const)
    it(`follows ${setting}`, async () => {
      assert.deepEqual((await read(properties(jsonDeserializer, json(setting)))).typeId, expected);
    });

  for (const producer of ['new DefaultKafkaProducerFactory<>(props)', 'letters()'])
    it(`ignores the dead-letter producer ${producer} in a container factory`, async () => {
      const config = java(`class Config {
        @Bean ConcurrentKafkaListenerContainerFactory<String, Order> kafkaListenerContainerFactory() { recoverWith(new KafkaTemplate<>(${producer})); }
        ProducerFactory<String, Order> letters() {
          props.put(JsonSerializer.TYPE_MAPPINGS, "failed:shop.Order");
          return new DefaultKafkaProducerFactory<>(props); } }`);
      const { typeId } = await read(config, properties(jsonDeserializer, json('trusted.packages=*')));
      assert.deepEqual(typeId, required('shop.Order'));
    });

  for (const [defaultType, warningCount] of [
    ['shop.Event', 0],
    [`\${EVENT_TYPE}`, 0],
    ['shop.Refund', 1],
  ] as const)
    it(`is in the sample, and causes ${warningCount} warnings if it is missing with the default type ${defaultType}`, async () => {
      const payloads = [
        await read(
          java('@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type") interface Event {}'),
          java('record Order(int orderId) implements Event {}'),
          properties(jsonDeserializer, json(`value.default.type=${defaultType}`)),
        ),
      ];
      const warnings = checkPayload({ value: Buffer.from('{"type":"Order","orderId":1}') }, payloads);
      assert.equal(warnings.length, warningCount);
      const created = createTypeSample('orders', { payloads, useCount: 1, unreadCount: 0 }, undefined, {
        now: 0,
      });
      assert.ok(created.origin === 'code');
      assert.match(JSON.stringify(created.sample), /"key":"__TypeId__","value":"shop.Order"/);
    });

  it("reads YAML through an error handler, and ignores the producer's mapping, tests and other modules", async () => {
    const other = [jsonDeserializer, json('type.mapping=wrong:shop.Order')].join('\n');
    const { typeId } = await read({
      'src/test/resources/application.properties': other,
      'billing/pom.xml': '<project/>',
      [`billing/${resources}/application.properties`]: other,
      [`${resources}/application.yml`]: `
spring.kafka:
  producer.properties.spring.json.type.mapping: sent:shop.Order
  consumer:
    value-deserializer: org.springframework.kafka.support.serializer.ErrorHandlingDeserializer
    properties:
      spring.deserializer.value.delegate.class: ${springJson}
      '[spring.json.trusted.packages]': shop`,
    });
    assert.deepEqual(typeId, required('shop.Order'));
  });

  it('reads the properties of the factory that the listener uses', async () => {
    const { typeId } = await read(
      properties(json('value.default.type=shop.Order')),
      factory(`props.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, JsonDeserializer.class);
        props.put(JsonDeserializer.TYPE_MAPPINGS, "placed:" + Order.class.getName());
        return new DefaultKafkaConsumerFactory<>(props);`),
    );
    assert.deepEqual(typeId, required('placed', 'shop.Order'));
  });

  it('reads the arguments of a deserializer that the code creates', async () => {
    const create = (parameters: string) =>
      factory(`var json = new JsonDeserializer<>(${parameters});
        return new DefaultKafkaConsumerFactory<>(props, new LongDeserializer(), new ErrorHandlingDeserializer<>(json));`);
    const { typeId, key } = await read(create('Order.class'));
    assert.deepEqual(typeId, optional('shop.Order'));
    assert.deepEqual(key, { isRequired: false, format: 'long', schema: { type: 'integer' } });
    assert.deepEqual((await read(create('Order.class, false'))).typeId, ignored);
  });

  it('reads a factory in Kotlin', async () => {
    const config = kotlin(
      'Config',
      `class Config {
        @Bean
        fun consumers(): ConsumerFactory<Any, Any> {
          val props = mutableMapOf(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG to JsonDeserializer::class.java)
          props[JsonDeserializer.TYPE_MAPPINGS] = "placed:shop.Order"
          return DefaultKafkaConsumerFactory(props)
        }
      }`,
    );
    assert.deepEqual((await read(config)).typeId, required('placed', 'shop.Order'));
  });

  it("prefers the properties of the listener's annotation", async () => {
    const code = `class Orders { @KafkaListener(topics = "orders", properties = "spring.json.value.default.type=shop.Order")
      void on(Order order) {} }`;
    const { typeId } = await read(
      java(code),
      properties(jsonDeserializer, json('value.default.type=shop.Refund')),
    );
    assert.deepEqual(typeId, optional('shop.Order'));
  });

  it('is absent if a converter infers the type, and optional if the deserializer is unknown', async () => {
    const converter = java(
      'class Config { @Bean RecordMessageConverter converter() { return new JsonMessageConverter(); } }',
    );
    assert.equal((await read(converter)).typeId, undefined);
    assert.deepEqual((await read()).typeId, optional('shop.Order'));
  });

  it("ignores other profiles than that of a binding's own file", async () => {
    const { typeId } = await read(java('class Orders { @Bean Consumer<Order> ship() {} }'), {
      [`${resources}/application-a.properties`]: 'spring.cloud.stream.bindings.ship-in-0.destination=orders',
      [`${resources}/application-b.properties`]: `spring.cloud.stream.kafka.binder.configuration.value.deserializer=${springJson}`,
    });
    assert.equal(typeId, undefined);
  });

  it('selects among the subclasses of a sealed interface', async () => {
    const payloads = await scanPayloads({
      ...properties(jsonDeserializer, json('trusted.packages=*')),
      ...java(
        listener('Event event'),
        'sealed interface Event { record Paid(int cents) implements Event {} record Lost() implements Event {} }',
      ),
    });
    assert.deepEqual(
      payloads.map((payload) => `${payload.typeId?.values} ${formatPayload(payload)}`),
      ['shop.Event$Paid Paid {cents: integer}', 'shop.Event$Lost Lost {}'],
    );
  });

  it("is the token of a publisher's mapping", async () => {
    const { typeId } = await read(
      java(
        'class Orders { KafkaTemplate<String, Order> template; void place() { template.send("orders", load()); } }',
      ),
      properties(
        `spring.kafka.producer.value-serializer=${springJson.replace('Des', 'S')}`,
        'spring.kafka.producer.properties.spring.json.type.mapping=placed:shop.Order',
      ),
    );
    assert.deepEqual(typeId, optional('placed'));
  });
});

describe('the key and the headers of a Spring listener', () => {
  const readParameters = (parameters: string, body?: string) => read(java(listener(parameters, body)));

  it('requires a key only for a header parameter that is not optional', async () => {
    const isRequired = async (parameters: string) => (await readParameters(parameters)).key?.isRequired;
    assert.equal(await isRequired('Order order'), undefined);
    assert.equal(await isRequired('Order order, @Header(KafkaHeaders.RECEIVED_KEY) String key'), true);
    assert.equal(
      await isRequired('Order order, @Header(name = KafkaHeaders.RECEIVED_KEY, required = false) String key'),
      false,
    );
    assert.equal(await isRequired('ConsumerRecord<String, Order> record'), false);
  });

  it("lists the application's own headers", async () => {
    const { headers } = await readParameters(
      `ConsumerRecord<String, Order> record, @Header(KafkaHeaders.OFFSET) long offset, @Header("tenant") byte[] id,
        @Header Optional<String> trace`,
      'record.headers().lastHeader("source").value();',
    );
    assert.deepEqual(
      headers.map(({ name, isRequired }) => `${name} ${isRequired}`),
      ['tenant true', 'trace false', 'source true'],
    );
  });
});

describe("Spring's naming strategy", () => {
  const snakeCase = 'spring.jackson.property-naming-strategy=SNAKE_CASE';
  const parser = (field: string) =>
    java(`import com.fasterxml.jackson.databind.ObjectMapper; class Orders { ${field};
      @KafkaListener(topics = "orders") void on(String text) { mapper.readValue(text, Order.class); } }`);
  const readShape = async (...files: Record<string, string>[]) => formatPayload(await read(...files));

  it('applies to the injected mapper, but not to one that the code creates', async () => {
    assert.equal(
      await readShape(properties(snakeCase), parser('final ObjectMapper mapper')),
      'Order {order_id: integer}',
    );
    assert.equal(
      await readShape(properties(snakeCase), parser('ObjectMapper mapper = new ObjectMapper()')),
      'Order {orderId: integer}',
    );
  });

  it('applies to the JSON deserializer only if it gets the injected mapper', async () => {
    assert.equal(await readShape(properties(snakeCase, jsonDeserializer)), 'Order {orderId: integer}');
    const config = java(`class Config { @Bean ConsumerFactory<Object, Object> consumers(ObjectMapper mapper) {
      return new DefaultKafkaConsumerFactory<>(props, new StringDeserializer(), new JsonDeserializer<>(mapper)); } }`);
    assert.equal(await readShape(properties(snakeCase), config), 'Order {order_id: integer}');
  });

  it("is replaced by the strategy of the application's own mapper bean", async () => {
    const bean = java(`class Config { @Bean ObjectMapper mapper() {
      return new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE); } }`);
    assert.equal(
      await readShape(properties(snakeCase), bean, parser('final ObjectMapper mapper')),
      'Order {order-id: integer}',
    );
  });

  it('leaves a time null for a mapper without the module for java.time', async () => {
    const timed = java('record Order(Instant at) {}');
    const plain = 'ObjectMapper mapper = new ObjectMapper()';
    assert.deepEqual(await scanShapes({ ...timed, ...parser(plain) }), ['Order {at: null}']);
    assert.deepEqual(await scanShapes({ ...timed, ...parser(`${plain}.findAndRegisterModules()`) }), [
      'Order {at: date-time}',
    ]);
  });
});
