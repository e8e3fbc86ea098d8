/** Tests the topics that a scan finds declared. `?` is an unknown value, and `-` is the broker's default. */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import type { Fact } from '../../../../src/analysis/workspace/model/fact.ts';
import { installedGrammars } from './analysis/installedGrammars.ts';
import { TestFolder } from './testFolder.ts';

const header = `package zoo;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.kafka.config.TopicBuilder;
`;
const java = (body: string) => ({ 'src/main/java/zoo/Setup.java': `${header}class Setup {\n${body}\n}` });
const kotlin = (body: string) => ({ 'src/main/kotlin/zoo/Setup.kt': `${header}${body}\n` });
const other = (name: string, body: string) => ({ [`src/main/java/zoo/${name}.java`]: header + body });
const yaml = (text: string) => ({ 'pom.xml': '<project/>', 'src/main/resources/application.yml': text });

const cases: Record<string, readonly [Record<string, string>, ...string[]]> = {
  'literals, constants and casts': [
    {
      ...other('Sizes', 'class Sizes { static final Integer WIDE=6; }'),
      ...java(`
      NewTopic a() { return TopicBuilder.name("ant").build(); }
      NewTopic b() { return TopicBuilder.name("bee") /* .partitions(9) */ .partitions(2 * Sizes.WIDE).replicas(1 + 2).build(); }
      NewTopic c() { return new NewTopic("cat", Sizes.WIDE, (short) 2); }
      NewTopic d() { return new NewTopic("dog", Optional.of(4), Optional.empty()); }
      void e(Admin admin) { admin.deleteTopics(List.of("eel")); }`),
    },
    'ant - -',
    'bee 12 3',
    'cat 6 2',
    'dog 4 -',
  ],
  configs: [
    java(`
      NewTopic a() { return TopicBuilder.name("ant").compact().config(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "2").build(); }
      NewTopic b() { return new NewTopic("bee", 1, (short) 1).configs(Map.of("retention.ms", String.valueOf(Duration.ofMinutes(2).toMillis()))); }
      NewTopic c() { var map = new HashMap<>(); map.put("segment.ms", "7"); return TopicBuilder.name("cat").configs(map).build(); }
      NewTopic d() { return TopicBuilder.name("dog").configs(load()).build(); }`),
    'ant - - cleanup.policy,compact,min.insync.replicas,2',
    'bee 1 1 retention.ms,120000',
    'cat - - segment.ms,7',
    'dog - - ?',
  ],
  'values that are known only at run time': [
    java(`
      NewTopic a(int count) { return TopicBuilder.name("ant").partitions(count).build(); }
      NewTopic b() { return TopicBuilder.name("bee").partitions(big ? 9 : 2).replicas(1).build(); }
      NewTopic c() { var draft = TopicBuilder.name("cat").partitions(2); if (big) draft.replicas(3); return draft.build(); }
      NewTopic d() { int count = 2; if (big) count = cores / 2; return new NewTopic("dog", count, (short) 1); }
      NewTopic e() { return new NewTopic("eel", assignments); }
      NewTopic f(String name) { return new NewTopic(name, 5, (short) 1); }`),
    'ant ? -',
    'bee ? 1',
    'cat 2 ?',
    'dog ? 1',
    'eel ? ?',
    ' 5 1',
  ],
  'variables that change as unknown': [
    {
      ...other('Pen', '@Data class Pen { int size = 1; }'),
      ...java(`
      NewTopic a(Pen request) { return new NewTopic("ant", request.getSize(), 1); }
      NewTopic b() { Pen pen = new Pen(); pen.setSize(5); return new NewTopic("bee", pen.getSize(), 1); }
      NewTopic c() { int size = 1; while (more()) size++; return new NewTopic("cat", size, 1); }`),
    },
    'ant ? 1',
    'bee ? 1',
    'cat ? 1',
  ],
  'the arguments of each call of a helper': [
    {
      ...other(
        'Maker',
        'class Maker { static NewTopic make(String name, int count) { return new NewTopic(name, count, (short) 2); } }',
      ),
      ...java(`
      KafkaAdmin.NewTopics all() { return new KafkaAdmin.NewTopics(topic("ant", 2), topic("bee", 5), topic("cat")); }
      NewTopic topic(String name) { return topic(name + ".DLT", 1); }
      NewTopic topic(String name, int count) { return TopicBuilder.name(name).partitions(count).build(); }
      NewTopic d() { return Maker.make("dog", 7); }`),
    },
    'ant 2 -',
    'bee 5 -',
    'cat.DLT 1 -',
    'dog 7 2',
  ],
  'loops over enums, lists and maps': [
    {
      ...other(
        'Pen',
        '@Getter @AllArgsConstructor enum Pen { A("ant", 2), B("bee", 3); final String topic; final int size; }',
      ),
      ...java(`
      Object a() { return Arrays.stream(Pen.values()).map(pen -> new NewTopic(pen.getTopic(), pen.getSize(), (short) 1)); }
      void b() { for (String name : List.of("cat", "dog")) add(new NewTopic(name, 4, (short) 1)); }
      void c() { Map.of("eel", 5, "fox", 6).forEach((name, size) -> add(new NewTopic(name, size, (short) 1))); }
      Object d() { return Stream.of("gnu", "hen").map(this::make); }
      NewTopic make(String name) { return new NewTopic(name, 7, (short) 1); }`),
    },
    'ant 2 1',
    'bee 3 1',
    'cat 4 1',
    'dog 4 1',
    'eel 5 1',
    'fox 6 1',
    'gnu 7 1',
    'hen 7 1',
  ],
  '@Value': [
    {
      ...yaml('zoo: { name: ant, size: 8 }'),
      ...java(`
      @Value("\${zoo.size:2}") int size = 1;
      NewTopic a(@Value("\${zoo.name}") String name, @Value("\${zoo.copies:3}") short copies) { return new NewTopic(name, size, copies); }
      NewTopic b(@Value("\${zoo.absent}") short copies) { return new NewTopic("bee", size + 1, copies); }`),
    },
    'ant 8 3',
    'bee ? ?',
  ],
  '@ConfigurationProperties': [
    {
      ...yaml(
        'zoo:\n  main-pen: { name: ant, size: 8 }\n  pens:\n    - name: bee\n    - name: cat\n      size: 5\n  sizes:\n    big-dog: 6\n  names:\n    - eel\n    - fox',
      ),
      ...other(
        'Zoo',
        `@ConfigurationProperties("zoo") @Data class Zoo { short copies = 2; Pen mainPen = new Pen(); List<Pen> pens;
        Map<String, Integer> sizes; List<String> names;
        static class Pen { String name; int size = 4; int getSize() { return size; } void setSize(int size) { this.size = size; } } }`,
      ),
      ...java(`final Zoo zoo;
      NewTopic a() { return make(zoo.getMainPen()); }
      Object b() { return zoo.getPens().stream().map(pen -> make(pen)); }
      void c() { zoo.getSizes().forEach((name, size) -> add(new NewTopic(name, size, (short) 1))); }
      void d() { zoo.getNames().forEach(name -> add(new NewTopic(name, 1, (short) 1))); }
      NewTopic make(Zoo.Pen pen) { return new NewTopic(pen.getName(), pen.getSize(), zoo.getCopies()); }`),
    },
    'ant 8 2',
    'bee 4 2',
    'cat 5 2',
    'big-dog 6 1',
    'eel 1 1',
    'fox 1 1',
  ],
  'records, varargs and flatMap': [
    {
      ...yaml('zoo: { pens: { first: { name: ant, size: 8 } } }'),
      ...other(
        'Zoo',
        '@ConfigurationProperties("zoo") record Zoo(Map<String, Pen> pens) { record Pen(String name, int size, @DefaultValue("2") short copies) {} }',
      ),
      ...java(`
      Object a(Zoo zoo) { return zoo.pens().values().stream().map(pen -> new NewTopic(pen.name(), pen.size(), pen.copies())); }
      Object b() { return make(3, "bee", "cat"); }
      Object make(int size, String... names) { return Stream.of(names).flatMap(name -> Stream.of(name, name + "2")).map(name -> new NewTopic(name, size, 1)); }
      Object c() { return TopicBuilder.name("dog").configs(new HashMap<>() {{ put("segment.ms", "7"); }}).build(); }`),
    },
    'ant 8 2',
    'bee 3 1',
    'bee2 3 1',
    'cat 3 1',
    'cat2 3 1',
    'dog - - ?',
  ],
  'competing defaults of a bound constructor as unknown': [
    {
      ...yaml('zoo: { pen: { name: ant } }'),
      ...kotlin(`
      data class Pen(val name: String, val size: Int = 6)
      @ConfigurationProperties("zoo")
      data class Zoo(val pen: Pen = Pen("bee", 9))
      fun a(zoo: Zoo) = NewTopic(zoo.pen.name, zoo.pen.size, 1)`),
    },
    'ant ? 1',
  ],
  'no declaration from a helper that deletes': [
    {
      ...other(
        'Maker',
        `class Maker { static Admin admin;
      static void make(String name) { add(new NewTopic(name, 2, 1)); }
      static void drop(String name) { admin.deleteTopics(List.of(name)); } }`,
      ),
      ...java('void a() { Maker.make("ant");\nMaker.drop("bee"); }'),
    },
    'ant 2 1',
  ],
  Kotlin: [
    {
      ...yaml('zoo: { size: 8 }'),
      ...kotlin(`
      enum class Pen(val topic: String, val size: Int = 2) { A("ant"), B("bee", 3) }
      @ConfigurationProperties(prefix = "zoo")
      data class Zoo(val size: Int = 1, val copies: Short = 2)
      class Setup(@param:Value("\\\${zoo.size}") val wide: Int, val zoo: Zoo) {
        fun a() = Pen.entries.map { NewTopic(it.topic, it.size, COPIES.toShort()) }
        fun b() = KafkaAdmin.NewTopics(make("cat"), make(size = wide, name = "dog"))
        fun make(name: String, size: Int = 4) = TopicBuilder.name(name).partitions(size).build()
        fun c(@Value("\\\${zoo.size}") size: Int) = NewTopic("eel", size, -1).configs(mapOf("segment.ms" to "7"))
        fun d() = NewTopic("fox", zoo.size, zoo.copies)
        fun e() = TopicBuilder.name("gnu").apply { if (big) partitions(9) }.build()
        companion object {
          const val COPIES = 3
        }
      }`),
    },
    'ant 2 3',
    'bee 3 3',
    'cat 4 -',
    'dog 8 -',
    'eel 8 - segment.ms,7',
    'fox 8 2',
    'gnu ? -',
  ],
  KafkaJS: [
    {
      'admin.js': `const { Kafka } = require('kafkajs');
      const admin = new Kafka({ brokers: [] }).admin();
      admin.createTopics({ topics: [{ topic: 'ant' }, { topic: 'bee', numPartitions: 4, configEntries: [{ name: 'segment.ms', value: '7' }] }] });
      admin.createTopics({ topics: ['cat', 'dog'].map((topic) => ({ topic, replicationFactor: 2 })) });
      admin.createTopics({ topics: [{ topic: 'eel', ...load() }] });`,
    },
    'ant - -',
    'bee 4 - segment.ms,7',
    'cat - 2',
    'dog - 2',
    'eel ? ? ?',
  ],
  Python: [
    {
      'admin.py': `from confluent_kafka.admin import NewTopic
a = [NewTopic("ant"), NewTopic("bee", 2, 1), NewTopic("cat", num_partitions=5, config={"segment.ms": "7"})]
b = [NewTopic(name, size) for name, size in {"dog": 3, "eel": 4}.items()]
c = NewTopic("fox", **load())
`,
    },
    'ant - -',
    'bee 2 1',
    'cat 5 - segment.ms,7',
    'dog 3 -',
    'eel 4 -',
    'fox ? ? ?',
  ],
  Go: [
    {
      'main.go': `package main
import ("github.com/segmentio/kafka-go"; "github.com/IBM/sarama")
const size = 4
func run(conn *kafka.Conn, admin sarama.ClusterAdmin) {
  conn.CreateTopics([]kafka.TopicConfig{{Topic: "ant", NumPartitions: size, ReplicationFactor: -1}}...)
  admin.CreateTopic("bee", &sarama.TopicDetail{NumPartitions: int32(size), ReplicationFactor: 2}, false)
}`,
      'franz/main.go': `package main
import ("github.com/twmb/franz-go/pkg/kadm"; "github.com/twmb/franz-go/pkg/kgo")
func run(admin *kadm.Client) { admin.CreateTopics(ctx, 3, 1, nil, "cat", "dog") }`,
    },
    'ant 4 -',
    'bee 4 2',
    'cat 3 1',
    'dog 3 1',
  ],
  'a variadic Go helper in another package': [
    {
      'go.mod': 'module shop',
      'bus/bus.go': `package bus
import "github.com/segmentio/kafka-go"
func Prepare(size int, names ...string) {
  for _, name := range names { conn.CreateTopics(kafka.TopicConfig{Topic: name, NumPartitions: size, ReplicationFactor: 1}) }
}`,
      'main.go': `package main
import "shop/bus"
func main() {
  bus.Prepare(2, "ant", "bee")
  bus.Prepare(3, []string{"cat", "dog"}...)
}`,
    },
    'ant 2 1',
    'bee 2 1',
    'cat 3 1',
    'dog 3 1',
  ],
  'C#, Rust and Ruby': [
    {
      'Setup.cs':
        'using Confluent.Kafka.Admin;\nclass Setup { object A() => new TopicSpecification { Name = "ant", NumPartitions = 3, ReplicationFactor = 2 }; }',
      'main.rs':
        'use rdkafka::admin::{NewTopic, TopicReplication};\nfn a() { NewTopic::new("bee", 4, TopicReplication::Fixed(1)).set("segment.ms", "7"); }',
      'setup.rb': 'require "kafka"\nkafka = Kafka.new([])\nkafka.create_topic("cat", num_partitions: 5)',
    },
    'ant 3 2',
    'bee 4 1 segment.ms,7',
    'cat 5 -',
  ],
  'other JavaScript clients': [
    {
      'a.js': `import { Admin } from '@platformatic/kafka';
      new Admin({}).createTopics({ topics: ['ant', 'bee'], partitions: 2, replicas: 3 });`,
      'b.js': `const kafka = require('kafka-node');
      const client = new kafka.KafkaClient();
      client.createTopics([{ topic: 'cat', partitions: 4, replicationFactor: 1 }], done);`,
      'c.js': `const Kafka = require('node-rdkafka');
      const client = Kafka.AdminClient.create({});
      client.createTopic({ topic: 'dog', num_partitions: 5, replication_factor: 2, config: { 'segment.ms': '7' } });`,
    },
    'ant 2 3',
    'bee 2 3',
    'cat 4 1',
    'dog 5 2 segment.ms,7',
  ],
  'rskafka, KafkaFlow and PHP': [
    {
      'main.rs':
        'use rskafka::client::Client;\nasync fn a(client: Client) { let controller = client.controller_client().unwrap(); controller.create_topic("ant", 2, 1, 5_000).await; }',
      'Setup.cs':
        'using KafkaFlow;\nservices.AddKafka(kafka => kafka.AddCluster(cluster => cluster.WithBrokers(all).CreateTopicIfNotExists("bee", 3, 2)));',
      'setup.php': "<?php use RdKafka\\Admin\\NewTopic;\n$topic = new NewTopic('cat', 4, 1);",
    },
    'ant 2 1',
    'bee 3 2',
    'cat 4 1',
  ],
  'filters and profiles as conditions': [
    {
      ...java(`Object a() { return Stream.of("ant").filter(this::isBig).map(name -> new NewTopic(name, 2, 1)); }
      NewTopic b() { return new NewTopic("bee", 2, 1); }`),
      ...other('Live', '@Profile("live") class Live { NewTopic a() { return new NewTopic("cat", 9, 3); } }'),
      ...other('Main', '@Profile("!test") class Main { NewTopic a() { return new NewTopic("dog", 2, 1); } }'),
      ...kotlin('fun a() = listOf("eel").filter { isBig(it) }.map { NewTopic(it, 2, 1) }'),
    },
    'maybe ant 2 1',
    'bee 2 1',
    'maybe cat 9 3',
    'dog 2 1',
    'maybe eel 2 1',
  ],
  'a disabled KafkaAdmin as no condition, because only Eddy can then apply the values': [
    { ...yaml('spring.kafka.admin.auto-create: false'), ...java('NewTopic a = new NewTopic("ant", 2, 1);') },
    'ant 2 1',
  ],
  'the counts of @RetryableTopic, unless a bean declares the topic': [
    java(`
      @RetryableTopic(numPartitions = "4") @KafkaListener(topics = {"ant", "bee"}) void a() {}
      @KafkaListener(topics = "cat") @RetryableTopic(replicationFactor = "3") void b() {}
      @KafkaListener(topics = "dog") void c() {}
      @RetryableTopic(numPartitions = "4", autoCreateTopics = "false") @KafkaListener(topics = "eel") void d() {}
      NewTopic e() { return new NewTopic("bee", 2, 1); }`),
    'ant 4 -',
    'bee 2 1',
    'cat 1 3',
  ],
  'changed variables and members as unknown': [
    {
      ...java('NewTopic a() { int size = 2; size *= cores; return new NewTopic("ant", size, 3 - spare); }'),
      ...kotlin('fun a() { var size = 2\n size += cores\n add(NewTopic("bee", size, 1)) }'),
      'a.py': 'from kafka.admin import NewTopic\nsize = 2\nsize *= cores\nNewTopic("cat", size, 1)',
      'a.js': `const { Kafka } = require('kafkajs');
      const pen = { topic: 'dog', numPartitions: 2 };
      pen.numPartitions = cores;
      admin.createTopics({ topics: [pen] });`,
    },
    'ant ? ?',
    'bee ? 1',
    'cat ? 1',
    'dog ? -',
  ],
  'the value of a computed key instead of its source text': [
    {
      'a.py': `from kafka.admin import NewTopic\nANT = "ant"
a = [NewTopic(name, size, 1) for name, size in {ANT: 3, library.OTHER: 4, **load()}.items()]`,
      'a.js': `const { Kafka } = require('kafkajs'); const BEE = 'bee';
      admin.createTopics({ topics: Object.keys({ [BEE]: 1, cat: 1 }).map((topic) => ({ topic })) });`,
      'a.go': `package main\nimport "github.com/segmentio/kafka-go"\nconst Dog = "dog"
func a() { for name := range map[string]bool{Dog: true} { add(kafka.TopicConfig{Topic: name}) } }`,
    },
    'ant 3 1',
    ' ? 1',
    'bee - -',
    'cat - -',
    'dog - -',
  ],
  'a config as unknown if it is added in a branch or after the declaration': [
    {
      ...java(`
      NewTopic a() { var map = new HashMap<>(); if (big) map.put("segment.ms", "7"); return new NewTopic("ant", 1, 1).configs(map); }
      void b() { if (big) { var map = new HashMap<>(); add(TopicBuilder.name("bee").configs(map).build());
        map.put("segment.ms", "7"); add(TopicBuilder.name("cat").configs(map).build()); } }`),
      'a.go': `package main\nimport "github.com/segmentio/kafka-go"
func a() { entries := []kafka.ConfigEntry{}
  if big { entries = append(entries, kafka.ConfigEntry{ConfigName: "segment.ms", ConfigValue: "7"}) }
  add(kafka.TopicConfig{Topic: "dog", ConfigEntries: entries}) }`,
      'a.js': `const { Kafka } = require('kafkajs'); const configEntries = [];
      if (big) configEntries.push({ name: 'segment.ms', value: '7' });
      admin.createTopics({ topics: [{ topic: 'eel', configEntries }] });
      const topics = [];
      if (isMissing) topics.push({ topic: 'fox', numPartitions: 2 });
      admin.createTopics({ topics });`,
    },
    'ant 1 1 ?',
    'bee - - ?',
    'cat - - segment.ms,7',
    'dog - - ?',
    'eel - - ?',
    'fox 2 -',
  ],
  'an updated count as unknown in every language': [
    {
      ...kotlin('fun a() { var size = 2\n size++\n add(NewTopic("ant", size, 1)) }'),
      'A.cs': `using Confluent.Kafka.Admin;
      class A { void B() { var size = 2; size++; Add(new TopicSpecification { Name = "bee", NumPartitions = size }); } }`,
      'a.rb':
        'require "kafka"\nkafka = Kafka.new([])\nn = 2\nn *= 2\nkafka.create_topic("cat", num_partitions: n)',
      'a.php': "<?php use RdKafka\\Admin\\NewTopic;\n$size = 2; $size++; new NewTopic('dog', $size, 1);",
    },
    'ant ? 1',
    'bee ? -',
    'cat ? -',
    'dog ? 1',
  ],
  'a map as unknown if another function may change it': [
    {
      ...other('Tuning', 'class Tuning { static void tune(Map target) { target.put("segment.ms", "8"); } }'),
      ...java(`
      void fill(Map target) { Tuning.tune(target); }
      void show(Map source) { log.info(source); show(source); }
      void a() { var map = new HashMap<>(); Library.load(map); add(new NewTopic("ant", 1, 1).configs(map)); }
      void b() { var map = new HashMap<>(); map.put("segment.ms", "7"); fill(map); add(new NewTopic("bee", 1, 1).configs(map)); }
      void c() { var map = new HashMap<>(); map.put("segment.ms", "7"); show(map); add(new NewTopic("cat", 1, 1).configs(map)); }`),
      'a.js': `const { Kafka } = require('kafkajs'); const topic = { topic: 'dog', numPartitions: 2 };
      Object.assign(topic, load()); admin.createTopics({ topics: [topic] });`,
    },
    'ant 1 1 ?',
    'bee 1 1 ?',
    'cat 1 1 segment.ms,7',
    'dog ? ? ?',
  ],
  'a map as unknown if the name of a library function indicates a change': [
    {
      ...java(`
      void a() { var map = new HashMap<>(); map.put("segment.ms", "7"); Library.loadInto(file, map); add(new NewTopic("ant", 1, 1).configs(map)); }`),
      'a.js': `const { Kafka } = require('kafkajs');
      const c = { topic: 'cat', numPartitions: 2 }; _.merge(c, load());
      const d = { topic: 'dog', numPartitions: 2 }; _.merge({}, d); all.merge(d);
      admin.createTopics({ topics: [c] });
      admin.createTopics({ topics: [d] });`,
    },
    'ant 1 1 ?',
    'cat ? ? ?',
    'dog 2 -',
  ],
  'a list that is passed to its own copy': [
    java(`static final List<String> NAMES = List.of("ant");
      void a() { var copy = new HashSet<>(NAMES); copy.containsAll(NAMES);
        for (String name : NAMES) add(new NewTopic(name, 3, 1)); }`),
    'ant 3 1',
  ],
  'a config as unknown after a conditional expression, a merge or a removal': [
    {
      'a.js': `const { Kafka } = require('kafkajs'); const configEntries = [];
      big && configEntries.push({ name: 'segment.ms', value: '7' });
      admin.createTopics({ topics: [{ topic: 'ant', configEntries }] });`,
      'a.py': `from kafka.admin import NewTopic
b = {"segment.ms": "7"}; b |= more; NewTopic("bee", 1, 1, topic_configs=b)
c = {"segment.ms": "7"}; c.pop("segment.ms"); NewTopic("cat", 1, 1, topic_configs=c)`,
    },
    'ant - - ?',
    'bee 1 1 ?',
    'cat 1 1 ?',
  ],
  'a map as unknown if the method of a new or returned object changes it': [
    java(`void tune(Map target) { target.put("segment.ms", "8"); } Setup create() { return new Setup(); }
      void a() { var map = new HashMap<>(); map.put("segment.ms", "7"); new Setup().tune(map); add(new NewTopic("ant", 1, 1).configs(map)); }
      void b() { var map = new HashMap<>(); map.put("segment.ms", "7"); create().tune(map); add(new NewTopic("bee", 1, 1).configs(map)); }`),
    'ant 1 1 ?',
    'bee 1 1 ?',
  ],
  'a C# dictionary as unknown after an assignment to its indexer': [
    {
      'A.cs': `using Confluent.Kafka.Admin; class A {
      void B() { var c = new Dictionary<string, string> { ["segment.ms"] = "7" }; if (big) c["retention.ms"] = "5";
        Add(new TopicSpecification { Name = "ant", Configs = c }); }
      void C() { var c = new Dictionary<string, string> { ["segment.ms"] = "7" }; c[key] = "5";
        Add(new TopicSpecification { Name = "bee", Configs = c }); }
      void D() { var c = new Dictionary<string, int> { ["cat"] = 2 }; c[key] = 5;
        Add(new TopicSpecification { Name = "cat", NumPartitions = c["cat"] }); } }`,
    },
    'cat ? -',
    'ant - - ?',
    'bee - - ?',
  ],
  'the constant keys of a named Go map, but never their identifiers': [
    {
      'types.go': 'package main\ntype Counts map[string]int',
      'a.go': `package main
      import "github.com/segmentio/kafka-go"
      type Sizes map[string]int
      const Dog = "dog"
      func a() { sizes := Sizes{Dog: 3}; for name := range sizes { add(kafka.TopicConfig{Topic: name, NumPartitions: 2}) } }
      func b() { counts := Counts{Dog: 3}; for name := range counts { add(kafka.TopicConfig{Topic: name, NumPartitions: 4}) } }`,
    },
    'dog 2 -',
    ' 4 -',
  ],
  'a member as unknown after any change': [
    {
      'a.js': `const { Kafka } = require('kafkajs');
      const a = { topic: 'ant', numPartitions: 2 }; a.numPartitions = cores / 2;
      const b = { topic: 'bee', numPartitions: 2 }; b.numPartitions *= 2;
      const c = { topic: 'cat', numPartitions: 2 }; ++c.numPartitions;
      const d = { topic: 'dog', numPartitions: 2 }; log(-d.numPartitions);
      admin.createTopics({ topics: [a, b, c, d] });`,
    },
    'ant ? -',
    'bee ? -',
    'cat ? -',
    'dog 2 -',
  ],
  'the topics of a filtered comprehension as conditional': [
    {
      'a.py': `from kafka.admin import NewTopic
a = [NewTopic(name, 2, 1) for name in ["ant"] if is_enabled(name)]
b = [NewTopic(name, 2, 1) for name in ["bee"]]`,
    },
    'maybe ant 2 1',
    'bee 2 1',
  ],
  'a name as unknown after a change of its suffix': [
    kotlin('fun a() { var name = "ant"\n name += "-x"\n add(NewTopic(name, 2, 1)) }'),
    ' 2 1',
  ],
};

