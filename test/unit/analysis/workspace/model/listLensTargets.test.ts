/** Tests where the lag of a topic is shown in code. */
import assert from 'node:assert/strict';
import { listLensTargets } from '../../../../../src/analysis/workspace/model/listLensTargets.ts';

describe('listLensTargets', () => {
  it('adds one lens for a listener whose topic is named in another file', () => {
    const literal = { name: 'orders', line: 1, start: 8, mention: false };
    const uses = ['orders', 'refunds', 'refunds', ''].map(
      (name) => ({ name, line: 4, path: 'A.java', role: 'reads' }) as const,
    );
    assert.deepEqual(listLensTargets([literal], uses), [literal, { name: 'refunds', line: 4, start: 0 }]);
  });
});
