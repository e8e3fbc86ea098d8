/**
 * Regression tests for topic names in code that were once missed, and for strings that were once mistaken for
 * topics.
 */
import assert from 'node:assert/strict';
import { findNamesInFile } from '../../../../../src/analysis/workspace/analysis/findNamesInFile.ts';
import { installedGrammars } from '../../workspace/analysis/installedGrammars.ts';

async function findNames(path: string, text: string): Promise<readonly string[]> {
  const { names } = await findNamesInFile(installedGrammars, { path, text, topicProperties: new Set() });
  return names.map(({ name }) => name);
}

type Programs = Readonly<Record<string, readonly [path: string, text: string, names: readonly string[]]>>;

const python = 'from confluent_kafka import Producer\nproducer = Producer({})\nregion = "eu"\n';
const produce = (topic: string) => `producer.produce(${topic}, b"hello")\n`;

const templates: Programs = {
  'a number with a width': ['a.py', `${python}${produce('"letters-%04d" % i')}`, []],
  'a number with a format': ['a.py', `${python}${produce('"letters-{:04d}".format(i)')}`, []],
  'a template without arguments': ['a.py', `${python}${produce('"letters-%(region)s-%5.2f"')}`, []],
  'a positional string argument': ['a.py', `${python}${produce('"letters-%s" % region')}`, ['letters-eu']],
  'a named string argument': [
    'a.py',
    `${python}${produce('"letters-%(region)s" % {"region": "us"}')}`,
    ['letters-us'],
  ],
  'Go, with a width': [
    'a.go',
    `package a
import "github.com/segmentio/kafka-go"
func f(i int) { _ = kafka.Message{Topic: fmt.Sprintf("letters-%03d", i)}; _ = kafka.Message{Topic: fmt.Sprintf("%s-out", "letters")} }
`,
    ['letters-out'],
  ],
  'C#, with a format': [
    'A.cs',
    `using Confluent.Kafka;
class A { void F(IProducer<string, string> producer) { producer.Produce(string.Format("letters-{0:D4}", 7), null); } }
`,
    [],
  ],
};

const clients = 'import org.apache.kafka.clients.producer.*;\n';

const assignments: Programs = {
  'Java: a field that the constructor assigns': [
    'A.java',
    `${clients}class A { private String topic; A() { topic = "letters"; }
  void f(KafkaProducer<String, String> producer) { producer.send(new ProducerRecord<>(topic, "hello")); } }
`,
    ['letters'],
  ],
  'Java: a variable of the same name as a field': [
    'A.java',
    `${clients}class A { private String topic; void g() { String topic; topic = "a-text"; log(topic); }
  void f(KafkaProducer<String, String> producer) { producer.send(new ProducerRecord<>(topic, "hello")); } }
`,
    [],
  ],
  'Kotlin: a lateinit property': [
    'A.kt',
    `${clients}class A(private val producer: KafkaProducer<String, String>) {
  lateinit var topic: String
  init { topic = "letters" }
  fun f() = producer.send(ProducerRecord(topic, "hello"))
}
`,
    ['letters'],
  ],
  'JavaScript: a module-level variable': [
    'a.js',
    `const { Kafka } = require('kafkajs');
const producer = new Kafka({}).producer();
let topic;
function init() { topic = 'letters'; }
const f = () => producer.send({ topic, messages: [] });
`,
    ['letters'],
  ],
  'Go: a package-level variable': [
    'a.go',
    `package a
import "github.com/segmentio/kafka-go"
var topic string
func init() { topic = "letters" }
func f() { _ = kafka.Message{Topic: topic} }
`,
    ['letters'],
  ],
  'Python: a global variable, but not a local one': [
    'a.py',
    `${python}topic = None
other = None
def init():
  global topic
  topic = "letters"
  other = "a-text"
def f():
  ${produce('topic')}  ${produce('other')}`,
    ['letters'],
  ],
};

