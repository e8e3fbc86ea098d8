/** Tests the filter of the Messages view beyond the loaded messages. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { KafkaError } from '../../../../../src/client/errors.ts';
import { RecordDecoder } from '../../../../../src/client/formats/recordDecoder.ts';
import type { MessageFilter } from '../../../../../src/formats/messages/filter/filter.ts';
import { avroOrder, bytes, FakeRegistry, orderJson } from '../../../client/schemas/orders.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { MessagesPage } from './messagesPage.ts';
import { noSchemas } from './noSchemas.ts';
import { record } from './recordFixtures.ts';

const text = (needle: string): MessageFilter => ({ text: needle, mode: 'text', matchCase: false });

describe('a filter that changes while a new query starts', () => {
  const clock = useFakeClock();

  it('applies to the messages of the new query', async () => {
    let decoderDelay = Promise.resolve();
    const page = new MessagesPage(clock, {
      createDecoder: (topic) => decoderDelay.then(() => noSchemas.createDecoder(topic)),
    });
    await page.createTopics('orders');
    await page.cluster.add([record(0), record(1)]);
    await page.read('orders');
    await page.send({ type: 'filterRecords', filter: text('absent') });
    decoderDelay = new Promise((resolve) => setTimeout(resolve, 1_000));
    await page.read('orders', { kind: 'earliest' });
    await page.send({ type: 'filterRecords', filter: text('') });
    await clock.advance(1_000);
    assert.equal(page.rows.length, 2);
    await page.session.close();
  });
});

describe('the search of the Messages view', () => {
  const clock = useFakeClock();
  let page: MessagesPage;
  let saveSchema: () => void;
  const getState = () => page.last('records').records;
  const listOffsets = () => page.rows.map(({ offset }) => offset);
  const search = (filter: MessageFilter) => page.send({ type: 'startSearch', filter });
  const addOrders = (first: number, count: number) =>
    page.cluster.add(Array.from({ length: count }, (_, index) => record(first + index)));

  beforeEach(async () => {
    page = new MessagesPage(clock, {
      onDidSave(listener) {
        saveSchema = listener;
        return { dispose() {} };
      },
    });
    await page.createTopics('orders');
    await addOrders(0, 12);
    await page.read('orders', { kind: 'latest' });
  });

  afterEach(() => page.session.close());

  it('is offered only if some messages are not loaded', async () => {
    assert.equal(getState().isPartial, true);
    await page.read('orders');
    assert.equal(getState().isPartial, false);
  });

  it('is not offered for messages that arrive during a pause, although Send Back warns of them', async () => {
    const warnings: boolean[] = [];
    page.sendBackDialogs.checkWritable = () => true;
    page.sendBackDialogs.chooseTopic = async () => null;
    page.sendBackDialogs.confirmSendBack = async ({ isPartial }) => void warnings.push(isPartial);
    await page.read('orders');
    await page.send({ type: 'pauseRecords', isPaused: true });
    await addOrders(12, 1);
    await page.send({ type: 'sendBack', position: null });
    const { newer, isPartial } = getState();
    assert.deepEqual({ newer, isPartial, warnings }, { newer: 1, isPartial: false, warnings: [true] });
  });

  it('stays open until the filter changes', async () => {
    await search(text('order-1'));
    await page.send({ type: 'filterRecords', filter: text('order-1') });
    assert.deepEqual(listOffsets(), [11, 10, 1]);
    await page.send({ type: 'filterRecords', filter: text('order-2') });
    assert.equal(getState().search, null);
  });

  it('suggests no expression before its first match, if the text matches a loaded message', async () => {
    const filter = text('"state":"SENT"');
    await page.cluster.add([record(12, { value: { state: 'SENT' } })]);
    await page.read('orders');
    await page.send({ type: 'filterRecords', filter });
    page.cluster.isDown = true;
    await search(filter);
    assert.deepEqual([getState().shown, getState().suggestion], [0, undefined]);
  });

  it('finds a late message of a time range', async () => {
    await page.cluster.add([record(12, { timestamp: 1_000_003 })]);
    await page.read('orders', { kind: 'time', at: 1_000_002, until: 1_000_004 });
    await search(text('order'));
    assert.deepEqual(listOffsets(), [12, 3, 2]);
  });

  it('counts each message once when it continues after a full list', async () => {
    await page.cluster.add([record(12, { value: { orderId: 'none' } })]);
    await addOrders(13, 10_005);
    await search({ ...text('value.orderId >= 0'), mode: 'expression' });
    assert.deepEqual([getState().search?.phase, getState().shown], ['full', 10_000]);
    await page.send({ type: 'continueSearch' });
    const { search: state, shown, unevaluated } = getState();
    assert.deepEqual(
      [state?.searchedCount, state?.matchCount, shown, unevaluated?.count],
      [10_018, 10_017, 17, 1],
    );
    await page.send({ type: 'showUnevaluated', only: true });
    assert.deepEqual(listOffsets(), [12]);
  });

  it('reports an error, and continues after it', async () => {
    page.cluster.isDown = true;
    await search(text('order-3'));
    assert.deepEqual([getState().search?.phase, getState().search?.errors.length], ['stopped', 1]);
    page.cluster.isDown = false;
    await page.send({ type: 'continueSearch' });
    assert.deepEqual([listOffsets(), getState().search?.errors], [[3], []]);
  });

  it('reports the messages that it cannot search', async () => {
    page.cluster.firstOpenOffsets.set(0, 10);
    await search(text('order-1'));
    assert.deepEqual([listOffsets(), getState().search?.unstableCount], [[1], 2]);
    page.cluster.leaderless.add(0);
    await search(text('order-1'));
    assert.deepEqual(getState().search?.errors, ['orders-0: LEADER_NOT_AVAILABLE']);
  });

  it('warns before Send Back if it has omitted messages or topics', async () => {
    const warnings: boolean[] = [];
    page.sendBackDialogs.checkWritable = () => true;
    page.sendBackDialogs.confirmSendBack = async ({ isPartial }) => void warnings.push(isPartial);
    const sendMatches = async (): Promise<void> => {
      await search(text('order-12'));
      await page.send({ type: 'sendBack', position: null });
    };
    await page.createTopics(...Array.from({ length: 50 }, (_, index) => `shop-${index}`));
    await page.cluster.add([record(12, { headers: { 'dead-letter-topic': 'shop-0' } }), record(13)]);
    await sendMatches();
    page.cluster.firstOpenOffsets.set(0, 13);
    await sendMatches();
    page.cluster.firstOpenOffsets.clear();
    await page.read('*', { kind: 'latest' });
    await sendMatches();
    assert.deepEqual(warnings, [false, true, true]);
  });

  it('warns before Send Back of the loaded messages too, if an open transaction hides some', async () => {
    const warnings: boolean[] = [];
    page.sendBackDialogs.checkWritable = () => true;
    page.sendBackDialogs.chooseTopic = async () => null;
    page.sendBackDialogs.confirmSendBack = async ({ isPartial }) => void warnings.push(isPartial);
    await page.read('orders');
    await page.send({ type: 'sendBack', position: null });
    page.cluster.firstOpenOffsets.set(0, 12);
    await addOrders(12, 2);
    await page.send({ type: 'sendBack', position: null });
    await page.send({ type: 'readRecords', query: { ...getState().query, uncommitted: true } });
    await page.send({ type: 'sendBack', position: null });
    assert.deepEqual(warnings, [false, true, false]);
  });

  it('includes aborted messages only if the view shows them', async () => {
    await page.cluster.add([record(12, { transaction: { outcome: 'aborted' } })]);
    await search(text('order-12'));
    assert.deepEqual(listOffsets(), []);
    await page.send({ type: 'readRecords', query: { ...getState().query, uncommitted: true } });
    await search(text('order-12'));
    assert.equal(page.rows[0]?.uncommitted, 'aborted');
  });

  it('reads nothing while the dashboard is hidden', async () => {
    const started = search(text('order-3'));
    page.session.setActiveView(null);
    await started;
    assert.equal(getState().search?.searchedCount, 0);
    page.session.setActiveView('messages');
    await page.settle();
    assert.deepEqual(listOffsets(), [3]);
  });

  it('stays stopped when a schema is saved', async () => {
    await Promise.all([search(text('order-3')), page.session.receive({ type: 'stopSearch' })]);
    saveSchema();
    await page.settle();
    assert.deepEqual([getState().search?.phase, listOffsets()], ['stopped', []]);
    await page.send({ type: 'continueSearch' });
    assert.deepEqual(listOffsets(), [3]);
  });

  it('is repeated with a saved schema only when the dashboard is visible', async () => {
    await search(text('order-3'));
    page.session.setActiveView(null);
    saveSchema();
    saveSchema();
    await page.settle();
    assert.equal(getState().search?.searchedCount, 0);
    page.session.setActiveView('messages');
    await page.settle();
    assert.deepEqual(listOffsets(), [3]);
  });

  it('reads nothing for an export before its size is confirmed', async () => {
    page.makeRemote(() => Promise.reject(new Error('denied')));
    await search(text('order-3'));
    const rangeCount = page.cluster.ranges.length;
    page.exportOptions = { scope: 'matches' };
    await page.send({ type: 'exportRecords' });
    assert.deepEqual([getState().search?.phase, page.cluster.ranges.length], ['confirming', rangeCount]);
  });

  it('waits for confirmation on a remote cluster if the size exceeds 1 GB', async () => {
    const replica = { topic: 'orders', partition: 0, bytes: 2 ** 31, lag: 0, future: false };
    const logDir = { path: '/', error: undefined, totalBytes: 0, usableBytes: 0, replicas: [replica] };
    page.makeRemote(async () => ({ values: new Map([1, 2].map((id) => [id, [logDir]])), errors: new Map() }));
    await search(text('order-3'));
    const { phase, estimatedBytes, searchedCount } = getState().search ?? assert.fail();
    assert.deepEqual([phase, estimatedBytes, searchedCount], ['confirming', 2 ** 31, 0]);
    await page.send({ type: 'continueSearch' });
    assert.deepEqual(listOffsets(), [3]);
  });

  it('estimates the size from the loaded messages if the log sizes are denied', async () => {
    page.makeRemote(() => Promise.reject(new Error('denied')));
    await search(text('order-3'));
    assert.deepEqual([getState().search?.phase, getState().search?.estimatedBytes], ['confirming', null]);
    await addOrders(12, 1);
    await search(text('order-3'));
    assert.equal(getState().search?.phase, 'ended');
  });
});

describe('an Avro search that was stopped before its first match', () => {
  const clock = useFakeClock();
  const count = 1_000;
  let page: MessagesPage;

  beforeEach(async () => {
    const decoder = new RecordDecoder({ registry: new FakeRegistry(), choices: {}, l10n: englishLocalizer });
    page = new MessagesPage(clock, { createDecoder: async () => ({ decoder, problems: [] }) });
    page.cluster.batchSize = 250;
    await page.createTopics('orders');
    const value = bytes(`00 00000001 ${avroOrder}`);
    await page.cluster.add(Array.from({ length: count }, (_, offset) => record(offset, { value })));
    await page.read('orders', { kind: 'latest' });
    page.makeRemote(() => Promise.reject(new Error('denied')));
    await page.send({ type: 'startSearch', filter: text(orderJson) });
    await Promise.all([page.session.receive({ type: 'continueSearch' }), page.send({ type: 'stopSearch' })]);
  });

  afterEach(() => page.session.close());

  it('exports decoded matches as CSV although the list is empty', async () => {
    page.exportOptions = { scope: 'matches', format: 'csv' };
    await page.send({ type: 'exportRecords' });
    const decodedCell = orderJson.replaceAll('"', '""');
    assert.equal(page.exported.split('\r\n').filter((row) => row.includes(decodedCell)).length, count);
  });

  it('leaves valid JSON and closes its reading when the export is cancelled', async () => {
    const write = async (chunk: string): Promise<void> => {
      page.exported += chunk;
      await page.session.receive({ type: 'cancelExport' });
    };
    page.exportOptions = { scope: 'matches', format: 'json', name: 'a.json', write };
    const readingCount = page.cluster.readings.size;
    await page.send({ type: 'exportRecords' });
    const { length } = JSON.parse(page.exported);
    assert.ok(length > 0 && length < count);
    assert.deepEqual(page.last('recordsResult').result, {
      kind: 'exportCancelled',
      count: length,
      file: 'a.json',
    });
    assert.equal(page.cluster.readings.size, readingCount);
  });

  it('reports that messages were deleted during the export', async () => {
    const error = new KafkaError({ code: 1, name: 'OFFSET_OUT_OF_RANGE', retriable: false, message: '' });
    const write = async (): Promise<void> => [...page.cluster.readings].at(-1)?.fail(error);
    page.exportOptions = { scope: 'matches', write };
    await page.send({ type: 'exportRecords' });
    assert.equal(page.last('recordsResult').result?.kind, 'exportIncomplete');
  });
});