function format(fact: Fact<number | object> | undefined): string {
  if (fact === undefined) return '-';
  if (fact.kind === 'unknown') return '?';
  return String(typeof fact.value === 'number' ? fact.value : Object.entries(fact.value));
}

describe('declared topics', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  async function read(scan = new FolderScan(folder.root, installedGrammars)) {
    const { declaredTopics } = await scan.scan();
    return declaredTopics
      .map(({ name, partitions, replicas, configs, isConditional }) =>
        `${isConditional ? 'maybe ' : ''}${name} ${format(partitions)} ${format(replicas)} ${configs ? format(configs) : ''}`.trimEnd(),
      )
      .sort();
  }

  for (const [title, [files, ...expected]] of Object.entries(cases))
    it(`reads ${title}`, async () => {
      folder.write(files);
      assert.deepEqual(await read(), expected.sort());
    });

  it('follows a change of a constant that is two files away', async () => {
    const scan = new FolderScan(folder.root, installedGrammars);
    folder.write({
      ...java('NewTopic a = new NewTopic("ant", Near.SIZE, 1);'),
      ...other('Near', 'class Near { static int SIZE = Far.SIZE; }'),
    });
    for (const size of [2, 30]) {
      folder.write(other('Far', `class Far { static int SIZE = ${size}; }`));
      assert.deepEqual(await read(scan), [`ant ${size} 1`]);
    }
  });
});
