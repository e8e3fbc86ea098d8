/** Tests when the files of a workspace prove that a Spring listener rejects a type ID. */
import assert from 'node:assert/strict';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import { buildWorkspaceModel } from '../../../../src/analysis/workspace/model/workspaceModel.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { unreadableType } from '../../../../src/cluster/diagnosis/rules/unreadableType.ts';
import { findUnreadableType } from '../../../../src/services/project/findUnreadableType.ts';
import { installedGrammars } from '../../analysis/workspace/analysis/installedGrammars.ts';
import { TestFolder } from '../../analysis/workspace/testFolder.ts';

type Files = Readonly<Record<string, string>>;

const subject = { role: 'consumer', groupId: 'billing', topic: 'orders', partition: 0, offset: 3 } as const;
const foreignType = 'com.shop.orders.Order';
const listenerPath = 'src/main/java/Listener.java';
const profilePath = 'payments/src/main/resources/application-dev.properties';
const json = 'spring.kafka.consumer.properties.spring.json';

function createPom(group: string, parent = 'spring-boot-starter-parent'): string {
  return `<parent>${parent}</parent><groupId>com.shop</groupId><dependency><groupId>${group}</groupId></dependency>`;
}

function createListener(attributes = 'groupId = "billing"'): string {
  return `import org.springframework.kafka.annotation.KafkaListener;
    class Listener { @KafkaListener(topics = "orders", ${attributes}) void read(Order order) {} } // JsonDeserializer`;
}

const withLibrary: Files = {
  'settings.gradle': "include 'payments', 'shared'",
  'shared/build.gradle': '',
  'payments/build.gradle': "dependencies { implementation project(':shared') }",
  'payments/src/main/java/App.java':
    '@SpringBootApplication class App { public static void main(String[] args) {} }',
};
const workspace: Files = {
  'orders/pom.xml': '',
  'orders/src/main/java/com/shop/orders/Order.java': 'package com.shop.orders;\nrecord Order() {}',
  'payments/pom.xml': createPom('org.springframework.kafka'),
  'payments/src/main/java/Order.java': 'package com.shop.payments;\nrecord Order() {}',
  [`payments/${listenerPath}`]: createListener(),
  'payments/src/main/resources/application.yml': `
spring.kafka:
  producer.properties.spring.json.type.mapping: paid:com.shop.payments.Paid
  consumer:
    value-deserializer: org.springframework.kafka.support.serializer.JsonDeserializer
    properties:
      '[spring.json.type.mapping]': >
        refund:com.shop.refunds.Refund,
        order:com.shop.payments.Order`,
};
const trustAll: Files = { [profilePath]: `${json}.trusted.packages=*` };

async function find(typeId: string, changes: Files = {}) {
  const folder = new TestFolder();
  folder.create();
  try {
    folder.write({ ...workspace, ...changes });
    const scan = new FolderScan(folder.root, installedGrammars);
    const code = buildWorkspaceModel([{ ...(await scan.scan()), root: folder.root }]);
    return await findUnreadableType(subject, typeId, code, (query) => scan.checkTypeId(query));
  } finally {
    folder.remove();
  }
}

async function explain(typeId: string, changes?: Files): Promise<string> {
  const evidence = (await find(typeId, changes)) ?? assert.fail('no finding');
  const { message, fix } = unreadableType.explain({ key: '', subject, evidence }, englishLocalizer);
  return `${message} ${fix}`;
}

