/** Tests arrows on the topic map that come from configuration alone, without a call in the code. */
import assert from 'node:assert/strict';
import { scanArrows } from '../arrows.ts';

const properties = 'shop/src/main/resources/application.properties';

function stream(...lines: readonly string[]): string {
  return lines.map((line) => `spring.cloud.stream.${line}\n`).join('');
}

describe('directions in configuration', () => {
  const cases: readonly (readonly [title: string, text: string, arrows: readonly string[]])[] = [
    [
      'function bindings read and write',
      stream('bindings.pack-in-0.destination=paid,gifted', 'bindings.pack-out-0.destination=packed'),
      ['reads gifted', 'reads paid', 'writes packed'],
    ],
    [
      'an input of a function that is not bound reads nothing',
      `spring.cloud.function.definition=weigh|pack\n${stream(
        'bindings.weighpack-in-0.destination=paid',
        'bindings.ship-in-0.destination=packed',
        'bindings.audit-out-0.destination=audited',
      )}`,
      ['reads paid', 'writes audited'],
    ],
    [
      'an alias has the direction of its function binding',
      stream('function.bindings.pack-in-0=orders', 'bindings.orders.destination=paid'),
      ['reads paid'],
    ],
    [
      'annotation-based bindings have the direction in their names',
      stream(
        'bindings.input.destination=paid',
        'bindings.parcelsOut.destination=packed',
        'bindings.guest-check-in.destination=arrived',
        'bindings.parcels.destination=unknown',
        'bindings.parcels.group=packers',
      ),
      ['reads paid', 'writes packed'],
    ],
    [
      'consumer and producer properties and lists of bindings give the direction',
      stream(
        'bindings.a.destination=paid',
        'kafka.bindings.a.consumer.dlq-name=failed',
        'bindings.b.destination=packed',
        'bindings.b.producer.partition-count=3',
        'output-bindings=c',
        'bindings.c.destination=audited',
      ),
      ['reads paid', 'writes audited', 'writes failed', 'writes packed'],
    ],
    [
      'a destination that refers to another key gives that key its direction',
      `shop.packed=packed\n${stream('bindings.pack-out-0.destination=$' + '{shop.packed}')}`,
      ['writes packed'],
    ],
    [
      'a binding of a RabbitMQ binder is not a topic',
      stream(
        'binders.jobs.type=rabbit',
        'binders.events.type=kafka',
        'default-binder=jobs',
        'bindings.print-out-0.destination=labels',
        'bindings.pack-out-0.destination=packed',
        'bindings.pack-out-0.binder=events',
      ),
      ['writes packed'],
    ],
    [
      'channels of Quarkus read and write, except in the test profile',
      `mp.messaging.incoming.orders.connector=smallrye-kafka
mp.messaging.incoming.orders.topic=paid
mp.messaging.incoming.orders.dead-letter-queue.topic=failed
%prod.mp.messaging.outgoing.parcels.topic=packed
%test.mp.messaging.outgoing.parcels.topic=tested
mp.messaging.outgoing.lamps.connector=smallrye-mqtt
mp.messaging.outgoing.lamps.topic=lit`,
      ['reads paid', 'writes failed', 'writes packed'],
    ],
    [
      'the default topic of a template is written',
      'spring.kafka.template.default-topic=packed',
      ['writes packed'],
    ],
  ];
  for (const [title, text, arrows] of cases)
    it(title, async () => assert.deepEqual(await scanArrows({ [properties]: text }), arrows));

  it('a default topic that only a listener uses is not written', async () => {
    const arrows = await scanArrows({
      [properties]: 'spring.kafka.template.default-topic=paid',
      'shop/src/main/java/Packer.java': `import org.springframework.kafka.annotation.KafkaListener;
class Packer { @KafkaListener(topics = "\${spring.kafka.template.default-topic}") void pack(String order) {} }`,
    });
    assert.deepEqual(arrows, ['reads paid']);
  });

  it('files that configure another service draw no arrow', async () => {
    const binding = stream('bindings.pack-out-0.destination=packed');
    const arrows = await scanArrows({
      'config-server/src/main/resources/config/shop.properties': binding,
      'deploy/application.properties': binding,
      'shop/src/main/resources/application-test.properties': binding,
      'shop/src/main/resources/map.yaml': `data:\n  application.properties: |\n    ${binding}`,
      'compose.yaml': `services:\n  shop:\n    environment:\n      ${binding.replace('=', ': ')}`,
      'deploy.sh': `cat > application.properties <<END\n${binding}END\n`,
    });
    assert.deepEqual(arrows, []);
  });
});
