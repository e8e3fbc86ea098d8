/** The service that each use belongs to. In the expectations, `?` marks an inferred service. */
// @slow

import assert from 'node:assert/strict';
import { FolderScan } from '../../../../../src/analysis/workspace/folderScan.ts';
import { installedGrammars } from '../analysis/installedGrammars.ts';
import { TestFolder } from '../testFolder.ts';

type Files = Readonly<Record<string, string>>;

const imports =
  'import org.springframework.kafka.annotation.KafkaListener;\nimport org.springframework.kafka.core.KafkaTemplate;\n';
const java = (name: string, code: string) => `package shop.${name};\n${imports}${code}\n`;
const application = (name: string, annotations = '@ComponentScan("shop")') =>
  java(name, `@SpringBootApplication ${annotations} class Main {}`);
const listener = (annotations = '', topic = 'paid') =>
  java(
    'bus',
    `@Component ${annotations} class Inbox {\n@KafkaListener(topics = "${topic}") void on(String text) {}\n}`,
  );
const sender = (methods: string) =>
  java(
    'bus',
    `@Component class Sender implements Events {\nKafkaTemplate<String, String> template;\n${methods}\n}`,
  );
const dependencies = (line: string) => `dependencies {\n  ${line}\n}\n`;
const pom = (name: string, rest = '') => `<project><artifactId>${name}</artifactId>${rest}</project>`;
const busDependency = '<dependencies><dependency><artifactId>events</artifactId></dependency></dependencies>';
const busProfile = (isDefault: boolean) =>
  `<profiles><profile><activation><activeByDefault>${isDefault}</activeByDefault></activation>${busDependency}</profile></profiles>`;
const goReader = (name: string, topic: string) =>
  `package ${name}\nimport "github.com/segmentio/kafka-go"\nfunc Read() { kafka.NewReader(kafka.ReaderConfig{Topic: "${topic}"}) }\n`;
const pythonReader = (topic: string) =>
  `from kafka import KafkaConsumer\ndef read():\n    KafkaConsumer("${topic}")\n`;
const nodeSender =
  "import { Kafka } from 'kafkajs';\nexport function announce() { new Kafka({}).producer().send({ topic: 'paid', messages: [] }); }";
const settings = 'src/main/resources/application.properties';

const code: Files = {
  'till/Main.java': application('till'),
  'mail/Main.java': application('mail'),
  'bus/Inbox.java': listener(),
};
const gradle: Files = {
  ...code,
  'settings.gradle': "include 'till', 'mail', 'bus'",
  'till/build.gradle': '',
  'mail/build.gradle': '',
  'bus/build.gradle': '',
};
const shared: Files = { ...gradle, 'build.gradle': `subprojects { ${dependencies("api project(':bus')")} }` };
const unscanned: Files = { ...shared, 'mail/Main.java': application('mail', '') };
const till = ['till reads paid'];
const both = ['mail reads paid', 'till reads paid'];
const pay = 'void pay() { template.send("paid", ""); }';
const generatedMain = java(
  'bus',
  '@SpringBootApplication class Bus { static void main(String[] args) { SpringApplication.run(Bus.class); } }',
);
const npm: Files = {
  'bus/package.json': '{"name":"@shop/bus","main":"index.ts"}',
  'bus/index.ts': nodeSender,
  'till/package.json': '{"dependencies":{"@shop/bus":"*"}}',
};
const goMain = (body: string) => `package main\r\nimport "shop/bus"\r\nfunc main() { ${body} }\r\n`;
const recoverer: Files = {
  ...shared,
  'bus/Inbox.java': java(
    'bus',
    `import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
    @Configuration class Errors {\n@Bean Object recover() {
    return new DeadLetterPublishingRecoverer(template, (record, error) -> new TopicPartition("failed", -1)); }\n}`,
  ),
};

