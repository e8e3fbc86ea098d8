/** The suggestion for a listener that takes a base class and tests for a subtype. */
// @slow
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../../../src/analysis/workspace/folderScan.ts';
import { createTypeSample } from '../../../../../../src/formats/messages/shape/createTypeSample.ts';
import type { TopicPayloads } from '../../../../../../src/formats/messages/shape/declaredPayload.ts';
import { installedGrammars } from '../../../workspace/analysis/installedGrammars.ts';
import { TestFolder } from '../../../workspace/testFolder.ts';
import { java, kotlin, listener, resources, scanShapes, springJson } from './jvmProject.ts';

type Files = Record<string, string>;

/** Without a test for a subtype, `Placed` is the suggestion, because it has the most fields. */
const project = {
  [`${resources}/application.properties`]: [
    `spring.kafka.consumer.value-deserializer=${springJson}`,
    'spring.kafka.consumer.properties.spring.json.trusted.packages=shop',
  ].join('\n'),
  ...java(
    'interface Event {}',
    'record Placed(String item, int count, int cents) implements Event {}',
    'record Paid(int cents, String card) implements Event {}',
    'record Sent(String carrier) implements Event {}',
    'record Closed() implements Event {}',
  ),
};
const allTypes = ['Closed', 'Paid', 'Placed', 'Sent'];
const anyRecord = 'ConsumerRecord<String, Object> record';

const inJava = (body: string): Files => java(listener('Event event', body));
const inKotlin = (body: string): Files =>
  kotlin(
    'Orders',
    `class Orders {\n@KafkaListener(topics = ["orders"])\nfun on(event: Event) {\n${body}\n}\n}`,
  );
const audit = (parameter: string, body: string): Files =>
  java(listener(parameter, body).replace('Orders', 'Audit'));
const publisher = (type: string): Files =>
  java(`class Shop { KafkaTemplate<String, ${type}> kafka;
    void publish(${type} event) { kafka.send("orders", event); } }`);
const testsSent = inJava('if (event instanceof Sent sent) track(sent);');
const testsSentOnTwoTopics = java(
  listener('Event event', 'if (event instanceof Sent sent) track(sent);').replace(
    '"orders"',
    '{"orders", "parcels"}',
  ),
);

/** The helper of several listeners. It tests for `Placed`, which has more fields than `Sent`. */
const sharedHelper = java(`class Fees { static void charge(Object event) {
  if (event instanceof Placed p) book(p.item()); else if (event instanceof Sent s) track(s.carrier()); } }`);
const withHelper = (parameter: string, body: string, ...declarations: string[]): Files => ({
  ...sharedHelper,
  ...java(listener(parameter, body), ...declarations),
});
const withKotlinHelper = (parameter: string, helperBody: string, declarations = ''): Files =>
  kotlin(
    'Orders',
    `${declarations}\nclass Orders {\n@KafkaListener(topics = ["orders"])\nfun on(event: ${parameter}) {\ncharge(event)\n}
    fun charge(event: Any) {\n${helperBody}\n}\n}`,
  );
const chargesEvent = 'Fees.charge(event);';
const kotlinWhen = 'when (event) {\nis Placed -> book(event.item)\nis Sent -> track(event.carrier)\n}';
const envelope = 'record Envelope<T>(String id, T payload) {}';

