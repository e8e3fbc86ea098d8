/**
 * Checks the list of mutations and `caught.txt`, and plays the fixed scenarios. `mutationSeeds.test.ts`
 * replays some of the recorded seeds, and `npm run simulate:mutations` runs all mutations.
 */
// @slow

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { readCaught, rewriteCommand } from './mutations/caught.ts';
import { mutate } from './mutations/installMutation.ts';
import { mutations } from './mutations/mutationList.ts';

const root = join(import.meta.dirname, '..', '..', 'src');
const recordedNames = readCaught().map(({ name }) => name);

describe('mutations', () => {
  for (const mutation of mutations) {
    it(`changes one place in the sources: ${mutation.name}`, () => {
      const source = readFileSync(join(root, mutation.file), 'utf8');
      assert.notEqual(mutate(source, mutation), source);
    });

    const { scenario } = mutation;
    if (scenario === undefined) continue;
    it(`is caught by its scenario: ${mutation.name}`, async () => {
      const transcript = readFileSync(join(import.meta.dirname, 'scenarios', scenario.file), 'utf8');
      const workerPath = join(import.meta.dirname, 'mutations/scenarioWorker.ts');
      const [output] = await once(
        new Worker(workerPath, { workerData: { mutation, transcript } }),
        'message',
      );
      assert.doesNotMatch(transcript, scenario.symptom);
      assert.match(output, scenario.symptom);
    });
  }

  it('has a recorded seed or a scenario for at least 80% of the mutations', () => {
    const caught = mutations.filter(
      ({ name, scenario }) => scenario !== undefined || recordedNames.includes(name),
    );
    assert.ok(caught.length >= mutations.length * 0.8);
  });

  it('has recorded seeds only for mutations that exist', () => {
    const names = new Set(mutations.map(({ name }) => name));
    const unknownNames = recordedNames.filter((name) => !names.has(name));
    assert.deepEqual(unknownNames, [], `caught.txt lists unknown mutations. Run: ${rewriteCommand}`);
  });
});
