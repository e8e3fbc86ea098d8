/** Tests the picture of the Cluster view with real clients, through rebalances and faults. */
import assert from 'node:assert/strict';
import type { Consumer, Producer } from 'kafkajs';
import type { Locator, Page } from 'playwright-core';
import { createTopicsApi } from '../../src/formats/protocol/messages/createTopics.ts';
import { connectTo } from '../conformance/raw/connection.ts';
import { batchOf, connectLeader, describeTopic, produce } from '../conformance/raw/topics.ts';
import { cleanUp, eventually } from '../conformance/support.ts';
import { assertAccessible } from '../e2e/accessibility.ts';
import { button, capture, killBroker, messageRows, openView, selectTopic, topicBox } from './controls.ts';
import { assertInView, assertReadable, checkLayouts } from './layout.ts';
import { reach } from './reach.ts';
import { SceneClients, waitForCommits } from './sceneClients.ts';
import { type RunningCluster, TestBed } from './testBed.ts';

const topic = 'ecommerce.order.event.created.v1';
const partitions = [0, 1, 2];

describe('the picture of the Cluster view', () => {
  // This hook precedes the test bed's, because KafkaJS cannot leave a group after the cluster has ended.
  after('disconnect the clients', () => clients?.disconnect());
  const bed = new TestBed();
  let cluster: RunningCluster;
  let page: Page;
  let clients: SceneClients;
  let producer: Producer;
  let firstConsumer: Consumer;

  before('start a publisher and a consumer', async () => {
    cluster = await bed.startCluster('--topic', 'clicks:50', '--topic', `${topic}:3`);
    page = cluster.page;
    clients = new SceneClients(cluster.brokers);
    producer = await clients.startProducer('storefront');
    firstConsumer = await startConsumer(1);
    await publish(200);
    await waitForCommits(clients.createAdmin('admin'), 'billing', 600);
    await page.setViewportSize({ width: 500, height: 620 });
    await openView(page, 'Cluster');
  });

  function startConsumer(number: number): Promise<Consumer> {
    return clients.startConsumer(
      { groupId: 'billing', clientId: `billing-${number}`, heartbeatInterval: 300 },
      [topic],
    );
  }

  async function publish(countPerPartition: number): Promise<void> {
    const messages = partitions.flatMap((partition) =>
      Array(countPerPartition).fill({ partition, value: '{}' }),
    );
    await producer.send({ topic, messages });
  }

  function broker(id: number): Locator {
    return page.getByRole('article', { name: `Broker ${id}` });
  }

  async function readLeaders(): Promise<readonly number[]> {
    const info = (await cluster.client.metadata()).topics.find(({ name }) => name === topic);
    return partitions.map((id) => info?.partitions.find(({ partition }) => partition === id)?.leader ?? -1);
  }

  /** Each attempt publishes, because the publisher's arrows last only a few seconds. */
  async function assertArrowsOnLeaders(): Promise<void> {
    await reach('arrows that touch the leaders', async () => {
      await publish(1);
      const expected = (await readLeaders()).flatMap((leader, partition) => [
        `Publishers > Broker ${leader} P${partition} leader`,
        `Broker ${leader} P${partition} leader > owner`,
      ]);
      assert.deepEqual((await page.evaluate(readArrows)).sort(), expected.sort());
    });
  }

  it('keeps the menu of a broker open when the picture arrives', async () => {
    const slowPage = await bed.newPage();
    let isDelayed = true;
    await slowPage.routeWebSocket(/./, (socket) => {
      const pictures: (string | Buffer)[] = [];
      socket.connectToServer().onMessage((text) => {
        const update = JSON.parse(String(text));
        if (update.type === 'topicPicture') pictures.push(text);
        else socket.send(text);
        if (!isDelayed) for (const picture of pictures.splice(0)) socket.send(picture);
      });
    });
    await slowPage.goto(cluster.eddy.printed('ui'));
    await openView(slowPage, 'Cluster');
    await button(slowPage, 'Actions for broker 2').click();
    const kill = slowPage.getByRole('menuitem', { name: /^Kill/ });
    await kill.waitFor();
    isDelayed = false;
    await slowPage.getByText('One consumer reads all 3 partitions').waitFor();
    assert.ok(await kill.isVisible());
    await slowPage.keyboard.press('Escape');
    await slowPage.locator('.topic-picture').waitFor();
    await slowPage.context().close();
  });

  it('opens on the topic with traffic, and colours the lag of its group', async () => {
    await page.getByText('One consumer reads all 3 partitions').waitFor();
    assert.equal(await topicBox(page).inputValue(), topic);
    await firstConsumer.stop();
    await publish(150);
    await button(page, 'lag 450').waitFor();
    await page.getByText('No member of the group reads this topic').waitFor();
    await page.getByText('bar: last 200 offsets').waitFor();
    const leader = page.getByTitle('P0 leader, end offset 350, lag 150');
    const bar = await leader.locator('.replica-bar').boundingBox();
    const lag = await leader.locator('.replica-lag').boundingBox();
    assert.equal(((lag?.width ?? 0) / (bar?.width ?? 0)).toFixed(2), '0.75');
    assert.equal(await page.locator('.reads path').count(), 0);
    await page.locator('.publishers').getByText('storefront').waitFor();
    await capture(page, 'cluster-stopped-group');
  });

  it('shows two of five consumers as idle, and connects the others to the leaders', async () => {
    await Promise.all([1, 2, 3, 4, 5].map(startConsumer));
    await page.getByText('2 of 5 consumers idle: more consumers than partitions').waitFor();
    assert.equal(await page.getByRole('button', { name: /^billing-\d, idle$/ }).count(), 2);
    const { coordinator } = await cluster.client.describeGroup('billing');
    await broker(coordinator).getByText('coordinator').waitFor();
    await assertArrowsOnLeaders();
    await assertAccessible(page, 'the picture');
    await capture(page, 'cluster-five-consumers');
    await page.setViewportSize({ width: 360, height: 620 });
    await assertArrowsOnLeaders();
    await capture(page, 'cluster-beside-chat');
    await assertReadable(page);
    await page.setViewportSize({ width: 500, height: 620 });
  });

  it('fits beside an editor in both languages', async () => {
    await checkLayouts(bed, cluster, {
      name: 'cluster',
      address: `#/cluster?topic=${topic}`,
      prepare: (opened) => opened.locator('.consumer.idle').nth(1).waitFor(),
      check: async (opened, { size }) => {
        await assertInView(opened.locator('.broker header'), 3);
        await assertInView(opened.locator('.broker .controller'));
        if (size === 'zoomed') return;
        await assertInView(opened.locator('.replica'), 9);
        await assertInView(opened.locator('.consumer'), 5);
      },
    });
  });

  it('opens a partition in Messages and a consumer in Groups, by keyboard', async () => {
    await page.getByRole('button', { name: /^P2 leader/ }).press('Enter');
    await page.getByText('Partition 2', { exact: true }).waitFor();
    await messageRows(page).first().waitFor();
    await openView(page, 'Cluster');
    await page.getByRole('button', { name: /^billing-1/ }).press('Enter');
    await page.getByRole('rowheader', { name: /billing-5/ }).waitFor();
    await openView(page, 'Cluster');
  });

  it('folds by hand and for the clients, and lists the topics of a broker', async () => {
    const picture = page.locator('.topic-picture');
    await button(page, 'Fold picture').click();
    await broker(1)
      .getByText(/leader of \d+ partitions/)
      .waitFor();
    await button(page, 'Show picture').click();
    await page.getByRole('radio', { name: 'Clients' }).click();
    await picture.waitFor({ state: 'detached' });
    await page.getByRole('radio', { name: 'Timeline' }).click();
    await picture.waitFor();
    await button(page, 'More cluster actions').click();
    await button(page, 'Show quorum and broker details').click();
    await page.getByText('3 of 3 voters running, can lose 1').waitFor();
    await broker(1)
      .getByText(/^leader P\d · follower P\d, P\d$/)
      .waitFor();
    await capture(page, 'cluster-details');
    await button(page, 'Show picture').click();
  });

  it('shows six of 50 partitions, and retains the page after a reload', async () => {
    await selectTopic(page, 'clicks');
    await page.getByText('No known group reads this topic.').waitFor();
    assert.equal(await page.locator('.replica').count(), 18);
    await capture(page, 'cluster-pages');
    await button(page, 'Previous partitions').click();
    await page.getByTitle('P49 leader, end offset 0').waitFor();
    await page.reload();
    await page.getByTitle('P49 leader, end offset 0').waitFor();
    assert.equal(await page.getByRole('combobox', { name: 'Partition' }).inputValue(), 'P48–P49 of 50');
    await selectTopic(page, topic);
  });

  it('brings a picture that is scrolled away or folded into view for the chosen topic', async () => {
    await page.setViewportSize({ width: 500, height: 320 });
    const headline = page.locator('.cluster-headline');
    await page.getByRole('radio', { name: 'Timeline' }).scrollIntoViewIfNeeded();
    assert.ok(((await headline.boundingBox())?.y ?? 0) < 0, 'the picture has not scrolled away');
    await selectTopic(page, 'clicks');
    await assertInView(headline);
    await button(page, 'Fold picture').click();
    await selectTopic(page, topic);
    await page.locator('.topic-picture').waitFor();
  });

  it('moves the arrows after a kill, and retains the last offsets of that broker', async () => {
    await page.setViewportSize({ width: 1010, height: 620 });
    const { coordinator } = await cluster.client.describeGroup('billing');
    const victim = (coordinator % 3) + 1;
    const high = (await cluster.client.offsets([topic]))[0]?.high;
    await killBroker(page, victim);
    await page.getByText('2 of 3 brokers available, cannot lose another').waitFor();
    await page.getByText('under-replicated partitions: 53 (+50 internal)').waitFor();
    await assertArrowsOnLeaders();
    const name = new RegExp(`^P0 offline, end offset ${high}, \\d+ behind$`);
    await broker(victim).getByTitle(name).waitFor();
    await capture(page, 'cluster-after-kill');
    await page.setViewportSize({ width: 500, height: 620 });
    await broker(victim)
      .getByRole('button', { name: /^P0 offline \d+ \d+ behind$/ })
      .waitFor();
    await assertReadable(page);
  });

  it('stays readable without a majority, and marks the group as last known', async () => {
    await page.setViewportSize({ width: 500, height: 420 });
    await clients.disconnect();
    await killBroker(page, (await cluster.client.describeGroup('billing')).coordinator);
    await page.getByText('No majority: 1 of 3 brokers available').waitFor();
    await page.locator('.picture-lag').getByText('last known').waitFor();
    assert.equal(await page.locator('.broker .coordinator').count(), 0);
    await capture(page, 'layout-cluster-failure');
    await assertInView(page.locator('.broker header'), 3);
    await assertReadable(page);
    await assertAccessible(page, 'a narrow Cluster view');
  });
});

