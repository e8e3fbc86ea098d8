/** How the payload type is found from a listener, a binding or a publisher in Java and Kotlin. */
// @slow

import assert from 'node:assert/strict';
import { scanPayloads } from '../scanPayloads.ts';
import { java, kotlin, listener, resources, scanShapes } from './jvmProject.ts';

const model = java('record Order(int id) {}', 'record Refund(long cents) {}');
const order = 'Order {id: integer}';
const refund = 'Refund {cents: integer}';
const scan = (files: Record<string, string>, topic?: string) => scanShapes({ ...model, ...files }, topic);

describe('the payload of a Java or Kotlin listener', () => {
  for (const parameters of [
    'Acknowledgment ack, @Header("id") String id, Order order',
    'ConsumerRecord<String, Order> record',
    'Message<Order> message',
    'List<ConsumerRecord<String, Order>> records',
    '@Payload List<Order> orders',
  ])
    it(`is found in (${parameters})`, async () => {
      assert.deepEqual(await scan(java(listener(parameters))), [order]);
    });

  for (const [parameters, body] of [
    ['String text', 'mapper.readValue(text, Order.class);'],
    [
      'String text',
      'String json; json = text.trim(); Order order = mapper.readValue(json, new TypeReference<>() {});',
    ],
    ['byte[] bytes', 'var text = new String(bytes); gson.fromJson(text, Order.class);'],
    [
      'List<ConsumerRecord<String, String>> all',
      'for (var r : all) mapper.readValue(r.value(), new TypeReference<Order>() {});',
    ],
    ['List<String> all', 'all.forEach(text -> mapper.readerFor(Order.class).readValue(text));'],
    ['String text', 'var tree = mapper.readTree(text); mapper.treeToValue(tree, Order.class);'],
    ['ConsumerRecord<String, Object> record', 'Order order = (Order) record.value();'],
  ] as const)
    it(`is found in ${body}`, async () => {
      assert.deepEqual(await scan(java(listener(parameters, body))), [order]);
    });

  for (const body of [
    'mapper.readValue<Order>(text)',
    'val order: Order = mapper.readValue(text)',
    'val order = mapper.readValue(text, Order::class.java)',
  ])
    it(`is found in Kotlin's ${body}`, async () => {
      const code = `class Orders {\n@KafkaListener(topics = ["orders"])\nfun on(text: String) {\n${body}\n}\n}`;
      assert.deepEqual(await scan(kotlin('Orders', code)), [order]);
    });

  it('follows the text into another class', async () => {
    const files = java(
      'class Orders { Handler handler;\n@KafkaListener(topics = "orders") void on(String text) { handler.handle(1, text); } }',
      'interface Handler { void handle(int attempt, String json); }',
      'class Parser implements Handler { void handle(int attempt, String json) { mapper.readValue(json, Order.class); } }',
    );
    assert.deepEqual(await scan(files), [order]);
  });

  it('is the class that an inherited helper gets, in the part that the helper converts', async () => {
    const withHelper = (source: string) =>
      java(
        listener('String text', 'extract(text, Order.class);').replace('Orders', 'Orders extends Base'),
        `class Base { <T> T extract(String json, Class<T> type) { return mapper.readValue(${source}, type); } }`,
      );
    assert.deepEqual(await scan(withHelper('json')), [order]);
    assert.deepEqual(await scan(withHelper('mapper.readTree(json).get("payload").toString()')), [
      'JsonNode {payload: {id: integer}}',
    ]);
  });

  it('is unknown if the listener parses something else, and never that of another listener', async () => {
    const files = java(`class Orders {
      @KafkaListener(topics = "orders") void on(String text) { mapper.readValue(load(), Order.class); }
      @KafkaListener(topics = "refunds") void on(Refund refund) {} }`);
    assert.deepEqual(await scan(files), []);
    assert.deepEqual(await scan(files, 'refunds'), [refund]);
  });

  it('is that of the branch for the topic, if the listener has several topics', async () => {
    const files = java(`class Orders { static final String REFUNDS = "refunds";
      @KafkaListener(topics = {"orders", REFUNDS, "audits"}) void on(ConsumerRecord<String, String> r) {
        if (r.topic().equals("orders")) mapper.readValue(r.value(), Order.class);
        switch (r.topic()) { case REFUNDS -> mapper.readValue(r.value(), Refund.class); } } }`);
    assert.deepEqual(await scan(files), [order]);
    assert.deepEqual(await scan(files, 'refunds'), [refund]);
    assert.deepEqual(await scan(files, 'audits'), []);
  });

  it('has one alternative per @KafkaHandler, at the line of its method', async () => {
    const payloads = await scanPayloads({
      ...model,
      ...java(`@KafkaListener(topics = "orders") class Orders {
        @KafkaHandler void on(Order order) {}
        @KafkaHandler void on(Refund refund) {}
        @KafkaHandler(isDefault = true) void on(Object other) {} }`),
    });
    assert.deepEqual(
      payloads.map(({ typeName, site }) => `${typeName} ${site.line}`),
      ['Order 2', 'Refund 3'],
    );
  });

  it('is found in the poll loop of a plain consumer', async () => {
    const files =
      java(`import org.apache.kafka.clients.consumer.*; class Orders { KafkaConsumer<String, String> consumer;
      void start() { consumer.subscribe(List.of("orders")); }
      void run() { for (var r : consumer.poll(timeout)) mapper.readValue(r.value(), Order.class); } }`);
    assert.deepEqual(await scan(files), [order]);
  });

  it('is not a class that Avro or Protobuf generates', async () => {
    const files = java(listener('Sale sale'));
    assert.deepEqual(await scan(files), ['Sale ?']);
    assert.deepEqual(
      await scan({ ...files, ...java('class Sale extends SpecificRecordBase { public int id; }') }),
      [],
    );
    assert.deepEqual(
      await scan({ ...files, ...java('class Sale extends com.google.protobuf.GeneratedMessageV3 {}') }),
      [],
    );
    const setting =
      'spring.kafka.consumer.value-deserializer=io.confluent.kafka.serializers.KafkaAvroDeserializer';
    assert.deepEqual(await scan({ ...files, [`${resources}/application.properties`]: setting }), []);
  });
});

