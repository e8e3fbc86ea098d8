/** Tests the order of the files that a stopping cluster writes. */
import assert from 'node:assert/strict';
import { Persistence } from '../../../../../src/cluster/server/storage/persistence.ts';
import { useFileSystemDoubles } from '../../../fileSystemDoubles.ts';
import { TestCluster } from '../../broker/testCluster.ts';
import { temporaryDirectory } from './temporaryDirectory.ts';

describe('a clean stop on disk', () => {
  const fileSystem = useFileSystemDoubles();
  const directory = temporaryDirectory();

  it('writes the markers of all brokers, then their indexes, and then the summaries', async () => {
    const persistence = await Persistence.open({ directory: directory(), flush: 'os' }, [1, 2, 3], () => {});
    const test = TestCluster.started({ openDisk: (nodeId) => persistence.disk(nodeId) });
    test.createTopic('orders', [[1, 2, 3]]);
    test.produce(1, 'orders', ['a']);
    const kinds: string[] = [];
    fileSystem.intercept('rename', (call, args) => {
      const [kind] = /(cleanshutdown|index|summary)$/.exec(String(args[1])) ?? [];
      if (kind !== undefined && kind !== kinds.at(-1)) kinds.push(kind);
      return call(...args);
    });

    test.cluster.close();
    await persistence.close();

    assert.deepEqual(kinds, ['cleanshutdown', 'index', 'summary']);
  });
});