const suggestions: Record<string, readonly [files: Files, expected: string]> = {
  instanceof: [testsSent, 'Sent'],
  'instanceof with a cast': [inJava('if (event instanceof Sent) { track((Sent) event); }'), 'Sent'],
  'a branch that only prints': [inJava('if (event instanceof Sent s) System.out.println(s);'), 'Sent'],
  'a chain of tests': [
    inJava('if (event instanceof Sent s) track(s); else if (event instanceof Paid p) book(p);'),
    'Paid',
  ],
  'a subtype without fields': [inJava('if (event instanceof Closed) archive();'), 'Closed'],
  'tests that each return': [
    inJava(
      'if (event instanceof Sent s) { track(s); return; } if (event instanceof Paid p) { book(p); return; }',
    ),
    'Paid',
  ],
  'a test that returns before a log': [
    inJava('if (event instanceof Sent s) { track(s); return; } log.warn("ignored");'),
    'Sent',
  ],
  'a test that returns before an exception': [
    inJava('if (event instanceof Sent s) { track(s); return; } throw new IllegalStateException();'),
    'Sent',
  ],
  'a negated test that returns': [inJava('if (!(event instanceof Sent s)) return; track(s);'), 'Sent'],
  'a negated test that throws': [
    inJava('if (event == null || !(event instanceof Sent)) throw new IllegalStateException(); track(event);'),
    'Sent',
  ],
  'a switch that also handles the rest': [
    inJava('switch (event) { case Sent s -> track(s); default -> store(event); }'),
    'Sent',
  ],
  'a switch with an empty case': [
    inJava('switch (event) { case Placed p -> {} case Sent s -> track(s); default -> {} }'),
    'Sent',
  ],
  'a test for the base class, and then for a subtype': [
    java(
      listener(anyRecord, 'if (record.value() instanceof Event e) { if (e instanceof Sent s) track(s); }'),
    ),
    'Sent',
  ],
  'a test in a delegate': [
    {
      ...inJava('Router.route(event);'),
      ...java('class Router { static void route(Event e) { if (e instanceof Sent s) track(s); } }'),
    },
    'Sent',
  ],
  'a parsed base class with @JsonSubTypes': [
    java(
      `@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
      @JsonSubTypes({@Type(value = Placed.class, name = "placed"), @Type(value = Sent.class, name = "sent")})
      interface Event {}`,
      listener(
        'byte[] data',
        'Event e = mapper.readValue(data, Event.class); if (e instanceof Sent s) track(s);',
      ),
    ),
    'Sent',
  ],
  'is in Kotlin': [inKotlin('if (event is Sent) track(event)'), 'Sent'],
  '!is that returns': [inKotlin('if (event !is Sent) return\ntrack(event)'), 'Sent'],
  'as? that returns': [inKotlin('val sent = event as? Sent ?: return\ntrack(sent)'), 'Sent'],
  when: [inKotlin('when (event) {\nis Sent -> track(event)\nelse -> store(event)\n}'), 'Sent'],
  'when without a subject': [inKotlin('when {\nevent is Sent -> track(event)\n}'), 'Sent'],
  'a publisher of another subtype': [{ ...testsSent, ...publisher('Placed') }, 'Sent'],
  'a second listener of the base class': [{ ...testsSent, ...audit('Event event', 'store(event);') }, 'Sent'],
  'a second listener with another test': [
    { ...testsSent, ...audit('Event event', 'if (event instanceof Paid p) book(p);') },
    'Paid',
  ],
  'a listener of two topics': [testsSentOnTwoTopics, 'Sent'],

  'no test': [inJava('store(event);'), 'Placed'],
  'a test that returns': [inJava('if (event instanceof Sent) return; store(event);'), 'Placed'],
  'a test that diverts the subtype': [
    inJava('if (event instanceof Closed) { deadLetters.add(event); return; } store(event);'),
    'Placed',
  ],
  'a test that diverts the subtype before a conditional handler': [
    inJava('if (event instanceof Closed) { deadLetters.add(event); return; } if (isOpen()) store(event);'),
    'Placed',
  ],
  'a test that throws': [inJava('if (event instanceof Sent) throw new IllegalStateException();'), 'Placed'],
  'a test that logs instead of working': [
    inJava('if (event instanceof Sent) log.debug("skipped"); else store(event);'),
    'Placed',
  ],
  'a negated test that works': [inJava('if (!(event instanceof Sent)) store(event);'), 'Placed'],
  'a case that skips': [inJava('switch (event) { case Sent s -> {} default -> store(event); }'), 'Placed'],
  'a test of another object': [inJava('if (previous instanceof Sent) store(event);'), 'Placed'],
  'is that returns': [inKotlin('if (event is Sent) return\nstore(event)'), 'Placed'],
  '!is that works': [inKotlin('if (event !is Sent) store(event)'), 'Placed'],
  'when with !is': [inKotlin('when (event) {\n!is Sent -> store(event)\nelse -> {}\n}'), 'Placed'],
  'when that skips': [inKotlin('when (event) {\nis Sent -> Unit\nelse -> store(event)\n}'), 'Placed'],
  'a second listener that needs another subtype': [
    { ...testsSent, ...audit('Placed placed', 'store(placed);') },
    'Placed',
  ],
  'a listener of two topics, and a publisher on this one': [
    { ...testsSentOnTwoTopics, ...publisher('Paid') },
    'Paid',
  ],

  'a shared helper that tests for another class': [withHelper('Sent event', chargesEvent), 'Sent'],
  'a shared helper that tests only for other classes': [withHelper('Paid event', chargesEvent), 'Paid'],
  'a shared helper and a ConsumerRecord': [
    withHelper('ConsumerRecord<String, Sent> record', 'Fees.charge(record.value());'),
    'Sent',
  ],
  'a shared helper and a Message': [
    withHelper('Message<Sent> message', 'Fees.charge(message.getPayload());'),
    'Sent',
  ],
  'a shared helper and a batch': [
    withHelper('List<ConsumerRecord<String, Sent>> all', 'for (var r : all) Fees.charge(r.value());'),
    'Sent',
  ],
  'a shared helper and classes with a superclass': [
    withHelper(
      'Sent event',
      chargesEvent,
      'abstract class Base implements Traced { public String id; }',
      'class Sent extends Base { public String carrier; }',
      'class Placed extends Base { public String item; public int count; }',
    ),
    'Sent',
  ],
  'a shared helper and another interface': [
    withHelper(
      'Parcel event',
      chargesEvent,
      'interface Parcel {}',
      'record Lost(String story, int cents) implements Parcel {}',
      'record Sent(String carrier) implements Parcel {}',
      'record Placed(String item, int count, int cents) implements Event, java.io.Serializable {}',
    ),
    'Sent',
  ],
  'a switch over other classes': [
    java(
      listener('Sent event', 'Fees.charge(event);'),
      'class Fees { static void charge(Event e) { switch (e) { case Placed p -> book(p); default -> store(e); } } }',
    ),
    'Sent',
  ],
  'a cast to another class': [
    java(listener('Sent event', 'Object e = event; if (isNew()) book(Placed.class.cast(e), (Paid) e);')),
    'Sent',
  ],
  'a test for the interface of the parameter': [
    java(
      listener('Sent event', 'Object o = event; if (o instanceof Event e && e instanceof Placed p) book(p);'),
    ),
    'Sent',
  ],
  'a test for an interface of other classes': [
    java(
      listener('Sent event', 'Object o = event; if (o instanceof Urgent u) call(u);'),
      'interface Urgent {}',
      'record Alarm(String text, int level) implements Urgent {}',
    ),
    'Sent',
  ],
  'a shared helper with when': [withKotlinHelper('Sent', kotlinWhen), 'Sent'],
  'a shared helper with as?': [withKotlinHelper('Sent', 'book(event as? Placed ?: return)'), 'Sent'],
  'a shared helper and a sealed class': [
    withKotlinHelper(
      'Parcel.Lost',
      'if (event is Parcel.Found) book(event)',
      `sealed class Parcel {
        data class Lost(val id: String) : Parcel()
        data class Found(val id: String, val place: String) : Parcel()
      }`,
    ),
    'Parcel.Lost',
  ],

  'a test after a variable was assigned a cast': [
    inJava('if (event instanceof Sent) { event = (Sent) event; } if (event instanceof Paid p) book(p);'),
    'Paid',
  ],
  'a test after a variable was assigned a pattern': [
    inJava('if (event instanceof Sent s) event = s; if (event instanceof Paid p) book(p);'),
    'Paid',
  ],
  'a test of the result of a conditional': [
    inJava('Event next = event instanceof Sent s ? s : event; if (next instanceof Paid p) book(p);'),
    'Paid',
  ],
  'a test of the result of a switch': [
    inJava(
      'Event n = switch (event) { case Sent s -> s; default -> event; }; if (n instanceof Paid p) book(p);',
    ),
    'Paid',
  ],
  'a test after a Kotlin variable was assigned a cast': [
    inKotlin('var e: Event = event\nif (e is Sent) e = e as Sent\nif (e is Paid) book(e)'),
    'Paid',
  ],
  'a test of the result of ?:': [
    inKotlin('val next = event as? Sent ?: event\nif (next is Paid) book(next)'),
    'Paid',
  ],
  'a class that implements the interface by delegation': [
    withKotlinHelper(
      'Event',
      'if (event is Routed) route(event)',
      'class Routed(val to: String, val sent: Sent) : Event by sent',
    ),
    'Routed',
  ],
  'a test for a subinterface that only a library class implements directly': [
    java(
      listener('Event event', 'if (event instanceof Urgent u && u instanceof Alarm a) call(a);'),
      'interface Urgent extends Event {}',
      'class Alarm extends TracedAlarm { public int level; }',
    ),
    'Alarm',
  ],
  'a record whose interface in a library may extend the parameter': [
    java(
      listener('Event event', 'if (event instanceof Routed r) route(r);'),
      'record Routed(String to) implements TracedEvent {}',
    ),
    'Routed',
  ],
  'a shared helper and the interface': [withHelper('Event event', chargesEvent), 'Placed'],
  'a shared helper and Object': [withHelper(anyRecord, 'Fees.charge(record.value());'), 'Placed'],
  'a shared helper and a type alias': [
    withKotlinHelper('Incoming', 'if (event is Sent) track(event)', 'typealias Incoming = Event'),
    'Sent',
  ],
  'a shared helper and an envelope': [
    withHelper('Envelope<Event> event', 'Fees.charge(event.payload());', envelope),
    'Envelope<Event>',
  ],
  'a subclass of a concrete class': [
    java(
      listener('Parcel event', 'if (event instanceof Urgent u) call(u);'),
      'interface Urgent {}',
      'class Parcel { public String id; }',
      'class Express extends Parcel implements Urgent { public int hours; }',
    ),
    'Express',
  ],
  'a parsed String': [
    withHelper('String text', 'Fees.charge(mapper.readValue(text, Event.class));'),
    'Placed',
  ],
  'parsed bytes': [withHelper('byte[] data', 'Fees.charge(mapper.readValue(data, Sent.class));'), 'Placed'],
  'a converted JsonNode': [
    withHelper('JsonNode tree', 'Fees.charge(mapper.treeToValue(tree, Event.class));'),
    'Placed',
  ],
  'a parameter whose class is in a library': [withHelper('DomainEvent event', chargesEvent), 'Placed'],
  'a class whose superclass is in a library': [
    withHelper(
      'Parcel event',
      chargesEvent,
      'class Parcel { public String id; }',
      'class Placed extends TracedParcel { public String item; public int count; }',
    ),
    'Placed',
  ],
  'a class whose interface is in a library': [
    withHelper(
      'Event event',
      chargesEvent,
      'record Placed(String item, int count, int cents) implements TracedEvent {}',
    ),
    'Placed',
  ],
};

