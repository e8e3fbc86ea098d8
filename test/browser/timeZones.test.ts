/** Tests that typed times are in the zone of their page, whatever the zone of Eddy's process. */
import type { Page } from 'playwright-core';
import { button, capture, dialog, pickItem } from './controls.ts';
import { waitForEqual } from './reach.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

const hourMs = 3_600_000;

describe('pages in different time zones', () => {
  const bed = new TestBed();
  let cluster: RunningCluster;

  before('publish one message per hour of a day', async () => {
    cluster = await bed.startCluster();
    const { client } = cluster;
    const configs = { 'retention.ms': '-1' };
    await client.createTopic({ name: 'orders', partitions: 1, replicationFactor: 1, configs });
    await client.createTopic({ name: 'later', partitions: 1, replicationFactor: 1, configs });
    await publishHours('orders');
  });

  async function publishHours(topic: string): Promise<void> {
    await cluster.client.produce(
      Array.from({ length: 24 }, (_, hour) => ({
        topic,
        value: Buffer.from(String(hour)),
        timestamp: Date.parse('2025-06-01T00:00Z') + hour * hourMs,
      })),
    );
  }

  async function open(timezoneId: string): Promise<Page> {
    const page = await bed.newPage({ timezoneId });
    await page.goto(cluster.eddy.printed('ui'));
    await page.getByText('3 brokers', { exact: true }).waitFor();
    await page.goto(new URL('#/messages?topic=orders', page.url()).href);
    await page.getByText('24 of 24 messages shown').waitFor();
    return page;
  }

  it('filters in the zone of each page', async () => {
    const seoul = await open('Asia/Seoul');
    const berlin = await open('Europe/Berlin');
    for (const [page, count] of [
      [seoul, 3],
      [berlin, 10],
    ] as const) {
      await page.getByRole('button', { name: /^Expression/ }).click();
      await page.locator('#records-filter').fill('timestamp < timestamp("2025-06-01 12:00")');
      await page.getByText(`${count} of 24 messages shown`).waitFor();
    }
  });

  it('applies the zone of each page to messages that arrive after another page was used', async () => {
    const seoul = await open('Asia/Seoul');
    const berlin = await open('Europe/Berlin');
    for (const page of [seoul, berlin]) {
      await page.goto(new URL('#/messages?topic=later', page.url()).href);
      await page.getByText('24 of 24 messages shown').waitFor({ state: 'hidden' });
      await page.getByRole('button', { name: /^Expression/ }).click();
      await page.locator('#records-filter').fill('timestamp < timestamp("2025-06-01 12:00")');
    }
    await publishHours('later');
    await seoul.getByText('3 of 24 messages shown').waitFor();
    await berlin.getByText('10 of 24 messages shown').waitFor();
  });

  it('resets a group to a time in the zone of the page, and names that zone', async () => {
    const { client } = cluster;
    await client.admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 24 }]);
    const page = await open('Asia/Seoul');
    await page.goto(new URL('#/groups?group=billing', page.url()).href);
    await button(page, 'More group actions').click();
    await button(page, 'Reset offsets…').click();
    await dialog(page).getByRole('combobox').fill('2025-06-01 12:00');
    await pickItem(page, /since 2025-06-01 12:00:00 Asia\/Seoul/);
    await dialog(page)
      .getByText(/Reset.*since 2025-06-01 12:00:00 Asia\/Seoul/)
      .waitFor();
    await capture(page, 'reset-in-seoul');
    await button(dialog(page), 'OK').click();
    await waitForEqual(async () => (await client.describeGroup('billing')).partitions[0]?.committed, 3);
  });
});
