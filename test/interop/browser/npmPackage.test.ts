/** Tests the dashboard of the packed npm package in Chromium, with Eddy's cluster and with Apache Kafka. */

import assert from 'node:assert/strict';
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import type { Page } from 'playwright-core';
import {
  button,
  killBroker,
  messageRows,
  openView,
  selectTopic,
  viewNames,
  waitForPublish,
} from '../../browser/controls.ts';
import { TestBed } from '../../browser/testBed.ts';
import { fillValue } from '../../browser/valueEditor.ts';
import { cleanUp, eventually, unique } from '../../conformance/support.ts';
import { installPackage } from '../../package/installPackage.ts';
import { allow, createClient, createScramUser, loginAddress } from '../logins/securedKafka.ts';

const exampleTopic = 'ecommerce.order.event.created.v1';
const password = 'correct-horse-7461';

describe('the dashboard of the npm package', function () {
  this.timeout(300_000);
  const bed = new TestBed();
  const clean = cleanUp();
  let installation = '';

  before('install the package outside the checkout, and add a user to Kafka', async () => {
    installation = mkdtempSync(join(tmpdir(), 'eddy-npm-'));
    installPackage(installation);
    bed.cli = realpathSync(join(installation, 'node_modules/.bin/eddy'));
    await createScramUser('SCRAM-SHA-512', 'anna', password);
    const properties = [
      `bootstrap.servers=${loginAddress()}`,
      'security.protocol=SASL_PLAINTEXT',
      'sasl.mechanism=SCRAM-SHA-512',
      `sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="anna" password="${password}";`,
    ];
    writeFileSync(join(bed.folder, 'client.properties'), properties.join('\n'));
  });

  after('remove the package', () => rmSync(installation, { recursive: true, force: true }));

  it("follows the README's first steps", async () => {
    const { eddy, page, client, brokers } = await bed.startCluster();
    clean.defer(() => eddy.stop());
    const waitForLag = (description: string, accepts: (lag: number) => boolean) =>
      eventually(
        description,
        async () => {
          const lag = Number((await page.locator('.group-lag b').innerText()).replaceAll(',', ''));
          return accepts(lag) ? lag : undefined;
        },
        60_000,
      );
    await button(page, 'Start with an example').click();
    await waitForLag('growing lag', (lag) => lag > 40);
    await button(page, 'Add a consumer').click();
    await button(page, 'Add a third consumer').click();
    await page.locator('.status').getByText('3 consumers').waitFor();
    await waitForLag('falling lag', (lag) => lag < 30);

    await openView(page, 'Cluster');
    await killBroker(page, 2);
    await page.getByText('2 of 3 brokers', { exact: true }).waitFor();
    const killedAtMs = Date.now();
    const consumer = new Kafka({ brokers: brokers.toSpliced(1, 1), logLevel: logLevel.NOTHING }).consumer({
      groupId: 'application',
      maxWaitTimeInMs: 200,
    });
    clean.defer(() => consumer.disconnect());
    const flowingPartitions = new Set<number>();
    await consumer.subscribe({ topic: exampleTopic });
    await consumer.run({
      eachMessage: async ({ partition, message }) => {
        if (Number(message.timestamp) > killedAtMs) flowingPartitions.add(partition);
      },
    });
    await eventually(
      'new messages in every partition',
      () => flowingPartitions.size === 3 || undefined,
      60_000,
    );
    await openView(page, 'Flow');
    await page.getByRole('radio', { name: 'Groups' }).click();
    await page.getByRole('row', { name: /application/ }).waitFor();
    await consumer.disconnect();

    const strip = page.getByRole('region', { name: 'Example' });
    await button(strip, 'Stop').click();
    await button(strip, 'Remove example').click();
    await strip.waitFor({ state: 'detached' });
    await eventually(
      'the deletion of the topic',
      async () => (await client.metadata()).topics.every(({ name }) => name !== exampleTopic) || undefined,
    );
  });

  /** Creates a topic with one message. Kafka allows the user to write, so only Eddy can reject a write. */
  async function prepareTopic() {
    const topic = unique('orders');
    const client = createClient(clean);
    await client.createTopic({ name: topic, partitions: 1, replicationFactor: 1 });
    await allow('anna', 'ALL', { topic });
    await client.produce([{ topic, value: Buffer.from('stored in Kafka') }]);
    return { topic, getEndOffset: async () => Number((await client.offsets([topic]))[0]?.high) };
  }

  async function openKafka(page: Page, topic: string, ...args: readonly string[]) {
    const eddy = await bed.start('ui', '--port', '0', '--config', 'client.properties', ...args);
    clean.defer(() => eddy.stop());
    await page.goto(eddy.printed('ui'));
    await openView(page, 'Messages');
    await selectTopic(page, topic);
    await messageRows(page).filter({ hasText: 'stored in Kafka' }).waitFor();
    return eddy;
  }

  it('reads from Apache Kafka with a login, writes nothing, and never sends the password', async () => {
    const { topic, getEndOffset } = await prepareTopic();
    const page = await bed.newPage();
    const readTraffic = recordTraffic(page);
    const eddy = await openKafka(page, topic);
    await page.locator('.strip').getByText('read-only').waitFor();
    for (const name of viewNames) await openView(page, name);
    await page.getByRole('article', { name: /^Broker/ }).waitFor();
    await openView(page, 'Publish');
    await fillValue(page, 'from the browser');
    assert.ok(await page.getByRole('button', { name: /^Publish to / }).isDisabled());
    assert.equal(await getEndOffset(), 1);
    const traffic = await readTraffic();
    assert.match(traffic, /stored in Kafka/);
    assert.match(traffic, /<html/);
    for (const text of [traffic, eddy.log()]) assert.ok(!text.includes(password));
  });

  it('publishes to Apache Kafka with --allow-writes', async () => {
    const { topic, getEndOffset } = await prepareTopic();
    const page = await bed.newPage();
    await openKafka(page, topic, '--allow-writes');
    await openView(page, 'Publish');
    await fillValue(page, 'from the browser');
    await page.getByRole('button', { name: /^Publish to / }).click();
    await waitForPublish(page);
    assert.equal(await getEndOffset(), 2);
  });
});

/** Returns a function that returns all responses and WebSocket frames that the page has received. */
function recordTraffic(page: Page): () => Promise<string> {
  const texts: (string | Promise<string>)[] = [];
  page.on('response', (response) => texts.push(JSON.stringify(response.headers()), response.text()));
  page.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => texts.push(String(payload))));
  return async () => (await Promise.all(texts)).join('\n');
}
