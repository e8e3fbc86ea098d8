import assert from 'node:assert/strict';
import { scanPayloads } from '../scanPayloads.ts';
import { java, kotlin, listener, scanShapes } from './jvmProject.ts';

const events = ['record Paid(int cents) {}', 'record Sent(String carrier) {}'];

const envelope = (part: string): string => `record Box(String type, ${part} data) {}`;
const bothBoxes = ['Box {type!: paid, data: {cents: integer}}', 'Box {type!: sent, data: {carrier: string}}'];
const kotlinListener = (parameter: string, body: string) =>
  kotlin(
    'Orders',
    `class Orders {\n@KafkaListener(topics = ["orders"])\nfun on(${parameter}) {\n${body}\n}\n}`,
  );
const subclasses = (otherwise: string) =>
  java(
    `@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes({@Type(value = Won.class, name = "won"), @Type(value = Lost.class, name = "lost")})
    interface Bet {}`,
    'record Won() implements Bet {}',
    'record Lost() implements Bet {}',
    listener('Bet bet', `switch (bet) { case Won won -> pay(won); default -> ${otherwise}; }`),
  );

const cases: Record<string, readonly [files: Record<string, string>, shapes: readonly string[]]> = {
  'a switch in a delegate': [
    java(
      envelope('Object'),
      listener('Box box', 'Router.route(box.type(), box.data());'),
      `class Router { static void route(String name, Object data) { switch (name) {
        case "paid": save(mapper.convertValue(data, Paid.class)); break;
        case "sent": save(mapper.convertValue(data, Sent.class)); break;
        default: log.warn("skipped"); } } }`,
    ),
    bothBoxes,
  ],
  'an enum that names the inner classes': [
    java(
      envelope('Object'),
      'enum Kind { paid(Paid.class), sent(Sent.class); Class<?> target; }',
      listener('Box box', 'mapper.convertValue(box.data(), Kind.valueOf(box.type()).getTarget());'),
    ),
    bothBoxes,
  ],
  'a declared tree that is printed and parsed again': [
    java(
      envelope('JsonNode'),
      listener('Box box', 'Ledger.add(box.data());'),
      'class Ledger { static void add(JsonNode tree) { mapper.readValue(tree.toString(), Paid.class); } }',
    ),
    ['Box {type: string, data: {cents: integer}}'],
  ],
  'a Kotlin when': [
    {
      ...java(envelope('JsonNode')),
      ...kotlinListener(
        'box: Box',
        `when (box.type) {
        "paid" -> save(mapper.treeToValue(box.data, Paid::class.java))
        "sent" -> { save(mapper.convertValue<Sent>(box.data)) }
        else -> log.warn("skipped")
      }`,
      ),
    },
    bothBoxes,
  ],
  'a Kotlin guard on a tree': [
    kotlinListener(
      'text: String',
      `val tree = runCatching { mapper.readTree(text) }.getOrNull() ?: return
      if (!tree["op"].asText().equals("c")) return
      tree["after"]?.let { save(it.path("id").asLong()) }`,
    ),
    ['JsonNode {op!: c, after: {id: integer}}'],
  ],
  'a guard before JSON in a string': [
    java(
      envelope('String'),
      listener(
        'Box box',
        'if (box == null || !"paid".equals(box.type())) return; mapper.readValue(box.data(), Paid.class);',
      ),
    ),
    ['Box {type!: paid, data: "{cents: integer}"}'],
  ],
  'only the subclasses that a switch handles': [subclasses('log.warn("skipped")'), ['Won {kind!: won}']],
  'all subclasses if the default handles them': [
    subclasses('save(bet)'),
    ['Won {kind!: won}', 'Lost {kind!: lost}'],
  ],
  'one type if a helper only translates an enum': [
    java(
      'enum Size { S, L }',
      'record Parcel(Size type) {}',
      listener('Parcel parcel', 'save(Fees.find(parcel.type()));'),
      'class Fees { static int find(Size size) { return switch (size) { case S -> 1; case L -> 2; }; } }',
    ),
    ['Parcel {type: S|L}'],
  ],
  'a value that is only skipped': [
    java(envelope('int'), listener('Box box', 'if (box.type().equals("ping")) return; save(box);')),
    ['Box {type: string, data: integer}'],
  ],
  'the types that callers pass to a publisher': [
    java(
      'class Sender { KafkaTemplate<String, Object> kafka; void emit(Object event) { kafka.send("orders", event); } }',
      'class Shop { Sender sender; void pay() { sender.emit(new Paid(1)); } }',
    ),
    ['Paid {cents: integer}'],
  ],
  'a field of the tree that the class lacks': [
    java(
      listener(
        'String text',
        'save(mapper.readTree(text).get("id").asText()); mapper.readValue(text, Paid.class);',
      ),
    ),
    ['Paid {id: string, cents: integer}'],
  ],
  'a subtree that is converted in addition to the whole message': [
    java(
      listener(
        'JsonNode tree',
        'mapper.treeToValue(tree, Paid.class); mapper.treeToValue(tree.get("via"), Sent.class);',
      ),
    ),
    ['Paid {via: {carrier: string}, cents: integer}'],
  ],
  'a cast through a class object': [
    java('interface Event {}', listener('Event event', 'save(Paid.class.cast(event));')),
    ['Paid {cents: integer}'],
  ],
  'the fields of a map': [
    java(
      listener(
        'Map<String, Object> map',
        'save(UUID.fromString((String) map.get("id")), ((Number) map.get("count")).intValue());',
      ),
    ),
    ['Map {id: uuid, count: number}'],
  ],
};

