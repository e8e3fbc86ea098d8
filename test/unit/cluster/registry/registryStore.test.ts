/** Tests which schema IDs the registry's store knows. */
import assert from 'node:assert/strict';
import { RegistryStore } from '../../../../src/cluster/registry/registryStore.ts';

describe('RegistryStore', () => {
  it('knows the IDs up to its highest one, and none while it is empty', () => {
    const store = new RegistryStore();
    assert.equal(store.hasId(1), undefined);
    for (const id of [1, 2])
      store.replay({
        key: JSON.stringify({ keytype: 'SCHEMA', subject: `orders-${id}`, version: 1 }),
        value: JSON.stringify({ id, schema: '"string"' }),
      });
    const knownIds = [1, 2, 3].filter((id) => store.hasId(id));
    assert.deepEqual(knownIds, [1, 2]);
  });
});
