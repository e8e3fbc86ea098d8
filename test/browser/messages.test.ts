/** Tests the Messages view: several topics, traces, downloads, and messages that contain markup. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import type { ClusterClient } from '../../src/client/clusterClient.ts';
import { assertAccessible } from '../e2e/accessibility.ts';
import { publishOrderFlow } from '../e2e/publishOrderFlow.ts';
import {
  button,
  capture,
  dialog,
  messageRows,
  pickItem,
  selectOption,
  selectTopic,
  topicBox,
} from './controls.ts';
import { reach, waitForEqual } from './reach.ts';
import { TestBed } from './testBed.ts';

describe('the Messages view', function () {
  this.bail(true);
  const bed = new TestBed();
  let page: Page;
  let client: ClusterClient;
  let brokers: string[];
  const menuItem = (name: string) => page.getByRole('menuitem', { name });

  before('start the cluster', async () => {
    ({ page, client, brokers } = await bed.startCluster());
  });

  it('reads several topics and the latest value per key, and traces an order', async () => {
    await publishOrderFlow(brokers[0] ?? '');
    const rows = messageRows(page);
    await page.goto(new URL('#/messages?topic=audit', page.url()).href);
    await rows.first().click();
    await page.locator('.detail .code').waitFor();
    await capture(page, 'wide-keys');
    await topicBox(page).fill('orders, *-orders');
    await page.getByRole('option', { name: 'stock-orders' }).waitFor();
    await capture(page, 'topic-pattern');
    await topicBox(page).press('Enter');
    await page.getByText('96 of 96 messages shown').waitFor();
    await capture(page, 'topics');
    await selectOption(page, 'Start position', 'Latest per key');
    await page.getByText('keys: 72, messages read: 96').waitFor();
    await rows.filter({ hasText: '"id":23,' }).first().click();
    await page.locator('.ln-row', { hasText: '"id"' }).hover();
    await capture(page, 'latest-per-key');

    await page.keyboard.press('t');
    await pickItem(page, 'headers.traceparent');
    await page.getByText('messages searched: 120').waitFor();
    await page.locator('#step-0').click();
    await page.getByRole('button', { name: 'Trace key in all topics' }).click();
    await page
      .locator('#step-2', { hasText: /possibly unrelated\s*stock-orders\s*stock-service\s*key/ })
      .waitFor();
    await capture(page, 'trace');
    await page.locator('#step-0').click();
    await page.keyboard.press('ArrowDown');
    await page.getByRole('heading', { name: /^payment-orders/ }).waitFor();
    await capture(page, 'trace-step');
    await page.locator('#step-1').click({ button: 'right' });
    await menuItem('Copy value').press('Escape');
    await page.setViewportSize({ width: 760, height: 800 });
    await page.locator('.detail dl').waitFor({ state: 'hidden' });
    await capture(page, 'trace-narrow');
    await assertAccessible(page, 'Trace');
    await page.getByRole('button', { name: 'Back to messages' }).click();
    await page.locator('.records .rows .tr.sel', { hasText: '"id":23,' }).waitFor();
    await capture(page, 'topics-narrow');
  });

  it('shows markup in a key, a value and a header as text', async () => {
    const markup = '<img id="markup" src="/icon.svg"><b>bold</b>';
    const bytes = Buffer.from(markup);
    await page.setViewportSize({ width: 1280, height: 800 });
    await client.createTopic({ name: 'pages', partitions: 1, replicationFactor: 3 });
    await client.produce([
      { topic: 'pages', key: bytes, value: bytes, headers: [{ key: markup, value: bytes }] },
    ]);
    await selectTopic(page, 'pages');
    await selectOption(page, 'Start position', 'From earliest');
    await messageRows(page).filter({ hasText: markup }).click();
    await page.locator('.detail .code').getByText(markup).first().waitFor();
    assert.equal(await page.locator('#markup, b:text-is("bold")').count(), 0);
  });

  it('applies the correction of an error and of a warning with one click each', async () => {
    const filter = page.locator('#records-filter');
    await client.createTopic({ name: 'flights', partitions: 1, replicationFactor: 3 });
    const values = ['{"to":"Lima","at":"2026-03-04T08:00"}', '{"to":"Rome","at":"2026-03-04T20:00"}'];
    await client.produce(values.map((value) => ({ topic: 'flights', value: Buffer.from(value) })));
    await selectTopic(page, 'flights');
    await messageRows(page).filter({ hasText: 'Lima' }).waitFor();
    await page.getByRole('button', { name: /^Expression/ }).click();
    await filter.fill('at > "2026-03-04 10:00" and to is not null');
    await button(page, 'Use expression').click();
    await page.getByText('are compared as text').waitFor();
    await button(page, 'Use expression').click();
    await messageRows(page).filter({ hasText: 'Lima' }).waitFor({ state: 'detached' });
    await messageRows(page).filter({ hasText: 'Rome' }).waitFor();
    await waitForEqual(
      () => filter.inputValue(),
      'timestamp(value.at) > timestamp("2026-03-04 10:00") && value.to != null',
    );
    await filter.fill('');
    await page.getByRole('button', { name: /^Expression/ }).click();
  });

  it('keeps the space before a match, and offers both meanings of a name', async () => {
    const filter = page.locator('#records-filter');
    await client.createTopic({ name: 'hats', partitions: 1, replicationFactor: 3 });
    await client.produce([{ topic: 'hats', value: Buffer.from('{"name":"red cap","size":58}') }]);
    await selectTopic(page, 'hats');
    await messageRows(page).filter({ hasText: 'red cap' }).waitFor();
    await filter.fill('cap');
    const isSpaceLast = await page.locator('.before-match > span').evaluate((span) => {
      const text = span.lastChild as Text;
      const space = new Range();
      space.setStart(text, text.length - 1);
      space.setEnd(text, text.length);
      return span.getBoundingClientRect().right - space.getBoundingClientRect().right < 1;
    });
    assert.ok(isSpaceLast);
    await filter.fill('size = 58');
    await button(page, 'Compare the message itself').click();
    await page.getByText('No messages match the filter.').waitFor();
    await waitForEqual(() => filter.inputValue(), 'size == 58');
    await filter.fill('');
    await messageRows(page).filter({ hasText: 'red cap' }).waitFor();
    await page.getByRole('button', { name: /^Expression/ }).click();
    await filter.fill('size = 58');
    await button(page, 'Compare the field').click();
    await button(page, 'Compare the field').waitFor({ state: 'detached' });
    await waitForEqual(() => filter.inputValue(), 'value.size == 58');
    await messageRows(page).filter({ hasText: 'red cap' }).waitFor();
    await filter.fill('');
    await page.getByRole('button', { name: /^Expression/ }).click();
  });

  it('offers a text search for an invalid expression, and the matches that a pause hides', async () => {
    const filter = page.locator('#records-filter');
    await client.createTopic({ name: 'cities', partitions: 1, replicationFactor: 3 });
    await client.produce([{ topic: 'cities', value: Buffer.from('Seoul') }]);
    await selectTopic(page, 'cities');
    await messageRows(page).filter({ hasText: 'Seoul' }).waitFor();
    await page.getByRole('button', { name: /^Expression/ }).click();
    await filter.fill('Oslo');
    await button(page, 'Search as text').click();
    await button(page, 'Pause').click();
    await page.getByText('Paused, 0 new').waitFor();
    await client.produce([{ topic: 'cities', value: Buffer.from('Oslo') }]);
    await button(page, 'Show new messages').click();
    await messageRows(page).filter({ hasText: 'Oslo' }).waitFor();
    await filter.fill('');
  });

  it('decodes a key as another type, and sends a dead letter back', async () => {
    const headers = [{ key: 'kafka_dlt-original-topic', value: Buffer.from('pages') }];
    const key = Buffer.from('00000000000004d2', 'hex');
    await client.createTopic({ name: 'pages-dlt', partitions: 1, replicationFactor: 3 });
    await client.produce([{ topic: 'pages-dlt', key, value: Buffer.from('failed page'), headers }]);
    await selectTopic(page, 'pages-dlt');
    await messageRows(page).filter({ hasText: 'failed page' }).click();
    await button(page.locator('#key-schema-line'), 'Decode as…').click();
    await pickItem(page, /^double/);
    await page.locator('.detail .key').getByText('6.097e-321').waitFor();
    // The browser can deliver both clicks of a double click before the first dialog opens.
    await button(page, 'Send back').evaluate((element: HTMLElement) => [element.click(), element.click()]);
    await button(dialog(page), 'Send Back').click();
    await page.locator('.status-line', { hasText: 'Messages sent back: 1 to pages.' }).waitFor();
    await capture(page, 'messages-sent-back');
    assert.equal(Number((await client.offsets(['pages']))[0]?.high), 2);
    assert.equal(await dialog(page).count(), 0);
  });

  it('remembers after a reload that a dead letter was sent back', async () => {
    await page.reload();
    await messageRows(page).filter({ hasText: 'failed page' }).click();
    await button(page, 'Send back').click();
    await dialog(page)
      .getByText(/Already sent back/)
      .waitFor();
    await capture(page, 'messages-sent-back-again');
    await button(dialog(page), 'Cancel').click();
  });

  it('shows the type as a column only while the topic has several', async () => {
    const publish = (type: string) => {
      const headers = [{ key: '__TypeId__', value: Buffer.from(`com.kiln.${type}`) }];
      const value = Buffer.from('{"potId":7,"glaze":"ash"}');
      return client.produce([{ topic: 'pots', key: Buffer.from('pot-7'), value, headers }]);
    };
    const header = page.getByRole('columnheader', { name: /^Type/ });
    await client.createTopic({ name: 'pots', partitions: 1, replicationFactor: 3 });
    await publish('PotGlazedEvent');
    await selectTopic(page, 'pots');
    await messageRows(page).filter({ hasText: 'pot-7' }).waitFor();
    assert.equal(await header.count(), 0);
    await publish('PotReservationFailedEvent');
    await header.waitFor();
    for (const name of ['PotGlazedEvent', 'PotReservationFailedEvent'])
      await page.getByRole('gridcell', { name, exact: true }).waitFor();
    await capture(page, 'types');
    await page.setViewportSize({ width: 520, height: 800 });
    await capture(page, 'types-narrow');
    await page.setViewportSize({ width: 1280, height: 800 });
    await selectTopic(page, 'pages');
    await header.waitFor({ state: 'detached' });
  });

  it('compares two selected rows from their context menu', async () => {
    await selectTopic(page, 'pots');
    await messageRows(page).filter({ hasText: 'PotGlazedEvent' }).click();
    await page.locator('.detail .code').waitFor();
    await messageRows(page)
      .first()
      .click({ modifiers: ['ControlOrMeta'] });
    await messageRows(page).first().click({ button: 'right' });
    await menuItem('Edit and resend').waitFor();
    await capture(page, 'row-menu');
    await assertAccessible(page, 'Context menu');
    await menuItem('Compare the two messages').click();
    await dialog(page)
      .getByRole('row', { name: /__TypeId__.*PotGlazed.*PotReservation/ })
      .waitFor();
    assert.equal(await dialog(page).getByRole('rowheader').count(), 1);
    await button(dialog(page), 'Close').click();
    await messageRows(page).first().click({ button: 'right' });
    await menuItem('Edit and resend').waitFor();
    await page.getByText('2 of 2 messages shown').click();
    await page.getByRole('menu').waitFor({ state: 'detached' });
  });

  it('opens the context menu with the keyboard, and compares messages of two topics', async () => {
    await messageRows(page).first().click();
    await page.keyboard.press('Shift+F10');
    await menuItem('Select for compare').waitFor();
    for (const key of ['ArrowDown', 'ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
    await page.getByText('Right-click another message').first().waitFor();
    await page.locator('#records:focus').waitFor();
    await selectTopic(page, 'pages-dlt');
    await messageRows(page).filter({ hasText: 'failed page' }).click({ button: 'right' });
    await menuItem('Send back').waitFor();
    await menuItem('Compare with selected').click();
    await dialog(page)
      .getByRole('row', { name: /^value.*potId.*failed page/ })
      .waitFor();
    await capture(page, 'differences');
    await assertAccessible(page, 'Differences');
    await page.keyboard.press('Escape');
  });

  it('exports the messages as a download', async () => {
    await selectTopic(page, 'payment-orders');
    await page.getByText('24 of 24 messages shown').waitFor();
    await button(page, 'List options').click();
    await button(page, 'Export…').click();
    await pickItem(page, 'JSON Lines');
    const [download] = await Promise.all([page.waitForEvent('download'), pickItem(page, 'Messages shown')]);
    assert.equal(download.suggestedFilename(), 'payment-orders.jsonl');
    const lines = readFileSync(await download.path(), 'utf8')
      .trimEnd()
      .split('\n');
    const ids = lines.map((line) => JSON.parse(JSON.parse(line).value).id as number);
    assert.deepEqual(
      ids.toSorted((id, other) => id - other),
      Array.from({ length: 24 }, (_, index) => index + 1),
    );
  });

  it('removes the rows and the detail when the topic is emptied', async () => {
    await messageRows(page).first().click();
    await button(page, 'Edit and resend').waitFor();
    const partitions = await client.offsets(['payment-orders']);
    await client.admin.deleteRecords(partitions.map((partition) => ({ ...partition, offset: -1 })));
    await button(page, 'Edit and resend').waitFor({ state: 'detached' });
    await messageRows(page).first().waitFor({ state: 'detached' });
  });

  it('shortens only the topics that do not fit the list, and keeps their difference', async () => {
    const short = 'depot.order.event.created.v1';
    const long = 'depot.international.warehouse.reservation.event.confirmed.v1';
    for (const name of [short, long, `${long}.dlq`])
      await client.createTopic({ name, partitions: 1, replicationFactor: 1 });
    await page.setViewportSize({ width: 500, height: 420 });
    await page.goto(new URL(`#/messages?topic=${short}`, page.url()).href);
    await page.getByTitle(short, { exact: true }).first().waitFor();
    await topicBox(page).fill('depot');
    const options = page.getByRole('option', { name: /^depot\./ });
    await options.nth(2).waitFor();
    await reach('the shortened names', async () => {
      const uncut = await options.evaluateAll((items) =>
        items.filter((item) => item.scrollWidth <= item.clientWidth).map((item) => item.textContent),
      );
      assert.match(
        uncut.join(' '),
        /^…\S+confirmed\.v1 …\S+confirmed\.v1\.dlq depot\.order\.event\.created\.v1$/,
      );
    });
  });

  it('keeps a rejected start time in its field', async () => {
    const time = page.getByRole('textbox', { name: 'Start time' });
    await page.goto(new URL('#/messages?topic=audit', page.url()).href);
    await messageRows(page).first().waitFor();
    await selectOption(page, 'Start position', 'From time…');
    await time.fill('2026-12-30 14:05 CST');
    await time.press('Enter');
    await page.getByText('CST is ambiguous').first().waitFor();
    // The toolkit updates its input in the next frame.
    await page.evaluate(() => new Promise(requestAnimationFrame));
    assert.equal(await time.inputValue(), '2026-12-30 14:05 CST');
  });
});
