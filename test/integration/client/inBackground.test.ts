/** Tests that Eddy's own reads leave injected faults for the application. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { inBackground, isInBackground } from '../../../src/client/connection/inBackground.ts';
import { sampleTopic } from '../../../src/client/formats/loadTopicShape.ts';
import {
  backgroundCorrelationBase,
  isBackgroundRequest,
} from '../../../src/formats/faults/backgroundRequest.ts';
import { MessagesSource } from '../../../src/views/dashboard/messages/messagesSource.ts';
import { learnTopic } from '../../../src/views/learn/lesson.ts';
import { WrittenMessages } from '../../../src/views/learn/writtenMessages.ts';
import { eventually } from '../../conformance/support.ts';
import { useFolderFixture } from '../cli/ui/folderFixture.ts';

describe('a background read', () => {
  const { startEddy, open, defer } = useFolderFixture();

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

  it("includes every fetch of a lesson's reader", async () => {
    const { client, server } = await startEddy({ topics: [{ name: learnTopic, partitions: 1 }] });
    server.injectFault(1, { api: 'Fetch', effect: { kind: 'delay', delayMs: 1 }, times: 1 });
    const written = new WrittenMessages();
    defer(() => written.stop());
    await written.follow(client);
    for (const count of [1, 2]) {
      await client.produce([{ topic: learnTopic, value: null }]);
      await eventually('the message', () => written.all[count - 1]);
    }
    assert.equal(server.nodes[0]?.faults?.length, 1);
  });

  it('does not include a query of Messages that a poll starts', async () => {
    const { profile } = await startEddy();
    const { cluster, openTab } = await open(profile);
    const { session } = openTab();
    // The query waits for the first poll, which opens the connection.
    session.show({ type: 'show', view: 'messages' });
    const query = { topic: 'orders', from: { kind: 'earliest' }, partitions: null, uncommitted: false };
    await session.receive({ type: 'readRecords', query });
    await cluster.live.refresh();
    // A fault cannot show the difference, because a quick poll ends before the first fetch.
    const read = mock.method(MessagesSource.prototype, 'read', isInBackground);
    await session.poll().finally(() => read.mock.restore());
    assert.equal(read.mock.calls[0]?.result, false);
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
