/** Tests the rows of the publishers under a topic. */
import assert from 'node:assert/strict';
import { topicPublisherNodes } from '../../../../src/views/sidebar/publisherItems.ts';
import { createClient, createWrites } from '../../cluster/diagnosis/fakeClients.ts';
import { l10n } from './support.ts';

describe('topicPublisherNodes', () => {
  it("shows the activity of each application, and omits Eddy's own clients", () => {
    const getRows = topicPublisherNodes(
      [
        createClient('shop', { writes: [createWrites({ messagesPerSecond: 1_200 })] }),
        createClient('', { writes: [createWrites({ messagesPerSecond: 0 })] }),
        createClient('import', { writes: [createWrites({ isConnected: false })] }),
        createClient('eddy', { family: 'eddy' }),
      ],
      l10n,
    );
    assert.deepEqual(
      getRows('orders').map(({ view }) => [view.label, view.description]),
      [
        ['shop', 'publisher · 1,200/s'],
        ['(no client ID)', 'publisher · idle'],
        ['import', 'publisher · disconnected'],
      ],
    );
    assert.deepEqual(getRows('payments'), []);
  });

  it('shows ten publishers, and counts the others', () => {
    const clients = Array.from({ length: 13 }, (_, index) => createClient(`job-${index}`));
    const rows = topicPublisherNodes(clients, l10n)('orders');
    assert.deepEqual([rows.length, rows.at(-1)?.view.label], [11, 'More publishers: 3']);
  });
});
