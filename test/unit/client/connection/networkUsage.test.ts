import assert from 'node:assert/strict';
import { countRequest, getNetworkUsage } from '../../../../src/client/connection/networkUsage.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { produceApi } from '../../../../src/formats/protocol/messages/produce.ts';

describe('network usage', () => {
  it('separates published messages from the traffic of polls', () => {
    const usage = getNetworkUsage({ id: 'x', name: 'x', bootstrapServers: [] });
    countRequest(usage, metadataApi, [Buffer.alloc(10)]);
    countRequest(usage, produceApi, [Buffer.alloc(20), Buffer.alloc(300)]);
    assert.deepEqual([usage.requests, usage.sentBytes], [2, 330]);
    assert.deepEqual([usage.messageRequests, usage.messageBytes], [1, 320]);
  });
});
