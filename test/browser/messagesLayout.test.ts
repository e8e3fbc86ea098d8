/** Tests that the Messages view shows the rows and the value first, also beside an editor. */
import assert from 'node:assert/strict';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, capture, messageRows, pickItem, selectTopic } from './controls.ts';
import { assertInView, assertReadable, checkLayouts } from './layout.ts';
import { reach, waitForEqual } from './reach.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

const address = '#/messages?topic=orders';
const note = 'Leave the parcel at the back door. 부재 시 경비실에 맡겨 주세요. '.repeat(2);

function createOrder(id: number): Buffer {
  const customer = { id: 'c-42', grade: 'GOLD' };
  const order = {
    orderId: `o-${id}`,
    amount: 12_900,
    currency: 'KRW',
    status: 'NEW',
    customer,
    note,
    isGift: false,
  };
  return Buffer.from(JSON.stringify(order));
}

describe('the layout of the Messages view', function () {
  this.bail(true);
  const bed = new TestBed();
  let cluster: RunningCluster;

  before('publish orders, and create a group', async () => {
    cluster = await bed.startCluster('--topic', 'orders:3', '--topic', 'orders-dlt:1', '--topic', 'notes:1');
    const position = { topic: 'orders', partition: 0 };
    const headers = [{ key: 'source', value: Buffer.from('shop') }];
    await cluster.client.produce([{ topic: 'orders', partition: 1, value: Buffer.from('{"customer":7}') }]);
    await cluster.client.produce(
      Array.from({ length: 30 }, (_, id) => ({
        ...position,
        key: Buffer.from(`o-${id}`),
        value: createOrder(id),
        headers,
      })),
    );
    await cluster.client.admin.alterGroupOffsets('billing', [{ ...position, offset: 0 }]);
    await cluster.page.setViewportSize({ width: 500, height: 420 });
  });

  it('shows five rows, eight wrapped lines of the value, and the deliveries in one line', async () => {
    await checkLayouts(bed, cluster, {
      name: 'messages',
      address,
      prepare: async (page) => {
        await messageRows(page).filter({ hasText: 'o-21' }).click();
        await page.locator('.delivery-summary', { hasText: 'billing' }).waitFor();
      },
      check: async (page, { size }) => {
        await assertInView(messageRows(page), 5);
        await assertInView(page.locator('.records .sel'));
        await assertInView(page.locator('.ln-row:nth-child(-n + 8)'), 8);
        await assertInView(page.locator('.delivery-summary'));
        const isTall = size === 'tall' || size === 'full';
        await page.locator('.histo').waitFor({ state: isTall ? 'visible' : 'hidden' });
        if (!isTall) return;
        await reach('the resized histogram', async () => {
          const bars = await page.locator('.histo .plot').boundingBox();
          const time = await page.locator('.histo .lb.first').boundingBox();
          assert.ok(bars && time && time.y >= bars.y + bars.height - 1, 'the time axis is below the bars');
        });
      },
    });
  });

  it('labels the time between the listed messages as a span, also in a live tail', async () => {
    const { page } = cluster;
    await page.goto(new URL(address, page.url()).href);
    assert.match(await page.locator('.histo .cap').getByText(/^List/).innerText(), /^List spans /);
  });

  it('includes a timestamp outside the chart in that span', async () => {
    const { page, client } = cluster;
    await client.createTopic({ name: 'imports', partitions: 1, replicationFactor: 1 });
    const now = Date.now();
    const ages = [10 * 86_400_000, ...Array.from({ length: 300 }, (_, index) => (299 - index) * 1_000)];
    await client.produce(
      ages.map((age) => ({ topic: 'imports', value: Buffer.from('a'), timestamp: now - age })),
    );
    await page.goto(new URL('#/messages?topic=imports&from=earliest', page.url()).href);
    await page
      .locator('.histo .cap')
      .getByText(/^List spans 10(\.0)? d$/)
      .waitFor({ state: 'attached' });
    await page.goto(new URL(address, page.url()).href);
  });

  it('keeps the options of the menu visible while they are set', async () => {
    const { page } = cluster;
    await page.goto(new URL(address, page.url()).href);
    await page.getByText('31 of 31 messages shown').waitFor();
    await button(page, 'List options').press('Enter');
    await button(page, 'Partitions to read').press('Enter');
    for (const name of ['Partition 0', 'Include aborted', 'Match case'])
      await page.getByRole('checkbox', { name }).press('Space');
    await page.getByText(/^1 of 1 messages shown/).waitFor();
    await capture(page, 'layout-messages-options');
    await assertAccessible(page, 'List options');
    await page.keyboard.press('Escape');
    await assertInView(page.getByText('Partitions 1, 2'));
    for (const name of ['Read all partitions', 'Hide aborted and open transactions', 'Match case'])
      await button(page, name).press('Enter');
    await page.getByText('31 of 31 messages shown').waitFor();
    assert.equal(await page.locator('.range').count(), 0);
  });

  it('keeps the height of the value while open deliveries load', async () => {
    const { page } = cluster;
    await messageRows(page).filter({ hasText: 'o-29' }).click();
    await page.locator('.delivery-summary').click();
    const heights = await page.locator('.code').evaluateHandle((code) => {
      const seen = new Set([code.clientHeight]);
      const observer = new MutationObserver(() => seen.add(code.clientHeight));
      observer.observe(document.body, { subtree: true, childList: true });
      return seen;
    });
    await messageRows(page).filter({ hasText: 'o-28' }).click();
    await page.getByRole('heading', { name: 'offset 28' }).waitFor();
    await page.locator('.deliveries > ul').waitFor();
    assert.equal(await heights.evaluate((seen) => seen.size), 1);
    await button(page, 'Deliveries').click();
    await button(page, 'Go to latest').click();
  });

  it('has room for a filter warning in the status line of a paused list', async () => {
    const { page } = cluster;
    await page.getByRole('button', { name: /^Expression/ }).click();
    await page.getByRole('textbox', { name: 'Filter by key' }).fill('value.customer + 1 > 0');
    await button(page, 'Show them').waitFor();
    await messageRows(page).filter({ hasText: '"customer":7' }).click();
    for (const width of [1010, 500]) {
      await page.setViewportSize({ width, height: 420 });
      await assertInView(button(page, 'Go to latest'));
      await assertInView(button(page, 'Show them'));
      const warning = page.locator('.filter-warning').last();
      await waitForEqual(() => warning.evaluate((text) => text.scrollWidth - text.clientWidth), 0);
      await assertReadable(page);
    }
    await capture(page, 'layout-messages-warning');
    await button(page, 'Clear filter').click();
  });

  it('offers to trace a field whose value has wrapped to the next row', async () => {
    const { page, client } = cluster;
    const value = Buffer.from(JSON.stringify({ ['long'.repeat(12)]: 'wrapped-order-id' }));
    await client.produce([{ topic: 'notes', key: Buffer.from('wide'), value }]);
    await selectTopic(page, 'notes');
    await messageRows(page).filter({ hasText: 'wide' }).click();
    const row = page.locator('.ln-row', { hasText: 'wrapped-order-id', hasNotText: 'long' });
    await row.hover();
    await row.getByRole('button', { name: /^Trace "long/ }).waitFor();
  });

  it('shows the whole name of the topic that a dead letter returns to', async () => {
    const { page, client } = cluster;
    await selectTopic(page, 'orders-dlt');
    for (const topic of ['inventory-command-topic', 'warehouse.inventory.reservation.commands.v1']) {
      const headers = [{ key: 'kafka_dlt-original-topic', value: Buffer.from(topic) }];
      await client.produce([{ topic: 'orders-dlt', value: Buffer.from(topic), headers }]);
      await messageRows(page).filter({ hasText: topic }).click();
      await assertInView(page.getByText(`Original topic: ${topic}`));
      await assertInView(button(page, 'Send back'));
      await button(page, 'Go to latest').click();
    }
    await selectTopic(page, 'notes');
  });

  it('shows the reason of a dead letter above its value, and opens the rest by keyboard', async () => {
    const { page, client } = cluster;
    const headers = Object.entries({
      'original-topic': 'orders',
      'original-partition': '0',
      'original-offset': '3',
      'exception-stacktrace': 'a.Wrapper\nCaused by: shop.CardException: expired\n\tat Billing.charge',
    }).map(([name, text]) => ({ key: `kafka_dlt-${name}`, value: Buffer.from(text) }));
    await client.produce([
      { topic: 'orders-dlt', key: Buffer.from('failed-3'), value: createOrder(3), headers },
    ]);
    await selectTopic(page, 'orders-dlt');
    await messageRows(page).filter({ hasText: 'failed-3' }).click();
    await assertInView(page.locator('.message-failure strong'));
    await assertInView(page.locator('.ln-row'), 4);
    await assertInView(button(page, 'Send back'));
    await capture(page, 'layout-messages-failure');
    await page.getByText('Stack trace', { exact: true }).press('Enter');
    await page.locator('.message-failure pre').waitFor();
    for (const name of ['Headers (4)', 'Details']) {
      await button(page, name).press('Enter');
      await page.getByRole('group', { name }).waitFor();
      assert.equal(await page.locator('.detail-sections > *').count(), 1);
      await assertAccessible(page, name);
    }
    await capture(page, 'layout-messages-details');
    await button(page, 'Message actions').press('Enter');
    await page.getByRole('radio', { name: 'pretty' }).press('ArrowRight');
    await page.locator('.ln-row .hex').first().waitFor();
    await waitForEqual(
      () => page.locator('.code').evaluate((code) => code.scrollWidth - code.clientWidth),
      0,
    );
    await capture(page, 'layout-messages-actions');
  });

  it('marks the collapsed details if the key cannot be decoded', async () => {
    const { page, client } = cluster;
    await page.keyboard.press('Escape');
    await button(page, 'Details').click();
    const keyWithUnknownSchema = Buffer.from([0, 0, 0, 0, 99, 2, 97]);
    await client.produce([{ topic: 'orders', key: keyWithUnknownSchema, value: Buffer.from('odd key') }]);
    await selectTopic(page, 'orders');
    await messageRows(page).filter({ hasText: 'odd key' }).click();
    await button(page, 'Details Key').click();
    await page.locator('#key-schema-line .warn').waitFor();
  });

  it('filters by a field, keeps the filter with its topic, and clears it to open a message', async () => {
    const { page } = cluster;
    const filter = page.getByRole('textbox', { name: 'Filter by key' });
    await button(page, 'Details').click();
    await button(page, 'Go to latest').click();
    // The mode that an earlier test selected has stayed with this topic.
    await page.getByRole('button', { name: /^Expression/, pressed: true }).click();
    await filter.fill('orderId=o-29');
    await button(page, 'Use expression').click();
    await page.getByText(/^1 of 32 messages shown/).waitFor();
    // Enter also works before the suggestion has arrived.
    await filter.fill('');
    await filter.pressSequentially('customer.id:c-42\n');
    await page.getByText('30 of 32 messages shown').waitFor();
    // The next search starts in the text mode again.
    await filter.fill('customer.id = c-42');
    await assertInView(button(page, 'Use expression'));
    await filter.press('Enter');
    await page.getByText('30 of 32 messages shown').waitFor();
    await messageRows(page).filter({ hasText: 'o-29' }).click();
    await page.locator('.ln-row', { hasText: 'orderId' }).hover();
    await button(page, 'Filter by "orderId"').click();
    await page.getByText(/^1 of 32 messages shown/).waitFor();
    await messageRows(page).first().click();
    await page.locator('#records').press('f');
    await pickItem(page, 'value.currency');
    await page.getByText('30 of 32 messages shown').waitFor();
    await selectTopic(page, 'notes');
    await messageRows(page).filter({ hasText: 'wide' }).waitFor();
    await selectTopic(page, 'orders');
    await page.getByText('30 of 32 messages shown').waitFor();
    await filter.fill('key == "o-29"');
    await selectTopic(page, 'orders-dlt');
    await messageRows(page).filter({ hasText: 'failed-3' }).click();
    await button(page, 'orders, partition 0, offset 3').click();
    await page.locator('.records .sel', { hasText: '"o-3"', hasNotText: 'failed' }).waitFor();
    await waitForEqual(() => filter.inputValue(), '');
  });

  it('selects several messages with Shift and Ctrl', async () => {
    const { page } = cluster;
    const list = page.locator('#records');
    const waitForSelection = (ids: string) =>
      page.waitForFunction(
        `[...document.querySelectorAll('.records .sel')].map(({ id }) => id).join() === '${ids}'`,
      );
    await list.press('Home');
    await messageRows(page).filter({ hasText: 'o-29' }).waitFor();
    await waitForSelection('record-0');
    await page.locator('#record-2').click({ modifiers: ['Shift'] });
    await waitForSelection('record-0,record-1,record-2');
    await list.press('Shift+ArrowUp');
    await waitForSelection('record-0,record-1');
    await page.locator('#record-0').click({ modifiers: ['ControlOrMeta'] });
    await waitForSelection('record-1');
    await list.press('Control+Space');
    await waitForSelection('record-0,record-1');
    await list.press('ArrowDown');
    await waitForSelection('record-1');
  });

  it('shows the histogram in a short window on request', async () => {
    const { page } = cluster;
    await button(page, 'List options').press('Enter');
    await page.getByRole('checkbox', { name: 'Always show the histogram' }).press('Space');
    await page.keyboard.press('Escape');
    await assertInView(page.locator('.histo'));
  });
});
