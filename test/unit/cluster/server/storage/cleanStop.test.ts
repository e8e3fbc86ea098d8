/** Tests the order of the files that a stopping cluster writes. */
import assert from 'node:assert/strict';
import type { FileHandle } from 'node:fs/promises';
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

  it('closes a segment before it writes the summary, because Windows can set the time at the close', async () => {
    const persistence = await Persistence.open({ directory: directory(), flush: 'os' }, [1, 2, 3], () => {});
    const test = TestCluster.started({ openDisk: (nodeId) => persistence.disk(nodeId) });
    test.createTopic('orders', [[1]]);
    test.produce(1, 'orders', ['a']);
    let segment: FileHandle | undefined;
    let wasClosed = false;
    fileSystem.intercept('open', (call, args) => {
      const path = String(args[0]);
      if (/orders-0.*summary/.test(path)) wasClosed = segment?.fd === -1;
      const opened = call(...args);
      if (!/orders-0.*log$/.test(path) || !(opened instanceof Promise)) return opened;
      return opened.then((handle) => {
        segment ??= handle;
        return handle;
      });
    });

    test.cluster.close();
    await persistence.close();

    assert.ok(wasClosed);
  });
});
