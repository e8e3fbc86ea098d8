/** The topic of each publisher and listener is correct, or it is reported as unknown. */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import { findMismatchedTopics } from '../../../../src/analysis/workspace/model/mismatchedTopics.ts';
import { topicLocations } from '../../../../src/analysis/workspace/model/topicMap.ts';
import { unresolvedLocations } from '../../../../src/analysis/workspace/model/unresolvedLocations.ts';
import { installedGrammars } from './analysis/installedGrammars.ts';
import { producerSource, TestFolder } from './testFolder.ts';

type Files = Readonly<Record<string, string>>;

const spring = `import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;\n`;

const main =
  '@SpringBootApplication class App { public static void main(String[] args) { SpringApplication.run(App.class, args); } }';
const streamBuild = `implementation 'org.springframework.cloud:spring-cloud-stream-binder-kafka'
testImplementation 'org.springframework.cloud:spring-cloud-stream-test-binder'`;

function listener(attributes: string): string {
  return `${spring}class Desk { @KafkaListener(${attributes}) void on(String text) {} }`;
}

function publisher(members: string): string {
  return `${spring}class Sender { KafkaTemplate<String, String> kafka;\n${members} }`;
}

describe('the topics of publishers and listeners', () => {
  const folder = new TestFolder();
  let folderScan: FolderScan;
  beforeEach(() => {
    folder.create();
    folderScan = new FolderScan(folder.root, installedGrammars);
  });
  afterEach(() => folder.remove());

  function scan(files: Files) {
    folder.write(files);
    return folderScan.scan();
  }

  async function listArrows(files: Files): Promise<readonly string[]> {
    const { uses } = await scan(files);
    return uses.flatMap(({ role, name }) => (role ? [`${role} ${name || '?'}`] : [])).sort();
  }

  it('follows static wildcard imports to the class that has the constant', async () => {
    const arrows = await listArrows({
      'far/Sea.java': 'package far; public class Sea { public static final String SAILED = "sailed"; }',
      'app/Air.java': 'package app; public class Air { public interface Jets { String FLOWN = "flown"; } }',
      'app/Desk.java': `import static far.Sea.*;\nimport static app.Air.Jets.*;\n${listener('topics = {SAILED, FLOWN}')}`,
    });
    assert.deepEqual(arrows, ['reads flown', 'reads sailed']);
  });

  const kotlinSender = (body: string) => `${spring}fun a(kafka: KafkaTemplate<String, String>) {\n${body}\n}`;
  for (const [path, text] of Object.entries({
    'Local.kt': kotlinSender('var name = "ant"\nname += "-x"\nkafka.send(name, "")'),
    'Field.java': publisher(
      'String name = "ant"; Sender() { this.name += "-x"; } void a() { kafka.send(this.name, ""); }',
    ),
    'Parameter.java': publisher(
      'void a(String name) { name += "-x"; kafka.send(name, ""); }\nvoid b() { a("ant"); }',
    ),
    'Result.java': publisher(
      'String a(String name) { name += "-x"; return name; } void b() { kafka.send(a("ant"), ""); }',
    ),
    'local.py':
      'from kafka import KafkaProducer\ndef a():\n  name = "ant"\n  name += "-x"\n  KafkaProducer().send(name)',
    'local.go':
      'package a\nimport "github.com/segmentio/kafka-go"\nfunc a() { name := "ant"; name += "-x"; w := kafka.Writer{Topic: name} }',
    'member.go':
      'package a\nimport "github.com/segmentio/kafka-go"\nfunc a() { w := kafka.Writer{Topic: load()}; w.Topic += "-x" }',
    'local.ts':
      "import { Kafka } from 'kafkajs';\nlet topic = 'ant'; topic += '-x'; new Kafka({}).producer().send({ topic, messages: [] });",
  }))
    it(`reports no part of a name that += extends in ${path}`, async () => {
      assert.deepEqual(await listArrows({ [path]: text }), ['writes ?']);
    });

  const javaSender = (body: string) => publisher(`void a() { String name = "ant"; ${body} }`);
  const python = 'from kafka import KafkaProducer\n';
  for (const [language, files] of Object.entries<Files>({
    Java: { 'A.java': javaSender('if (x) name += "-x"; kafka.send(name, "");') },
    Kotlin: { 'A.kt': kotlinSender('var name = "ant"\nif (x) { name += "-x" }\nkafka.send(name, "")') },
    Python: {
      'names.py': 'NAME = "ant"\nif x:\n  NAME += "-x"',
      'a.py': `${python}from names import NAME\nKafkaProducer().send(NAME)`,
    },
    Go: {
      'a.go':
        'package a\nimport "github.com/segmentio/kafka-go"\nfunc a() { name := "ant"; if x { name += "-x" }; w := kafka.Writer{Topic: name} }',
    },
    'C#': {
      'A.cs':
        'using Confluent.Kafka;\nclass A { void B(IProducer<string, string> p) { var name = "ant"; if (x) { name += "-x"; } p.Produce(name, m); } }',
    },
    TypeScript: {
      'a.ts':
        "import { Kafka } from 'kafkajs';\nlet topic = 'ant'; if (x) topic += '-x'; new Kafka({}).producer().send({ topic, messages: [] });",
    },
  }))
    it(`finds a name with and without its optional suffix in ${language}`, async () => {
      assert.deepEqual(await listArrows(files), ['writes ant', 'writes ant-x']);
    });

  it('finds a name that += extends after its use', async () => {
    const text = javaSender('kafka.send(name, "");\nname += "-x";\nkafka.send(name, "");');
    assert.deepEqual(await listArrows({ 'A.java': text }), ['writes ?', 'writes ant']);
  });

  for (const [reason, body] of Object.entries({
    'each branch adds a suffix': 'if (x) name += "-x"; else name += "-y"; kafka.send(name, "");',
    'the other branch returns': 'if (x) name += "-x"; else return; kafka.send(name, "");',
    'the suffix is unknown': 'if (x) name += load(); kafka.send(name, "");',
    'the use has the same condition': 'if (x) { name += "-x"; kafka.send(name, ""); }',
    'a loop repeats the use': 'while (x) { kafka.send(name, ""); name += "-x"; }',
    'a loop repeats the condition': 'while (x) if (y) name += "-x"; kafka.send(name, "");',
  }))
    it(`reports an extended name as unknown if ${reason}`, async () => {
      assert.deepEqual(await listArrows({ 'A.java': javaSender(body) }), ['writes ?']);
    });

  it('reports an extended name as unknown in an earlier function or another file', async () => {
    const arrows = await listArrows({
      'a.py': `${python}NAME = "ant"\ndef a():\n  KafkaProducer().send(NAME)\nNAME += "-x"`,
      'names.py': 'NAME = "bee"\nNAME += "-x"',
      'b.py': `${python}from names import NAME\nKafkaProducer().send(NAME)`,
    });
    assert.deepEqual(arrows, ['writes ?', 'writes ?']);
  });

  it('adds no suffix to the items of a split text', async () => {
    const body =
      'var names = "ant,bee".split(",")\nif (x) names += "cat"\nfor (n in names) kafka.send(n, "")';
    assert.doesNotMatch((await listArrows({ 'A.kt': kotlinSender(body) })).join(), /antcat/);
  });

  it('finds the topics of a list that += extends', async () => {
    const send = 'for (name in names) kafka.send(name, "")';
    const arrows = await listArrows({
      'A.kt': kotlinSender(`val names = mutableListOf("ant")\nnames += "bee"\n${send}`),
      'B.kt': kotlinSender(`val names = mutableSetOf<String>()\nnames += "cat"\n${send}`),
      'C.kt': kotlinSender(`val names = ArrayList<String>()\nnames += "dog"\n${send}`),
      'a.py':
        'from kafka import KafkaConsumer\nnames = "eel".split(",")\nnames += ["fox"]\nKafkaConsumer().subscribe(names)',
    });
    assert.deepEqual(arrows, [
      'reads eel',
      'reads fox',
      'writes ant',
      'writes bee',
      'writes cat',
      'writes dog',
    ]);
  });

  it('takes no topic from a JSON string without its closing quote', async () => {
    const arrows = await listArrows({
      'appsettings.json': '{ "Kafka": { "Topic": "orders\n} }',
      'A.cs':
        'using Confluent.Kafka;\nclass A { void B(IConsumer<string, string> c) { c.Subscribe(config["Kafka:Topic"]); } }',
    });
    assert.deepEqual(arrows, ['reads ?']);
  });

  it('follows an import from a companion object', async () => {
    const arrows = await listArrows({
      'Sea.kt': 'package far\nclass Sea {\n  companion object {\n    const val SAILED = "sailed"\n  }\n}',
      'Desk.kt': `import far.Sea.Companion.SAILED\n${spring}class Desk {\n@KafkaListener(topics = [SAILED])\nfun on(text: String) {}\n}`,
    });
    assert.deepEqual(arrows, ['reads sailed']);
  });

  it('follows an inherited tsconfig alias through nested barrels, also after it changes', async () => {
    const alias = (target: string) => ({
      'base.json': JSON.stringify({ compilerOptions: { paths: { '@names': [target] } } }),
    });
    const files = {
      'app/tsconfig.json': '{ "extends": "../base" }',
      'app/main.ts': `import { TRIP } from '@names';\n${producerSource('x').replace("'x'", 'TRIP')}`,
      'sea/index.ts': "export * from './trips';",
      'sea/trips/index.ts': "export * from './trip';",
      'sea/trips/trip.ts': "export const TRIP = 'sailed';",
      'air.ts': "export const TRIP = 'flown';",
    };
    assert.deepEqual(await listArrows({ ...files, ...alias('sea/index.ts') }), ['writes sailed']);
    assert.deepEqual(await listArrows(alias('air')), ['writes flown']);
  });

  for (const attributes of ['topicPattern = "trip.*"', 'topics = "#{names.find(1)}"', `topics = "\${a}-b"`]) {
    it(`reports ${attributes} as unknown`, async () => {
      assert.deepEqual(await listArrows({ 'Desk.java': listener(attributes) }), ['reads ?']);
    });
  }

  it('names the enum member through which a constant is used', async () => {
    const { files } = await scan({
      'Trip.java': `enum Trip { SEA("sailed"); final String topic; Trip(String topic) { this.topic = topic; }
        String getTopic() { return topic; } }`,
      'Sender.java': publisher('void go() { kafka.send(Trip.SEA.getTopic(), ""); }'),
    });
    assert.equal(files[0]?.names[0]?.through?.name, 'Trip.SEA.getTopic()');
  });

  it('ignores a known name in a title, an error text or another class called Topic', async () => {
    const { files } = await scan({
      'main.ts': producerSource('trip-booked'),
      'label.ts': `log("it's done", { topic: 'trip-booked' });`,
      'title.test.ts': `it("sends to topic: 'trip-booked'", () => {});`,
      'error.py': `raise ValueError("expected topic='trip-booked'")`,
      'Forum.java': 'class Forum { Object first = new Topic("trip-booked"); }',
      'Help.kt': 'val first = HelpTopic("trip-booked")',
    });
    assert.deepEqual(files.map(({ path }) => path).sort(), ['label.ts', 'main.ts']);
  });

  const settingsPath = 'src/main/resources/application.properties';
  for (const [topics, names] of [
    [`"\${trip.name}-dlq"`, ['sailed-dlq']],
    [`"\${zone:eu}.\${trip.name}"`, ['eu.sailed']],
    [`"\${other:\${trip.name}}"`, ['sailed']],
    [`"\${trip.name:flown}"`, ['sailed']],
    [`"\${trip.secret:flown}"`, ['?']],
    [`"\${trip.late}"`, ['sailed.late']],
    [`{"flown", "\${missing}"}`, ['?', 'flown']],
    ['{"flown", Library.NAME}', ['?', 'flown']],
  ] as const) {
    it(`resolves ${topics} with the service's settings`, async () => {
      const arrows = await listArrows({
        [settingsPath]: `trip.name=sailed\ntrip.late=\${trip.name}.late\ntrip.secret=\${FROM_OUTSIDE}`,
        'Desk.java': listener(`topics = ${topics}`),
      });
      assert.deepEqual(
        arrows,
        names.map((name) => `reads ${name}`),
      );
    });
  }

  it('uses the default of a properties class only if no setting overrides it', async () => {
    const arrows = await listArrows({
      [settingsPath]: 'trip.sea=sailed',
      'Trips.kt':
        '@ConfigurationProperties("trip")\ndata class Trips(val sea: String = "rowed", val air: String = "flown")',
      'Sender.java': publisher(`Trips trips; void go() { kafka.send(trips.getSea(), "");
        kafka.send(trips.getSea() + ".late", "");
        kafka.send(trips.getAir(), ""); }`),
    });
    assert.deepEqual(arrows, ['writes flown', 'writes sailed', 'writes sailed.late']);
  });

  it('does not use the setting of another application', async () => {
    const arrows = await listArrows({
      'sea/build.gradle': '',
      'sea/src/main/java/App.java': main,
      [`sea/${settingsPath}`]: 'trip.topic=sailed',
      'air/build.gradle': '',
      'air/src/main/java/App.java': main,
      'air/src/main/java/Desk.java': listener(`topics = "\${trip.topic}"`),
    });
    assert.deepEqual(arrows, ['reads ?']);
  });

  it('shows the destinations of a StreamBridge that has only the Kafka binder', async () => {
    const arrows = await listArrows({
      'build.gradle': streamBuild,
      'Sender.java': `import org.springframework.cloud.stream.function.StreamBridge;
        class Sender { StreamBridge bridge; void go() { bridge.send("sailed", 1);
        bridge.send(Library.pick(), 1); } }`,
    });
    assert.deepEqual(arrows, ['writes ?', 'writes sailed']);
  });

  it('takes the direction of a binding from its annotation', async () => {
    const arrows = await listArrows({
      'build.gradle': streamBuild,
      [settingsPath]: `spring.cloud.stream.bindings.sea.destination=sailed
spring.cloud.stream.bindings.air-out.destination=flown`,
      'Ports.java': `import org.springframework.cloud.stream.annotation.*;
        interface Ports { String SEA = "sea"; @Input(SEA) SubscribableChannel sea();
        @Output("air-out") MessageChannel air();
        @Input("walked") SubscribableChannel land(); }`,
    });
    assert.deepEqual(arrows, ['reads sailed', 'reads walked', 'writes flown']);
    const withTwoBinders = await listArrows({
      'build.gradle': streamBuild.replace('test-binder', 'binder-rabbit'),
    });
    assert.deepEqual([...new Set(withTwoBinders)], ['reads sailed', 'writes flown']);
  });

  for (const [destination, name] of [
    [`\${trip.name}.late`, 'sailed.late'],
    [`\${trip.name:flown}`, 'sailed'],
    [`\${FROM_OUTSIDE}`, '?'],
  ]) {
    it(`resolves the destination ${destination} of a function`, async () => {
      const arrows = await listArrows({
        'build.gradle': streamBuild,
        [settingsPath]: `trip.name=sailed\nspring.cloud.stream.bindings.dock-in-0.destination=${destination}`,
      });
      assert.deepEqual(arrows, [`reads ${name}`]);
    });
  }

  it('resolves the destination of a function in an open editor, also after an edit', async () => {
    const text = `trip.name=sailed\nspring.cloud.stream.bindings.dock-in-0.destination=\${trip.name}.late`;
    const saved = await scan({ 'build.gradle': streamBuild, [settingsPath]: text });
    assert.deepEqual((await folderScan.scanText(settingsPath, text)).uses, saved.uses);
    const { uses } = await folderScan.scanText(settingsPath, `\n${text.replace('sailed', 'flown')}`);
    assert.deepEqual(
      uses.filter(({ role }) => role === 'reads').map(({ name, line }) => [name, line]),
      [['flown.late', 2]],
    );
  });

  it('follows a change of the constant that names a property source', async () => {
    folder.write({
      'src/main/resources/sailed.properties': 'trip.name=sailed',
      'src/main/resources/flown.properties': 'trip.name=flown',
      'Setup.java': '@PropertySource(Sources.TRIPS) class Setup {}',
      'Desk.java': listener(`topics = "\${trip.name}"`),
    });
    for (const name of ['sailed', 'flown']) {
      const constants = `class Sources { static final String TRIPS = "classpath:${name}.properties"; }`;
      assert.deepEqual(await listArrows({ 'Sources.java': constants }), [`reads ${name}`]);
    }
  });

  it('omits the default of getProperty if the key is set', async () => {
    const arrows = await listArrows({
      [settingsPath]: 'trip.name=sailed',
      'Sender.java': publisher(
        'void go(Environment env) { kafka.send(env.getProperty("trip.name", "flown"), ""); }',
      ),
    });
    assert.deepEqual(arrows, ['writes sailed']);
  });

  it('shows the input of a function only if the application has that function', async () => {
    const files = {
      'build.gradle': streamBuild,
      'src/main/java/App.java': main,
      [settingsPath]: 'spring.cloud.stream.bindings.dock-in-0.destination=sailed',
    };
    assert.deepEqual(await listArrows(files), []);
    const bean = { 'src/main/java/Dock.java': '@Component class Dock implements Consumer<String> {}' };
    assert.deepEqual(await listArrows(bean), ['reads sailed']);
  });

  it('shows a default topic only if the application can send to it', async () => {
    const sender = (call: string) => ({
      'src/main/java/Sender.java': publisher(`void go() { kafka.setDefaultTopic("rowed");\n${call}; }`),
    });
    const files = {
      'build.gradle': '',
      'src/main/java/App.java': main,
      [settingsPath]: 'spring.kafka.template.default-topic=sailed',
    };
    assert.deepEqual(await listArrows({ ...files, ...sender('kafka.send("flown", "")') }), ['writes flown']);
    assert.deepEqual(await listArrows(sender('kafka.sendDefault("")')), ['writes rowed', 'writes sailed']);
  });

  for (const [code, ...topics] of [
    ['kafka.send(store.next())', '?'],
    ['kafka.sendDefault("")', '?'],
    ['var letter = new ProducerRecord<>("sailed", "");\nkafka.send(letter)', 'sailed'],
    [
      'kafka.send(MessageBuilder.withPayload("")\n.setHeader(KafkaHeaders.TOPIC, "sailed").build())',
      'sailed',
    ],
    ['kafka.send(isWet ? "sailed" : store.next(), "")', '?', 'sailed'],
    ['String way = isWet ? "sailed" : isFar ? "flown" : other;\nkafka.send(way, "")', '?', 'flown', 'sailed'],
    ['String way = isWet ? "sailed" : null;\nkafka.send(way, "")', 'sailed'],
  ])
    it(`finds ${topics.join(' and ')} in ${code?.replace('\n', ' ')}`, async () => {
      const arrows = await listArrows({ 'Sender.java': publisher(`void go(String other) { ${code}; }`) });
      assert.deepEqual(
        arrows,
        topics.map((topic) => `writes ${topic}`),
      );
    });

  it('finds no unknown topic if another file supplies the record or the branch', async () => {
    const arrows = await listArrows({
      'Sender.java': publisher(`void post(ProducerRecord letter) { kafka.send(letter); }
      void route(String way) { kafka.send(way == null ? "rowed" : way, ""); }`),
      'Desk.java': `${spring}class Desk { Sender sender;
      void go() { sender.post(new ProducerRecord<>("sailed", ""));\nsender.route("flown"); } }`,
    });
    assert.deepEqual(arrows, ['writes flown', 'writes rowed', 'writes sailed']);
  });

  it('finds each topic in the default of a placeholder once', async () => {
    const arrows = await listArrows({ 'Desk.java': listener(`topics = "\${trips:flown,sailed}"`) });
    assert.deepEqual(arrows, ['reads flown', 'reads sailed']);
  });

  it('does not replace an unknown setting with a value that it overrides', async () => {
    const arrows = await listArrows({
      [settingsPath]: 'spring.profiles.active=live\r\ntrip.topic=sailed\r\n',
      'src/main/resources/application-live.properties': `trip.topic=\${FROM_OUTSIDE}`,
      'Desk.java': listener(`topics = "\${trip.topic}"`),
    });
    assert.deepEqual(arrows, ['reads ?']);
  });

  it('reads a TypeScript enum member with a quoted name', async () => {
    const source = `enum Trip { 'sea' = 'sailed' }\n${producerSource('x').replace("'x'", 'Trip.sea')}`;
    assert.deepEqual(await listArrows({ 'main.ts': source }), ['writes sailed']);
  });

  for (const [kind, mapper] of Object.entries({
    functions: `fun load(row: EventRow) = Event(topic = row.topic)\nfun store(event: Event) = EventRow(topic = event.topic)`,
    extensions: `fun EventRow.load() = Event(topic = this.topic)\nfun Event.store() = EventRow(topic = topic)`,
  })) {
    it(`follows an outbox topic through ${kind} that copy rows`, async () => {
      const withoutOrigin = await listArrows({
        'Event.kt': 'class Event(val topic: String)',
        'EventRow.kt': 'class EventRow(val topic: String)',
        'Mapper.kt': mapper,
        'Sender.java': publisher('void relay(Event event) { kafka.send(event.getTopic(), ""); }'),
      });
      assert.deepEqual([...new Set(withoutOrigin)], ['writes ?']);
      assert.deepEqual(await listArrows({ 'Trips.kt': 'fun book() = Event("sailed")' }), ['writes sailed']);
    });
  }

  it('reports an unknown topic only where it enters an object', async () => {
    const { uses } = await scan({
      'Event.java': 'record Event(String topic) {}',
      'EventStore.java': 'interface EventStore { Event due(long time); }',
      'Sender.java': publisher(`EventStore store; void post(Event event) { kafka.send(event.topic(), ""); }
        void relay() { post(store.due(Library.now())); }`),
      'Trips.java': `class Trips { Sender sender; void go() { var event = new Event(Library.pick());
        sender.post(event); } }`,
    });
    assert.deepEqual(
      uses.map(({ path, line }) => `${path}:${line}`),
      ['Trips.java:0'],
    );
  });

  it('reports a KafkaJS record of unknown origin', async () => {
    assert.deepEqual(await listArrows({ 'main.ts': `${producerSource()}await producer.send(load());` }), [
      'writes ?',
    ]);
  });

  it('reads the settings of INI and TOML files', async () => {
    const arrows = await listArrows({
      'app.ini': '[kafka-topics]\nsea = sailed\n',
      'app.toml': '[kafka]\nair_topic = "flown"\n',
      'main.py': `from kafka import KafkaConsumer\nAPP_CONFIG = load()
KafkaConsumer(APP_CONFIG["kafka-topics"]["sea"])\nKafkaConsumer(APP_CONFIG["kafka"]["air_topic"])`,
    });
    assert.deepEqual(arrows, ['reads flown', 'reads sailed']);
  });

  it('does not mistake a function parameter for a wrapper with the same name', async () => {
    const arrows = await listArrows({
      'Sender.java': publisher('void post(String topic) { kafka.send(topic, ""); }'),
      'Trips.kt':
        'class Trips(val sender: Sender) {\nfun go(post: (String) -> Unit) {\npost("hello")\nsender.post("sailed")\n}\n}',
    });
    assert.deepEqual(arrows, ['writes sailed']);
  });

  describe('of Quarkus channels', () => {
    const header = 'import org.eclipse.microprofile.reactive.messaging.*;\n';
    const files = {
      'build.gradle': "dependencies { implementation 'io.quarkus:quarkus-messaging-kafka' }",
      [settingsPath]: `mp.messaging.incoming.renamed.topic=flown
mp.messaging.incoming.mail.connector=smallrye-amqp
mp.messaging.incoming.docked.connector=smallrye-kafka`,
      'Port.java': `${header}class Port { record Trip(String ship) {}
        @Channel("sailed") Emitter<Trip> sailed;
        @Incoming("booked") @Outgoing("inner") Trip book(Trip trip) { return trip; }
        @Incoming("inner") @Incoming("renamed") @Incoming("mail") void log(Trip trip) {} }`,
      'Pier.kt': `${header}class Pier(@Channel("docked") val docked: Multi<String>, @Channel("left") val left: Emitter<String>)`,
    };

    it('are the names of the Kafka channels that have no topic setting', async () => {
      assert.deepEqual(await listArrows(files), [
        'reads booked',
        'reads docked',
        'reads flown',
        'writes left',
        'writes sailed',
      ]);
      for (const topic of ['booked', 'sailed'])
        assert.match(JSON.stringify(await folderScan.findTopicPayloads(topic)), /"ship"/);
    });

    it('need a connector setting if the build has another connector', async () => {
      const build = files['build.gradle'].replace('kafka', 'rabbitmq');
      assert.deepEqual(await listArrows({ ...files, 'build.gradle': build }), [
        'reads docked',
        'reads flown',
      ]);
    });
  });

  describe('with two similar names', () => {
    async function listMismatches(members: string, files: Files = {}): Promise<readonly string[]> {
      const { uses } = await scan({
        'Desk.java': listener('topics = "trip.booked"'),
        'Sender.java': publisher(members),
        ...files,
      });
      const locations = [...topicLocations([], uses), ...unresolvedLocations(uses)];
      return [...findMismatchedTopics(locations.map((use) => ({ ...use, service: use.path }))).keys()];
    }
    const pair = ['trip.booked', 'trip-booked'];

    it('reports them despite a dead-letter handler, but not despite another unknown publisher', async () => {
      const sendTo = (topic: string) => `void book() { kafka.send("trip-booked", ""); }
        void fail(ConsumerRecord failed) { String target = ${topic}; kafka.send(target, ""); }`;
      assert.deepEqual(await listMismatches(sendTo('failed.topic() + ".DLT"')), pair);
      assert.deepEqual(await listMismatches(sendTo('failed.key() + ".booked"')), []);
    });

    for (const [members, expected] of [
      ['@KafkaListener(topicPattern = "audit.*") void on() {}', pair],
      ['@KafkaListener(topicPattern = "audit|trip.*") void on() {}', []],
      ['@KafkaListener(topicPattern = "trips?.*") void on() {}', []],
      [`@KafkaListener(topics = "\${zone}.audit") void on() {}`, pair],
      [`@KafkaListener(topics = "\${zone}-booked") void on() {}`, []],
      [`@Value("\${app.dlq}") String target; void go() { kafka.send(target, ""); }`, pair],
      ['void go() { kafka.send("audit." + Library.pick(), ""); }', pair],
      ['void go(ConsumerRecord<String, String> late) { kafka.send(late.topic(), ""); }', pair],
      [
        'String pick() { String area = "audit"; return area + Library.pick(); } void go() { kafka.send(pick(), ""); }',
        pair,
      ],
      ['void go(Parcel late) { kafka.send(late.topic(), ""); }', []],
    ] as const) {
      it(`reports ${expected.length} names with ${members}`, async () => {
        assert.deepEqual(
          await listMismatches(`void book() { kafka.send("trip-booked", ""); }\n${members}`),
          expected,
        );
      });
    }

    it('reports them despite an outbox relay', async () => {
      const relay =
        'Store store; void relay() { for (Outbox row : store.due()) kafka.send(row.getTopic(), ""); }';
      const files = {
        'Outbox.java': '@Getter class Outbox { String topic; Outbox(String topic) { this.topic = topic; } }',
        'Store.java': 'interface Store { List<Outbox> due(); }',
        'Trips.java': 'class Trips { Object book() { return new Outbox("trip-booked"); } }',
      };
      assert.deepEqual(await listMismatches(relay, files), pair);
    });
  });
});
