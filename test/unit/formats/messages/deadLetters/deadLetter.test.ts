/** Tests dead letters with the headers that different frameworks add. */
import assert from 'node:assert/strict';
import {
  findOriginalTopic,
  hasErrorHeaders,
  toRedeliveryMessage,
} from '../../../../../src/formats/messages/deadLetters/deadLetter.ts';
import type { RecordHeader } from '../../../../../src/formats/messages/message.ts';

type Value = string | Uint8Array | null;

function deadLetter(...headers: readonly (readonly [string, Value])[]) {
  const all = headers.map(
    ([key, value]): RecordHeader => ({ key, value: value === null ? null : Buffer.from(value) }),
  );
  return { topic: 'orders.DLT', key: Buffer.from('7'), value: Buffer.from('v'), headers: all };
}

const bigEndian = (bytes: number, value: number): Uint8Array => {
  const buffer = Buffer.alloc(bytes);
  buffer.writeUInt32BE(value, bytes - 4);
  return buffer;
};

/** The headers of Spring's DeadLetterPublishingRecoverer. */
const springHeaders = (topic: string): readonly (readonly [string, Value])[] => [
  ['kafka_dlt-original-topic', topic],
  ['kafka_dlt-original-partition', bigEndian(4, 2)],
  ['kafka_dlt-original-offset', bigEndian(8, 41)],
  ['kafka_dlt-original-timestamp', bigEndian(8, 1_000)],
  ['kafka_dlt-original-timestamp-type', 'CreateTime'],
  ['kafka_dlt-original-consumer-group', 'billing'],
  ['kafka_dlt-exception-fqcn', 'org.springframework.kafka.listener.ListenerExecutionFailedException'],
  ['kafka_dlt-exception-cause-fqcn', 'java.lang.IllegalStateException'],
  ['kafka_dlt-exception-message', 'Listener failed'],
  ['kafka_dlt-exception-stacktrace', 'at …'],
];

/** The headers of Spring's retry topics. */
const retryHeaders: readonly (readonly [string, Value])[] = [
  ['kafka_original-topic', 'orders'],
  ['kafka_original-partition', bigEndian(4, 2)],
  ['kafka_exception-fqcn', 'java.lang.IllegalStateException'],
  ['kafka_dlt-original-consumer-group', 'billing'],
  ['retry_topic-original-timestamp', bigEndian(8, 1_000)],
  ['retry_topic-attempts', bigEndian(4, 4)],
  ['retry_topic-backoff-timestamp', bigEndian(8, 2_000)],
];

const connectHeaders: readonly (readonly [string, Value])[] = [
  ['__connect.errors.topic', 'payments'],
  ['__connect.errors.partition', '0'],
  ['__connect.errors.offset', '12'],
  ['__connect.errors.connector.name', 'sink'],
  ['__connect.errors.task.id', '0'],
  ['__connect.errors.stage', 'VALUE_CONVERTER'],
  ['__connect.errors.class.name', 'org.apache.kafka.connect.json.JsonConverter'],
  ['__connect.errors.exception.class.name', 'org.apache.kafka.connect.errors.DataException'],
  ['__connect.errors.exception.message', null],
  ['__connect.errors.exception.stacktrace', null],
];

const headerNames = ({ headers = [] }: { readonly headers?: readonly RecordHeader[] | undefined }) =>
  headers.map(({ key }) => key);

describe('dead letters', () => {
  it('finds the original topic', () => {
    assert.equal(findOriginalTopic(deadLetter(...springHeaders('orders'))), 'orders');
    assert.equal(findOriginalTopic(deadLetter(...retryHeaders)), 'orders');
    assert.equal(findOriginalTopic(deadLetter(...connectHeaders)), 'payments');
    assert.equal(findOriginalTopic(deadLetter(['x-original-topic', 'orders'])), 'orders');
    assert.equal(findOriginalTopic(deadLetter(['__streams.errors.topic', 'orders'])), 'orders');
    assert.equal(findOriginalTopic(deadLetter(['dead-letter-topic', 'orders'])), 'orders');
  });

  it('uses the first topic after repeated failures', () => {
    assert.equal(
      findOriginalTopic(deadLetter(...springHeaders('orders'), ...springHeaders('orders-retry'))),
      'orders',
    );
    assert.equal(
      findOriginalTopic(deadLetter(...connectHeaders, ...springHeaders('orders-retry'))),
      'payments',
    );
  });

  it('finds no original topic if the header is missing or names the same topic', () => {
    assert.equal(findOriginalTopic(deadLetter(['source', 'app'])), undefined);
    assert.equal(findOriginalTopic(deadLetter(['kafka_dlt-original-topic', null])), undefined);
    assert.equal(findOriginalTopic(deadLetter(...springHeaders('orders.DLT'))), undefined);
  });

  it('redelivers the original message without the added headers', () => {
    const originalHeaders = [
      ['trace', 'a'],
      ['trace', 'b'],
      ['empty', null],
      ['x-original-url', '/'],
    ] as const;
    for (const added of [springHeaders('orders'), connectHeaders]) {
      const message = deadLetter(...originalHeaders, ...added);
      assert.ok(hasErrorHeaders(message));
      const { key, value, headers, partition, timestamp } = toRedeliveryMessage(message, false);
      assert.deepEqual(
        [key, value, headers],
        [message.key, message.value, deadLetter(...originalHeaders).headers],
      );
      assert.deepEqual([partition, timestamp], [undefined, undefined]);
    }
    assert.ok(!hasErrorHeaders(deadLetter(...originalHeaders)));
  });

  it('keeps the error headers on request', () => {
    const message = deadLetter(...springHeaders('orders'), ...retryHeaders);
    assert.deepEqual(headerNames(toRedeliveryMessage(message, true)), headerNames(message));
  });

  it('supports a null key and value', () => {
    const { key, value } = toRedeliveryMessage({ ...deadLetter(), key: null, value: null }, false);
    assert.deepEqual([key, value], [undefined, null]);
  });
});

describe('the custom failure headers of a dead letter', () => {
  function listRetained(names: readonly string[], keepsError = false): readonly string[] | undefined {
    const headers = names.map((key) => ({ key, value: Buffer.from('text') }));
    const letter = { topic: 'orders.dlt', key: null, value: null, headers };
    return toRedeliveryMessage(letter, keepsError).headers?.map(({ key }) => key);
  }

  it('are removed, unless the user keeps them', () => {
    for (const name of ['x-error', 'errorMessage', 'reason', 'dlq.source.topic', 'original-partition']) {
      assert.deepEqual(listRetained(['x-original-url', name]), ['x-original-url']);
      assert.deepEqual(listRetained([name], true), [name]);
    }
  });

  it("do not include the message's own headers if a framework describes the failure", () => {
    const own = ['failure-reason', 'errorMessage', 'original-timestamp'];
    assert.deepEqual(listRetained([...own, 'kafka_dlt-exception-message', 'x-error', 'dlq-reason']), own);
  });

  it('include the custom origin if no framework has recorded one', () => {
    const origin = ['original-topic', 'original-offset'];
    assert.deepEqual(listRetained([...origin, 'x-exception-message']), []);
    assert.deepEqual(listRetained([...origin, 'x-exception-message', 'x-original-topic']), origin);
  });

  it('do not include a plain reason if another header describes the failure', () => {
    assert.deepEqual(listRetained(['reason', 'x-error']), ['reason']);
    assert.deepEqual(listRetained(['kafka_dlt-exception-message', 'reason']), ['reason']);
  });
});
