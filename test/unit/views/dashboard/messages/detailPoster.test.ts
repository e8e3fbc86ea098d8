/** Tests the matches in the details of a message. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../../../conformance/support.ts';
import { MessagesPage } from './messagesPage.ts';
import { record } from './recordFixtures.ts';

describe('the matches in the details', () => {
  let page: MessagesPage;

  // The time limit needs the real clock.
  beforeEach(async () => {
    page = new MessagesPage({ advance: () => sleep(0) });
    await page.createTopics('orders');
    await page.cluster.add([record(0, { value: `${'tea '.repeat(80_000)}Pot` })]);
    await page.read('orders');
    await eventually('the row', async () => page.rows[0]);
    await page.send({
      type: 'selectRecord',
      position: { topic: 'orders', partition: 0, offset: 0 },
      all: false,
    });
  });

  afterEach(() => page.session.close());

  it('include a match beyond the preview, until the find box is empty', async () => {
    await page.send({ type: 'findInRecord', text: 'pot' });
    const items = [{ part: 'value', start: 320_000, end: 320_003 }];
    assert.deepEqual(page.last('recordMatches').matches, { items, hasMore: false });
    await page.send({ type: 'findInRecord', text: '' });
    assert.equal(page.last('recordMatches').matches, null);
  });

  for (const text of ['tea(.*cup)?', '.*cup|']) {
    it(`are incomplete for ${text}, which scans the whole value for each match`, async () => {
      await page.send({ type: 'filterRecords', filter: { text, mode: 'regex', matchCase: false } });
      await eventually('the excerpt', async () => page.rows[0]?.matches);
      assert.equal(page.last('recordMatches').matches?.hasMore, true);
    });
  }
});