describe('the sentence above the picture', () => {
  after('disconnect the clients', () => clients?.disconnect());
  const bed = new TestBed();
  let clients: SceneClients;
  let cluster: RunningCluster;

  before(async () => {
    cluster = await bed.startCluster('--topic', `${topic}:3`);
    clients = new SceneClients(cluster.brokers);
    await cluster.page.setViewportSize({ width: 500, height: 620 });
    await openView(cluster.page, 'Cluster');
  });

  it('offers the group that has started after the shown one was stopped', async () => {
    const { page, client } = cluster;
    await client.produce([{ topic, value: Buffer.from('{}') }]);
    const first = await clients.startConsumer({ groupId: 'gate', clientId: 'gate' }, [topic]);
    await waitForCommits(clients.createAdmin('admin'), 'gate', 1);
    await page.getByText('One consumer reads all 3 partitions').waitFor();
    await first.disconnect();
    await page.getByText('No member of the group reads this topic').waitFor();
    const second = await clients.startConsumer({ groupId: 'gate-again', clientId: 'gate' }, [topic]);
    await page.getByText('This group has stopped, and gate-again now reads the topic').waitFor();
    const picker = page.getByRole('combobox', { name: 'Group' });
    assert.equal(await picker.inputValue(), 'gate');
    await capture(page, 'cluster-successor');
    await assertReadable(page);
    await button(page, 'Switch group').click();
    await page.getByText('One consumer reads all 3 partitions').waitFor();
    assert.equal(await picker.inputValue(), 'gate-again');
    await second.disconnect();
  });

  it('reports the failing writes of the shown topic, and no problem of another topic', async () => {
    const { page, client } = cluster;
    const configs = { 'min.insync.replicas': '3' };
    await client.createTopic({ name: 'strict', partitions: 2, replicationFactor: 3, configs });
    await client.createTopic({ name: 'single', partitions: 3, replicationFactor: 1 });
    await killBroker(page, 3);
    await page.getByText('partitions without a leader: 1', { exact: true }).waitFor();
    await page.getByText('2 of 3 brokers available, cannot lose another').waitFor();
    await selectTopic(page, 'single');
    await page.getByText('Partitions without a leader: 1 of 3').waitFor();
    await selectTopic(page, 'strict');
    await page.getByText('writes with acks=all fail in 2 of 2 partitions').waitFor();
    await capture(page, 'cluster-below-min-isr');
    await assertReadable(page);
  });
});

