import assert from 'node:assert/strict';
import { emptyText } from '../../../../../../src/formats/kafkaFile/producerText.ts';
import { createTypeSample } from '../../../../../../src/formats/messages/shape/createTypeSample.ts';
import type { TopicShape } from '../../../../../../src/formats/messages/shape/topicShape.ts';
import { scanPayloads } from '../scanPayloads.ts';

const factories = [
  ['comparisons', 'return text.equals("paid") ? PAID : LATE;', 'paid', 'traffic'],
  ['a switch', 'return switch (text) { case "P" -> PAID; default -> LATE; };', 'P', 'traffic'],
  ['a map', 'return CODES.get(text);', 'ok', 'traffic'],
  ['valueOf', 'return valueOf(text);', 'paid', 'code'],
  ['valueOf in upper case', 'return valueOf(text.toUpperCase());', 'LATE', 'code'],
  ['names', 'for (Result r : values()) if (r.name().equals(text)) return r; return null;', 'ok', 'code'],
] as const;

describe('enum factories', () => {
  for (const [title, body, result, origin] of factories)
    it(`suggests from the ${origin} if the factory uses ${title}`, async () => {
      const payloads = await scanPayloads({
        'Result.java': `enum Result { PAID, LATE; static Result from(String text) { ${body} } }`,
        'Notice.java': 'record Notice(String result) {}',
        'Billing.java': `import org.springframework.kafka.annotation.KafkaListener;
          class Billing {
            @KafkaListener(topics = "orders")
            void receive(Notice notice) { if (Result.from(notice.result()) == Result.PAID) store.save(notice); }
          }`,
      });
      const found = { payloads, useCount: 1, unreadCount: 0 };
      const shape = { example: { ...emptyText, value: JSON.stringify({ result }) } } as TopicShape;
      for (const preferred of [undefined, payloads[0]?.site])
        assert.equal(createTypeSample('orders', found, shape, { now: 0, preferred }).origin, origin);
      const guess = createTypeSample('orders', found, undefined, { now: 0 });
      assert.ok(guess.origin === 'code');
      assert.match(guess.sample.fields.value, /PAID/);
      assert.equal(
        guess.sample.notes.some(({ template }) => template.includes('guess')),
        origin === 'traffic',
      );
    });
});
