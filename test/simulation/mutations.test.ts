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
  'leader acknowledges before the in-sync replicas have the records',
  'consumers can read beyond the high watermark',
  'leader never reports a diverging epoch to a follower',
  'coordinator responds before its records are committed',
  'read_committed consumers see open transactions',
  "fenced producer can write in its successor's transaction",
  'coordinator applies the offsets of aborted transactions',
  'coordinator assigns a partition before its previous owner has revoked it',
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
