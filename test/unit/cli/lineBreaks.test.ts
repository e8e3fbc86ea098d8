/** Checks that a line break in an ID does not start a new line of output. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { printError } from '../../../src/cli/output.ts';

describe('line breaks in notes', () => {
  it('escapes the line break of an ID, and keeps the lines of a stack trace', () => {
    const write = mock.method(process.stderr, 'write', () => true);
    try {
      printError('group a\nb failed\n    at join (group.ts:1)');
    } finally {
      write.mock.restore();
    }
    assert.equal(
      write.mock.calls.at(-1)?.arguments[0],
      'eddy: group a\\nb failed\n    at join (group.ts:1)\n',
    );
  });
});
