/** Tests creating and deleting ACLs at the controller. */
import assert from 'node:assert/strict';
import type { ControllerResult } from '../../../../../src/cluster/broker/controller/controller.ts';
import { createAcls, deleteAcls } from '../../../../../src/cluster/broker/security/alterAcls.ts';
import { TestState } from '../controller/controllerState.ts';

const acl = {
  resourceType: 2,
  resourceName: 'orders',
  resourcePatternType: 3,
  principal: 'User:anna',
  host: '*',
  operation: 3,
  permissionType: 3,
};
const matchAll = {
  resourceTypeFilter: 1,
  resourceNameFilter: null,
  patternTypeFilter: 1,
  principalFilter: null,
  hostFilter: null,
  operation: 1,
  permissionType: 1,
};

function apply<Response>(state: TestState, { records, response }: ControllerResult<Response>): Response {
  state.replay(...records);
  return response;
}

describe('ACLs', () => {
  it('stores a duplicate ACL once', () => {
    const state = new TestState();
    const { results } = apply(state, createAcls(state, { creations: [acl, acl] }));
    assert.deepEqual(
      results.map(({ errorCode }) => errorCode),
      [0, 0],
    );
    apply(state, createAcls(state, { creations: [acl] }));
    assert.equal(state.image.acls.size, 1);
  });

  for (const [what, change] of [
    ['a wrong cluster name', { resourceType: 4 }],
    ['a resource without a name', { resourceName: '' }],
    ['resource type ANY', { resourceType: 1 }],
    ['pattern type ANY', { resourcePatternType: 1 }],
    ['operation ANY', { operation: 1 }],
    ['permission type ANY', { permissionType: 1 }],
    ['a principal without a type', { principal: 'anna' }],
  ] as const) {
    it(`rejects an ACL with ${what} and creates the others`, () => {
      const state = new TestState();
      const creations = [{ ...acl, ...change }, acl];
      const { results } = apply(state, createAcls(state, { creations }));
      assert.deepEqual(
        results.map(({ errorCode }) => errorCode),
        [42, 0],
      );
      assert.equal(state.image.acls.size, 1);
    });
  }

  for (const [what, filter, deletedNames] of [
    ['everything', {}, ['orders', 'ord', '*']],
    ['a name', { resourceNameFilter: 'orders' }, ['orders']],
    [
      'all patterns that match a name',
      { resourceNameFilter: 'orders', patternTypeFilter: 2 },
      ['orders', 'ord', '*'],
    ],
    ['prefixes', { patternTypeFilter: 4 }, ['ord']],
    ['another user', { principalFilter: 'User:bert' }, []],
    ['another operation', { operation: 4 }, []],
  ] as const) {
    it(`deletes by a filter for ${what}`, () => {
      const state = new TestState();
      const creations = [
        acl,
        { ...acl, resourceName: 'ord', resourcePatternType: 4 },
        { ...acl, resourceName: '*' },
      ];
      apply(state, createAcls(state, { creations }));
      const { filterResults } = apply(state, deleteAcls(state, { filters: [{ ...matchAll, ...filter }] }));
      assert.deepEqual(
        filterResults[0]?.matchingAcls.map(({ resourceName }) => resourceName),
        deletedNames,
      );
      assert.equal(state.image.acls.size, 3 - deletedNames.length);
    });
  }

  it('deletes nothing for an invalid filter', () => {
    const state = new TestState();
    apply(state, createAcls(state, { creations: [acl] }));
    const filters = [
      { ...matchAll, resourceTypeFilter: 99 },
      { ...matchAll, operation: 99 },
    ];
    const { filterResults } = apply(state, deleteAcls(state, { filters }));
    assert.deepEqual(
      filterResults.map(({ errorCode }) => errorCode),
      [42, 42],
    );
    assert.equal(state.image.acls.size, 1);
  });
});
