/** Tests the collected messages, and that a closed lesson leaves no reader behind. */
import assert from 'node:assert/strict';
import type { ClusterService, Reading } from '../../../../src/client/clusterService.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { WrittenMessages } from '../../../../src/views/learn/writtenMessages.ts';

describe('WrittenMessages', () => {
  it('collects the headers and the start of a large value', async () => {
    const headers = [
      { key: 'source', value: Buffer.from('web') },
      { key: 'trace', value: null },
    ];
    const record: Partial<StoredRecord> = { key: null, value: Buffer.from('가'.repeat(100_000)), headers };
    const read: ClusterService['read'] = async (_, listener) => {
      await listener.onRecords([record as StoredRecord]);
      return {} as Reading;
    };
    const written = new WrittenMessages();
    await written.follow({ offsets: async () => [], read });
    assert.equal(written.all[0]?.value, `${'가'.repeat(49)}…`);
    assert.equal(written.all[0]?.headers, 'source: web\ntrace: null');
  });

  it('closes all its readers when it stops', async () => {
    let closedCount = 0;
    const close = async (): Promise<void> => {
      closedCount += 1;
    };
    const reading: Pick<Reading, 'close'> = { close };
    const service = { offsets: async () => [], read: async () => reading as Reading };
    const written = new WrittenMessages();
    await written.follow(service);
    await written.follow(service);
    await written.stop();
    assert.equal(closedCount, 2);
  });
});
