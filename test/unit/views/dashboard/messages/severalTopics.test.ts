/** Tests the Messages view with a list of topics or a pattern. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { RecordDecoder } from '../../../../../src/client/formats/recordDecoder.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { MessagesPage } from './messagesPage.ts';
import { record } from './recordFixtures.ts';

describe('Messages with several topics', () => {
  const clock = useFakeClock();
  let page: MessagesPage;
  let decodeAsTopics: string[];

  beforeEach(async () => {
    decodeAsTopics = [];
    page = new MessagesPage(clock, {
      createDecoder: async (topic) => {
        const choices = topic === 'stock-orders' ? ({ key: { format: 'long' } } as const) : {};
        return {
          decoder: new RecordDecoder({ registry: undefined, choices, l10n: englishLocalizer }),
          problems: [],
        };
      },
      choose: async (topic) => decodeAsTopics.push(topic) < 0,
    });
    await page.createTopics('orders', 'payment-orders', 'stock-orders', '__internal-orders');
    await page.cluster.add([
      record(0, { topic: 'stock-orders', timestamp: 2, key: Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 13) }),
      record(0, { topic: 'orders', timestamp: 1, value: 'new' }),
      record(0, { topic: 'payment-orders', timestamp: 3, value: 'paid', key: Uint8Array.of(0, 1) }),
      record(1, { topic: 'orders', timestamp: 4 }),
      record(0, { topic: '__internal-orders' }),
    ]);
  });

  afterEach(() => page.session.close());

  const listed = (): readonly string[] => page.rows.map(({ topic, offset }) => `${topic} ${offset}`);
  const state = () => page.last('records').records;

  it('merges names and patterns by time, without internal topics, and follows all of them', async () => {
    await page.read('orders, *-orders');
    assert.deepEqual(listed(), ['orders 1', 'payment-orders 0', 'stock-orders 0', 'orders 0']);
    await page.cluster.add([record(1, { topic: 'stock-orders', timestamp: 5 })]);
    await page.settle();
    assert.equal(listed()[0], 'stock-orders 1');
  });

  it('decodes each topic with its own formats', async () => {
    await page.read('*-orders');
    assert.deepEqual(
      page.rows.map(({ key }) => key),
      ['00 01', '13'],
    );
  });

  it('distinguishes messages that have the same partition and offset', async () => {
    await page.read('orders, payment-orders');
    for (const topic of ['payment-orders', 'orders']) {
      const position = { topic, partition: 0, offset: 0 };
      await page.send({ type: 'selectRecord', position, all: false });
      await page.send({ type: 'copyRecord', position, part: 'value' });
      assert.equal(page.last('recordDetail').detail?.topic, topic);
    }
    assert.deepEqual(page.copied, ['paid', 'new']);
  });

  it('exports the topic of each message only for a list', async () => {
    for (const topics of ['*-orders', 'stock-orders']) {
      await page.read(topics);
      await page.send({ type: 'exportRecords' });
    }
    const topics = page.exported
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line).topic);
    assert.deepEqual(topics, ['stock-orders', 'payment-orders', undefined]);
  });

  it('adds a new matching topic from its start, and keeps the messages that were read', async () => {
    await page.read('*-orders, refunds', { kind: 'latest' });
    assert.deepEqual(state().topics.missing, ['refunds']);
    await page.cluster.add([record(1, { topic: 'stock-orders', timestamp: 5 })]);
    page.cluster.topics.set('ship-orders', [0]);
    await page.cluster.add([record(0, { topic: 'ship-orders', timestamp: 6 })]);
    await page.createTopics('refunds');
    assert.deepEqual(listed(), ['ship-orders 0', 'stock-orders 1']);
    assert.deepEqual([state().topics.missing, page.cluster.readings.size], [[], 1]);
  });

  it('drops a deleted topic', async () => {
    await page.read('*-orders');
    page.cluster.topics.delete('stock-orders');
    await page.refreshMetadata();
    assert.deepEqual(listed(), ['payment-orders 0']);
  });

  it('waits until a topic matches', async () => {
    await page.read('audit-*');
    assert.equal(state().phase, 'waiting');
    await page.createTopics('audit-log');
    assert.deepEqual([state().phase, state().topics.names], ['live', ['audit-log']]);
  });

  it('reads at most 50 topics, including the named ones, and counts the others', async () => {
    await page.createTopics(...Array.from({ length: 60 }, (_, index) => `audit-${index}`));
    await page.read('audit-*, orders');
    assert.deepEqual([state().topics.names.length, state().topics.omitted, listed().length], [50, 11, 2]);
  });

  it('finds the newest messages across the topics', async () => {
    const create = (topic: string, firstTimestamp: number) =>
      Array.from({ length: 4_000 }, (_, index) =>
        record(2 + index, { topic, timestamp: firstTimestamp + index }),
      );
    await page.cluster.add([...create('orders', 20_000), ...create('payment-orders', 10_000)]);
    await page.read('orders, payment-orders');
    await clock.advanceUntil(() => state().phase === 'live');
    assert.deepEqual([state().retained, state().span], [5_000, { from: 13_000, until: 23_999 }]);
  });

  it('offers Decode As for the topic with binary data if no message is selected', async () => {
    await page.read('*');
    await page.send({ type: 'decodeAs', side: 'key' });
    assert.deepEqual(decodeAsTopics, ['payment-orders']);
  });
});
