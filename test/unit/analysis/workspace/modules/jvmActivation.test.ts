// Tests that the search for the callers of a library's methods has bounded work.
import assert from 'node:assert/strict';
import { createWordSet } from '../../../../../src/analysis/scan/code/wordSet.ts';
import { JvmActivation } from '../../../../../src/analysis/workspace/modules/jvmActivation.ts';
import type { JvmMember } from '../../../../../src/analysis/workspace/modules/jvmMembers.ts';

const owner: JvmMember = {
  path: 'library/Events.java',
  packageName: 'library',
  name: 'Events',
  firstLine: 1,
  lastLine: 1,
  annotations: [],
  types: [],
  isOverride: false,
  words: new Set(),
  createdTypes: new Set(),
};
const unusedMethods = Array.from({ length: 2_000 }, (_, index) => ({
  ...owner,
  owner,
  name: `send${index}`,
}));

function createActivation(): JvmActivation {
  const index = { outline: undefined, words: createWordSet(owner.name) };
  return new JvmActivation({
    files: [{ path: owner.path, family: undefined, index, record: {}, readText: () => '' }],
    readMembers: () => [owner, ...unusedMethods],
    isOwnFile: () => false,
    isAutoConfiguration: () => false,
    getSettings: () => assert.fail('No member has a condition.'),
  });
}

describe('JvmActivation in a large library', () => {
  it('reports a method as possibly used after the limit of examined callers', () => {
    const activation = createActivation();
    const results = unusedMethods.map((method) => activation.decide(method));
    assert.deepEqual([results[0], results.at(-1)], ['inactive', 'possible']);
  });

  it('does not count a repeated search against the limit', () => {
    const activation = createActivation();
    const method = { ...owner, owner, name: 'repeated' };
    const results = unusedMethods.map(() => activation.decide(method));
    assert.equal(results.at(-1), 'inactive');
  });
});
