/** Tests when the text of a change names its cluster. */
import assert from 'node:assert/strict';
import { prefixClusterName } from '../../../src/client/clusterName.ts';

describe('prefixClusterName', () => {
  const profile = { id: 'x1', name: 'dev', bootstrapServers: ['kafka:1'] };
  const prefix = (isRemote: boolean, ...names: readonly string[]): string =>
    prefixClusterName('Done.', {
      ...profile,
      isRemote,
      listOtherClusters: () => names.map((name) => ({ id: name, name })),
    });

  it('omits the name only for a local cluster that has no other one beside it', () => {
    assert.deepEqual(
      [prefix(false), prefix(false, 'qa'), prefix(true)],
      ['Done.', 'dev: Done.', 'dev: Done.'],
    );
  });

  it('adds the address if another cluster has the same name', () => {
    assert.equal(prefix(true, 'dev'), 'dev (kafka:1): Done.');
  });
});
