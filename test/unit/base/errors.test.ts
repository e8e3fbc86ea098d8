/** The message, stack and code of thrown values. */
import assert from 'node:assert/strict';
import { errorCode, errorMessage, errorStack } from '../../../src/base/errors.ts';

describe('errorMessage, errorStack and errorCode', () => {
  it('returns a message for any thrown value', () => {
    const messages = [new TypeError('bad'), 'text', 7, undefined].map(errorMessage);
    assert.deepEqual(messages, ['bad', 'text', '7', 'undefined']);
  });

  it('falls back to the message if there is no stack', () => {
    const error = new Error('bad');
    assert.match(errorStack(error), /^Error: bad\n +at /);
    delete error.stack;
    assert.deepEqual([error, 'text'].map(errorStack), ['bad', 'text']);
  });

  it('returns the code only if it is a string', () => {
    assert.equal(errorCode(Object.assign(new Error(), { code: 'ENOENT' })), 'ENOENT');
    for (const error of [new Error(), { code: 3 }, null, undefined])
      assert.equal(errorCode(error), undefined);
  });
});
