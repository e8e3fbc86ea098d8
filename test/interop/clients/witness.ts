/**
 * Compares what a client has shown to work with our cluster with the table in the manual. A run that sees
 * anything else fails; with `EDDY_REWRITE=1` it writes down what it has seen.
 */
import assert from 'node:assert/strict';
import type { Suite } from 'mocha';
import { isEddy } from '../../conformance/cluster.ts';
import { type ClientResult, type Feature, features, readResults, writeResult } from './clientTable.ts';

export interface FeatureRecorder {
  /** Call it at the end of a test, which has then shown this. */
  record(feature: Feature, ...variants: readonly string[]): void;
}

/** Call it inside the `describe` of a client: its results count when all of its tests have passed. */
export function createFeatureRecorder(client: string, version: () => Promise<string>): FeatureRecorder {
  const testedFeatures = new Map<Feature, Set<string>>();
  after(async function compare() {
    const suite = this.test?.parent;
    if (suite === undefined || !isEddy() || !hasPassed(suite)) return;
    const entries = features.flatMap((feature) => {
      const tested = testedFeatures.get(feature);
      return tested === undefined ? [] : [[feature, [...tested]]];
    });
    const result: ClientResult = { version: await version(), works: Object.fromEntries(entries) };
    if (process.env.EDDY_REWRITE === '1') writeResult(client, result);
    else assert.deepEqual(readResults()[client], result, 'regenerate the client table with EDDY_REWRITE=1');
  });
  return {
    record(feature, ...variants) {
      const known = testedFeatures.get(feature) ?? new Set<string>();
      testedFeatures.set(feature, known);
      for (const variant of variants) known.add(variant);
    },
  };
}

/** Every test, so that nothing is missing because it was not run. */
function hasPassed(suite: Suite): boolean {
  return suite.tests.every(({ state }) => state === 'passed');
}
