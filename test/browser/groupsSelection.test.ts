/** Tests how the Groups view selects a group and its topics, and its preview of a reset. */
import assert from 'node:assert/strict';
import { Kafka, logLevel } from 'kafkajs';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, capture, dialog, pickItem } from './controls.ts';
import { waitForEqual } from './reach.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

describe('the selection in the Groups view', () => {
  const bed = new TestBed();
  let cluster: RunningCluster;
  const open = (query: string) => cluster.page.goto(new URL(`#/groups?${query}`, cluster.page.url()).href);
  const waitForLag = (lag: string) =>
    cluster.page.locator('.group-lag').getByText(lag, { exact: true }).waitFor();

  before('start the cluster', async () => {
    cluster = await bed.startCluster();
    const { client } = cluster;
    const ages = { invoices: 7_200_000, clicks: 0, refunds: 0 };
    for (const [topic, ageMs] of Object.entries(ages)) {
      await client.createTopic({ name: topic, partitions: 1, replicationFactor: 1 });
      const message = { topic, value: Buffer.from('{}'), timestamp: Date.now() - ageMs };
      await client.produce([message, message, message]);
      await client.admin.alterGroupOffsets('billing-service', [{ topic, partition: 0, offset: 1 }]);
    }
    await client.admin.alterGroupOffsets('audit', [{ topic: 'clicks', partition: 0, offset: 0 }]);
    await cluster.page.setViewportSize({ width: 1366, height: 768 });
  });

  it('selects the listed group with Enter', async () => {
    const { page } = cluster;
    await open('group=audit');
    await waitForLag('3');
    await page.locator('#group').fill('bill');
    await page.getByRole('option', { name: 'billing-service' }).waitFor();
    await page.locator('#group').fill('billing');
    await page.keyboard.press('Enter');
    await waitForEqual(() => page.locator('#group').inputValue(), 'billing-service');
  });

  it('previews a reset of all topics with its time, separate figures and a warning', async () => {
    const { page } = cluster;
    await open('group=billing-service');
    await waitForLag('6');
    await button(page, 'More group actions').click();
    await button(page, 'Reset offsets…').click();
    await pickItem(page, /^All topics/);
    await pickItem(page, /^1 hour ago/);
    const rows = dialog(page).getByRole('option');
    await rows.filter({ hasText: 'replays up to 1 · lag up to 3' }).first().waitFor();
    await capture(page, 'groups-reset-preview');
    await dialog(page)
      .getByText(/in All Topics.*Start at the first message since/)
      .waitFor();
    assert.match(await rows.locator('.warn').innerText(), /Messages skipped: up to 2/);
    await assertAccessible(page, 'The preview of a reset');
    await page.keyboard.press('Escape');
  });

  it('resets the shown topic of a stopped group that has never committed', async () => {
    const { page, client } = cluster;
    const kafka = new Kafka({ brokers: [...client.profile.bootstrapServers], logLevel: logLevel.NOTHING });
    const consumer = kafka.consumer({ groupId: 'mailer', maxWaitTimeInMs: 50 });
    await consumer.subscribe({ topic: 'clicks', fromBeginning: true });
    await new Promise((resolve, reject) => {
      consumer.run({ autoCommit: false, eachMessage: async () => resolve(undefined) }).catch(reject);
    });
    await consumer.disconnect();
    await open('group=mailer');
    await waitForLag('3');
    await button(page, 'More group actions').click();
    await button(page, 'Reset offsets…').click();
    await dialog(page).getByText('Reset Offsets of mailer in clicks').waitFor();
    await pickItem(page, /^1 hour ago/);
    await button(dialog(page), 'OK').click();
    await waitForEqual(async () => (await client.describeGroup('mailer')).partitions[0]?.committed, 0);
  });

  it('shows the other topics after the selected one is deleted', async () => {
    await open('group=billing-service&topic=refunds');
    await waitForLag('2');
    await cluster.client.deleteTopics(['refunds']);
    await waitForLag('4');
    assert.equal(await cluster.page.locator('#group-topic').inputValue(), 'All 2 topics');
  });
});
