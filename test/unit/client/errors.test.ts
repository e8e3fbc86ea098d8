/** Tests the conversion of thrown values and error codes to KafkaError. */
import assert from 'node:assert/strict';
import { brokerError, localError, toKafkaError } from '../../../src/client/errors.ts';

describe('toKafkaError', () => {
  it('returns a KafkaError unchanged', () => {
    const error = localError('CLOSED', 'gone');
    assert.equal(toKafkaError(error), error);
  });

  it('maps a refused connection to a retriable network error', () => {
    const refused = Object.assign(new Error('connect ECONNREFUSED 127.0.0.1:9'), { code: 'ECONNREFUSED' });
    const error = toKafkaError(refused);
    assert.deepEqual([error.code, error.name, error.retriable], [-1, 'NETWORK', true]);
  });

  it('names the address that refused the connection', () => {
    const address = { address: '10.0.0.7', port: 9092 };
    const refused = Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED', ...address });
    assert.equal(toKafkaError(refused).message, '10.0.0.7:9092 refused the connection.');
  });

  it('uses a thrown string as the message', () => {
    assert.deepEqual([toKafkaError('oops').name, toKafkaError('oops').message], ['UNKNOWN', 'oops']);
  });
});

describe('brokerError', () => {
  it('takes the name and the retriable flag from the error code', () => {
    const error = brokerError(6);
    assert.deepEqual([error.code, error.name, error.retriable], [6, 'NOT_LEADER_OR_FOLLOWER', true]);
  });

  it('prefers the message of the broker to the default message', () => {
    assert.equal(brokerError(17, 'name is too long').message, 'name is too long');
  });

  it('names the missing permission and the resource', () => {
    const messageOf = (code: number): string =>
      brokerError(code, 'Authorization failed.', { operation: 'Read', topic: 'orders', group: 'billing' })
        .message;
    assert.match(messageOf(29), /^No Read permission on topic "orders"\./);
    assert.match(messageOf(30), /^No Read permission on group "billing"\./);
    assert.match(messageOf(31), /^No Read permission on the cluster\./);
    assert.equal(messageOf(17), 'Authorization failed.');
  });
});