describe('a listener that tests for a subtype', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  async function scanOrders(files: Files): Promise<TopicPayloads> {
    folder.write({ ...project, ...files });
    const scan = new FolderScan(folder.root, installedGrammars);
    await scan.scan();
    return scan.findTopicPayloads('orders');
  }

  for (const [title, [files, expected]] of Object.entries(suggestions))
    it(`suggests ${expected} for ${title}`, async () => {
      const { type } = createTypeSample('orders', await scanOrders(files), undefined, { now: 0 });
      assert.equal(type?.name, expected);
    });

  for (const [title, files] of Object.entries({
    'the payload of an envelope': withHelper(
      'Envelope<Sent> event',
      'Fees.charge(event.payload());',
      envelope,
    ),
    'a payload that is an interface': withHelper(
      'Envelope<Parcel> event',
      'Fees.charge(event.payload());',
      envelope,
      '@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) interface Parcel {}',
      'record Lost(String story) implements Parcel {}',
      'record Sent(String carrier) implements Parcel {}',
    ),
    'the elements of a list': withHelper('List<Sent> events', 'for (Sent e : events) Fees.charge(e);'),
  }))
    it(`keeps the declared class of ${title}`, async () => {
      const shapes = await scanShapes({ ...project, ...files });
      assert.match(shapes.join(), /carrier/);
      assert.doesNotMatch(shapes.join(), /item/);
    });

  it('keeps every subtype in the menu', async () => {
    const { types } = createTypeSample('orders', await scanOrders(testsSent), undefined, { now: 0 });
    assert.deepEqual(types.map(({ name }) => name).sort(), allTypes);
  });

  for (const [title, files] of Object.entries({
    'the base class': inJava('store(event); if (event instanceof Closed) cache.evict();'),
    Object: {
      ...java(
        listener(anyRecord, 'store(record.value()); if (record.value() instanceof Closed) cache.evict();'),
      ),
      ...publisher('Placed'),
    },
  }))
    it(`prefers recent messages of another subtype, which a listener of ${title} may handle too`, async () => {
      const found = await scanOrders(files);
      const value = '{"item":"tea","count":1,"cents":2}';
      const example = { value, headers: [{ key: '__TypeId__', value: 'shop.Placed' }] };
      const record = {
        value: Buffer.from(value),
        headers: [{ key: '__TypeId__', value: Buffer.from('shop.Placed') }],
      };
      const shape = { example, types: [{ name: 'Placed', shape: { example }, record }] };
      const { type } = createTypeSample('orders', found, shape as never, { now: 0 });
      assert.equal(type?.name, 'Placed');
    });

  it('does not state that the listener reads a subtype for which it has no test', async () => {
    const found = await scanOrders(testsSent);
    const getLabel = (typeName: string): string | undefined => {
      const suggestion = createTypeSample('orders', found, undefined, { now: 0, typeName });
      return 'sample' in suggestion ? suggestion.sample.label.template : undefined;
    };
    assert.equal(getLabel('Sent'), 'Suggested from {0}, which {1} reads');
    assert.equal(getLabel('Placed'), 'Suggested from {0}');
  });

  it('suggests the subtype of the listener under the lens', async () => {
    const found = await scanOrders({
      ...testsSent,
      ...audit('Event event', 'if (event instanceof Paid p) book(p);'),
    });
    const preferred = { path: 'src/main/java/shop/Orders.java', line: 2 };
    assert.equal(createTypeSample('orders', found, undefined, { now: 0, preferred }).type?.name, 'Sent');
  });

  for (const [title, body, objects] of [
    ['ignores other classes', 'if (record.value() instanceof Paid p) book(p);', false],
    ['casts every value', 'book((Paid) record.value());', true],
    [
      'throws for other classes',
      'if (!(record.value() instanceof Paid p)) throw new Error(); book(p);',
      true,
    ],
  ] as const)
    it(`${objects ? 'notes' : 'does not note'} a listener of Object that ${title}`, async () => {
      const found = await scanOrders({ ...testsSent, ...audit(anyRecord, body) });
      const { noted } = createTypeSample('orders', found, undefined, { now: 0, typeName: 'Sent' });
      assert.equal(noted.length > 0, objects);
    });

  for (const type of ['String', 'Long'])
    it(`offers no class to a listener that passes its ${type} to a shared helper`, async () => {
      const files = {
        ...project,
        ...sharedHelper,
        ...java(listener(`${type} entry`, 'Fees.charge(entry);')),
      };
      assert.deepEqual(await scanShapes(files), []);
    });
});
