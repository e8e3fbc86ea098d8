import assert from 'node:assert/strict';
import { emptyText } from '../../../../../../src/formats/kafkaFile/producerText.ts';
import { createTypeSample } from '../../../../../../src/formats/messages/shape/createTypeSample.ts';
import type { TopicShape } from '../../../../../../src/formats/messages/shape/topicShape.ts';
import { scanPayloads } from '../scanPayloads.ts';

const factories = [
  ['comparisons', 'return text.equals("paid") ? PAID : LATE;', 'paid', 'traffic'],
  ['a switch', 'return switch (text) { case "P" -> PAID; default -> LATE; };', 'P', 'traffic'],
  ['a map', 'return CODES.get(text);', 'ok', 'traffic'],
  [
    'a variable called name',
    'var name = text.trim(); return name.equals("ok") ? PAID : LATE;',
    'ok',
    'traffic',
  ],
  ['a map of a field', 'var code = text.trim(); return CODES.get(code);', 'P', 'traffic'],
  ['String.valueOf', 'return String.valueOf(text).equals("ok") ? PAID : LATE;', 'ok', 'traffic'],
  ['names in lower case', 'return find(r -> r.name().toLowerCase().equals(text));', 'paid', 'traffic'],
  ['Enum.valueOf', 'return Enum.valueOf(Result.class, text);', 'paid', 'code'],
  ['valueOf', 'return valueOf(text);', 'paid', 'code'],
  ['valueOf in upper case', 'return valueOf(text.toUpperCase());', 'LATE', 'code'],
  ['names', 'for (Result r : values()) if (r.name().equals(text)) return r; return null;', 'ok', 'code'],
] as const;

describe('enum factories', () => {
  for (const [title, body, result, origin] of factories)
    it(`suggests from the ${origin} if the factory uses ${title}`, async () => {
      const payloads = await scanPayloads({
        'Result.java': `enum Result {
          PAID("P"), LATE("L");
          final String code;
          Result(String code) { this.code = code; }
          static Result from(String text) { ${body} }
        }`,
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

  it('reads the field that a factory compares with a header', async () => {
    const payloads = await scanPayloads({
      'Billing.java': `import org.springframework.kafka.annotation.KafkaListener;
        import org.springframework.messaging.handler.annotation.Header;
        enum Result {
          PAID("ok"), LATE("late");
          final String code;
          Result(String code) { this.code = code; }
          static Result from(String text) { return find(r -> r.code.equals(text)); }
        }
        record Notice(int amount) {}
        class Billing {
          @KafkaListener(topics = "orders")
          void receive(Notice notice, @Header("result") String result) {
            switch (Result.from(result)) { case PAID -> store.save(notice); default -> {} }
          }
        }`,
    });
    assert.deepEqual(payloads[0]?.discriminator, { kind: 'header', name: 'result', value: 'ok' });
  });

  it('reads the field that a factory in a Kotlin companion compares', async () => {
    const payloads = await scanPayloads({
      'Billing.kt': `import org.springframework.kafka.annotation.KafkaListener
        enum class Result(val code: String) {
          PAID("ok"), LATE("late");
          companion object {
            fun from(code: String) = entries.first { it.code == code }
          }
        }
        data class Notice(val result: String)
        class Billing {
          @KafkaListener(topics = ["orders"])
          fun receive(notice: Notice) {
            if (Result.from(notice.result) == Result.PAID) store.save(notice)
          }
        }`,
    });
    const guess = createTypeSample('orders', { payloads, useCount: 1, unreadCount: 0 }, undefined, {
      now: 0,
    });
    assert.ok(guess.origin === 'code');
    assert.deepEqual([JSON.parse(guess.sample.fields.value), guess.sample.notes], [{ result: 'ok' }, []]);
  });
});
