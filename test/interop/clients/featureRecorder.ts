/**
 * Records the features that a client's tests have verified against Eddy, and compares them with the table in
 * the manual. A difference fails the run. With `EDDY_REWRITE=1`, the table is updated instead.
 */
import assert from 'node:assert/strict';
import type { Suite } from 'mocha';
import { isEddy } from '../../conformance/cluster.ts';
import { type ClientResult, type Feature, features, readResults, writeResult } from './clientTable.ts';

export interface FeatureRecorder {
  /** Records a verified feature. Call it at the end of a test. */
  record(feature: Feature, ...variants: readonly string[]): void;
}

/**
 * Call it inside the `describe` of a client. The results are compared only if all of its tests have passed.
 */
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

/** Returns whether every test ran and passed. Otherwise the recorded features would be incomplete. */
function hasPassed(suite: Suite): boolean {
  return suite.tests.every(({ state }) => state === 'passed');
}
