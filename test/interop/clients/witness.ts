/**
 * Compares what a client has shown to work with our cluster with the table in the manual. A run that sees
 * anything else fails; with `EDDY_REWRITE=1` it writes down what it has seen.
 */
import assert from 'node:assert/strict';
import type { Suite } from 'mocha';
import { isEddy } from '../../conformance/cluster.ts';
import { type ClientResult, type Feature, features, readResults, writeResult } from './clientTable.ts';

export interface Witness {
  /** Call it at the end of a test, which has then shown this. */
  works(feature: Feature, ...ways: readonly string[]): void;
}

/** Call it inside the `describe` of a client: its results count when all of its tests have passed. */
export function witness(client: string, version: () => Promise<string>): Witness {
  const seen = new Map<Feature, Set<string>>();
  after(async function compare() {
    const suite = this.test?.parent;
    if (suite === undefined || !isEddy() || !hasPassed(suite)) return;
    const ways = features.flatMap((feature) => {
      const found = seen.get(feature);
      return found === undefined ? [] : [[feature, [...found]]];
    });
    const result: ClientResult = { version: await version(), works: Object.fromEntries(ways) };
    if (process.env.EDDY_REWRITE === '1') writeResult(client, result);
    else assert.deepEqual(readResults()[client], result, 'regenerate the client table with EDDY_REWRITE=1');
  });
  return {
    works(feature, ...ways) {
      const known = seen.get(feature) ?? new Set<string>();
      seen.set(feature, known);
      for (const way of ways) known.add(way);
    },
  };
}

/** Every test, so that nothing is missing because it was not run. */
function hasPassed(suite: Suite): boolean {
  return suite.tests.every(({ state }) => state === 'passed');
}
