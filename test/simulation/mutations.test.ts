/**
 * Verifies that the simulation detects injected bugs. Every mutation must apply to the sources, and one
 * without a known catching seed is reported as pending. Only a few are simulated here.
 * `npm run simulate:mutations` runs them all.
 */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readCaught } from './mutations/caught.ts';
import { findCatchingSeed } from './mutations/findCatchingSeed.ts';
import { mutate } from './mutations/installMutation.ts';
import { mutations } from './mutations/mutationList.ts';

const root = join(import.meta.dirname, '..', '..', 'src');
const caught = new Map(readCaught().map((entry) => [entry.name, entry]));
/** Mutations that most seeds catch quickly, so that the test does not depend on one particular history. */
const replayed = [
  'acknowledges before the in-sync replicas have the records',
  'shows consumers what is not committed',
  'leader never tells a follower where their logs part',
  'coordinator answers before its records are committed',
  'shows readers of committed messages what open transactions have written',
  'a producer that was fenced may write in the transaction of the next',
  'keeps the offsets of aborted transactions',
  'gives a partition to a member before another has given it up',
];
/** The catching seed can change whenever the histories change. */
const seedsToTry = 12;

describe('mutations', () => {
  for (const mutation of mutations) {
    it(`is caught: ${mutation.name}`, async function () {
      assert.notEqual(mutate(readFileSync(join(root, mutation.file), 'utf8'), mutation), '');
      const previous = caught.get(mutation.name);
      if (previous === undefined) this.skip();
      if (!replayed.includes(mutation.name)) return;
      this.timeout(120_000);
      assert.ok(await findCatchingSeed(mutation, seedsToTry, previous));
    });
  }

  it('has a catching seed for at least 80% of the mutations', () =>
    assert.ok(caught.size >= mutations.length * 0.8));

  it('replays only mutations that exist', () => {
    const names = mutations.map(({ name }) => name);
    assert.deepEqual(
      replayed.filter((name) => !names.includes(name)),
      [],
    );
  });
});
