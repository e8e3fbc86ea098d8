/** Tests which cluster completion and hover query, and when they may connect to it. */
import assert from 'node:assert/strict';
import { findBlockCluster } from '../../../../src/services/run/findBlockCluster.ts';

const embedded = { id: 'embedded', name: 'Embedded cluster' };
const staging = { id: 'x1', name: 'Staging' };
const choices = { selected: 'embedded', all: [embedded, staging] };

describe('findBlockCluster', () => {
  it('finds another cluster by its name in any case, and connects only in a trusted workspace', () => {
    const expected = { cluster: staging, isSelected: false };
    assert.deepEqual(findBlockCluster('STAGING', choices, embedded, true), { ...expected, mayConnect: true });
    assert.deepEqual(findBlockCluster('x1', choices, embedded, false), { ...expected, mayConnect: false });
  });

  it('uses no connection for an unknown name', () => {
    const cluster = { id: 'production', name: 'production' };
    assert.deepEqual(findBlockCluster('production', choices, embedded, true), {
      cluster,
      isSelected: false,
      mayConnect: false,
    });
  });

  it('does not choose between clusters with the same name, but finds each by its ID', () => {
    const connected = { id: 'x2', name: 'staging' };
    const { isSelected, mayConnect } = findBlockCluster('staging', choices, connected, true);
    assert.deepEqual([isSelected, mayConnect], [false, false]);
    assert.equal(findBlockCluster('x2', choices, connected, true).isSelected, true);
  });

  it('counts the selected cluster as selected while it is not connected', () => {
    assert.equal(findBlockCluster('embedded', choices, undefined, true).isSelected, true);
  });
});
