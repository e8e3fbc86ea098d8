/** The message, stack and code of thrown values. */
import assert from 'node:assert/strict';
import { errorCode, errorMessage, errorStack } from '../../../src/base/errors.ts';

describe('thrown values', () => {
  it('have a message, whatever their type', () => {
    const messages = [new TypeError('bad'), 'text', 7, undefined].map(errorMessage);
    assert.deepEqual(messages, ['bad', 'text', '7', 'undefined']);
  });

  it('have a stack that falls back to the message', () => {
    const error = new Error('bad');
    assert.match(errorStack(error), /^Error: bad\n +at /);
    delete error.stack;
    assert.deepEqual([error, 'text'].map(errorStack), ['bad', 'text']);
  });

  it('have a code only if it is a string', () => {
    assert.equal(errorCode(Object.assign(new Error(), { code: 'ENOENT' })), 'ENOENT');
    for (const error of [new Error(), { code: 3 }, null, undefined])
      assert.equal(errorCode(error), undefined);
  });
});
