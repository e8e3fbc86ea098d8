// Tests that the search for the callers of a library's methods has bounded work.
import assert from 'node:assert/strict';
import { createOutline } from '../../../../../src/analysis/scan/code/resolve/outline.ts';
import { createWordSet } from '../../../../../src/analysis/scan/code/wordSet.ts';
import { JvmActivation } from '../../../../../src/analysis/workspace/modules/jvmActivation.ts';
import type { JvmMember } from '../../../../../src/analysis/workspace/modules/jvmMembers.ts';

const applicationPath = 'shop/Shop.java';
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

function createActivation(members: readonly JvmMember[] = [owner, ...unusedMethods]): JvmActivation {
  const text = members.map(({ name }) => `class ${name} {}`).join('\n');
  const index = { outline: createOutline(owner.path, text), words: createWordSet(text) };
  return new JvmActivation({
    files: [{ path: owner.path, family: undefined, index, record: {}, readText: () => '' }],
    readMembers: () => members,
    isOwnFile: (path) => path === applicationPath,
    isAutoConfiguration: () => false,
    getSettings: () => assert.fail('No member has a condition.'),
  });
}

describe('JvmActivation in a large library', () => {
  it('reports a method as possibly used after the limit of possible callers', () => {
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

  it('examines a caller once if many classes have the same name', () => {
    const builder = { ...owner, name: 'Builder', types: ['Builder'] };
    const builders = Array.from({ length: 20 }, () => ({ ...builder }));
    const method = { ...owner, owner: builder, name: 'build' };
    const words = new Set<string>();
    let lookupCount = 0;
    words.has = (word) => {
      lookupCount += 1;
      return word === method.name;
    };
    const caller = { ...owner, owner, path: applicationPath, name: 'run', words };
    assert.equal(createActivation([builder, ...builders, method, caller]).decide(method), 'possible');
    assert.equal(lookupCount, 1);
  });
});
