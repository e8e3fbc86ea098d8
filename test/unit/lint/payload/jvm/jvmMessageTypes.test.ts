import assert from 'node:assert/strict';
import { scanPayloads } from '../scanPayloads.ts';
import { java } from './jvmProject.ts';

const events = ['record Paid(int cents) {}', 'record Sent(String carrier) {}'];

describe('message types of Java and Kotlin listeners', () => {
  for (const [handler, expected] of [
    ['@KafkaHandler void on(Sent sent) {}', true],
    ['@KafkaHandler(isDefault = true) void on(Sent sent) {}', false],
    ['@KafkaHandler void on(Object other) {}', false],
  ] as const) {
    it(`reports whether other types fail with ${handler}`, async () => {
      const code = `@KafkaListener(topics = "orders") class Orders { @KafkaHandler void on(Paid paid) {}\n${handler} }`;
      const [paid] = await scanPayloads(java(code, ...events));
      assert.equal(paid?.failsOnOtherTypes, expected);
    });
  }
});
