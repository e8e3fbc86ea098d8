/** Runs generated sequences of a user's steps, and checks after each step that no state is left over or lost. */
import * as fc from 'fast-check';
import { listSeeds } from './sequences/listSeeds.ts';
import { runSequence } from './sequences/runSequence.ts';
import { sequences } from './sequences/steps.ts';
import { TestBed } from './testBed.ts';

/** Together, these seeds run every step. Select them again when you change the list of steps. */
const quickSeeds = [4, 6, 17, 19];
const { EDDY_SHRINK } = process.env;
/** Shrinking takes minutes, because each failing attempt waits for its timeout. */
const shrinks = EDDY_SHRINK === '1';

describe('sequences of steps in the dashboard', function () {
  this.timeout(shrinks ? 0 : 300_000);
  const bed = new TestBed();
  const property = fc.property(sequences, (commands) => runSequence(bed, commands));

  for (const seed of listSeeds(quickSeeds)) {
    it(`keeps the invariants with seed ${seed}`, async () => {
      await fc.assert(property, { seed, numRuns: 1, plugins: [fc.unbiased()], endOnFailure: !shrinks });
    });
  }
});
