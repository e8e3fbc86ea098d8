/** Tests the way from Flow to a dead letter, to its original, and back. */

import { cleanUp } from '../conformance/support.ts';
import { assertAccessible } from '../e2e/accessibility.ts';
import { startConsumerAtEnd } from '../e2e/startConsumerAtEnd.ts';
import { button, capture, dialog, messageRows, openView, selectTopic } from './controls.ts';
import { waitForEqual } from './reach.ts';
import { TestBed } from './testBed.ts';
import { fillValue } from './valueEditor.ts';

describe('dead letters in the dashboard', () => {
  const clean = cleanUp();
  const bed = new TestBed();

  it('shows the outcome of each group below a send, and opens its dead letter', async () => {
    const { page, client, brokers } = await bed.startCluster('--topic', 'cups:1', '--topic', 'cups-dlt:1');
    const consumer = { brokers, topic: 'cups' };
    const headers = Object.entries({
      'original-topic': 'cups',
      'original-partition': '0',
      'original-offset': '0',
      'original-consumer-group': 'kiln',
      'exception-message': 'too thin',
    }).map(([name, text]) => ({ key: `kafka_dlt-${name}`, value: Buffer.from(text) }));
    const start = (groupId: string) =>
      startConsumerAtEnd(clean, { ...consumer, groupId, clientId: groupId }, async () => {
        if (groupId === 'kiln')
          await client.produce([{ topic: 'cups-dlt', value: Buffer.from('cup'), headers }]);
      });
    const consumers = await Promise.all(['glaze', 'kiln', 'shop'].map(start));
    await page.goto(new URL('#/publish?topic=cups', page.url()).href);
    await fillValue(page, 'cup');
    await page.getByRole('button', { name: 'Publish', exact: true }).click();
    const rows = page.locator('.group-row');
    await rows
      .first()
      .getByText(/kiln.* failed: too thin/)
      .waitFor();
    await rows
      .last()
      .getByText(/glaze.*, shop.* committed it$/)
      .waitFor();
    await rows.getByText('an error may be only in the log').waitFor();
    await capture(page, 'outcomes');
    await button(page, 'Show dead letter').click();
    await button(page.locator('.message-failure'), 'cups, partition 0, offset 0').click();
    await page.locator('.detail-sections li', { hasText: 'failed: too thin' }).waitFor();

    await page.goto(new URL('#/groups?group=kiln', page.url()).href);
    await page.getByText('Dead letters in cups-dlt: 1.').waitFor();
    await client.produce([{ topic: 'cups', value: Buffer.from('cup') }]);
    const note = page.getByText('Dead letters in cups-dlt: 2. Latest reason: too thin.');
    await note.waitFor();
    await capture(page, 'dead-letter-group');
    await button(note, 'Show dead letter').click();
    await button(page.locator('.message-failure'), 'cups, partition 0, offset 0').waitFor();
    await Promise.all(consumers.map((running) => running.disconnect()));
  });

  it('shows the latest reason in Flow, and links a dead letter and its original', async () => {
    const { page, client } = await bed.startCluster('--topic', 'pots:1', '--topic', 'pots-dlt:1');
    const value = Buffer.from('{"potId":7}');
    const publishLetter = (offset: string, message: string) => {
      const headers = Object.entries({
        'original-topic': 'pots',
        'original-partition': '0',
        'original-offset': offset,
        'original-consumer-group': 'kiln',
        'exception-stacktrace': `a.Wrapper\nCaused by: com.kiln.CrackException: ${message}\n\tat Kiln.fire`,
      }).map(([name, text]) => ({ key: `kafka_dlt-${name}`, value: Buffer.from(text) }));
      return client.produce([{ topic: 'pots-dlt', value, headers }]);
    };
    await client.produce([0, 1, 2].map(() => ({ topic: 'pots', value })));
    await publishLetter('0', 'too cold');
    await page.goto(new URL('#/flow', page.url()).href);
    await page.getByTitle('Latest reason in pots-dlt: CrackException: too cold.').first().waitFor();
    await publishLetter('2', 'too hot');
    await page
      .getByTitle(/has 2 dead letters\sLatest reason in pots-dlt: CrackException: too hot/)
      .first()
      .waitFor();
    // This group reads the same topic, but did not cause the failures.
    await client.admin.alterGroupOffsets('glaze', [{ topic: 'pots', partition: 0, offset: 3 }]);
    await page.getByRole('row', { name: 'glaze' }).getByText('dead letters of this topic: 2').waitFor();
    await capture(page, 'dead-letter-flow');

    await page.goto(new URL('#/messages?topic=pots-dlt', page.url()).href);
    await messageRows(page).nth(1).filter({ hasText: 'too cold {"potId":7}' }).waitFor();
    await messageRows(page).first().click();
    const failure = page.locator('.message-failure');
    await failure.getByText('Stack trace').click();
    await failure.getByText('at Kiln.fire').waitFor();
    await capture(page, 'dead-letter');
    await assertAccessible(page, 'Dead letter');
    await button(failure, 'pots, partition 0, offset 2').click();
    const back = button(failure, 'pots-dlt, partition 0, offset 1');
    await back.waitFor();
    await failure.getByText('CrackException: too hot', { exact: true }).waitFor();
    await messageRows(page).getByText('dead-lettered').first().waitFor();
    await capture(page, 'dead-letter-original');
    await back.click();
    await failure.getByText('Original:').waitFor();
  });

  it('prompts before it sends back a dead letter whose edited copy got no response before a reload', async () => {
    const { eddy, page, client } = await bed.startCluster();
    for (const name of ['urns', 'urns-dlt'])
      await client.createTopic({ name, partitions: 1, replicationFactor: 3 });
    const headers = [{ key: 'kafka_dlt-original-topic', value: Buffer.from('urns') }];
    await client.produce([{ topic: 'urns-dlt', value: Buffer.from('cracked'), headers }]);
    await openView(page, 'Messages');
    await selectTopic(page, 'urns-dlt');
    await messageRows(page).filter({ hasText: 'cracked' }).click();
    await button(page, 'Edit and resend').click();
    eddy.control('fault Produce drop-response topic=urns');
    await page.getByText('Fault: response to Produce dropped').waitFor();
    await page.getByRole('button', { name: 'Publish', exact: true }).click();
    await waitForEqual(async () => (await client.offsets(['urns'])).some(({ high }) => high > 0), true);
    await page.reload();
    await openView(page, 'Messages');
    await selectTopic(page, 'urns-dlt');
    await messageRows(page).filter({ hasText: 'cracked' }).click();
    await button(page, 'Send back').click();
    await dialog(page).getByText('may have been sent back already').waitFor();
  });
});
