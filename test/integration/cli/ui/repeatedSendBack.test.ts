/** Tests a Send Back that the user repeats while the first one runs. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { eventually } from '../../../conformance/support.ts';
import { createDeferred } from '../../../unit/deferred.ts';
import { useFolderFixture } from './folderFixture.ts';

describe('a repeated Send Back', () => {
  const fixture = useFolderFixture();

  it('is reported for the shown messages, but not for a double click on one message', async () => {
    const { client, profile } = await fixture.startEddy();
    const topic = 'orders.dlq';
    await client.createTopic({ name: topic, partitions: 1, replicationFactor: 1 });
    await client.produce([{ topic, value: Buffer.from('late') }]);
    const { openTab } = await fixture.open(profile, { allowsWrites: true });
    const { session, host, getOutput } = openTab();
    await session.receive({ type: 'ready', view: 'messages' });
    const query = { topic, from: { kind: 'earliest' }, partitions: null, uncommitted: false };
    await session.receive({ type: 'readRecords', query });
    await session.receive({ type: 'recordsWindow', first: 0, count: 1 });
    await eventually('the dead letter', () => getOutput().includes('"offset":0') || undefined);

    for (const position of [{ topic, partition: 0, offset: 0 }, null]) {
      const choice = createDeferred();
      const confirm = mock.method(host, 'confirm', () => choice.promise.then(() => undefined));
      const request = { type: 'sendBack', position, topic };
      const first = session.receive(request);
      await eventually('the confirmation', () => confirm.mock.calls[0]);
      await session.receive(request);
      choice.resolve();
      await first;
      assert.equal(confirm.mock.callCount(), 1);
      assert.equal(getOutput().includes('a send was still running'), position === null);
    }
  });
});