const cases: readonly (readonly [title: string, files: Files, uses: readonly string[]])[] = [
  [
    'assigns a dead-letter recoverer only to applications with a listener',
    { ...recoverer, 'till/Inbox.java': listener() },
    [...till, 'till writes failed'],
  ],
  [
    'keeps the recoverer of a listener with a topic pattern',
    {
      ...recoverer,
      'till/Inbox.java': listener(),
      'mail/Inbox.java': listener('', '.*').replace('topics', 'topicPattern'),
    },
    ['mail reads ', 'mail writes failed', ...till, 'till writes failed'],
  ],
  [
    'infers the services of a recoverer if none has a listener',
    recoverer,
    ['mail? writes failed', 'till? writes failed'],
  ],
  [
    'ignores a call of a method with the same name in an unrelated class',
    {
      ...shared,
      'bus/Inbox.java': sender(pay),
      'till/Checkout.java': java('till', 'class Checkout { void run(Sender sender) { sender.pay(); } }'),
      'mail/Postage.java': java('mail', 'class Postage { void run(Wallet wallet) { wallet.pay(); } }'),
    },
    ['till writes paid'],
  ],
  ['keeps the name of an unused library', gradle, ['bus? reads paid']],
  ...[
    'implementation project(":bus")',
    'api(project(path = ":bus"))',
    'runtimeOnly(projects.bus)',
    'api("shop:bus:1.0")',
  ].map((line) => [`follows ${line}`, { ...gradle, 'till/build.gradle': dependencies(line) }, till] as const),
  [
    'ignores comments and test dependencies',
    {
      ...gradle,
      'till/build.gradle': dependencies('testImplementation project(":bus") // api project(":bus")'),
    },
    ['bus? reads paid'],
  ],
  [
    'follows a renamed project from the root build file',
    {
      ...gradle,
      'settings.gradle': "include 'till', 'bus'\nproject(':bus').name = 'events'",
      'build.gradle': `project(':till') { ${dependencies("api project(':events')")} }`,
    },
    till,
  ],
  [
    'inherits Maven dependencies, but not managed ones',
    {
      ...code,
      'base/pom.xml': pom('base', busDependency),
      'bus/pom.xml': pom('events'),
      'till/pom.xml': pom('till', '<parent><artifactId>base</artifactId></parent>'),
      'mail/pom.xml': pom('mail', `<dependencyManagement>${busDependency}</dependencyManagement>`),
    },
    till,
  ],
  [
    'reads the dependencies of a Maven profile that is active by default',
    {
      ...code,
      'bus/pom.xml': pom('events'),
      'till/pom.xml': pom('till', busProfile(true)),
      'mail/pom.xml': pom('mail', busProfile(false)),
    },
    till,
  ],
  [
    'applies another Maven profile to the modules that import the library',
    {
      ...code,
      'base/pom.xml': pom('base', busProfile(false)),
      'bus/pom.xml': pom('events'),
      'till/pom.xml': pom('till', '<parent><artifactId>base</artifactId></parent>'),
      'till/Desk.java': java('till', 'import shop.bus.Inbox;\nclass Desk { Inbox inbox; }'),
      'mail/pom.xml': pom('mail', '<parent><artifactId>base</artifactId></parent>'),
    },
    till,
  ],
  [
    'ignores a Maven dependency for tests',
    {
      ...code,
      'bus/pom.xml': pom('events'),
      'till/pom.xml': pom('till', busDependency.replace('</dependency>', '<scope>test</scope>$&')),
    },
    ['bus? reads paid'],
  ],
  [
    'skips a class that the scan excludes',
    {
      ...shared,
      'mail/Main.java': application(
        'mail',
        '@ComponentScan(value = "shop", excludeFilters = @Filter(classes = Inbox.class))',
      ),
    },
    till,
  ],
  ['gives a listener to every application that scans it', shared, both],
  ['skips an application that does not scan the package', unscanned, till],
  [
    'follows an auto-configuration',
    {
      ...unscanned,
      'bus/Setup.java': java('bus', '@Import(Inbox.class) class Setup {}'),
      'bus/src/main/resources/META-INF/spring.factories': 'key=shop.bus.Setup',
    },
    both,
  ],
  [
    'reads the scanned packages in Kotlin',
    {
      ...shared,
      'mail/Main.java': '',
      'mail/Main.kt':
        'package shop.mail\n\nimport a.B\n\n@First(a = ["b"])\n@Second(a = ["b"])\n@SpringBootApplication(scanBasePackages = ["shop.bus"])\nclass Main {\n}\n\nfun main(args: Array<String>) {\n  runApplication<Main>(*args)\n}\n',
    },
    both,
  ],
  [
    'evaluates a condition on a property',
    {
      ...shared,
      'bus/Inbox.java': listener('@ConditionalOnProperty(prefix = "inbox", name = "on")'),
      [`till/${settings}`]: 'inbox.on=true',
    },
    till,
  ],
  [
    'infers the services behind another condition',
    { ...shared, 'bus/Inbox.java': listener('@Conditional(Leader.class)') },
    ['mail? reads paid', 'till? reads paid'],
  ],
  [
    "does not use another application's setting",
    {
      ...shared,
      'bus/Inbox.java': listener('', `\${inbox.topic}`),
      [`till/${settings}`]: 'inbox.topic=paid',
    },
    ['mail reads ', 'till reads paid'],
  ],
  [
    'gives each method of a publisher to its callers, through an interface',
    {
      ...shared,
      'bus/Inbox.java': sender(
        'void pay() { template.send("paid", ""); }\nvoid post() { template.send("sent", ""); }',
      ),
      'bus/Events.java': java('bus', 'interface Events { void pay(); void post(); }'),
      'till/Till.java': java('till', 'class Till { Events events; void run() { events.pay(); } }'),
      'mail/Mail.kt': 'class Mail(val events: Events) {\n  fun run() = events.post()\n}\n',
    },
    ['mail writes sent', 'till writes paid'],
  ],
  [
    'runs a scheduled relay where it is loaded',
    { ...unscanned, 'bus/Inbox.java': sender('@Scheduled void relay() { template.send("paid", ""); }') },
    ['till writes paid'],
  ],
  [
    'leaves a publisher without callers in its library',
    { ...shared, 'bus/Inbox.java': sender(pay) },
    ['bus? writes paid'],
  ],
  [
    'shares an unknown topic among the users of its library',
    { ...shared, 'bus/Inbox.java': sender('void pay(String topic) { template.send(topic, ""); }') },
    ['mail? writes ', 'till? writes '],
  ],
  [
    'follows convention plugins',
    {
      ...gradle,
      'buildSrc/src/main/kotlin/shop.events.gradle.kts': dependencies('api(project(":bus"))'),
      'buildSrc/src/main/kotlin/shop-app.gradle.kts': 'plugins { id("shop.events") }',
      'till/build.gradle': "plugins { id 'shop-app' }",
      'mail/build.gradle': "plugins { id 'shop-app' apply false }\ngroup = 'shop.events'",
    },
    till,
  ],
  [
    'follows an applied script',
    {
      ...gradle,
      'gradle/events.gradle': dependencies('api project(":bus")'),
      'till/build.gradle': 'apply from: "$rootDir/gradle/events.gradle"',
    },
    till,
  ],
  ...['subprojects { if (name == "till") { # } }', 'configure(apps) { # }'].map(
    (block) =>
      [
        `confirms the dependencies of ${block} by imports`,
        {
          ...gradle,
          'build.gradle': block.replace('#', dependencies('api project(":bus")')),
          'bus/Money.java': java('bus', 'class Money {}'),
          'till/Till.java': java('till', 'import shop.bus.Money; class Till {}'),
        },
        till,
      ] as const,
  ),
  ['evaluates a negated profile', { ...shared, 'bus/Inbox.java': listener('@Profile("!test")') }, both],
  [
    'evaluates an included profile',
    {
      ...shared,
      'bus/Inbox.java': listener('@Profile({"a", "inbox"})'),
      [`till/${settings}`]: 'spring.profiles.include=inbox',
    },
    till,
  ],
  [
    'infers a service that has settings for an inactive profile',
    {
      ...shared,
      'bus/Inbox.java': listener('@Profile("inbox")'),
      'till/src/main/resources/application-inbox.properties': 'a=b',
    },
    ['till? reads paid'],
  ],
  [
    'lets @ComponentScan replace the default scan',
    {
      ...shared,
      'mail/Main.java': 'package shop; @SpringBootApplication @ComponentScan("shop.mail") class Main {}',
    },
    till,
  ],
  [
    'does not load a class whose constant is read',
    {
      ...unscanned,
      'mail/Mail.java': java('mail', 'class Mail { int size = Inbox.MAX_SIZE; }'),
      'mail/Post.kt': 'class Post {\n  fun size() = Inbox.MAX_SIZE\n}\n',
    },
    till,
  ],
  [
    'infers the only user of a library for a method without callers',
    { ...gradle, 'till/build.gradle': dependencies('api project(":bus")'), 'bus/Inbox.java': sender(pay) },
    ['till? writes paid'],
  ],
  [
    'keeps a listener in its application if no other application loads it',
    { ...unscanned, 'till/Main.java': application('till', ''), 'bus/Bus.java': generatedMain },
    ['bus reads paid'],
  ],
  ['ignores the generated main class of a library', { ...shared, 'bus/Bus.java': generatedMain }, both],
  [
    'keeps a service with a port that others depend on',
    { ...unscanned, 'bus/Bus.java': generatedMain, [`bus/${settings}`]: 'server.port=8081' },
    ['bus reads paid', 'till reads paid'],
  ],
  [
    'keeps a service with a Dockerfile that is also built as a library',
    {
      ...gradle,
      'bus/Bus.java': generatedMain,
      'bus/Dockerfile': '',
      'bus/build.gradle': "plugins { id 'java-library' }",
      'mail/Main.java': application('mail', ''),
      'mail/build.gradle': dependencies('api project(":bus")'),
    },
    ['bus reads paid'],
  ],
  [
    'distinguishes overloads by their parameter types',
    {
      ...shared,
      'bus/Inbox.java': sender(
        'void emit(Paid event) { template.send("paid", ""); }\nvoid emit(Sent event) { template.send("sent", ""); }',
      ),
      'till/Till.java': java('till', 'class Till { Sender sender; void run() { sender.emit(new Paid()); } }'),
      'mail/Mail.kt': 'class Mail(val sender: Sender) {\n  fun run(event: Sent) = sender.emit(event)\n}\n',
    },
    ['mail writes sent', 'till writes paid'],
  ],
  ...[
    ['Till.java', 'class Till { Object run() { return new Paid(); } }'],
    ['Till.java', 'class Till { Object run() { return Paid.builder().build(); } }'],
    ['Till.kt', 'class Till {\n  fun run() = Paid()\n}\n'],
    ['Till.kt', 'class Till {\n  fun run() = Paid.of(1)\n}\n'],
  ].map(
    ([name, text = ''], index) =>
      [
        `runs an event listener only where its event is created (${index + 1})`,
        {
          ...shared,
          'bus/Inbox.java': sender('@EventListener void on(Paid event) { template.send("paid", ""); }'),
          'bus/Paid.java': java('bus', 'class Paid {}'),
          [`till/${name}`]: text,
          'mail/Mail.java': java('mail', 'class Mail { void run() { Paid paid = parse(Paid.class); } }'),
          'mail/Post.kt': 'class Post {\n  fun run() = parse(Paid::class.java)\n}\n',
        },
        ['till writes paid'],
      ] as const,
  ),
  [
    'finds a call through an inherited field',
    {
      ...shared,
      'bus/Inbox.java': sender(pay),
      'bus/Base.java': java('bus', 'class Base { protected Sender sender; }'),
      'till/Till.java': java('till', 'class Till extends Base { void run() { sender.pay(); } }'),
    },
    ['till writes paid'],
  ],
  [
    'finds a call of a companion object',
    {
      ...shared,
      'bus/Inbox.java': '',
      'bus/Sender.kt': `${imports}class Sender {\n  companion object {\n    fun pay(template: KafkaTemplate<String, String>) {\n      template.send("paid", "")\n    }\n  }\n}\n`,
      'till/Till.kt': 'class Till {\n  fun run() = Sender.pay(template)\n}\n',
    },
    ['till writes paid'],
  ],
  [
    'splits Go programs that use different files of one package',
    {
      'go.mod': 'module shop',
      'bus/paid.go': `${goReader('bus', 'paid')}type Paid struct{}\nfunc (p *Paid) Close() {}`,
      'bus/sent.go': goReader('bus', 'sent').replace('Read()', 'listen()'),
      'bus/start.go': 'package bus\nfunc Start() { listen() }',
      'cmd/till/main.go': goMain('bus.Read()'),
      'cmd/mail/main.go': goMain('bus.Start(); file.Close()'),
    },
    ['cmd/mail reads sent', 'cmd/till reads paid'],
  ],
  [
    'splits a Nest monorepo',
    {
      'package.json': '{}',
      'nest-cli.json': JSON.stringify({
        projects: {
          till: { root: 'apps/till' },
          mail: { root: 'apps/mail' },
          bus: { root: 'libs/bus', type: 'library' },
        },
      }),
      'libs/bus/index.ts': nodeSender,
      'apps/till/main.ts': "import { announce } from '@app/bus';",
      'apps/mail/main.ts': "import { other } from '@app/bus';",
    },
    ['apps/till writes paid'],
  ],
  [
    'follows npm workspaces',
    { ...npm, 'till/main.ts': "import { announce } from '@shop/bus';" },
    ['till writes paid'],
  ],
  ['infers the only dependant if it does not refer to the file', npm, ['till? writes paid']],
  [
    'follows a project reference of .NET',
    {
      'Bus/Bus.csproj': '',
      'Till/Program.cs': 'services.AddHostedService<Inbox>();',
      'Bus/Inbox.cs':
        'using Confluent.Kafka;\nclass Inbox(IConsumer<string, string> consumer) { void Run() => consumer.Subscribe("paid"); }',
      'Till/Till.csproj':
        '<Project Sdk="Microsoft.NET.Sdk.Web"><ProjectReference Include="..\\Bus\\Bus.csproj" /></Project>',
    },
    ['Till reads paid'],
  ],
  [
    'names a Go program after the folder above cmd',
    {
      'go.mod': 'module shop',
      'till/cmd/main.go': 'package main\nimport "shop/inbox"\nfunc main() { inbox.Read() }',
      'inbox/inbox.go': goReader('inbox', 'paid'),
      'mail/cmd/main.go': goReader('main', 'paid'),
    },
    both,
  ],
  [
    'splits a project into the folders that have a Dockerfile',
    {
      'requirements.txt': '',
      'till/Dockerfile': '',
      'till/app/main.py': pythonReader('paid'),
      'mail/Dockerfile': '',
      'mail/main.py': `from common.inbox import read\n${pythonReader('paid')}`,
      'common/inbox.py': pythonReader('sent'),
      'tool.py': pythonReader('lost'),
    },
    ['. reads lost', 'mail reads paid', 'mail? reads sent', 'till reads paid'],
  ],
  [
    'assigns shared Python code to the services that copy or install it',
    {
      'common/inbox.py': pythonReader('sent'),
      'apps/till/requirements.txt': '',
      'apps/till/Dockerfile': 'COPY --chown=app ./common/ /app/common',
      'apps/till/main.py': 'from inbox import read',
      'apps/mail/requirements.txt': '-e ../../common',
      'apps/mail/main.py': 'from common.inbox import read',
      'apps/desk/requirements.txt': '# -e ../../common',
      'apps/desk/Dockerfile': 'COPY common common',
      'apps/desk/common/inbox.py': 'def read(): pass',
      'apps/desk/main.py': 'from common.inbox import read',
    },
    ['apps/mail? reads sent', 'apps/till? reads sent'],
  ],
  [
    'distinguishes a Python dependency from a path in the settings of a tool',
    {
      'common/outbox.py': pythonReader('paid'),
      'mail/pyproject.toml': '',
      'mail/inbox.py': pythonReader('sent'),
      'till/pyproject.toml':
        '[tool.uv.sources]\ncommon = { path = "../common" }\n[tool.ruff]\nexclude = ["../mail"]',
      'till/main.py': 'from outbox import read',
    },
    ['mail reads sent', 'till reads paid'],
  ],
  [
    'needs no main class in the only JVM module',
    { 'bus/pom.xml': pom('bus'), 'bus/Inbox.java': listener(), 'web/package.json': '{}' },
    ['bus reads paid'],
  ],
  [
    'keeps the name of a project with one Dockerfile',
    { 'package.json': '', 'src/Dockerfile': '', 'src/main.ts': nodeSender },
    ['. writes paid'],
  ],
];

