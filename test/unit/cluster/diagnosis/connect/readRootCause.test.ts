/** Tests the line that describes the failure of a connector. */
import assert from 'node:assert/strict';
import { readRootCause } from '../../../../../src/cluster/diagnosis/connect/readRootCause.ts';

describe('readRootCause', () => {
  it('returns the innermost exception that has a message, in one line', () => {
    const trace = [
      'a.ConnectException: wrapper',
      'Caused by: a.b.SqlException: no slot',
      '  Hint: create one',
      '\tat a.B.run(B.java:1)',
      '\tSuppressed: a.CloseException: closed',
      '\tCaused by: a.OtherException: unrelated',
      'Caused by: java.io.EOFException',
      '\t... 3 more',
    ];
    assert.equal(readRootCause(trace.join('\n')), 'SqlException: no slot Hint: create one');
    assert.equal(readRootCause('java.io.EOFException\r\n\tat a.B.run(B.java:1)'), 'EOFException');
    assert.equal(readRootCause(''), undefined);
  });

  it('limits the length', () => {
    assert.equal(readRootCause('long '.repeat(10_000))?.length, 300);
  });

  for (const masked of [
    'no driver for jdbc:postgresql://db/shop?user=app&password=***',
    'cannot reach mongodb://app:***@db:27017',
    'cannot reach jdbc:oracle:thin:app/***@db',
    'Authorization: Bearer ***',
    'Invalid value *** for configuration database.password',
    'aws.secret.access.key = *** is invalid',
    'password authentication failed for user "app"',
  ]) {
    it(`returns ${masked}`, () => assert.equal(readRootCause(masked.replace('***', 'Example/123')), masked));
  }

  it('masks a quoted value with spaces', () => {
    assert.equal(readRootCause('{"password":"a b","port":1}'), '{"password":***,"port":1}');
  });
});
