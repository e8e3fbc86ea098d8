/** Tests Messages when its topic is recreated between two polls, which are rare on a shared cluster. */
import assert from 'node:assert/strict';
import { eventually } from '../../../conformance/support.ts';
import { useFolderFixture } from '../../cli/ui/folderFixture.ts';

describe('Messages on a recreated topic', () => {
  const { startEddy, open } = useFolderFixture();
  const topic = 'orders';

  for (const partitions of [1, 3]) {
    it(`shows only the new messages if ${partitions} of 3 partitions remain`, async () => {
      const { client, profile } = await startEddy({ topics: [{ name: topic, partitions: 3 }] });
      await client.produce([0, 2].map((partition) => ({ topic, partition, value: Buffer.from('old') })));
      const { cluster, openTab } = await open(profile);
      const { live } = cluster;
      // The first snapshot needs a watcher. Afterwards, only a refresh reads the metadata.
      const watcher = live.watch();
      await live.refresh();
      watcher.dispose();
      live.watch = () => watcher;
      const { session, last } = openTab();
      const listValues = () => last('recordRows')?.rows.items.map(({ value }) => value) ?? [];
      const query = { topic, from: { kind: 'tail' }, partitions: null, uncommitted: false };
      await session.receive({ type: 'ready', view: 'messages' });
      await session.receive({ type: 'recordsWindow', first: 0, count: 10 });
      await session.receive({ type: 'readRecords', query });
      await eventually('the old messages', () => listValues()[1]);

      await client.deleteTopics([topic]);
      await client.createTopic({ name: topic, partitions, replicationFactor: 1 });
      await client.produce(['a', 'b'].map((text) => ({ topic, partition: 0, value: Buffer.from(text) })));
      await eventually('the new messages', () => listValues().find((value) => value === 'b'));
      assert.deepEqual(listValues().sort(), ['a', 'b']);
    });
  }
});