describe('services and their libraries', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  async function listArrows(
    scan = new FolderScan(folder.root, installedGrammars),
  ): Promise<readonly string[]> {
    const { uses } = await scan.scan();
    return uses
      .filter(({ role }) => role !== undefined)
      .map((use) => `${use.serviceFolder}${use.isServiceInferred ? '?' : ''} ${use.role} ${use.name}`)
      .sort();
  }

  for (const [title, files, expected] of cases)
    it(title, async () => {
      folder.write(files);
      assert.deepEqual(await listArrows(), expected);
    });

  it('follows a method that an unsaved edit moves, and infers the services of a new one', async () => {
    const scan = new FolderScan(folder.root, installedGrammars);
    folder.write({
      ...shared,
      'bus/Inbox.java': sender(pay),
      'till/Till.java': java('till', 'class Till { Sender sender; void run() { sender.pay(); } }'),
    });
    await scan.scan();
    const edited = sender(`void post() { template.send("sent", ""); }\n${pay}`);
    const { uses } = await scan.scanText('bus/Inbox.java', edited);
    assert.deepEqual(
      uses.map((use) => `${use.serviceFolder}${use.isServiceInferred ? '?' : ''} ${use.name}`).sort(),
      ['mail? sent', 'till paid', 'till? sent'],
    );
  });

  it('lists the main classes of each service, also from files without Kafka code', async () => {
    folder.write({
      ...shared,
      'till/Till.java': 'package shop;\nclass Till { public static void main(String[] args) {} }',
      'mail/Mail.kt': 'package shop\nfun main() {}',
    });
    const { services } = await new FolderScan(folder.root, installedGrammars).scan();
    const classes = Object.fromEntries(services.map((service) => [service.folder, service.mainClasses]));
    assert.deepEqual(classes, { till: ['shop.Till'], mail: ['shop.Mail', 'shop.MailKt'] });
  });

  it('updates the services of an unchanged library after edits of other files', async () => {
    const scan = new FolderScan(folder.root, installedGrammars);
    folder.write(shared);
    assert.deepEqual(await listArrows(scan), both);
    folder.write({ 'mail/Main.java': application('mail', '') });
    assert.deepEqual(await listArrows(scan), till);
    folder.write({ 'build.gradle': '' });
    assert.deepEqual(await listArrows(scan), ['bus? reads paid']);
  });
});