describe('the payload of a binding', () => {
  const bindings = (...lines: string[]) => ({
    [`${resources}/application.properties`]: [
      'spring.cloud.stream.kafka.binder.brokers=localhost',
      ...lines.map((line) => `spring.cloud.stream.${line}`),
    ].join('\n'),
  });

  it('is the input or the output of the Cloud Stream function', async () => {
    const files = {
      ...bindings('bindings.undo-in-0.destination=orders', 'bindings.undo-out-0.destination=refunds'),
      ...java(
        'class App { @Bean Consumer<Refund> other() {} @Bean Function<Flux<Message<Order>>, Flux<Refund>> undo() {} }',
      ),
    };
    assert.deepEqual(await scan(files), [order]);
    assert.deepEqual(await scan(files, 'refunds'), [refund]);
  });

  it('is found in a module with more files than a request may read', async () => {
    const others = Array.from({ length: 410 }, (_, number) =>
      kotlin(`Other${number}`, `@Service\nclass Other${number}(val count: Int, val line: Line)`),
    );
    const files = Object.assign(
      bindings('bindings.ship-in-0.destination=orders'),
      ...others,
      kotlin('Ship', '@Component\nclass Ship : Consumer<Sale> {\noverride fun accept(sale: Sale) {}\n}'),
      kotlin('Sale', 'class Sale(val count: Int, val line: Line?)'),
      { 'src/main/kotlin/z/Line.kt': 'package shop\nclass Line(val id: Long)\n' },
    );
    assert.deepEqual(await scan(files), ['Sale {count: integer, line: {id: integer}}']);
  });

  it('follows an alias, and reads Kotlin functions', async () => {
    const files = {
      ...bindings(
        'function.bindings.shipOrder-in-0=input',
        'bindings.input.destination=orders',
        'bindings.pay-in-0.destination=refunds',
      ),
      ...kotlin(
        'App',
        'class App {\n@Bean\nfun shipOrder() = Consumer<Order> { }\n@Bean\nfun pay(): (Refund) -> Unit = { }\n}',
      ),
    };
    assert.deepEqual(await scan(files), [order]);
    assert.deepEqual(await scan(files, 'refunds'), [refund]);
  });

  it('is unknown if several functions have the name, unless the profile selects one', async () => {
    const beans = java(
      '@Profile("eu") class Eu { @Bean Consumer<Order> ship() {} }',
      'class Us { @Bean Consumer<Refund> ship() {} }',
    );
    const files = bindings('bindings.ship-in-0.destination=orders');
    assert.deepEqual(await scan({ ...beans, ...files }), []);
    assert.deepEqual(
      await scan({ ...beans, [`${resources}/application-eu.properties`]: Object.values(files).join() }),
      [order],
    );
  });

  it('is the type of the @Incoming method or the emitter of a channel', async () => {
    const files = {
      [`${resources}/application.properties`]: `
        mp.messaging.incoming.placed.connector=smallrye-kafka
        mp.messaging.incoming.placed.topic=orders
        mp.messaging.outgoing.undo.connector=smallrye-kafka
        mp.messaging.outgoing.undo.topic=refunds`,
      ...java(`class App { @Channel("undo") Emitter<Refund> emitter;
        @Incoming("other") void on(Refund refund) {} @Incoming("placed") void on(Record<Long, Order> record) {} }`),
    };
    assert.deepEqual(await scan(files), [order]);
    assert.deepEqual(await scan(files, 'refunds'), [refund]);
  });
});

describe('the payload of a Java or Kotlin publisher', () => {
  const publisher = (body: string, members = '') =>
    java(`import org.apache.kafka.clients.producer.*; class Shop { KafkaTemplate<String, Object> template; ${members}
      void place(Order order, Refund refund) {\n${body}\n} }`);

  for (const body of [
    'template.send("orders", refund.toString(), order);',
    'var event = Order.builder().id(1).build();\ntemplate.send("orders", event);',
    'String json = mapper.writeValueAsString(order);\ntemplate.send("orders", json);',
    'producer.send(new ProducerRecord<>("orders", "key", new Order(1)), (metadata, error) -> {});',
    'template.send(MessageBuilder.withPayload(order)\n.setHeader(KafkaHeaders.TOPIC, "orders").build());',
  ])
    it(`is found in ${body.replace('\n', ' ')}`, async () => {
      assert.deepEqual(await scan(publisher(body)), [order]);
    });

  it('is what a wrapper sends', async () => {
    const wrapper = (value: string) =>
      `void emit(String topic, Object event) { template.send(topic, ${value}); }`;
    assert.deepEqual(await scan(publisher('emit("orders", order);', wrapper('event'))), [order]);
    assert.deepEqual(await scan(publisher('emit("orders", order);', wrapper('new Refund(event)'))), [refund]);
  });

  it('is found in Kotlin', async () => {
    const code =
      'class Shop(val template: KafkaTemplate<String, Any>) {\nfun place() {\nval event = Order(1)\ntemplate.send("orders", event)\n}\n}';
    assert.deepEqual(await scan(kotlin('Shop', code)), [order]);
  });
});
