/** The group of each listener is correct or unknown. In the expectations, `~` marks an inferred group. */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import { getValue } from '../../../../src/analysis/workspace/model/fact.ts';
import { installedGrammars } from './analysis/installedGrammars.ts';
import { TestFolder } from './testFolder.ts';

type Files = Readonly<Record<string, string>>;

const properties = 'src/main/resources/application.properties';
const imports = 'package shop;\nimport org.springframework.kafka.annotation.KafkaListener;\n';
const kafkaJs = "import { Kafka } from 'kafkajs';\nconst kafka = new Kafka({ clientId: 'till' });\n";

function listeners(...attributes: readonly string[]): Files {
  const methods = attributes.map(
    (text) => `@KafkaListener(topics = "orders"${text && ', '}${text}) void on() {}`,
  );
  return {
    'pom.xml': '',
    [properties]: 'spring.kafka.consumer.group-id=standard\napp.team=packers',
    'src/main/java/shop/Desk.java': `${imports}class Desk {\n${methods.join('\n')} }`,
  };
}

function subscriber(groupId: string, name = 'consumer'): string {
  return `const ${name} = kafka.consumer({ groupId: ${groupId} });\n${name}.subscribe({ topic: 'orders' });\n`;
}

const cases: readonly (readonly [title: string, groups: string, files: Files])[] = [
  [
    "Spring's precedence",
    'b a standard standard packers ? ?',
    listeners(
      'id = "a", groupId = "b"',
      'id = "a"',
      'id = "a", idIsGroup = false',
      '',
      `groupId = "\${app.team}"`,
      'groupId = "#{names.next()}"',
      'containerFactory = "absent"',
    ),
  ],
  [
    'a constant in another file',
    'a',
    {
      ...listeners('groupId = Names.TEAM'),
      'src/main/java/shop/Names.java': 'package shop; class Names { static final String TEAM = "a"; }',
    },
  ],
  ...Object.entries({
    java: 'package shop; class Names { static class Desk { static final String TEAM = "a"; }\nstatic class Till { static final String TEAM = "b"; } }',
    kt: 'package shop\nobject Names {\nobject Desk {\nconst val TEAM = "a"\n}\nobject Till {\nconst val TEAM = "b"\n}\n}',
  }).map(
    ([extension, text]) =>
      [
        `a constant in a nested class of a .${extension} file`,
        'b',
        { ...listeners('groupId = Names.Till.TEAM'), [`src/main/java/shop/Names.${extension}`]: text },
      ] as const,
  ),
  [
    'a constant whose class a comment mentions',
    'a',
    {
      ...listeners('/* See class Names */ groupId = Names.TEAM'),
      'src/main/java/shop/Names.java': 'package shop; class Names { static final String TEAM = "a"; }',
    },
  ],
  [
    'nested classes that share a name',
    '?',
    {
      ...listeners('groupId = Names.Groups.Till.TEAM'),
      'src/main/java/shop/Names.java': `package shop; interface Names {
      interface Topics { interface Till { String TEAM = "a"; } }
      interface Groups { interface Till { String TEAM = "b"; } } }`,
    },
  ],
  [
    'factories that share a helper',
    'a b',
    {
      ...listeners('', 'containerFactory = "slow"'),
      'src/main/java/shop/Setup.java': `${imports}class Setup {
      ConsumerFactory<String, String> create(String team) {
        return new DefaultKafkaConsumerFactory<>(Map.of(ConsumerConfig.GROUP_ID_CONFIG, team)); }
      @Bean KafkaListenerContainerFactory kafkaListenerContainerFactory() { f.setConsumerFactory(create("a")); }
      @Bean("slow") KafkaListenerContainerFactory other() { f.setConsumerFactory(create("b")); } }`,
    },
  ],
  [
    'an injected factory in Kotlin',
    'standard packers',
    {
      ...listeners('', 'containerFactory = "slow"'),
      'src/main/kotlin/shop/Setup.kt': `${imports}class Setup(@Value("\\\${app.team}") val team: String) {
      @Bean
      fun consumers(): ConsumerFactory<String, String> =
        DefaultKafkaConsumerFactory(mapOf(ConsumerConfig.GROUP_ID_CONFIG to team))
      @Bean
      fun slow(source: ConsumerFactory<String, String>) =
        ConcurrentKafkaListenerContainerFactory<String, String>().apply { consumerFactory = source }
      }`,
    },
  ],
  [
    'Cloud Stream bindings',
    'a ?',
    {
      'pom.xml': '',
      [properties]: [
        'kafka.binder.brokers=localhost',
        'bindings.x-in-0.destination=orders',
        'bindings.x-in-0.group=a',
        'bindings.y-in-0.destination=refunds',
      ]
        .map((line) => `spring.cloud.stream.${line}`)
        .join('\n'),
    },
  ],
  [
    'Kafka Streams',
    '~shop',
    {
      'pom.xml': '',
      [properties]: 'spring.application.name=shop',
      'src/main/java/Sums.java': `import org.apache.kafka.streams.StreamsBuilder;
      class Sums { void build(StreamsBuilder builder) { builder.stream("orders"); } }`,
    },
  ],
  [
    'a Quarkus artifact',
    '~till',
    {
      'pom.xml': '<project><artifactId>till</artifactId><name>quarkus</name></project>',
      [properties]: 'mp.messaging.incoming.x.connector=smallrye-kafka\nmp.messaging.incoming.x.topic=orders',
    },
  ],
  [
    'several consumers in a file',
    'a b ?',
    {
      'main.ts':
        kafkaJs +
        subscriber("process.env.TEAM ?? 'a'") +
        subscriber("'b'", 'bConsumer') +
        subscriber('random()', 'cConsumer'),
    },
  ],
  [
    'a NestJS server',
    'a-server',
    {
      'src/main.ts': `import { EventPattern, Transport } from '@nestjs/microservices';
      app.connectMicroservice({ transport: Transport.KAFKA, options: { consumer: { groupId: 'a' } } });
      ClientsModule.register([{ transport: Transport.KAFKA, options: { consumer: { groupId: 'b' } } }]);
      class Desk { @EventPattern('orders') on() {} }`,
    },
  ],
  [
    'a TypeScript wrapper',
    'a',
    {
      'bus.ts': `${kafkaJs}export function start(team: string) { ${subscriber('team')} }`,
      'main.ts': "import { start } from './bus';\nstart('a');",
    },
  ],
  [
    'a Python constructor',
    'a b',
    {
      'bus.py': `from kafka import KafkaConsumer
class Inbox:
    def __init__(self, topic, team):
        self.consumer = KafkaConsumer(topic, group_id=team)`,
      'main.py': "from bus import Inbox\nInbox('orders', 'a')\nInbox('refunds', 'b')",
    },
  ],
  [
    'a Go wrapper',
    'a',
    {
      'go.mod': 'module shop',
      'bus/bus.go': `package bus
import "github.com/segmentio/kafka-go"
func Open(topic, team string) { kafka.NewReader(kafka.ReaderConfig{Topic: topic, GroupID: team}) }`,
      'main.go': 'package main\nimport "shop/bus"\nfunc main() { bus.Open("orders", "a") }',
    },
  ],
  [
    'the tags of a Go struct',
    '~a ~b ? ? ~a',
    {
      'go.mod': 'module shop',
      '.env': 'SECOND=b',
      'main.go': `package main
import "github.com/segmentio/kafka-go"
type options struct {
  First string \`env:"FIRST" envDefault:"a"\`
  Second string \`env:"SECOND,notEmpty" envDefault:"no"\`
  Third string \`env:"THIRD" envDefault:"no"\`
}
func Run(passed options) {
  parsed := options{}
  env.Parse(&parsed)
  changed := options{}
  changed.Third = next()
  ${['parsed.First', 'parsed.Second', 'changed.Third', 'passed.Third', 'passed.First']
    .map((group) => `kafka.NewReader(kafka.ReaderConfig{Topic: "orders", GroupID: ${group}})`)
    .join('\n')}
}`,
    },
  ],
  [
    'a wrapper that its own file also calls',
    'a b',
    {
      'bus.py': `from kafka import KafkaConsumer
def start(topic, team):
    KafkaConsumer(topic, group_id=team)
start('orders', 'a')`,
      'main.py': "from bus import start\nstart('refunds', 'b')",
    },
  ],
  [
    "Go's flags and defaults of variables",
    'a b c d ?',
    {
      'go.mod': 'module shop',
      'main.go': `package main
import "github.com/segmentio/kafka-go"
func pickEnv(key, other string) string { value := os.Getenv(key); if value == "" { return other }; return value }
func find(key, other string) string { if value, ok := os.LookupEnv(key); ok { return value }; return other }
func main() {
  a := flag.String("team", "a", "")
  b := os.Getenv("TEAM")
  if b == "" { b = "b" }
  e := os.Getenv("TEAM")
  e += "-slow"
  ${['strings.TrimSpace(*a)', 'b', 'pickEnv("TEAM", "c")', 'find("TEAM", "d")', 'e']
    .map((group) => `kafka.NewReader(kafka.ReaderConfig{Topic: "orders", GroupID: ${group}})`)
    .join('\n')}
}`,
    },
  ],
  [
    'pydantic settings',
    'a b c d',
    {
      '.env': 'SHOP_FIRST=a\r\nSECOND=no\r\nTEAM=c\r\n',
      'config.py': `class Settings(BaseSettings):
    model_config = SettingsConfigDict(env_prefix="shop_", env_file=".env")
    first: str = "no"
    SECOND: str = "b"
    third: str = Field("no", alias="TEAM")
    fourth: str = Field(description="no", default="d")
settings = Settings()`,
      'main.py': `from kafka import KafkaConsumer\nfrom config import settings
${['first', 'SECOND', 'third', 'fourth'].map((name) => `KafkaConsumer('orders', group_id=settings.${name})`).join('\n')}`,
    },
  ],
  [
    'a default that a config server may override',
    '~a-slow ?',
    {
      ...listeners(`groupId = "\${app.team:a}-slow"`, ''),
      [properties]: 'spring.config.import=optional:configserver:http://localhost:8888',
    },
  ],
  [
    "Cloud Stream's binder for Kafka Streams",
    '~shop',
    {
      'pom.xml': '',
      [properties]: `spring.application.name=shop
spring.cloud.stream.kafka.streams.binder.brokers=localhost
spring.cloud.stream.bindings.x-in-0.destination=orders`,
    },
  ],
  [
    'a group that is changed later',
    '? ?',
    {
      'main.ts': `${kafkaJs}let team = 'a';\nteam += random();\n${subscriber('team')}
      const names = { team: 'b' };\nnames.team = random();\n${subscriber('names.team', 'bConsumer')}`,
    },
  ],
  [
    "a listener without a container factory's group",
    'standard a',
    {
      ...listeners('', 'containerFactory = "slow"'),
      'src/main/java/shop/Setup.java': `${imports}class Setup {
      @Bean KafkaListenerContainerFactory kafkaListenerContainerFactory(ConsumerFactory source) { f.setConsumerFactory(source); }
      @Bean KafkaListenerContainerFactory slow(ConsumerFactory source) { f.getContainerProperties().setGroupId("a"); } }`,
    },
  ],
  [
    'an empty group and a quoted placeholder',
    'standard packers',
    listeners(`groupId = "\${app.absent:}"`, `groupId = "#{'\${app.team}'}"`),
  ],
  [
    'factories that read the settings',
    'standard packers ?',
    {
      ...listeners('containerFactory = "a"', 'containerFactory = "b"', 'containerFactory = "c"'),
      'src/main/java/shop/Setup.java': `${imports}class Setup {
      @Bean KafkaListenerContainerFactory a() { use(new DefaultKafkaConsumerFactory<>(boot.getConsumer().buildProperties())); }
      @Bean KafkaListenerContainerFactory b() { map.put("group.id", env.getRequiredProperty("app.team")); }
      @Bean KafkaListenerContainerFactory c() { boot.buildConsumerProperties().putIfAbsent("group.id", "spare"); } }`,
    },
  ],
];

