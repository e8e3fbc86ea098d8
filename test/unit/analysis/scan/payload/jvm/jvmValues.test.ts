import assert from 'node:assert/strict';
import { checkValue } from '../../../../../../src/formats/messages/shape/checkValue.ts';
import { findMessageType, listCodeTypes } from '../../../../../../src/formats/messages/shape/codeTypes.ts';
import { createPayloadSample } from '../../../../../../src/formats/messages/shape/payloadSample.ts';
import { scanPayloads } from '../scanPayloads.ts';
import { java, kotlin, listener, resources, scanShapes, springJson } from './jvmProject.ts';

describe('a text that a JVM listener parses', () => {
  it('is found in fields, through variables, lambdas and called methods', async () => {
    const files = java(
      `class Orders { Store store;
        @KafkaListener(topics = "orders") void on(String text) {
          var order = mapper.readValue(text, Order.class);
          String id = order.id().trim();
          store.save(id, order);
          order.lines().forEach(line -> add(new BigDecimal(line.getPrice())));
          order.tags().stream().map(UUID::fromString);
          Long.parseLong(order.note().substring(3));
        } }`,
      `class Store { static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("dd.MM.yyyy");
        void save(String key, Order order) { put(UUID.fromString(key), LocalDate.parse(order.day(), DAY)); } }`,
      'record Order(@JsonProperty("ref") String id, String day, String note, List<Line> lines, List<String> tags) {}',
      '@Data class Line { String id; String price; }',
    );
    assert.deepEqual(await scanShapes(files), [
      'Order {ref: uuid, day: dd.MM.yyyy, note: string, lines: [{id: string, price: decimal}], tags: [uuid]}',
    ]);
  });

  it('is found in the JSON text inside an envelope', async () => {
    const body = 'Line line = mapper.readValue(order.body(), Line.class); UUID.fromString(line.ref());';
    const files = java(
      listener('Order order', body),
      'record Order(String body) {}',
      'record Line(String ref) {}',
    );
    const [payload] = await scanPayloads(files);
    assert.equal(payload?.value?.properties?.body?.contentSchema?.properties?.ref?.format, 'uuid');
  });

  it('gets the names or the codes of an enum', async () => {
    const files = java(
      listener('Order order', 'State.valueOf(order.a().toUpperCase()); State.of(order.b());'),
      'record Order(String a, String b) {}',
      `enum State { OPEN("o"); final String code; State(String code) { this.code = code; }
        static State of(String text) { for (State s : values()) if (s.code.equals(text)) return s; } }`,
    );
    assert.deepEqual(await scanShapes(files), ['Order {a: OPEN|string, b: o|string}']);
  });

  it('is found in the key, the headers and the whole value', async () => {
    const body = `Long.valueOf(record.key()); UUID.fromString(record.value()); Instant.parse(sent);
      Integer.parseInt(new String(record.headers().lastHeader("try").value()));`;
    const parameters = 'ConsumerRecord<String, String> record, @Header("sent-at") String sent';
    const [payload] = await scanPayloads(java(listener(parameters, body)));
    assert.equal(payload?.key?.schema.format, 'decimal');
    assert.equal(payload.value?.format, 'uuid');
    assert.deepEqual(
      payload.headers.map(({ schema }) => schema.format),
      ['date-time', 'decimal'],
    );
  });

  it("is found in Kotlin, also in the message's own methods", async () => {
    const code = `
      data class Order(val id: String, val at: String?) {
        fun toCommand() = Command(id.toLong())
      }
      class Orders {
        @KafkaListener(topics = ["orders"])
        fun on(order: Order) {
          val time = order.at?.let { Instant.parse(it) }
          handle(order.toCommand())
        }
      }`;
    assert.deepEqual(await scanShapes(kotlin('Orders', code)), ['Order {id!: decimal, at: date-time}']);
  });
});

describe('the mapper of a JVM listener', () => {
  const parser = `class Orders { JsonMapper mapper;
    @KafkaListener(topics = "orders") void on(String text) { mapper.readValue(text, Order.class); } }`;
  const customizer = `class Json { @Bean JsonMapperBuilderCustomizer names() {
    return builder -> builder.propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE); } }`;
  const types = java(
    '@Data class Order { String URL; String xRay; State state; }',
    `enum State { OPEN("is open"), @JsonProperty("done") SHUT("is shut"); final String label;
      public String toString() { return label; } }`,
  );
  const jackson3Shape = 'Order {URL: string, xRay: string, state: is open|done}';
  const configure = (deserializer: string) => ({
    [`${resources}/application.properties`]: `spring.kafka.consumer.value-deserializer=${deserializer}`,
  });

  it('follows the Jackson version of the deserializer', async () => {
    const scan = (name: string) =>
      scanShapes({ ...types, ...java(listener('Order order')), ...configure(name) });
    assert.deepEqual(await scan(springJson), ['Order {url: string, xray: string, state: OPEN|done}']);
    assert.deepEqual(await scan(springJson.replace('Json', 'JacksonJson')), [jackson3Shape]);
  });

  it('follows the Jackson version of the imported mapper', async () => {
    const files = { ...types, ...java(`import tools.jackson.databind.json.JsonMapper; ${parser}`) };
    assert.deepEqual(await scanShapes(files), [jackson3Shape]);
  });

  it('gets a JSON string and its type header if JsonDeserializer creates the text', async () => {
    const payloads = await scanPayloads({
      ...java(parser, 'record Order(int count) {}'),
      ...configure(springJson),
    });
    const { fields } = createPayloadSample('orders', { payloads, useCount: 1, unreadCount: 0 }, { now: 0 });
    assert.equal(fields.value, String.raw`"{\"count\": {{number.int({"min":1,"max":5})}}}"`);
    assert.deepEqual(fields.headers, [{ key: '__TypeId__', value: 'java.lang.String' }]);
    const countWarnings = (text: string) =>
      payloads.flatMap((payload) => checkValue(Buffer.from(text), payload)).length;
    assert.deepEqual(['"{}"', '{}', '"[]"'].map(countWarnings), [0, 1, 1]);
  });

  it('accepts the quoted sample of each branch', async () => {
    const body = `Order order = mapper.readValue(text, Order.class);
      switch (order.type()) { case "OPEN" -> open(order); case "SHUT" -> shut(order); }`;
    const files = java(listener('String text', body), 'record Order(String type) {}');
    const types = listCodeTypes(await scanPayloads({ ...files, ...configure(springJson) }));
    const value = Buffer.from(JSON.stringify('{"type": "SHUT"}'));
    assert.equal(findMessageType({ value }, types)?.name, 'SHUT');
  });

  it('is configured by a library only if the service depends on it', async () => {
    const inModule = (module: string, ...code: string[]) =>
      Object.fromEntries(Object.entries(java(...code)).map(([path, text]) => [`${module}/${path}`, text]));
    const scan = (build: string) =>
      scanShapes({
        'settings.gradle': 'include("app", "wiring")',
        'app/build.gradle': build,
        'wiring/build.gradle': '// A library',
        ...inModule('app', parser, 'record Order(int lineCount) {}'),
        ...inModule('wiring', customizer),
      });
    assert.deepEqual(await scan('dependencies { implementation project(":wiring") }'), [
      'Order {line-count: integer}',
    ]);
    assert.deepEqual(await scan('dependencies {}'), ['Order {lineCount: integer}']);
  });
});
