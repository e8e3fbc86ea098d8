/** Tests the Publish view: a new topic, schedules, the groups' progress, and suggestions from the code. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import kafkajs from 'kafkajs';
import type { Locator, Page } from 'playwright-core';
import type { ClusterClient } from '../../src/client/clusterClient.ts';
import { sampleTopic } from '../../src/client/formats/loadTopicShape.ts';
import { cleanUp, eventually } from '../conformance/support.ts';
import { assertAccessible } from '../e2e/accessibility.ts';
import { parcelFiles, parcelLabel, parcelTopic } from '../e2e/parcelListener.ts';
import { startConsumerAtEnd } from '../e2e/startConsumerAtEnd.ts';
import {
  button,
  capture,
  createTopic,
  newestSend,
  openView,
  selectOption,
  selectTopic,
  waitForPublish,
} from './controls.ts';
import type { EddyProcess } from './eddyProcess.ts';
import { waitForEqual } from './reach.ts';
import { TestBed } from './testBed.ts';
import { fillValue, readValue, valueEditor } from './valueEditor.ts';

const topic = 'ecommerce.order.event.created.v1';
const returnFiles = {
  'returns.kafka': 'PRODUCER piano\ntopic: returns\n{"weight": 300}\n',
  'ReturnListener.java': parcelFiles['ParcelListener.java']
    .replace(parcelTopic, 'returns')
    .replace('ParcelListener', 'ReturnListener'),
};

describe('the Publish view', function () {
  this.bail(true);
  const bed = new TestBed({ files: { ...parcelFiles, ...returnFiles } });
  const clean = cleanUp();
  let eddy: EddyProcess;
  let page: Page;
  let client: ClusterClient;
  let brokers: string[];
  const field = (name: string): Locator => page.getByRole('textbox', { name, exact: true });

  async function runAction(name: string): Promise<void> {
    await button(page, 'Message actions').click();
    await button(page, name).click();
  }

  before('start the cluster', async () => {
    ({ eddy, page, client, brokers } = await bed.startCluster(
      '--topic',
      `${parcelTopic}:1`,
      '--topic',
      'returns:1',
      '--topic',
      'loans:1',
    ));
  });

  it('creates a topic in the wizard', async () => {
    await createTopic(page, topic);
    const partitions = await eventually(
      'the topic',
      async () => (await client.metadata()).topics.find(({ name }) => name === topic)?.partitions,
    );
    assert.deepEqual(
      partitions.map(({ replicas }) => replicas.length),
      [3, 3, 3],
    );
  });

  it('publishes templates on a schedule and reports an invalid field', async () => {
    await openView(page, 'Publish');
    await selectTopic(page, topic);
    await page.getByRole('textbox', { name: 'Key', exact: true }).fill('order-{{number.int}}');
    await page.getByText('partition varies').waitFor();
    await button(page, 'Options').click();
    await selectOption(page, 'Schedule', 'every 1s');
    await page.getByRole('button', { name: 'Start (every 1s)' }).click();
    await page.getByRole('button', { name: /^Stop \((?![01] sent)\d+ sent\)$/ }).click();
    await page.getByRole('button', { name: 'Start (every 1s)' }).waitFor();
    await page.getByText(/^\d+ messages$/).waitFor();
    await button(page, 'Details of this send').first().click();
    await page.getByText('ISR 3 of 3').first().waitFor();
    await page.keyboard.press('Escape');
    await selectOption(page, 'Schedule', 'every 200ms');
    await page.getByRole('textbox', { name: 'Max sends' }).fill('3');
    await selectOption(page, 'Acks', '1 (leader only)');
    await page.getByRole('button', { name: 'Start (every 200ms)' }).click();
    const limited = page.getByRole('listitem').filter({ hasText: 'acks=1' });
    await limited.getByText('3 messages').waitFor();
    await page.getByRole('button', { name: 'Start (every 200ms)' }).waitFor();
    await selectOption(page, 'Acks', '0 (no response)');
    await selectOption(page, 'Schedule', 'off');
    await page.getByRole('button', { name: 'Publish', exact: true }).click();
    const unconfirmed = 'Messages sent: 1. With acks=0, delivery is not confirmed.';
    await page.getByRole('tabpanel').getByText(unconfirmed).waitFor();
    await button(page, 'Details of this send').first().click();
    await page.getByText('offset unknown').waitFor();
    await page.keyboard.press('Escape');
    await selectOption(page, 'Schedule', 'every 1s');
    await page.getByRole('textbox', { name: 'Key', exact: true }).fill('{{no.such}}');
    await page.getByRole('button', { name: 'Start (every 1s)' }).click();
    await page.getByRole('alert').getByText('Unknown template module "no".').waitFor();
    await capture(page, 'publish');
    await assertAccessible(page, 'Publish');
    await runAction('Clear form');
  });

  it('warns about a message that a group received several times and then committed', async () => {
    let attempts = 0;
    const dropAfterRetries = async (): Promise<void> => {
      if (++attempts < 4) throw new Error('Unknown currency.');
    };
    const consumer = await startConsumerAtEnd(
      clean,
      { brokers, topic, groupId: 'refunds', clientId: 'refunds' },
      dropAfterRetries,
    );
    await selectTopic(page, topic);
    await fillValue(page, 'refund');
    await page.getByRole('button', { name: 'Publish', exact: true }).click();
    const progress = page.locator('.group-row', { hasText: 'refunds' }).first();
    await progress.getByText('committed, but may have dropped a message').waitFor();
    await progress.getByText(/committed after \d+ deliveries.*after a seek/).waitFor();
    await consumer.disconnect();
  });

  it('names the IDs that are new in each message', async () => {
    const producer = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING }).producer();
    await producer.connect();
    clean.defer(() => producer.disconnect());
    await producer.send({ topic: 'loans', messages: [{ key: '7', value: '{"id":7,"days":1}' }] });
    await openView(page, 'Publish');
    await runAction('Clear form');
    await selectTopic(page, 'loans');
    const note = page.getByText('New each time: key, id');
    await note.waitFor();
    await fillValue(page, '{"id":20001,"days":2}');
    await button(page, 'Publish').click();
    await waitForPublish(page);
    await button(page, 'Reset to suggestion').click();
    await note.waitFor();
  });

  it('suggests the next ID after each publish, although the application publishes nothing', async () => {
    for (const id of [20002, 20003, 20004]) {
      await eventually(`the key ${id}`, async () => (await field('Key').inputValue()) === String(id));
      assert.deepEqual(JSON.parse(await readValue(page)), { id, days: 1 });
      if (id < 20004) await button(page, 'Publish').click();
    }
  });

  const readLoan = async (): Promise<{ readonly id: number }> => JSON.parse(await readValue(page));

  async function waitForIdAbove(id: number): Promise<void> {
    await eventually(`an ID above ${id}`, async () => (await readLoan()).id > id);
  }

  async function assertSendsShown(): Promise<void> {
    // The toolkit's text field takes over a new key in the next animation frame.
    await waitForEqual(() => field('Key').inputValue(), String((await readLoan()).id));
    const shown = [await field('Key').inputValue(), await readValue(page)];
    await button(page, 'Publish').click();
    await waitForPublish(page);
    const [record] = await sampleTopic(client, 'loans');
    assert.deepEqual(
      [record?.key, record?.value].map((bytes) => Buffer.from(bytes ?? []).toString()),
      shown,
    );
  }

  it('writes the next ID into an edited value, and retains the cursor, a composition and Undo', async () => {
    const { id } = await readLoan();
    await fillValue(page, `{"id":${id},"note":""}`);
    for (const key of ['ArrowLeft', 'ArrowLeft']) await page.keyboard.press(key);
    const session = await page.context().newCDPSession(page);
    const compose = (text: string) =>
      session.send('Input.imeSetComposition', { text, selectionStart: 1, selectionEnd: 1 });
    await compose('하');
    // A real click would move the focus, which ends the composition.
    await button(page, 'Publish').dispatchEvent('click');
    await waitForIdAbove(id);
    await compose('한');
    await session.send('Input.insertText', { text: '한' });
    await waitForEqual(readLoan, { id: id + 1, note: '한' });
    await waitForEqual(() => valueEditor(page).locator('.next-id').innerText(), String(id + 1));
    await page.keyboard.press('ControlOrMeta+z');
    assert.deepEqual(await readLoan(), { id: id + 1, note: '' });
    await page.keyboard.press('ControlOrMeta+z');
    assert.deepEqual(await readLoan(), { id: id + 1, days: 1 });
  });

  it('resends the IDs of a history entry until New IDs is selected', async () => {
    const { id } = await readLoan();
    await assertSendsShown();
    await waitForIdAbove(id);
    await button(page, 'Edit and resend').first().click();
    await button(page, 'Same each time: key, id').waitFor();
    await assertSendsShown();
    assert.equal((await readLoan()).id, id);
    await button(page, 'New IDs').click();
    await waitForIdAbove(id);
    await assertSendsShown();
    // The next test needs an ID that has not been sent.
    await waitForIdAbove(id + 1);
  });

  it('replaces an ID that was already sent when it restores a draft', async () => {
    const { id } = await readLoan();
    await fillValue(page, `{"id":${id},"note":"earlier"}`);
    await button(page, 'Edit and resend').first().click();
    await button(page, 'New IDs').click();
    await waitForIdAbove(id - 1);
    await assertSendsShown();
    await button(page, 'Restore earlier text').click();
    await valueEditor(page).getByText('earlier').waitFor();
    await waitForIdAbove(id);
    await button(page, 'Reset to suggestion').click();
  });

  it('rejects a count with a fraction, instead of dropping its point', async () => {
    await field('Count').clear();
    await field('Count').pressSequentially('1.5');
    await field('Count').press('Control+Enter');
    await page.getByText('"1.5" is not a count.').waitFor();
    assert.equal(await field('Count').inputValue(), '1.5');
    await field('Count').clear();
  });

  it('varies only the suggested IDs of copies, and resets the count with the message', async () => {
    async function publishCopies(count: number, description: string) {
      await field('Count').clear();
      await field('Count').pressSequentially(String(count));
      await eventually(
        `the line "${description}"`,
        async () => (await page.locator('#renewed-ids').allInnerTexts()).join().trim() === description,
      );
      await button(page, `Publish ${count}`).click();
      await waitForPublish(page);
      const records = (await sampleTopic(client, 'loans')).slice(0, count);
      const listDistinct = (side: 'key' | 'value') => [
        ...new Set(records.map((record) => Buffer.from(record[side] ?? []).toString())),
      ];
      return { keys: listDistinct('key'), valueCount: listDistinct('value').length };
    }
    assert.equal((await publishCopies(3, 'New each time: key, id')).keys.length, 3);
    await field('Key').fill('user-7');
    assert.deepEqual(await publishCopies(10, 'New each time: id'), { keys: ['user-7'], valueCount: 10 });
    assert.deepEqual(await publishCopies(4, 'New each time: id'), { keys: ['user-7'], valueCount: 4 });
    await capture(page, 'publish-many');
    const readNewestValue = async () =>
      Buffer.from((await sampleTopic(client, 'loans'))[0]?.value ?? []).toString();
    const { id: lastId } = JSON.parse(await readNewestValue());
    assert.notEqual(JSON.parse(await readValue(page)).id, lastId);
    await button(page, 'New each time: id').click();
    await page
      .getByRole('radiogroup', { name: 'id', exact: true })
      .getByRole('radio', { name: 'Keep' })
      .click();
    await page.keyboard.press('Escape');
    await eventually(
      'the ID that was sent last',
      async () => JSON.parse(await readValue(page)).id === lastId,
    );
    assert.deepEqual(await publishCopies(5, 'Same each time: id'), { keys: ['user-7'], valueCount: 1 });
    assert.equal(JSON.parse(await readNewestValue()).id, lastId);
    await button(page, 'Reset to suggestion').click();
    await button(page, 'Publish').waitFor();
    await fillValue(page, '{"id":900,"days":2}');
    assert.deepEqual(await publishCopies(2, ''), { keys: ['900'], valueCount: 1 });
    await button(page, 'Reset to suggestion').click();
  });

  it('publishes once while Ctrl+Enter is held down', async () => {
    await field('Key').fill('held');
    await page.locator('.foot vscode-button:not([disabled])').first().waitFor();
    await page.keyboard.down('Control');
    await page.keyboard.down('Enter');
    await waitForPublish(page);
    // A second key-down event without a release is a repeat.
    await page.keyboard.down('Enter');
    await page.keyboard.up('Enter');
    await page.keyboard.up('Control');
    await field('Key').fill('released');
    await field('Count').fill('2');
    await button(page, 'Publish 2').click();
    await waitForPublish(page);
    const keys = (await sampleTopic(client, 'loans')).map(({ key }) => Buffer.from(key ?? []).toString());
    assert.equal(keys.filter((key) => key === 'held').length, 1);
    await button(page, 'Reset to suggestion').click();
  });

  it('warns about a message that does not fit the class, and publishes it anyway', async () => {
    await selectTopic(page, parcelTopic);
    await page.getByText(parcelLabel).waitFor();
    await field('Key').fill('');
    await fillValue(page, '{"parcelId": "abc", "weight": "heavy", "size": "HUGE", "colour": "red"}');
    const form = page.getByRole('form');
    for (const warning of [
      /no key, but ParcelListener/,
      /parcelId is "abc", but Parcel/,
      /weight.*Parcel/,
      /HUGE.*SMALL/,
      /Parcel has no field colour/,
    ])
      await form.getByText(warning).waitFor();
    await capture(page, 'publish-warnings');
    await button(page, 'Publish').click();
    await page.getByRole('listitem').getByText('Parcel has no field colour').waitFor();
  });

  it('offers a saved message first, and keeps the input of each type', async () => {
    const waitForValue = (text: string) =>
      eventually(text, async () => (await readValue(page)).includes(text) || undefined);
    await button(page, 'Reset to suggestion').click();
    await button(page, 'Reset to suggestion').waitFor({ state: 'hidden' });
    assert.equal(await page.getByRole('combobox', { name: 'Message type' }).count(), 0);
    await selectTopic(page, 'returns');
    await page.getByText('Suggested from returns.kafka').waitFor();
    await waitForValue('{"weight": 300}');
    await fillValue(page, '{"weight": 301}');
    await selectOption(page, 'Message type', 'Parcel · from code');
    await waitForValue('"size": "SMALL"');
    await page.getByText('The field address is incomplete').waitFor();
    await page.reload();
    await selectOption(page, 'Message type', 'piano · saved (edited)');
    await waitForValue('{"weight": 301}');
    await assertAccessible(page, 'Publish with types');
  });

  it("previews and uses the partition of the topic's own hash", async () => {
    await client.createTopic({ name: 'users', partitions: 6, replicationFactor: 3 });
    const keys = [...'abcdefgh'].map((letter) => Buffer.from(letter));
    await client.produce(keys.map((key) => ({ topic: 'users', key, value: key, partition: crc32(key) % 6 })));
    await runAction('Clear form');
    await selectTopic(page, 'users');
    // murmur2 selects partition 4.
    await field('Key').fill('a');
    await page.getByText('to partition 3', { exact: true }).waitFor();
    await page.getByRole('button', { name: 'Publish', exact: true }).click();
    await newestSend(page).getByText('partition 3: offset').waitFor({ state: 'attached' });
  });

  it('reports within 3 s that publishing fails without a majority', async () => {
    await runAction('Clear form');
    await selectTopic(page, topic);
    for (const id of [2, 3]) eddy.control(`kill ${id}`);
    await page.locator('.strip').getByText('No majority: no leader can be elected').waitFor();
    await page.getByRole('button', { name: 'Publish', exact: true }).click();
    await page.getByRole('button', { name: 'Cancel' }).waitFor();
    await page.getByText('no leader can be elected. Start a stopped broker').first().waitFor();
    // Checks the duration shown in the publish history, because the page may render slowly.
    await button(page, 'Details of this send').first().click();
    await page.getByText(/^[12],\d{3} ms$/).waitFor();
    await page.keyboard.press('Escape');
    await capture(page, 'publish-no-majority');
    for (const id of [2, 3]) eddy.control(`start ${id}`);
    await page.getByText('3 brokers', { exact: true }).waitFor();
    await page.getByRole('button', { name: 'Publish', exact: true }).click();
    await waitForPublish(page);
  });

  it('publishes an upload with a key and the current time, and lists it in the history', async () => {
    await selectTopic(page, 'returns');
    await runAction('Publish a file…');
    const buffer = Buffer.from('key,value,timestamp\n,broken,2020-05-01\n,,2020-05-01\n');
    await page.locator('input[type=file]').setInputFiles({ name: 'old.csv', mimeType: 'text/csv', buffer });
    await page.getByText("older than the topic's retention").waitFor();
    await capture(page, 'publish-file');
    await button(page, 'Use Current Time').click();
    await page.getByText('Timestamp: current time').waitFor();
    await button(page, 'Options…').click();
    await page.getByRole('option', { name: 'one key for all' }).click();
    await page.getByPlaceholder('Leave empty to remove').fill('r-1');
    await page.keyboard.press('Enter');
    const preview = page.locator('dialog', { hasText: 'r-1 → broken' });
    await preview.getByRole('button', { name: 'Publish', exact: true }).click();
    await page.getByRole('listitem').filter({ hasText: 'old.csv' }).getByText('Tombstones: 1').waitFor();
  });

  it('downloads a value that is too large to edit', async () => {
    await openView(page, 'Publish');
    await fillValue(page, 'x'.repeat(270_000));
    const download = page.waitForEvent('download');
    await button(page, 'Save as .kafka').click();
    assert.match(readFileSync(await (await download).path(), 'utf8'), /^x{270000}$/m);
    await button(page, 'Remove value').click();
  });

  it('keeps two test messages, and renames, updates and removes the second', async () => {
    await openView(page, 'Publish');
    await selectTopic(page, 'loans');
    await fillValue(page, '{"weight": 302}');
    await field('Key').fill('loan-1');
    await runAction('Keep as test message');
    await page.getByText('Saved the test message "loan-1"').first().waitFor();
    await page.getByText('Each send repeats key.').first().waitFor();
    assert.equal(await button(page, 'Rename…').count(), 0);
    await page.getByText('Suggested from test-messages.kafka').waitFor();
    assert.equal(await readValue(page), '{"weight": 302}');
    const picker = page.locator('.type-picker .selected-value');
    await fillValue(page, '{"weight": 900}\n');
    await runAction('Keep as test message');
    await picker.getByText('loan-1 (2)').waitFor();
    assert.equal(await readValue(page), '{"weight": 900}\n');
    await runAction('Rename test message…');
    await page.locator('dialog input').fill('heavy');
    await page.keyboard.press('Enter');
    await picker.getByText('heavy').waitFor();
    await fillValue(page, '{"weight": 901}');
    await button(page, 'Reset to saved message').waitFor();
    await runAction('Update test message…');
    await button(page, 'Replace').click();
    await button(page, 'Reset to saved message').waitFor({ state: 'hidden' });
    assert.equal(await readValue(page), '{"weight": 901}');
    await fillValue(page, '{"weight": 555}');
    await button(page, 'Publish').click();
    await openView(page, 'Messages');
    await page.getByRole('row', { name: '"weight": 555' }).click();
    await button(page, 'Edit and resend').click();
    await picker.getByText('Copied message').waitFor();
    await selectOption(page, 'Message type', 'heavy · saved');
    await button(page, 'Reset to saved message').waitFor({ state: 'hidden' });
    await waitForEqual(() => readValue(page), '{"weight": 901}');
    await runAction('Remove test message…');
    await page.locator('dialog', { hasText: '"heavy"' }).getByRole('button', { name: 'Remove' }).click();
    await picker.getByText('heavy').waitFor({ state: 'hidden' });
    await waitForEqual(() => readValue(page), '{"weight": 302}');
  });
});
