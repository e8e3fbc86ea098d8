/** Tests when the files of a workspace prove that a Spring listener rejects a type ID. */
import assert from 'node:assert/strict';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { englishLocalizer } from '../../../src/base/localizer.ts';
import { unreadableType } from '../../../src/diagnosis/rules/unreadableType.ts';
import { findUnreadableType } from '../../../src/project/findUnreadableType.ts';

type Files = Readonly<Record<string, string>>;

const subject = { role: 'consumer', groupId: 'billing', topic: 'orders', partition: 0, offset: 3 } as const;
const foreignType = 'com.shop.orders.Order';
const listenerPath = 'src/main/java/Listener.java';
const profilePath = 'payments/src/main/resources/application-dev.properties';
const json = 'spring.kafka.consumer.properties.spring.json';

function createPom(group: string, parent = 'spring-boot-starter-parent'): string {
  return `<parent>${parent}</parent><groupId>com.shop</groupId><dependency><groupId>${group}</groupId></dependency>`;
}

const workspace: Files = {
  'orders/src/main/java/com/shop/orders/Order.java': 'package com.shop.orders;\nrecord Order() {}',
  'payments/pom.xml': createPom('org.springframework.kafka'),
  'payments/src/main/java/Order.java': 'package com.shop.payments;\nrecord Order() {}',
  [`payments/${listenerPath}`]: '@KafkaListener(topics = "orders", groupId = "billing")\n// JsonDeserializer',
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
  const root = await mkdtemp(join(tmpdir(), 'eddy-spring-'));
  try {
    for (const [path, text] of Object.entries({ ...workspace, ...changes })) {
      await mkdir(dirname(join(root, path)), { recursive: true });
      await writeFile(join(root, path), text);
    }
    const place = { name: 'orders', line: 0, path: listenerPath, pathInService: listenerPath };
    return await findUnreadableType(subject, typeId, {
      assignments: [],
      references: [
        { ...place, act: 'reads', service: 'payments', file: join(root, 'payments', listenerPath) },
        { ...place, act: 'writes', service: 'orders', file: join(root, 'orders', listenerPath) },
      ],
    });
  } finally {
    await rm(root, { recursive: true });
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

  const silentCases: readonly (readonly [string, string, Files])[] = [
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
    ['settings in a Compose file', foreignType, { 'compose.yml': 'SPRING_JSON_TRUSTED_PACKAGES' }],
    ['a factory in the code', foreignType, { 'payments/src/main/java/A.java': 'ConsumerFactory factory()' }],
    [
      'an undeclared group',
      foreignType,
      { [`payments/${listenerPath}`]: '@KafkaListener(topics = "orders")' },
    ],
  ];
  for (const [name, typeId, changes] of silentCases)
    it(`reports nothing for ${name}`, async () => assert.equal(await find(typeId, changes), undefined));
});