describe('message types of Java and Kotlin listeners', () => {
  for (const [title, [files, shapes]] of Object.entries(cases)) {
    it(`reads ${title}`, async () => {
      assert.deepEqual(await scanShapes({ ...java(...events), ...files }), shapes);
    });
  }

  it('names a type field that selects a handler at run time', async () => {
    const [box] = await scanPayloads(
      java(envelope('int'), listener('Box box', 'handlers.get(box.type()).handle(box);')),
    );
    assert.deepEqual(box?.gaps, [{ field: 'type', typeName: 'Box', reason: 'untyped' }]);
  });

  it('names the texts of an envelope that unknown handlers receive', async () => {
    const [box] = await scanPayloads(
      java(envelope('String'), listener('Box box', 'handlers.forEach(h -> h.handle(box));')),
    );
    assert.deepEqual(
      box?.gaps.map(({ field }) => field),
      ['type', 'data'],
    );
  });

  it('requires the header that selects a branch', async () => {
    const body = `String kind = new String(record.headers().lastHeader("kind").value());
      if (kind.equals("p")) mapper.readValue(record.value(), Paid.class);
      else if (kind.equals("s")) mapper.readValue(record.value(), Sent.class);`;
    const payloads = await scanPayloads(
      java(listener('ConsumerRecord<String, String> record', body), ...events),
    );
    assert.deepEqual(
      payloads.map(({ typeName, discriminator, headers }) => [
        typeName,
        discriminator?.value,
        headers[0]?.schema.enum,
      ]),
      [
        ['Paid', 'p', ['p']],
        ['Sent', 's', ['s']],
      ],
    );
  });

  for (const [handler, expected] of [
    ['@KafkaHandler void on(Sent sent) {}', true],
    ['@KafkaHandler(isDefault = true) void on(Sent sent) {}', false],
    ['@KafkaHandler void on(Object other) {}', false],
  ] as const) {
    it(`reports whether other types fail with ${handler}`, async () => {
      const code = `@KafkaListener(topics = "orders") class Orders { @KafkaHandler void on(Paid paid) {}\n${handler} }`;
      const [paid] = await scanPayloads(java(code, ...events));
      assert.equal(paid?.failsOnOtherTypes, expected);
    });
  }
});