const abstracts: Programs = {
  'Java: an abstract method': [
    'A.java',
    `${clients}abstract class Base { abstract String topic();
  void f(KafkaProducer<String, String> producer) { producer.send(new ProducerRecord<>(topic(), "hello")); } }
class Letters extends Base { String topic() { return "letters"; } }
`,
    ['letters'],
  ],
  'Kotlin: an abstract property': [
    'A.kt',
    `${clients}abstract class Base(private val producer: KafkaProducer<String, String>) {
  protected abstract val topic: String
  fun f() = producer.send(ProducerRecord(topic, "hello"))
}
class Letters(producer: KafkaProducer<String, String>) : Base(producer) { override val topic = "letters" }
`,
    ['letters'],
  ],
  'C#: an abstract property': [
    'A.cs',
    `using Confluent.Kafka;
abstract class Base { protected abstract string Topic { get; }
  void F(IProducer<string, string> producer) { producer.Produce(Topic, null); } }
class Letters : Base { protected override string Topic => "letters"; }
`,
    ['letters'],
  ],
  'Java: a field without a value is not abstract': [
    'A.java',
    `${clients}class A { private String topic;
  void f(KafkaProducer<String, String> producer) { producer.send(new ProducerRecord<>(topic, "hello")); } }
class B { String topic = "a-text"; }
`,
    [],
  ],
};

const kafkajs = "import { Kafka } from 'kafkajs';\nconst producer = new Kafka({}).producer();\n";

const lists: Programs = {
  'Java: a method reference': [
    'A.java',
    `${clients}class A { KafkaProducer<String, String> producer;
  void publish(String topic) { producer.send(new ProducerRecord<>(topic, "hello")); }
  void f() { List.of("letters", "parcels").forEach(this::publish); } }
`,
    ['letters', 'parcels'],
  ],
  'TypeScript: a function reference': [
    'a.ts',
    `${kafkajs}const publish = (topic: string) => producer.send({ topic, messages: [] });
['letters', 'parcels'].map(publish);
['a-text'].map(print);
['a-text'].map((one) => producer.send);
`,
    ['letters', 'parcels'],
  ],
  'Python: a lambda passed to map': [
    'a.py',
    `${python}list(map(lambda t: producer.produce(t, b"x"), ["letters"]))\n`,
    ['letters'],
  ],
  'Go: a function stored in a variable': [
    'a.go',
    `package a
import "github.com/segmentio/kafka-go"
func f() { publish := func(topic string) { _ = kafka.Message{Topic: topic} }; publish("letters") }
`,
    ['letters'],
  ],
  'a name whose parts are joined': [
    'a.ts',
    `${kafkajs}producer.send({ topic: ['shop', 'letters'].join('.'), messages: [] });
producer.send({ topic: path.join('shop', 'a-text'), messages: [] });
`,
    ['shop.letters'],
  ],
  'Python: a name whose parts are joined': [
    'a.py',
    `${python}${produce('".".join(["shop", "letters"])')}`,
    ['shop.letters'],
  ],
  'Kotlin: objects of a sealed class': [
    'A.kt',
    `${clients}class A(val producer: KafkaProducer<String, String>) {
  fun f() = producer.send(ProducerRecord(Topic.Letters.id, "hello"))
}
sealed class Topic(val id: String) {
  data object Letters : Topic("letters")
  data object Parcels : Topic("parcels")
}
`,
    ['letters'],
  ],
  'Python: an attribute that a subclass overrides': [
    'a.py',
    `${python}class Base:
  topic = None
  def f(self):
    ${produce('self.topic')}class Letters(Base):
  topic = "letters"
`,
    ['letters'],
  ],
};

const kotlin = `import org.apache.kafka.clients.consumer.KafkaConsumer
import org.springframework.kafka.core.KafkaTemplate
`;

const receivers: Programs = {
  'Kotlin: the receiver of a scope function': [
    'A.kt',
    `${kotlin}fun open(props: Properties) = KafkaConsumer<String, String>(props).apply { subscribe(listOf("letters")) }
fun more(consumer: KafkaConsumer<String, String>) {
  with(consumer) { subscribe(listOf("parcels")) }
  consumer.run { listOf("stamps").forEach { subscribe(listOf(it)) } }
}
`,
    ['letters', 'parcels', 'stamps'],
  ],
  'Kotlin: a local wrapper called in a scope function': [
    'A.kt',
    `${kotlin}class Post(private val template: KafkaTemplate<String, String>) {
  fun publish(topic: String) = template.send(topic, "hello")
  fun run() = template.apply { publish("letters") }
}
`,
    ['letters'],
  ],
  'Kotlin: another receiver': [
    'A.kt',
    `${kotlin}fun f(bus: EventBus) = bus.apply { subscribe("letters") }\n`,
    [],
  ],
  'C#: the key parameter of a custom producer is not a topic': [
    'A.cs',
    `using Confluent.Kafka;
class LetterProducer(IProducer<string, string> producer) {
  public Task ProduceAsync(string key, object letter) =>
    producer.ProduceAsync("letters", new Message<string, string> { Key = key });
}
class Test { Task Sends(IProducer<string, string> inner) => new LetterProducer(inner).ProduceAsync("a-key", "hello"); }
`,
    ['letters'],
  ],
  'Java: a custom producer interface without an implementation': [
    'A.java',
    `import org.springframework.kafka.core.KafkaTemplate;
interface LetterTemplate { void send(String where, String letter); }
class A { void f(LetterTemplate template) { template.send("letters", "hello"); } }
`,
    ['letters'],
  ],
};

