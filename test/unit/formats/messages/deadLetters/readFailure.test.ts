/** Tests the original position and the reason in the headers of each framework. */

import assert from 'node:assert/strict';
import { withEnvelopeHeaders } from '../../../../../src/formats/messages/deadLetters/failureEnvelope.ts';
import {
  readFailedGroup,
  readFailureOrigin,
  readFailureReason,
} from '../../../../../src/formats/messages/deadLetters/readFailure.ts';

function toHeaders(prefix: string, values: Readonly<Record<string, string | Buffer>>) {
  return Object.entries(values).map(([name, value]) => ({ key: prefix + name, value: Buffer.from(value) }));
}

describe('readFailureOrigin', () => {
  const expected = { topic: 'pots', partition: 2, offset: 49, timestamp: undefined };
  const position = (topic: string, offset: string) =>
    toHeaders('kafka_original-', { topic, partition: '2', offset });

  it('reads binary numbers and text', () => {
    const binary = {
      topic: 'pots',
      partition: Buffer.of(0, 0, 0, 2),
      offset: Buffer.of(0, 0, 0, 0, 0, 0, 0, 49),
    };
    for (const prefix of ['kafka_dlt-original-', 'kafka_original-', 'x-original-'])
      assert.deepEqual(readFailureOrigin('failed', toHeaders(prefix, binary)), expected);
    for (const prefix of ['__connect.errors.', '__streams.errors.', '__dlq.errors.', 'dead-letter-'])
      assert.deepEqual(
        readFailureOrigin('failed', toHeaders(prefix, { topic: 'pots', partition: '2', offset: '49' })),
        expected,
      );
  });

  it('skips retry topics, and uses the new offset of a message that was sent back', () => {
    const headers = [...position('pots', '3'), ...position('pots', '49'), ...position('pots-retry', '0')];
    assert.deepEqual(readFailureOrigin('pots-dlt', headers), expected);
    assert.equal(readFailureOrigin('pots', headers), undefined);
  });

  it('does not guess an invalid offset', () => {
    for (const offset of ['', '-1', 'not a number'])
      assert.equal(readFailureOrigin('pots-dlt', position('pots', offset)), undefined);
  });
});

describe('readFailureReason', () => {
  const cause = 'com.kiln.CrackException';
  for (const [prefix, values] of Object.entries({
    'kafka_dlt-exception-': {
      fqcn: 'a.Wrapper',
      stacktrace: `a.Wrapper\n\tat a\nCaused by: a.Other\n\tat b\r\nCaused by: ${cause}: too hot\r\n\tat c`,
    },
    'kafka_exception-': { fqcn: 'a.Wrapper', 'cause-fqcn': cause, message: 'Listener failed; too hot' },
    'x-exception-': { fqcn: cause, message: 'too hot' },
    '__connect.errors.exception.': { 'class.name': cause, message: 'too hot' },
    '__streams.errors.': { exception: cause, message: 'too hot' },
    'dead-letter-': {
      'exception-class-name': 'a.Wrapper',
      reason: 'failed',
      'cause-class-name': cause,
      cause: 'too hot',
    },
    'x-': { error: 'CrackException:\n too hot' },
  })) {
    it(`reads the root cause from ${prefix}*`, () => {
      assert.equal(readFailureReason(toHeaders(prefix, values)), 'CrackException: too hot');
    });
  }

  it('uses the latest failure, and limits its length', () => {
    const headers = ['old', 'n'.repeat(5_000)].flatMap((reason) => toHeaders('dead-letter-', { reason }));
    assert.equal(readFailureReason(headers), `${'n'.repeat(199)}…`);
    assert.equal(readFailureReason(toHeaders('', { traceparent: '00' })), undefined);
  });
});

describe('withEnvelopeHeaders', () => {
  const read = (json: string) => withEnvelopeHeaders({ headers: [], value: Buffer.from(json) });

  it('reads the reason, and the position only if it is complete', () => {
    const partial = read('{"error":"too hot","partition":0,"offset":4}');
    assert.equal(readFailureReason(partial), 'too hot');
    assert.equal(readFailureOrigin('pots-dlq', partial), undefined);
    const complete = read('{"error":"too hot","originalTopic":"pots","partition":0,"offset":4}');
    assert.equal(readFailureOrigin('pots-dlq', complete)?.offset, 4);
  });

  it('ignores a plain copy and malformed JSON', () => {
    for (const json of ['{"potId":7,"error":"ordinary data"}', '{"error":']) assert.deepEqual(read(json), []);
  });
});

describe("a share group's dead letter", () => {
  it('has a group and a reason', () => {
    const headers = toHeaders('__dlq.errors.', {
      group: 'kiln',
      'delivery.count': '5',
      message: 'Rejected.',
    });
    assert.deepEqual([readFailedGroup(headers), readFailureReason(headers)], ['kiln', 'Rejected.']);
  });
});
