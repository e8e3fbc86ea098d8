/** Tests the filter of the Messages view beyond the loaded messages. */
import assert from 'node:assert/strict';
import type { MessageFilter } from '../../../../src/messages/filter.ts';
import { useFakeClock } from '../../fakeClock.ts';
import { MessagesPage } from './messagesPage.ts';
import { noSchemas } from './noSchemas.ts';
import { record } from './recordFixtures.ts';

const text = (needle: string): MessageFilter => ({ text: needle, mode: 'text', matchCase: false });

describe('a filter that changes while a new query starts', () => {
  const clock = useFakeClock();

  it('applies to the messages of the new query', async () => {
    let decoderDelay = Promise.resolve();
    const page = new MessagesPage(clock, {
      createDecoder: (topic) => decoderDelay.then(() => noSchemas.createDecoder(topic)),
    });
    await page.createTopics('orders');
    await page.cluster.add([record(0), record(1)]);
    await page.read('orders');
    await page.send({ type: 'filterRecords', filter: text('absent') });
    const { promise, resolve } = Promise.withResolvers<void>();
    decoderDelay = promise;
    await page.read('orders', { kind: 'earliest' });
    await page.send({ type: 'filterRecords', filter: text('') });
    resolve();
    await page.settle();
    assert.equal(page.rows.length, 2);
    await page.session.close();
  });
});
