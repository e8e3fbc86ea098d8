/** Tests the check that precedes the use of a port after the default one. */
import assert from 'node:assert/strict';
import { isEddyBroker } from '../../../src/cli/common/isEddyBroker.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';

describe('isEddyBroker', () => {
  it('accepts a port only with the ID of its broker', async () => {
    const defaults = { autoCreateTopics: false, defaultPartitions: 1, defaultReplicationFactor: 1 };
    const server = await startCluster(
      { ...defaults, ports: [0, 0], memoryLimitMebibytes: 64, topics: [] },
      { onFailure: assert.ifError, log() {}, memoryChanged() {} },
    );
    try {
      const [first, second] = server.nodes;
      assert.equal(await isEddyBroker(`127.0.0.1:${second?.port}`, 2), true);
      assert.equal(await isEddyBroker(`127.0.0.1:${first?.port}`, 2), false);
    } finally {
      await server.close();
    }
  });
});
