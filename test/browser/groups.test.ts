/** Tests the Groups view: resetting offsets, practice consumers, and skipping a message. */
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import type { ClusterClient } from '../../src/client/clusterClient.ts';
import { cleanUp, eventually } from '../conformance/support.ts';
import { assertAccessible } from '../e2e/accessibility.ts';
import { startConsumerAtEnd } from '../e2e/startConsumerAtEnd.ts';
import { createDeferred } from '../unit/deferred.ts';
import { button, capture, dialog, pickItem } from './controls.ts';
import { TestBed } from './testBed.ts';

const topic = 'ecommerce.order.event.created.v1';

describe('the Groups view', function () {
  this.bail(true);
  const bed = new TestBed();
  const clean = cleanUp();
  let page: Page;
  let client: ClusterClient;
  let brokers: string[];
  const produce = (partition: number) => client.produce([{ topic, partition, value: Buffer.from('order') }]);
  const openGroup = (group: string) =>
    page.goto(new URL(`#/groups?group=${group}&topic=${topic}`, page.url()).href);
  const getOffsets = async (group: string) =>
    (await client.describeGroup(group)).partitions
      .toSorted((row, other) => row.partition - other.partition)
      .map(({ committed }) => committed);

  before('start the cluster with a message in each partition', async () => {
    ({ page, client, brokers } = await bed.startCluster('--topic', `${topic}:3`));
    for (const partition of [0, 1, 2]) await produce(partition);
  });

  it('charts the lag from before the view was opened', async () => {
    const groupId = 'archive';
    const control = (await client.eddy()) ?? assert.fail();
    const commit = (offset: number) =>
      client.admin.alterGroupOffsets(
        groupId,
        [0, 1, 2].map((partition) => ({ topic, partition, offset })),
      );
    for (const offset of [0, 1]) {
      await commit(offset);
      await eventually('the recorded lag', async () => {
        const { periods } = await control.request({ type: 'readLag', groupId, topic, spanMs: 60_000 }, 'lag');
        return periods.find(({ lags }) => lags[0] === 1 - offset);
      });
    }
    await openGroup(groupId);
    await eventually('the earlier lag at the cursor', async () => {
      await page.locator('.plots').press('Shift+ArrowLeft');
      return /total\s+3/.exec(await page.locator('.plot:last-child').innerText()) ?? undefined;
    });
    assert.equal(await page.getByText('Earlier lag is unknown').count(), 0);
  });

  it('draws a partition only while its row is pointed at or focused', async () => {
    const label = page.locator('.lb.end', { hasText: 'partition' });
    const rows = page.locator('.prow:not(.h)');
    await label.waitFor({ state: 'detached' });
    await rows.nth(1).hover();
    await label.getByText('partition 1').waitFor();
    await rows.nth(2).focus();
    await label.getByText('partition 2').waitFor();
    await page.mouse.move(0, 0);
    await rows.nth(2).blur();
    await label.waitFor({ state: 'detached' });
    await rows.nth(0).getByRole('button').first().click();
    await page.getByLabel('Message at partition 0, offset 0').waitFor();
    await page.getByRole('tab', { name: 'Groups' }).click();
    await rows.first().waitFor();
    await label.waitFor({ state: 'detached' });
  });

  it('resets offsets after a preview', async () => {
    const consumer = await startConsumerAtEnd(clean, { brokers, topic, groupId: 'billing' }, async () => {});
    await consumer.disconnect();
    await openGroup('billing');
    await button(page, 'More group actions').click();
    await button(page, 'Reset offsets…').click();
    await pickItem(page, 'Earliest');
    await dialog(page).getByText('1 → 0').nth(2).waitFor();
    await assertAccessible(page, 'Reset Offsets');
    assert.deepEqual(await getOffsets('billing'), [1, 1, 1]);
    await button(dialog(page), 'OK').click();
    await page
      .getByText(/Offsets were reset in \S+ Partitions affected: 3/)
      .first()
      .waitFor();
    assert.deepEqual(await getOffsets('billing'), [0, 0, 0]);
  });

  it('shows three partitions with one, three and five consumers', async () => {
    await button(page, 'More group actions').click();
    await button(page, 'Practice consumers').click();
    for (const [count, idle] of [
      [1, undefined],
      [3, undefined],
      [5, '2 of 5 consumers idle'],
    ] as const) {
      await page.getByRole('radio', { name: new RegExp(`^${count}:`) }).click();
      // The group belongs to an application, so Eddy prompts once before joining it.
      if (count === 1) await button(dialog(page), 'Join').click();
      await eventually(
        `${count} members`,
        async () => (await client.describeGroup('billing')).members.length === count || undefined,
        60_000,
      );
      if (idle !== undefined) await page.getByText(idle).first().waitFor();
    }
    await page.getByRole('radio', { name: 'seconds' }).click();
    await page.getByText('max', { exact: true }).waitFor();
    await capture(page, 'groups-seconds');
    await assertAccessible(page, 'Groups');
    await page.getByRole('radio', { name: 'messages' }).click();
  });

  it('skips the message on which a consumer is stuck', async () => {
    const fail = () => Promise.reject(new Error('Unknown currency.'));
    const consumer = await startConsumerAtEnd(clean, { brokers, topic, groupId: 'invoices' }, fail);
    await produce(1);
    await openGroup('invoices');
    await page.locator('.findings').getByText('Group invoices is stuck at').waitFor();
    await page.locator('.ptable').getByText('retrying').waitFor();
    await capture(page, 'groups-stuck');
    await button(page, 'Skip message…').first().click();
    await button(dialog(page), 'Skip This Message').click();
    await consumer.disconnect();
    await page.getByText('The message was skipped in').first().waitFor();
    assert.deepEqual(await getOffsets('invoices'), [1, 2, 1]);
  });

  /** Returns the offset of the first message. */
  async function crashOn(groupId: string, ...values: readonly string[]): Promise<number> {
    const crash = () => Promise.reject(new TypeError('No buyer.'));
    await startConsumerAtEnd(clean, { brokers, topic, groupId, clientId: groupId }, crash);
    const [before = 0] = await getOffsets(groupId);
    await client.produce(values.map((text) => ({ topic, partition: 0, value: Buffer.from(text) })));
    await openGroup(groupId);
    return before;
  }

  it('shows and skips the only message that a crashed consumer has received', async () => {
    const offset = await crashOn('receipts', 'bad');
    await button(page, 'Skip message…').click();
    await dialog(page).getByText('Value: bad').waitFor();
    await button(dialog(page), 'Skip This Message').click();
    await button(page, 'Skip message…').waitFor({ state: 'detached' });
    assert.equal((await getOffsets('receipts'))[0], offset + 1);
  });

  it('names the messages that a crashed consumer has received, and offers no skip', async () => {
    const offset = await crashOn('vouchers', 'good', 'bad');
    await page.getByText(`partition 0, offsets ${offset} to ${offset + 1}.`).waitFor();
    await capture(page, 'groups-suspects');
    assert.equal(await button(page, 'Skip message…').count(), 0);
  });

  it('splits the lag into received and not yet received messages', async () => {
    const handler = createDeferred();
    const options = { brokers, topic, groupId: 'labels', clientId: 'labels' };
    await startConsumerAtEnd(clean, options, () => handler.promise);
    try {
      await client.produce(['a', 'b'].map((text) => ({ topic, partition: 0, value: Buffer.from(text) })));
      await openGroup('labels');
      await page.getByText('2 received, but not committed').waitFor();
      await produce(0);
      await page.getByText('1 not yet received').waitFor();
      await capture(page, 'groups-received');
    } finally {
      handler.resolve();
    }
    await page.getByText('received, but not committed').waitFor({ state: 'detached' });
  });

  it('holds and releases a consumer that has timed out', async () => {
    const breakpoint = createDeferred();
    const options = { brokers, topic, groupId: 'refunds', sessionTimeout: 6_000 };
    await startConsumerAtEnd(clean, options, () => breakpoint.promise);
    try {
      await produce(0);
      await openGroup('refunds');
      await button(page, 'Hold consumer').waitFor();
      await page.getByRole('button', { name: 'Advice' }).click();
      await page.getByText('If you stop kafkajs at breakpoints').waitFor();
      await capture(page, 'groups-hold');
      await button(page, 'Hold consumer').click();
      await button(page, 'Release consumer').click();
      await button(page, 'Hold consumer').waitFor();
    } finally {
      breakpoint.resolve();
    }
  });
});