describe('findUnreadableType', () => {
  it("proposes a mapping to the service's own class for the class of another service", async () => {
    assert.match(
      await explain(foreignType, trustAll),
      /payments has no such class.* Add com\.shop\.orders\.Order:com\.shop\.payments\.Order to .*type\.mapping,/,
    );
  });

  it('proposes to trust the package of a class that the service has', async () => {
    const own = {
      'payments/src/main/kotlin/Events.kt': 'package com.shop.orders\ndata class Order(val id: Int)',
    };
    assert.match(await explain(foreignType, own), /Add com\.shop\.orders to .*trusted\.packages,/);
  });

  it('reports an untrusted package, even if the class may come from a dependency', async () => {
    assert.equal((await find('org.other.Order'))?.reason, 'untrusted');
  });

  it('reports a token that only the producer maps', async () => {
    assert.equal((await find('paid', trustAll))?.reason, 'missing');
  });

  it('reads the dependencies of Gradle', async () => {
    const gradle = (text: string) => ({ ...trustAll, 'payments/pom.xml': '', 'payments/build.gradle': text });
    assert.equal((await find(foreignType, gradle("group = 'com.shop'")))?.reason, 'missing');
    assert.equal(await find(foreignType, gradle("implementation project(':events')")), undefined);
  });

  it('checks the listener of a library with the settings of the application', async () => {
    const moved = { [`payments/${listenerPath}`]: '', [`shared/${listenerPath}`]: createListener() };
    assert.equal((await find(foreignType, { ...withLibrary, ...moved }))?.service, 'payments');
  });

  it('checks a Kotlin listener whose group is composed', async () => {
    const listener = `import org.springframework.kafka.annotation.KafkaListener
      @Component
      class Listener {
        @KafkaListener(topics = ["orders"], groupId = "bill" + "ing")
        fun read(order: Order) {}
      }\n`;
    const changes = { [`payments/${listenerPath}`]: '', 'payments/src/main/kotlin/Listener.kt': listener };
    assert.equal((await find(foreignType, changes))?.reason, 'untrusted');
  });

  it('reports a missing header if there is no default type', async () => {
    assert.equal((await find('', trustAll))?.reason, 'missing');
  });

  const silentCases: readonly (readonly [string, string, Files])[] = [
    ['no header and a default type', '', { [profilePath]: `${json}.value.default.type=a.B` }],
    [
      'no header and another deserializer',
      '',
      { [profilePath]: 'spring.kafka.consumer.value-deserializer=a.B' },
    ],
    [
      'no header and a factory in the code',
      '',
      { 'payments/src/main/java/A.java': 'class A { ConsumerFactory factory; }' },
    ],
    ['a mapped ID', 'order', {}],
    ['a class of the service', 'com.shop.payments.Order', {}],
    ['a subpackage of a mapped class', 'com.shop.refunds.v2.Refund', {}],
    ['a class of the JDK', 'java.util.HashMap', {}],
    ['a class that is not in the workspace', 'org.other.Order', trustAll],
    ['a trusted pattern', 'org.a.events.B', { [profilePath]: `${json}.trusted.packages=x, org.*.events` }],
    [
      'a dependency of the organization',
      foreignType,
      { ...trustAll, 'payments/pom.xml': createPom('com.shop') },
    ],
    ['an unknown parent POM', foreignType, { ...trustAll, 'payments/pom.xml': createPom('x', 'company') }],
    [
      'a generated class',
      foreignType,
      { ...trustAll, 'payments/target/classes/com/shop/orders/Order.class': '' },
    ],
    ['a mapping in a profile', foreignType, { [profilePath]: `${json}.type.mapping=${foreignType}:a.B` }],
    ['ignored headers', foreignType, { [profilePath]: `${json}.use.type.headers=false` }],
    ['a type method', foreignType, { [profilePath]: `${json}.value.type.method=a.B.c` }],
    ['a placeholder', foreignType, { [profilePath]: `${json}.trusted.packages=\${PACKAGES}` }],
    ['another deserializer', foreignType, { [profilePath]: 'spring.kafka.consumer.value-deserializer=a.B' }],
    ['imported settings', foreignType, { [profilePath]: 'spring.config.import=configserver:' }],
    ['invalid YAML', foreignType, { 'payments/src/main/resources/application-dev.yml': 'a: [' }],
    [
      'a Compose file in another folder',
      foreignType,
      { 'docker/compose.yml': 'SPRING_JSON_TRUSTED_PACKAGES' },
    ],
    ['settings in a Compose file', foreignType, { 'compose.yml': 'SPRING_JSON_TRUSTED_PACKAGES' }],
    [
      'a factory in the code',
      foreignType,
      { 'payments/src/main/java/A.java': 'class A { ConsumerFactory factory; }' },
    ],
    [
      'a factory in a library',
      foreignType,
      {
        ...withLibrary,
        'shared/src/main/kotlin/A.kt': 'fun create() = DefaultKafkaConsumerFactory(configs)\n',
      },
    ],
    [
      'another container factory',
      foreignType,
      { [`payments/${listenerPath}`]: createListener('groupId = "billing", containerFactory = "other"') },
    ],
    ['a profile that Git ignores', 'org.other.Order', { ...trustAll, '.gitignore': '*-dev.properties' }],
    [
      'an undeclared group',
      foreignType,
      { [`payments/${listenerPath}`]: createListener('clientIdPrefix = "billing"') },
    ],
  ];
  for (const [name, typeId, changes] of silentCases)
    it(`reports nothing for ${name}`, async () => assert.equal(await find(typeId, changes), undefined));
});
