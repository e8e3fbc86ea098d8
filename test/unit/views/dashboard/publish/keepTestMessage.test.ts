/** Tests the actions on test messages, from the action to the next sample. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { FolderScan } from '../../../../../src/analysis/workspace/folderScan.ts';
import { englishLocalizer as l10n } from '../../../../../src/base/localizer.ts';
import { findNearestChoices } from '../../../../../src/client/schemas/findNearestChoices.ts';
import {
  emptyText,
  type ProducerText,
  readProducerText,
} from '../../../../../src/formats/kafkaFile/producerText.ts';
import { toProducerText } from '../../../../../src/formats/messages/producerForm.ts';
import { createTypeSample } from '../../../../../src/formats/messages/shape/createTypeSample.ts';
import { createTopicSample } from '../../../../../src/services/run/topicSample.ts';
import { TestMessageActions } from '../../../../../src/views/dashboard/publish/testMessageActions.ts';
import { requireFeature } from '../../../../requireFeature.ts';
import { installedGrammars } from '../../../analysis/workspace/analysis/installedGrammars.ts';
import { TestFolder } from '../../../analysis/workspace/testFolder.ts';

const order: ProducerText = { ...emptyText, tombstone: false, topic: 'orders', value: '{"id":1}' };
const ownBlock = 'PRODUCER mine\ntopic: orders\n{"type":"a"}';
const listener = `import org.springframework.kafka.annotation.KafkaListener; record Order(String type) {}
  class App { @KafkaListener(topics = "orders") void on(Order o) { if (!"a".equals(o.type())) return; } }`;
const lens = { now: 0, preferred: { path: 'App.java', line: 1 } };

describe('TestMessageActions', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());
  const getFile = (): string => join(folder.root, 'test-messages.kafka');
  const findPayloads = () => new FolderScan(folder.root, installedGrammars).findTopicPayloads('orders');

  /** The user confirms each dialog, and enters or selects `response`. */
  function createActions(response?: string) {
    const notices: string[] = [];
    const documents: string[] = [];
    const actions = new TestMessageActions(
      {
        l10n,
        notify: async (_, text, ...choices) => {
          notices.push(text);
          return choices.find((choice) => choice === response);
        },
        confirm: async (options) => options.actions[0],
        input: async (options) => void notices.push((await options.validateOnAccept?.(response ?? '')) ?? ''),
        saveFile: async () => undefined,
        openDocument: async (_, text) => void documents.push(text),
      },
      () => folder.root,
    );
    return { actions, notices, documents };
  }

  async function keep(message: ProducerText): Promise<string> {
    const { actions, notices } = createActions();
    await actions.keep(message);
    return notices.join();
  }

  async function getSaved(name: string) {
    return (await findPayloads()).saved?.find(({ label }) => label === name) ?? assert.fail(name);
  }

  async function getSample(name?: string): Promise<string> {
    const choices = await findNearestChoices(folder.root);
    const schemas = { registry: undefined, choices, folder: folder.root, l10n };
    return (await createTopicSample('orders', { found: await findPayloads(), schemas }, name, '--type')).line;
  }

  it('adds a second message without changing the default, and adds no duplicate', async () => {
    await Promise.all([keep(order), keep({ ...order, value: '{"id":2}' })]);
    assert.equal(await getSample(), '{"value":{"id":1}}');
    assert.equal(await getSample('kept-orders-2'), '{"value":{"id":2}}');
    assert.match(await keep(order), /already saved as "kept-orders"/);
  });

  it('names a message by its key or type, and leaves the first one as the default', async () => {
    assert.match(await keep({ ...order, key: 'o-1' }), /"o-1"/);
    for (const key of ['o-1', ' o-2\n', '{{string.uuid}}'])
      await keep({ ...order, key, value: '{"type":"Paid"}' });
    const labels = (await findPayloads()).saved?.map(({ label }) => label);
    assert.deepEqual(labels, ['kept-orders', 'o-1 (2)', 'o-2', 'kept-Paid']);
    assert.equal(await getSample(), '{"key":"o-1","value":{"id":1}}');
  });

  for (const newline of ['\n', '\r\n'])
    it(`keeps text readable and exact in a file with ${JSON.stringify(newline)}`, async () => {
      for (const value of ['{\n "city": "대구"\n}\n', '[\r\n"대구"\r\n]\r\n', ' 대구\r\n###\n\r']) {
        folder.write({ 'test-messages.kafka': newline });
        await keep(toProducerText({ topic: 'orders', key: null, value: Buffer.from(value), headers: [] }));
        assert.match(readFileSync(getFile(), 'utf8'), /대구/);
        assert.equal((await getSaved('kept-orders')).text.value, value);
      }
    });

  it('omits and names the headers with credentials, unless the user has written them into the block', async () => {
    const names = ['Authorization', 'X-Api-Key', 'idempotency-key', 'token-type'];
    const headers = names.map((key) => ({ key, value: 'live' }));
    assert.match(await keep({ ...order, headers }), /not saved: Authorization, X-Api-Key\./);
    assert.deepEqual((await getSaved('kept-orders')).text.headers, headers.slice(2));
    folder.write({ 'test-messages.kafka': 'PRODUCER mine\ntopic: orders\nheaders: jwt=test\n{}' });
    const own = { key: 'jwt', value: 'test' };
    const edited = { ...order, headers: [own, { key: 'jwt', value: 'live' }] };
    await createActions().actions.update(await getSaved('mine'), edited);
    assert.deepEqual((await getSaved('mine')).text.headers, [own]);
  });

  it('omits cookies, and the credentials with names in camel case', async () => {
    const names = ['Cookie', 'X-Auth', 'httpAuthorization', 'author', 'partitionKey'];
    const headers = names.map((key) => ({ key, value: 'live' }));
    await keep({ ...order, headers });
    assert.deepEqual((await getSaved('kept-orders')).text.headers, headers.slice(3));
  });

  it('does not write through a symbolic link', async function () {
    requireFeature(this, 'fileLinks');
    folder.write({ 'other.txt': '' });
    symlinkSync(join(folder.root, 'other.txt'), getFile());
    assert.match(await keep(order), /must be a regular file/);
    assert.equal(readFileSync(getFile(), 'utf8'), '');
  });

  it('renames a message, unless the name is empty or in use', async () => {
    folder.write({ 'test-messages.kafka': ownBlock });
    await keep(order);
    const saved = await getSaved('kept-orders');
    for (const name of [' ', 'mine', 'elsewhere'])
      assert.equal(await createActions(name).actions.rename(saved, ['elsewhere']), undefined);
    await createActions(' 큰 주문 $& ').actions.rename(saved);
    assert.equal(await getSample('큰 주문 $&'), '{"value":{"id":1}}');
  });

  it('removes only the selected block, and only if it is unchanged', async () => {
    const { actions, notices } = createActions();
    const other = 'PRODUCER mine\ntopic: refunds\n1\n###\n';
    folder.write({ 'test-messages.kafka': ownBlock.replace('"a"', '"b"') });
    const outdated = await getSaved('mine');
    folder.write({ 'test-messages.kafka': `${other}${ownBlock}\n###\n\n${other}` });
    await actions.remove(outdated);
    assert.match(notices.join(), /no longer contains/);
    await actions.remove(await getSaved('mine'));
    assert.equal(readFileSync(getFile(), 'utf8'), other + other);
  });

  it('edits a message in the workspace folder that contains it', async () => {
    folder.write({ 'test-messages.kafka': ownBlock, 'second/test-messages.kafka': ownBlock });
    const second = join(folder.root, 'second');
    const { saved } = await new FolderScan(second, installedGrammars).findTopicPayloads('orders');
    await createActions().actions.remove(saved?.[0] ?? assert.fail('no message'));
    assert.equal(readFileSync(join(second, 'test-messages.kafka'), 'utf8'), '');
    assert.equal(readFileSync(getFile(), 'utf8'), ownBlock);
  });

  it('rejects a message that the list could not show', async () => {
    folder.write({ 'test-messages.kafka': `${ownBlock}\n###\n`.repeat(20) });
    assert.match(await keep(order), /no room/);
  });

  it('offers a separate file for a tombstone', async () => {
    const { actions, documents } = createActions('Save as .kafka');
    await actions.keep({ ...order, tombstone: true });
    assert.match(documents.join(), /@tombstone/);
  });

  it('omits a credential from a separate file too', async () => {
    const { actions, documents } = createActions();
    await actions.saveSeparately({ ...order, headers: [{ key: 'Cookie', value: 'id=abc' }] });
    assert.match(
      documents.join(),
      /^-- Headers .* not saved: Cookie\..*\nPRODUCER\ntopic: orders\n\{"id":1\}/,
    );
  });

  it('gives the lens and scripts the same data, before the next scan', async () => {
    folder.write({ 'App.java': listener, 'a.kafka': ownBlock });
    const scan = new FolderScan(folder.root, installedGrammars);
    await scan.scan();
    const text = '{{name}}, {{$uuid}}';
    const value = `${text}\n###\nend`;
    const headers = [{ key: 'h', value: Buffer.from(text) }];
    const record = { topic: 'orders', key: Buffer.from(text), value: Buffer.from(text), headers };
    await keep(toProducerText(record));
    assert.match(await keep(toProducerText({ ...record, value: Buffer.from(value) })), /^Saved/);
    const found = await scan.findTopicPayloads('orders');
    assert.equal(createTypeSample('orders', found, undefined, lens).type?.name, 'kept-orders');
    const choices = await findNearestChoices(folder.root);
    const schemas = { registry: undefined, choices, folder: folder.root, l10n };
    const { line } = await createTopicSample('orders', { found, schemas }, undefined, '--type');
    assert.deepEqual(JSON.parse(line), { key: text, value: text, headers: [['h', text]] });
  });

  it('stores the schema and the options', async () => {
    const message = { ...order, valueFormat: 'avro', valueSchema: 'order.avsc', every: '3s', partition: 2 };
    await keep(message);
    assert.deepEqual((await findPayloads()).saved?.[0]?.text, message);
  });

  it('makes the path of a schema file relative', async () => {
    await keep({ ...order, valueFormat: `avro(${join(folder.root, 'schemas', 'order.avsc')})` });
    assert.equal((await findPayloads()).saved?.[0]?.text.valueFormat, 'avro(schemas/order.avsc)');
  });

  for (const ending of ['', '\n', '\n###', '\r\n###\r\n'])
    it(`replaces only its own block, after one that ends with ${JSON.stringify(ending)}`, async () => {
      folder.write({ 'test-messages.kafka': ownBlock + ending });
      await keep(order);
      await keep({ ...order, topic: 'refunds' });
      const before = readFileSync(getFile(), 'utf8');
      assert.deepEqual(readProducerText(before), readProducerText(ownBlock + ending));
      await createActions().actions.update(await getSaved('kept-orders'), { ...order, value: '{"id":2}' });
      assert.equal(readFileSync(getFile(), 'utf8'), before.replace('"id":1', '"id":2'));
      assert.equal(
        createTypeSample('orders', await findPayloads(), undefined, lens).type?.name,
        'kept-orders',
      );
    });

  it('rejects a message that cannot be a sample', async () => {
    assert.match(await keep({ ...order, tombstone: true }), /needs a topic and a value/);
    assert.match(await keep({ ...order, value: 'x'.repeat(70_000) }), /64 KiB/);
    assert.match(await keep({ ...order, valueFormat: 'unknown' }), /not saved.*unknown/);
    assert.equal(existsSync(getFile()), false);
  });

  it('selects the block of a test by its label, even if a production type has that name', async () => {
    folder.write({ 'App.java': listener, 'test/bad.kafka': ownBlock.replace('mine', 'Order') });
    const found = await findPayloads();
    assert.equal(createTypeSample('orders', found, undefined, { now: 0, typeName: 'Order' }).origin, 'user');
    assert.equal(createTypeSample('orders', found, undefined, lens).origin, 'code');
  });

  it('ranks the block of a test below the production code', async () => {
    folder.write({ 'App.java': listener, 'test/bad.kafka': ownBlock.replace(' mine', '') });
    const { origin, types } = createTypeSample('orders', await findPayloads(), undefined, lens);
    assert.deepEqual([origin, types.map(({ name }) => name)], ['code', ['Order', 'Order 2']]);
  });
});
