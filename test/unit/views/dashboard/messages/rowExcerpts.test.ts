/** Tests the text that a row shows around its first match. */
import assert from 'node:assert/strict';
import { useFakeClock } from '../../../fakeClock.ts';
import { MessagesPage } from './messagesPage.ts';
import { record } from './recordFixtures.ts';

describe('the excerpts of rows', () => {
  const clock = useFakeClock();

  it('show the start of a Greek word in a header', async () => {
    const page = new MessagesPage(clock);
    await page.createTopics('orders');
    await page.cluster.add([{ ...record(0), headers: [{ key: 'field', value: Buffer.from('ΚΟΣΤΟΣ') }] }]);
    await page.read('orders');
    await page.send({ type: 'filterRecords', filter: { text: 'ΚΟΣ', mode: 'text', matchCase: false } });
    assert.deepEqual(page.rows[0]?.matches, { header: { before: 'field: ', match: 'ΚΟΣ', after: 'ΤΟΣ' } });
    await page.session.close();
  });

  it('shorten only the UUIDs without a match', async () => {
    const other = '11112222-3333-4444-5555-666677778888';
    const matching = other.replace('3333', 'beef');
    const page = new MessagesPage(clock);
    await page.createTopics('orders');
    await page.cluster.add([record(0, { value: [other, matching, other, matching].join(' ') })]);
    await page.read('orders');
    await page.send({ type: 'filterRecords', filter: { text: 'beef', mode: 'text', matchCase: false } });
    assert.deepEqual(page.rows[0]?.matches?.value, {
      before: '1111…8888 11112222-',
      match: 'beef',
      after: `-4444-5555-666677778888 1111…8888 ${matching}`,
    });
    await page.session.close();
  });

  it('arrive for more large values than one update searches, and end with the filter', async () => {
    const page = new MessagesPage(clock);
    const filterBy = (text: string) =>
      page.send({ type: 'filterRecords', filter: { text, mode: 'text', matchCase: false } });
    await page.createTopics('orders');
    await page.cluster.add([0, 1, 2].map((id) => record(id, { value: `${'x'.repeat(600_000)}Tea\n${id}` })));
    await page.read('orders');
    await filterBy('tea');
    assert.deepEqual(
      page.rows.map(({ matches }) => matches?.value),
      [2, 1, 0].map((id) => ({ before: `…${'x'.repeat(120)}`, match: 'Tea', after: ` ${id}` })),
    );
    await filterBy('');
    assert.ok(page.rows.every(({ matches }) => matches?.value === undefined));
    await page.session.close();
  });
});
