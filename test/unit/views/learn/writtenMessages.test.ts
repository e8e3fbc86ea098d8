/** Tests that a closed lesson leaves no reader behind. */
import assert from 'node:assert/strict';
import type { Reading } from '../../../../src/client/clusterService.ts';
import { WrittenMessages } from '../../../../src/views/learn/writtenMessages.ts';

describe('WrittenMessages', () => {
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