const sender = (expression: string) => `using Confluent.Kafka;
class Post(IProducer<string, string> producer) {
  Task Send(object letter) { var topic = ${expression}; return producer.ProduceAsync(topic, new Message<string, string>()); }
}
`;

const attributes: Programs = {
  'C#: a constructor argument': [
    'A.cs',
    `${sender('letter.GetType().GetCustomAttributes(true).OfType<SentToAttribute>().Single().Topic')}
class SentToAttribute : Attribute {
  public SentToAttribute(string topic) => Topic = topic;
  public string Topic { get; }
}
[SentTo("letters")] record Letter(string Text);
[Other("nothing")] record Card(string Text);
`,
    ['letters'],
  ],
  'C#: a property': [
    'A.cs',
    `${sender('typeof(Letter).GetCustomAttribute<SentToAttribute>()?.Topic')}
class SentToAttribute : Attribute { public string Topic { get; set; } public string Key { get; set; } }
[SentTo(Topic = "letters", Key = "a-key")] record Letter(string Text);
`,
    ['letters'],
  ],
  'Java: a custom annotation, including its default': [
    'A.java',
    `import org.springframework.kafka.core.KafkaTemplate;
@interface SentTo { String value(); String key() default "a-key"; String copy() default "copies"; }
@SentTo("letters") class Letter {}
@SentTo(value = "parcels", key = "b-key") class Parcel {}
class A { void f(KafkaTemplate<String, Object> template, Object letter) {
  template.send(letter.getClass().getAnnotation(SentTo.class).value(), letter);
  SentTo sentTo = letter.getClass().getAnnotation(SentTo.class);
  template.send(sentTo.copy(), letter);
} }
`,
    ['copies', 'letters', 'parcels'],
  ],
  'Kotlin: a custom annotation': [
    'A.kt',
    `import org.springframework.kafka.core.KafkaTemplate
annotation class SentTo(val topic: String)
@SentTo("letters") class Letter
class A(private val template: KafkaTemplate<String, Any>) {
  fun one(letter: Any) = template.send(letter::class.findAnnotation<SentTo>()!!.topic, letter)
}
`,
    ['letters'],
  ],
  'C#: an attribute obtained by a cast': [
    'A.cs',
    `${sender('((SentToAttribute)Attribute.GetCustomAttribute(type, typeof(SentToAttribute))).Topic')}
class SentToAttribute(string topic) : Attribute { public string Topic { get; } = topic; }
[SentTo("letters")] record Letter(string Text);
`,
    ['letters'],
  ],
};

const jvm: Programs = {
  'a global store of Kafka Streams': [
    'A.java',
    `import org.apache.kafka.streams.StreamsBuilder;
class A { void f(StreamsBuilder builder, Topology topology) {
  builder.addGlobalStore(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("a-store"), serde, serde), "streets", Consumed.with(serde, serde), () -> null);
  topology.addGlobalStore(store, "a-source", key, value, "towns", "a-processor", () -> null);
} }
`,
    ['streets', 'towns'],
  ],
  'a Spark consumer strategy': [
    'A.java',
    `import org.apache.spark.streaming.kafka010.ConsumerStrategies;
class A { Object f(Map<String, Object> settings) {
  Set<String> topics = new HashSet<>(Arrays.asList("letters"));
  OffsetRange.create("parcels", 0, 0, 100);
  return ConsumerStrategies.Subscribe(topics, settings);
} }
`,
    ['letters', 'parcels'],
  ],
};

const all = {
  'templates of topic names': templates,
  'names assigned in another function': assignments,
  'names defined by subclasses': abstracts,
  'names in lists, functions and objects': lists,
  'method receivers': receivers,
  'topics in custom attributes and annotations': attributes,
  'topic names in JVM libraries': jvm,
};
for (const [title, programs] of Object.entries(all)) {
  describe(title, () => {
    for (const [description, [path, text, names]] of Object.entries(programs))
      it(description, async () => assert.deepEqual(await findNames(path, text), names));
  });
}
