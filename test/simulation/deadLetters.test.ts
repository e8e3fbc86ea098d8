/**
 * Simulates a share group with a dead-letter topic under message loss, leader changes and crashes. Every
 * record is accepted or has a dead letter.
 */
import assert from 'node:assert/strict';
import { runHistories } from './histories.ts';
import { itSatisfiesInvariants } from './invariantTests.ts';
import { createHistory } from './mutations/findCatchingSeed.ts';
import { deadLetterMutations } from './mutations/groupMutations.ts';

const seeds = [1, 2, 3, 4];
/** Any of the seeds may catch these, so the test does not depend on one history. */
const mutationNames = [
  'new leader treats a record without its dead letter as completed',
  'dead letter is dropped after a temporary error',
  'dead letters beyond the first of a batch are not written',
];

describe('dead letter simulation', function () {
  this.timeout(300_000);
  const traces = itSatisfiesInvariants(seeds, 'deadLetters');

  it('includes new leaders of the topic and of its dead-letter topic', () => {
    const lines = traces().flat();
    assert.ok(lines.some((line) => / leads orders-\d in epoch [1-9]/.test(line)));
    assert.ok(lines.some((line) => / leads dlq\.orders-\d in epoch [1-9]/.test(line)));
  });

  it('includes faults while a dead letter is in flight', () => {
    const lines = traces().flat();
    assert.ok(lines.some((line) => line.includes('a dead letter is in flight')));
  });
});

describe('dead letter simulation with a mutation', function () {
  this.timeout(300_000);

  for (const name of mutationNames) {
    it(`reports the lost dead letter: ${name}`, async () => {
      const mutation = deadLetterMutations.find((candidate) => candidate.name === name);
      assert.ok(mutation !== undefined, `unknown mutation: ${name}`);
      let message: string | undefined;
      await runHistories(
        seeds.map((seed) => createHistory(mutation, seed)),
        1,
        ({ failure }) => {
          message = failure?.message;
          return failure !== undefined;
        },
        { mutation },
      );
      assert.match(message ?? 'no seed fails', /was not processed and has no dead letter/);
    });
  }
});
