/** Tests that Eddy's own reads leave injected faults for the application. */
import assert from 'node:assert/strict';
import { inBackground, isInBackground } from '../../../src/client/connection/inBackground.ts';
import { sampleTopic } from '../../../src/client/formats/loadTopicShape.ts';
import {
  backgroundCorrelationBase,
  isBackgroundRequest,
} from '../../../src/formats/faults/backgroundRequest.ts';
import { useFolderFixture } from '../cli/ui/folderFixture.ts';

describe('a background read', function () {
  this.timeout(30_000);
  const { startEddy } = useFolderFixture();

  it('uses up no fault, unlike a read that the user has requested', async () => {
    const { client, server } = await startEddy();
    const topic = 'orders';
    await client.produce([{ topic, partition: 0, value: Buffer.from('a') }]);
    const apis = ['Metadata', 'ListOffsets', 'Fetch'] as const;
    for (const api of apis) server.injectFault(1, { api, effect: { kind: 'delay', delayMs: 1 }, times: 1 });
    const listFaults = () => server.nodes.flatMap(({ faults = [] }) => faults.map(({ api }) => api));

    assert.equal((await sampleTopic(client, topic)).length, 1);
    assert.deepEqual(listFaults(), apis);

    await Promise.all([sampleTopic(client, topic), client.offsets([topic])]);
    const ranges = [{ topic, partition: 0, offset: 0, until: 1 }];
    const reading = await client.read({ ranges }, { onRecords() {}, onError: assert.fail });
    await reading.done;
    assert.deepEqual(listFaults(), []);
  });

  it('does not include work that continues after it', async () => {
    let later: Promise<boolean> | undefined;
    await inBackground(async () => {
      later = new Promise(setImmediate).then(isInBackground);
    });
    assert.equal(await later, false);
  });

  it('is never a write, or a request of an application', () => {
    assert.equal(isBackgroundRequest('Produce', 'eddy', backgroundCorrelationBase), false);
    assert.equal(isBackgroundRequest('Fetch', 'billing', backgroundCorrelationBase), false);
  });
});
