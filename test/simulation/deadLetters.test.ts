/**
 * Simulates a share group with a dead-letter topic under message loss, leader changes and crashes. Every
 * record is accepted or has a dead letter.
 */
import assert from 'node:assert/strict';
import { itSatisfiesInvariants } from './invariantTests.ts';

describe('dead letter simulation', function () {
  this.timeout(300_000);
  const traces = itSatisfiesInvariants([1, 2, 3, 4], 'deadLetters');

  it('includes new leaders of the topic and of its dead-letter topic', () => {
    const lines = traces().flat();
    assert.ok(lines.some((line) => / leads orders-\d in epoch [1-9]/.test(line)));
    assert.ok(lines.some((line) => / leads dlq\.orders-\d in epoch [1-9]/.test(line)));
  });
});
