/** Arrows on the topic map whose topic reaches the Kafka call through objects, settings or other files. */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import { unresolvedLocations } from '../../../../src/analysis/workspace/model/unresolvedLocations.ts';
import { installedGrammars } from './analysis/installedGrammars.ts';
import { TestFolder } from './testFolder.ts';

type Files = Readonly<Record<string, string>>;

const template = 'import org.springframework.kafka.core.KafkaTemplate;\n';
const listener = (topic: string) =>
  `import org.springframework.kafka.annotation.KafkaListener;\nclass Listener { @KafkaListener(topics = "${topic}") void on(String text) {} }`;
const sender = (name: string, body: string, header = '') =>
  `${template}class ${name} ${header} { KafkaTemplate<String, String> template; ${body} }`;
const routes =
  '@Getter @AllArgsConstructor enum Route { PAID("Paid", "paid"), LOST("Lost", "lost"); String label; String topic; }';
const kafkaYaml = (rest: string) => `spring.kafka.bootstrap-servers: localhost:9092\n${rest}`;

const cases: readonly (readonly [title: string, files: Files, uses: readonly string[]])[] = [
  [
    'the code that fills an outbox row publishes, and the relay does not',
    {
      'Outbox.java':
        'class Outbox { Route route; static Outbox of(Route route) { var row = new Outbox(); row.route = route; return row; } }',
      'Route.java': routes,
      'Relay.java': sender(
        'Relay',
        'void relay(Outbox row) { template.send(row.getRoute().getTopic(), ""); }',
      ),
      'Till.java': 'class Till { void pay() { rows.save(Outbox.of(Route.PAID)); } }',
    },
    ['Till.java writes paid'],
  ],
  [
    'a Kotlin outbox is filled behind an interface',
    {
      'Row.kt':
        'class OutboxRow(val body: String, val destination: String)\ninterface Rows { fun unsent(): List<OutboxRow> }\n',
      'Relay.kt': `${template}class Relay(val rows: Rows, val template: KafkaTemplate<String, String>) {\n  fun relay() = rows.unsent().forEach { template.send(it.destination, it.body) }\n}\n`,
      'Events.kt': 'interface Events {\n  fun raise(name: String)\n}\n',
      'Stored.kt':
        'class Stored : Events {\n  override fun raise(name: String) { save(OutboxRow(body = "", destination = name)) }\n}\n',
      'Till.kt': 'class Till(val events: Events) {\n  fun pay() = events.raise("paid")\n}\n',
    },
    ['Till.kt writes paid'],
  ],
  [
    'a C# outbox row is filled by an initializer',
    {
      'OutboxMessage.cs': 'class OutboxMessage { public string Topic { get; set; } }',
      'Relay.cs':
        'using Confluent.Kafka;\nclass Relay(IProducer<string, string> producer) { void Send(OutboxMessage row) => producer.Produce(row.Topic, null); }',
      'Till.cs': 'class Till { void Pay() => db.Add(new OutboxMessage { Topic = "paid" }); }',
    },
    ['Till.cs writes paid'],
  ],
  [
    'a Go outbox row is filled by a struct literal',
    {
      'outbox/event.go':
        'package outbox\ntype Event struct { Topic string }\ntype Store interface { Unsent() ([]*Event, error) }\n',
      'outbox/relay.go':
        'package outbox\nimport "github.com/IBM/sarama"\nfunc relay(store Store) {\n\tevents, _ := store.Unsent()\n\tfor _, event := range events {\n\t\tsend(&sarama.ProducerMessage{Topic: event.Topic})\n\t}\n}\n',
      'till/till.go':
        'package till\nimport "shop/outbox"\nfunc pay() { save(&outbox.Event{Topic: "paid"}) }\n',
    },
    ['till/till.go writes paid'],
  ],
  [
    'a TypeORM outbox row is filled through its repository',
    {
      'outbox.ts': 'export class Outbox { topic: string; }',
      'relay.ts':
        "import { Producer } from 'kafkajs';\nimport { Outbox } from './outbox';\nexport class Relay {\n  constructor(private rows: Repository<Outbox>, private producer: Producer) {}\n  async relay() { for (const row of await this.rows.find()) this.producer.send({ topic: row.topic, messages: [] }); }\n}",
      'till.ts':
        "import { Outbox } from './outbox';\nclass Till {\n  constructor(private rows: Repository<Outbox>) {}\n  pay() { this.rows.save({ topic: 'paid' }); this.rows.findBy({ topic: 'lost' }); }\n}",
    },
    ['till.ts writes paid'],
  ],
  [
    'an outbox that Debezium relays publishes only to topics that are known',
    {
      'OutboxEvent.java': 'record OutboxEvent(String aggregateType, String payload) {}',
      'Till.java':
        'class Till { void pay() { save(new OutboxEvent("Receipt", "")); save(new OutboxEvent("Drawer", "")); } }',
      'Listener.java': listener('outbox.event.Receipt'),
    },
    ['Listener.java reads outbox.event.Receipt', 'Till.java writes outbox.event.Receipt'],
  ],
  [
    'the caller selects one entry of an enum',
    {
      'Route.java': routes,
      'Bus.java': sender('Bus', 'void publish(Route route) { template.send(route.getTopic(), ""); }'),
      'Till.java': 'class Till { Bus bus; void pay() { bus.publish(Route.PAID); } }',
    },
    ['Till.java writes paid'],
  ],
  [
    'an event class declares its topic',
    {
      'Event.java': 'interface Event { String topic(); }',
      'Paid.java': 'class Paid implements Event { public String topic() { return "paid"; } }',
      'Lost.java': 'class Lost implements Event { public String topic() { return "lost"; } }',
      'Bus.java': sender('Bus', 'void publish(Event event) { template.send(event.topic(), ""); }'),
      'Till.java': 'class Till { Bus bus; void pay() { var paid = new Paid(); bus.publish(paid); } }',
    },
    ['Lost.java writes lost', 'Till.java writes paid'],
  ],
  [
    'a subclass gives the topic to its base class',
    {
      'Base.java': sender(
        'Base',
        'String first; Base(String first) { this.first = first; } abstract String topic(); void send(String third) { template.send(first, ""); template.send(topic(), ""); template.send(third, ""); }',
      ),
      'Till.java':
        'class Till extends Base { Till() { super("opened"); } String topic() { return "paid"; } void close() { send("closed"); } }',
    },
    ['Till.java writes closed', 'Till.java writes opened', 'Till.java writes paid'],
  ],
  [
    'nested configuration properties, maps and bean expressions resolve to a key',
    {
      'Shop.java':
        '@Getter @ConfigurationProperties(prefix = "shop") class Shop { Out out; Map<String, String> more; @Getter static class Out { String paidAt; } }',
      'Till.java': sender(
        'Till',
        'Shop shop; void pay() { template.send(shop.getOut().getPaidAt(), ""); template.send(shop.getMore().get("lost"), ""); }',
      ),
      'Listener.java': listener('#{@shop.getInTopic()}'),
      'application.yml': kafkaYaml(
        'shop:\n  in-topic: ordered\n  out:\n    paid-at: paid\n  more:\n    lost: lost\n    found: found\n',
      ),
    },
    ['Listener.java reads ordered', 'Till.java writes lost', 'Till.java writes paid'],
  ],
  [
    'a configuration server has a file for each service',
    {
      'till/pom.xml': '',
      'till/Till.java': sender(
        'Till',
        `@Value("\${out}") String out; void pay() { template.send(out, ""); }`,
      ),
      'server/pom.xml': '',
      'server/till.yml': 'out: paid\n',
      'server/depot.yml': 'out: packed\n',
    },
    ['till/Till.java writes paid'],
  ],
  [
    'a shared module publishes for each service that configures it',
    {
      'common/pom.xml': '',
      'common/Bus.java': sender(
        'Bus',
        `@Value("\${out}") String out; void send() { template.send(out, ""); }`,
      ),
      'till/pom.xml': '',
      'till/application.yml': 'out: paid\n',
      'depot/pom.xml': '',
      'depot/application.yml': 'out: packed\n',
    },
    [
      'common/Bus.java writes (unknown)',
      'depot/application.yml writes packed',
      'till/application.yml writes paid',
    ],
  ],
  [
    'a helper that is named like a client takes the topic in its own position',
    {
      'KafkaHelper.cs':
        'using Confluent.Kafka;\nstatic class KafkaHelper { public static void Produce(string servers, string topic) { var client = new ProducerBuilder<string, string>(null).BuildTraced(); client.Produce(topic, null); } }',
      'Till.cs':
        'using Confluent.Kafka;\nclass Till { void Pay() => KafkaHelper.Produce("localhost", "paid"); }',
    },
    ['Till.cs writes paid'],
  ],
  [
    'a request that carries a topic gives its sender no direction',
    {
      'SendRequest.java': 'record SendRequest(String topic) {}',
      'Gateway.java': sender(
        'Gateway',
        'void on(Inbox inbox) { SendRequest request = inbox.take(); template.send(request.topic(), ""); }',
      ),
      'Till.java': 'class Till { void pay() { http.post(new SendRequest("paid")); } }',
    },
    ['Gateway.java writes (unknown)'],
  ],
  [
    'a module name means the module of the same service',
    {
      'till/main.py': 'from kafka import KafkaProducer\nfrom config import OUT\nKafkaProducer().send(OUT)\n',
      'till/config.py': 'OUT = "paid"\n',
      'depot/config.py': 'OUT = "packed"\n',
    },
    ['till/main.py writes paid'],
  ],
  [
    'a service with its own settings does not use those of another, or a longer key',
    {
      'till/pom.xml': '',
      'till/Till.java': sender(
        'Till',
        `@Value("\${topic:paid}") String out; void pay() { template.send(out, ""); }`,
      ),
      'till/application.yml': kafkaYaml('kafka.audit.topic: audited\n'),
      'depot/pom.xml': '',
      'depot/application.yml': 'topic: packed\n',
    },
    ['till/Till.java writes paid'],
  ],
  [
    'an overload without a topic does not treat its message as a topic',
    {
      'Bus.cs':
        'using Confluent.Kafka;\nclass Bus { public void Emit(string topic, string body, int tries = 1) => producer.Produce(topic, body); public void Emit(string body) {} }',
      'Till.cs': 'class Till(Bus bus) { void Pay() { bus.Emit("hello"); bus.Emit("paid", "hello"); } }',
      'Feed.kt': `${template}class Feed(val template: KafkaTemplate<String, String>) {\n  fun emit(topic: String, body: String) = template.send(topic, body)\n  fun emit(body: String) = 0\n}\n`,
      'Depot.kt':
        'class Depot(val feed: Feed) {\n  fun pack() { feed.emit("hello"); feed.emit("packed", "hello") }\n}\n',
    },
    ['Depot.kt writes packed', 'Till.cs writes paid'],
  ],
  [
    'an injected NewTopic is the one that the service declares',
    {
      'Beans.java':
        'import org.springframework.kafka.config.TopicBuilder;\nclass Beans { NewTopic paid() { return TopicBuilder.name("paid").build(); } }',
      'Till.java': sender('Till', 'NewTopic topic; void pay() { template.send(topic.name(), ""); }'),
    },
    ['Till.java writes paid'],
  ],
  [
    'StreamBridge publishes to the destination of its binding',
    {
      'Till.java':
        'import org.springframework.cloud.stream.function.StreamBridge;\nclass Till { StreamBridge bridge; void pay() { bridge.send("receipts", ""); bridge.send("other", ""); } }',
      'application.properties':
        'spring.cloud.stream.kafka.binder.brokers=localhost\nspring.cloud.stream.bindings.receipts.destination=paid\n',
    },
    ['Till.java writes paid'],
  ],
  [
    '.NET options select their section by the name of their class',
    {
      'Till.cs':
        'using Confluent.Kafka;\nclass Till { ReceiptOptions _options; Till(IOptions<ReceiptOptions> options) { _options = options.Value; } void Pay(IProducer<string, string> producer) => producer.Produce(_options.Topic, null); }',
      'appsettings.json':
        '{ "Kafka": { "Receipt": { "Topic": "paid" }, "Refund": { "Topic": "refunded" } } }',
    },
    ['Till.cs writes paid'],
  ],
  [
    'an ambiguous option has no arrow to any topic',
    {
      'Till.cs':
        'using Confluent.Kafka;\nclass Till(BusOptions options, IProducer<string, string> producer) { void Pay() => producer.Produce(options.Topic, null); }',
      'appsettings.json':
        '{ "Kafka": { "Receipt": { "Topic": "paid" }, "Refund": { "Topic": "refunded" } } }',
    },
    ['Till.cs writes (unknown)'],
  ],
  [
    'a Go configuration struct is read in another file of the package',
    {
      'server.go':
        'package main\nimport "github.com/segmentio/kafka-go"\ntype server struct { cfg *Config }\nfunc (s *server) run() { kafka.NewReader(kafka.ReaderConfig{GroupTopics: s.topics()}) }\n',
      'topics.go':
        'package main\nfunc (s *server) topics() []string { return []string{s.cfg.Kafka.InTopic} }\n',
      'config.yaml': 'kafka:\n  inTopic: ordered\n  outTopic: paid\n',
    },
    ['server.go reads ordered'],
  ],
  [
    'Python settings match their environment variable, through an imported producer object',
    {
      'bus.py':
        'from kafka import KafkaProducer\nclass Bus:\n    def emit(self, name):\n        KafkaProducer().send(name)\nbus = Bus()\n',
      'till.py': 'from bus import bus\nfrom config import settings\nbus.emit(settings.kafka_paid_topic)\n',
      '.env': 'KAFKA_PAID_TOPIC=paid\n',
    },
    ['till.py writes paid'],
  ],
];

describe('publishers and consumers on the topic map', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  async function scanUses(files: Files) {
    folder.write(files);
    return (await new FolderScan(folder.root, installedGrammars).scan()).uses;
  }

  for (const [title, files, expected] of cases)
    it(title, async () => {
      const uses = (await scanUses(files)).filter(({ role }) => role !== undefined);
      assert.deepEqual(
        uses.map(({ path, role, name }) => `${path} ${role} ${name || '(unknown)'}`).sort(),
        expected,
      );
    });

  it('creating a topic is not a use of unknown direction', async () => {
    const code =
      'import org.apache.kafka.clients.admin.NewTopic;\nclass A { Object a = new NewTopic("paid", 1, 1);\nObject b = new TopicPartition("lost", 0); }';
    const locations = unresolvedLocations(await scanUses({ 'A.java': code }));
    assert.deepEqual(
      locations.map(({ name, act }) => `${act} ${name}`),
      ['unknown lost'],
    );
  });
});