describe('the IDs of a project', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  function scan(files: Files) {
    folder.write(files);
    return new FolderScan(folder.root, installedGrammars).scan();
  }

  for (const [title, expected, files] of cases)
    it(`follows ${title}`, async () => {
      const ids = (await scan(files)).uses.flatMap(({ groupId }) => groupId ?? []);
      const groups = ids.map((id) => (id.kind === 'inferred' ? `~${id.value}` : (getValue(id) ?? '?')));
      assert.equal(groups.join(' '), expected);
    });

  it('adds the group in which a NestJS client reads replies', async () => {
    const { services } = await scan(cases.find(([title]) => title === 'a NestJS server')?.[2] ?? {});
    assert.deepEqual(services[0]?.groupIds?.map(getValue).sort(), ['a', 'a-server', 'b', 'b-client']);
  });

  it('lists the group of a Micronaut listener, whose direction is unknown', async () => {
    const { services } = await scan({
      'Desk.java': `import io.micronaut.configuration.kafka.annotation.*;
      @KafkaListener(groupId = "a") class Desk { @Topic("orders") void on() {} }`,
    });
    assert.deepEqual(services[0]?.groupIds?.map(getValue), ['a']);
  });

  it('lists the IDs in each language, without comments, tests and other services', async () => {
    const sources = {
      'a.py': "from confluent_kafka import Consumer\nConsumer({'group.id': 'py'})",
      'a.go':
        'package a\nimport "github.com/twmb/franz-go/pkg/kgo"\nfunc a() { kgo.ConsumerGroup("go"); router.Group("no") }',
      'a.cs': 'using Confluent.Kafka;\nvar c = new ConsumerConfig { GroupId = "cs" };',
      'a.rs': 'use rdkafka::ClientConfig;\nfn a() { ClientConfig::new().set("group.id", "rs"); }',
      'a.rb': 'require "kafka"\nkafka.consumer(group_id: "rb")',
      'a.php': "<?php $c = new RdKafka\\Conf(); $c->set('group.id', 'php');",
      'a.scala': 'import akka.kafka._\nobject A { val s = ConsumerSettings(a, b).withGroupId("scala") }',
      'a.ts': `${kafkaJs}${subscriber("'ts'")}// groupId: 'no'\nkafka.producer({ transactionalId: 'tx' });`,
      'a.toml': '[kafka]\ngroup_id = "toml"',
      'a.conf': 'kafka { group.id = "conf" }',
      '.env': 'KAFKA_GROUP_ID=env\nGOOGLE_CLIENT_ID=no',
    };
    const other = kafkaJs + subscriber("'no'");
    const { services } = await scan({
      ...sources,
      'test/a.ts': other,
      'b/package.json': '{}',
      'b/a.ts': other,
    });
    const service = services.find((candidate) => candidate.folder === '.');
    assert.deepEqual(
      service?.groupIds?.map(getValue).sort(),
      Object.keys(sources)
        .map((path) => path.split('.')[1])
        .sort(),
    );
    assert.deepEqual(service?.clientIds?.map(getValue), ['till']);
    assert.deepEqual(service?.transactionalIds?.map(getValue), ['tx']);
  });
});