describe('the picture of a cluster with an isolated broker', () => {
  const bed = new TestBed();
  const clean = cleanUp();

  it('connects the arrow to the new leader, although the old leader still acts as one', async () => {
    const { page, brokers } = await bed.startCluster();
    const connection = await connectTo(clean, brokers[0] ?? '');
    // Broker 1 succeeds broker 2, so the old leader is the last of the two in the picture.
    const assignments = [{ partitionIndex: 0, brokerIds: [2, 1, 3] }];
    const topics = [{ name: topic, numPartitions: -1, replicationFactor: -1, assignments }];
    await connection.request(createTopicsApi, 7, { topics });
    await openView(page, 'Cluster');
    await selectTopic(page, topic);
    const isolated = page.getByRole('article', { name: 'Broker 2' });
    await isolated.getByTitle(/^P0 leader/).waitFor();
    await button(page, 'Actions for broker 2').click();
    await page.getByRole('menuitem', { name: /^Isolate/ }).click();
    await isolated.getByTitle(/^P0 old leader/).waitFor();

    const moved = await eventually('the new leader', async () => {
      const described = await describeTopic(connection, topic, 1);
      return described?.partitions[0]?.leaderId === 1 ? described : undefined;
    });
    const leader = await connectLeader(clean, moved);
    await reach('an arrow that touches the new leader', async () => {
      await produce(leader, moved, batchOf(['{}']));
      assert.deepEqual(await page.evaluate(readArrows), ['Publishers > Broker 1 P0 leader']);
    });
    assert.ok(await isolated.getByTitle(/^P0 old leader/).isVisible());
  });
});

/** Runs in the page. Names the elements that are on the screen at both ends of each arrow. */
function readArrows(): string[] {
  return [...document.querySelectorAll<SVGPathElement>('.picture-arrows path')].map((path) => {
    const nameElementAt = (length: number, distancePx: number): string => {
      const { x, y } = path.getPointAtLength(length).matrixTransform(path.getScreenCTM() ?? undefined);
      const element = document.elementFromPoint(x + distancePx, y)?.closest('.replica, .party');
      const facts = element?.getAttribute('title')?.split(/, |\n/) ?? [];
      if (facts.includes(`P${path.parentElement?.dataset.partition}`) && element?.matches('.consumer'))
        return 'owner';
      return `${element?.closest('.broker')?.ariaLabel ?? ''} ${facts[0]}`.trim();
    };
    return `${nameElementAt(0, -4)} > ${nameElementAt(path.getTotalLength(), 10)}`;
  });
}
