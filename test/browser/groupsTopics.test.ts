/** Tests the Groups view with groups that read several topics. */
import assert from 'node:assert/strict';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, capture } from './controls.ts';
import { assertInView, checkLayouts } from './layout.ts';
import { waitForEqual } from './reach.ts';
import { SceneClients, waitForCommits } from './sceneClients.ts';
import { type RunningCluster, TestBed } from './testBed.ts';
import { used } from './usedScene/names.ts';
import { UsedScene } from './usedScene/usedScene.ts';

describe('a group with several topics', () => {
  const scene = new UsedScene();
  let clients: SceneClients;
  after(() => Promise.all([scene.stop(), clients?.disconnect()]));
  const bed = new TestBed();
  const address = '#/groups?group=notifications';
  let cluster: RunningCluster;
  const waitForLag = (lag: string) =>
    cluster.page.locator('.group-lag').getByText(lag, { exact: true }).waitFor();
  const readDetail = (name: string) =>
    cluster.page.getByRole('option', { name, exact: true }).getAttribute('aria-description');

  before('start the cluster', async () => {
    cluster = await bed.startCluster();
    clients = new SceneClients(cluster.brokers);
    await scene.start(cluster.brokers, { temporaryGroupCount: 0 });
  });

  it('shows the total, its chart and all topics, and expands the worst one if it fits', async () => {
    await checkLayouts(bed, cluster, {
      name: 'groups-topics',
      address,
      prepare: (page) => page.locator('.group-lag', { hasText: '949' }).waitFor(),
      async check(page, { size }) {
        await waitForEqual(() => page.locator('.topic-row .lag').allTextContents(), ['937', '12', '0']);
        await assertInView(page.locator('.plots'));
        const hasRoom = size === 'tall' || size === 'full';
        await page
          .locator('.pname')
          .nth(2)
          .waitFor({ state: hasRoom ? 'visible' : 'detached' });
        await assertInView(page.locator('.topic-row'), 3);
      },
    });
  });

  it('has the lags in both pickers, and retains the total while a topic is selected', async () => {
    const { page } = cluster;
    await page.goto(new URL(address, page.url()).href);
    await waitForLag('949');
    await capture(page, 'groups-topics-wide');
    await assertAccessible(page, 'Groups with several topics');
    await page.setViewportSize({ width: 500, height: 660 });
    await page.locator('#group').click();
    await page.locator('[aria-label="fulfilment"][aria-description="lag 937"]').waitFor();
    await page.keyboard.press('Escape');
    await page.locator('#group-topic').click();
    await waitForEqual(
      async () => [await readDetail('All 3 topics'), await readDetail(used.refunds)],
      ['lag 949', 'lag 12'],
    );
    await capture(page, 'groups-topics-picker');
    await page.getByRole('option', { name: used.refunds, exact: true }).click();
    await waitForLag('12');
    assert.equal(await page.locator('.topic-row').count(), 0);
    await capture(page, 'groups-topics-filter');
    await button(page, 'All topics: lag 949').click();
    await waitForLag('949');
  });

  it('does not move its rows when another topic becomes the worst', async () => {
    const { page, client } = cluster;
    await client.produce(
      Array.from({ length: 1_000 }, () => ({ topic: used.refunds, value: Buffer.from('{}') })),
    );
    await waitForLag('1,949');
    assert.deepEqual(await page.locator('.topic-row .lag').allTextContents(), ['937', '1,012', '0']);
    await page.locator('.topic-row button').nth(1).press('Enter');
    await page.locator('.pname').nth(5).waitFor();
  });

  it("offers practice consumers for the first row's topic, and counts only its listener", async () => {
    const { page } = cluster;
    await button(page, 'More group actions').click();
    await button(page, 'Practice consumers').click();
    await waitForEqual(() => page.locator('.practice-topic').textContent(), `Topic: ${used.shipments}`);
    await page.getByRole('radio', { name: '2: one partition each' }).waitFor();
  });

  for (const [partitionCount, isExpanded] of [
    [2, true],
    [24, false],
  ] as const) {
    it(`names the one of ${partitionCount} partitions that fails later, and keeps all topics visible`, async () => {
      const { page } = cluster;
      const groupId = `search-${partitionCount}`;
      const topic = `${groupId}.views`;
      const emptyTopics = [`${groupId}.clicks`, `${groupId}.likes`];
      const partition = partitionCount - 1;
      const admin = clients.createAdmin('site');
      await admin.createTopics({
        topics: [
          { topic, numPartitions: partitionCount },
          ...emptyTopics.map((name) => ({ topic: name, numPartitions: 1 })),
        ],
      });
      const producer = await clients.startProducer('site');
      await producer.send({ topic, messages: [{ partition, value: '{}' }] });
      await clients.startConsumer({ groupId }, [topic, ...emptyTopics], async ({ message }) => {
        if (String(message.value) !== '{}') throw new Error('Cannot parse the message.');
      });
      await waitForCommits(admin, groupId, 1);
      await page.setViewportSize({ width: 500, height: 660 });
      await page.goto(new URL(`#/groups?group=${groupId}`, page.url()).href);
      await waitForLag('0');
      await producer.send({ topic, messages: [{ partition, value: 'not JSON' }] });
      const row = page.locator('.topic-row', { hasText: topic });
      await assertInView(
        isExpanded ? page.locator('.pname').nth(partition) : row.getByText(`partition ${partition}:`),
      );
      await capture(page, `groups-topics-${partitionCount}`);
      await row.getByRole('button', { expanded: isExpanded }).waitFor();
      assert.equal(await page.locator('.pname').count(), isExpanded ? partitionCount : 0);
      await assertInView(page.locator('.topic-row'), 3);
    });
  }
});
