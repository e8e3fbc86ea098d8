/** Tests the options and warnings of the file preview, and its entry in the publish history. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import iconv from 'iconv-lite';
import { KafkaError } from '../../../../src/client/errors.ts';
import { partitionForKey } from '../../../../src/client/produce/send/partitioner.ts';
import type { RecordToSend } from '../../../../src/formats/messages/message.ts';
import { createActions } from '../../../../src/views/dashboard/createActions.ts';
import { eventually } from '../../../conformance/support.ts';
import { ScriptedHost } from '../../../unit/views/dashboard/host/scriptedHost.ts';
import { useFolderFixture } from './folderFixture.ts';

/** Sending a file with this name fails. */
const rejectedFile = 'rejected.csv';
const rejection = new KafkaError({ code: 44, name: 'POLICY_VIOLATION', retriable: false, message: 'No.' });

const kcatExport = ['open', null]
  .map((payload, offset) =>
    JSON.stringify({
      topic: 'a',
      partition: 0,
      offset,
      tstype: 'create',
      ts: 1.6e12,
      broker: 1,
      headers: ['via', 'web'],
      key: 'k',
      payload,
    }),
  )
  .join('\n');

describe('the file preview', () => {
  const fixture = useFolderFixture();

  async function publish(name: string, text: string | Buffer, ...script: readonly string[]) {
    const { client, profile } = await fixture.startEddy();
    await client.createTopic({ name: 'tickets', partitions: 2, replicationFactor: 1 });
    const { cluster, project, openTab } = await fixture.open(profile);
    const { service } = await eventually('the connection', async () => cluster.access.current);
    const sent: RecordToSend[] = [];
    service.produce = (records, options) => {
      if (name === rejectedFile) return Promise.reject(rejection);
      sent.push(...records);
      return client.produce(records, options);
    };
    const host = new ScriptedHost(...script);
    host.openFile = async () => ({
      name,
      path: undefined,
      sizeBytes: text.length,
      read: () => Readable.from([Buffer.from(text)]),
    });
    const errorChoices = ['Options…'];
    host.notify = async (severity) => (severity === 'error' ? errorChoices.shift() : undefined);
    const tab = openTab();
    await tab.session.receive({ type: 'ready', view: 'publish' });
    await createActions({ host, cluster, project, show: () => {} }).publishFile('tickets');
    return { sent, tab, openTab, previews: host.confirmations.map(({ detail = '' }) => detail) };
  }

  it('offers the exported partitions if it cannot check them in a compacted topic', async () => {
    const { client, profile } = await fixture.startEddy();
    const configs = { 'cleanup.policy': 'compact' };
    await client.createTopic({ name: 'seats', partitions: 2, replicationFactor: 1, configs });
    const key = Buffer.from('12A');
    const partition = 1 - partitionForKey(key, 2);
    await client.produce([{ topic: 'seats', partition, key, value: Buffer.from('taken') }]);
    const { cluster, project } = await fixture.open(profile);
    const { service } = await eventually('the connection', async () => cluster.access.current);
    service.read = () => Promise.reject(rejection);
    service.produce = (records, options) => client.produce(records, options);
    const host = new ScriptedHost('Publish');
    const line = Buffer.from(JSON.stringify({ partition, offset: 0, key: '12A', value: null }));
    const file = { name: 'seats.jsonl', path: undefined, sizeBytes: line.length };
    host.openFile = async () => ({ ...file, read: () => Readable.from([line]) });
    const errors: string[] = [];
    host.notify = async (severity, text, ...actions) => {
      if (severity === 'error') errors.push(text);
      return errors.length === 1
        ? actions.find((action) => action === 'Publish, Keep Partitions')
        : undefined;
    };
    await createActions({ host, cluster, project, show: () => {} }).publishFile('seats');
    assert.match(errors.join(), /could not read the compacted topic seats.*Nothing was sent/);
    const offsets = await client.offsets(['seats']);
    assert.deepEqual(
      offsets.filter(({ high }) => high > 0).map((stored) => [stored.partition, stored.high]),
      [[partition, 2]],
    );
  });

  it('reads the topic once for the schemas, the warnings and the partitioner', async () => {
    const { client, profile } = await fixture.startEddy();
    await client.createTopic({ name: 'seats', partitions: 2, replicationFactor: 1 });
    await client.produce([{ topic: 'seats', key: Buffer.from('12A'), value: Buffer.from('taken') }]);
    const { cluster, project } = await fixture.open(profile);
    const { service } = await eventually('the connection', async () => cluster.access.current);
    let readCount = 0;
    service.listOwnRanges = async () => [];
    service.read = (options, handlers) => {
      if (options.ranges.some(({ topic }) => topic === 'seats')) readCount++;
      return client.read(options, handlers);
    };
    const host = new ScriptedHost('Publish');
    const text = Buffer.from('key,value\n12B,taken\n');
    const file = { name: 'seats.csv', path: undefined, sizeBytes: text.length };
    host.openFile = async () => ({ ...file, read: () => Readable.from([text]) });
    await createActions({ host, cluster, project, show: () => {} }).publishFile('seats');
    const offsets = await client.offsets(['seats']);
    assert.equal(
      offsets.reduce((sum, { high }) => sum + high, 0),
      2,
    );
    assert.equal(readCount, 1);
  });

  it('names the format, and offers new timestamps for an old export', async () => {
    const {
      sent,
      previews: [first = '', second = ''],
    } = await publish('a.jsonl', kcatExport, 'Use Current Time', 'Publish');
    assert.match(first, /^File format: kcat\nTombstones: 1\n\nk → open \[via=web\].*retention of 7 d/s);
    assert.doesNotMatch(second, /retention/);
    assert.deepEqual(
      sent.map(({ timestamp }) => timestamp),
      [undefined, undefined],
    );
  });

  it('previews the start of a large file, and prompts again if the rest has a tombstone', async () => {
    const text = `key,value\n${`k,${'v'.repeat(1000)}\n`.repeat(600)}k,\n`;
    const { sent, previews } = await publish('a.csv', text, 'Publish', 'Publish');
    assert.match(previews[0] ?? '', /Messages checked: 5\d\d\./);
    assert.match(previews[1] ?? '', /Tombstones: 1/);
    assert.equal(sent.length, 601);
  });

  it('applies another format, a key field, a header and a valid partition', async () => {
    const script = [
      ['Key separator', ':'],
      ['File format', 'Objects or rows, each sent whole'],
      ['Key', 'replaced'],
      ['Key field', 'offset'],
      ['Add header', 'invalid', 'run=7'],
      ['Partition', '2', '1'],
    ].flatMap((inputs) => ['Options…', ...inputs]);
    const { sent, previews } = await publish('a.jsonl', kcatExport, ...script, 'Publish');
    assert.match(previews[2] ?? '', /^File format: Objects or rows, each sent whole\n\n/);
    assert.deepEqual(
      sent.map(({ key, value, headers, partition }) => [
        String(key),
        String(value),
        String(headers?.[0]?.value),
        partition,
      ]),
      kcatExport.split('\n').map((line, index) => [String(index), line, '7', 1]),
    );
  });

  it('offers the options if the file cannot be read', async () => {
    const { sent, previews } = await publish('a.json', 'a:null\n', 'Key separator', ':', 'Publish');
    assert.match(previews[0] ?? '', /Options… > Null marker/);
    assert.deepEqual(
      sent.map(({ key, value }) => `${key} ${value}`),
      ['a null'],
    );
  });

  it('prompts for the encoding of a file that is not UTF-8, and names the choice', async () => {
    const bytes = iconv.encode('key,value\na,홍길동\n', 'cp949');
    const { sent, previews } = await publish('a.csv', bytes, 'EUC-KR (CP949)', 'Publish');
    assert.match(previews[0] ?? '', /Text encoding: EUC-KR\n\na → 홍길동$/);
    assert.equal(String(sent[0]?.value), '홍길동');
  });

  it('pads short rows on request', async () => {
    const { sent } = await publish('a.csv', 'a,b\nx\ny,z\n', 'Short rows', 'Publish');
    assert.equal(sent.length, 2);
  });

  it('splits a table at the selected separator', async () => {
    const { sent } = await publish('a.csv', 'a^b\nx^1\n', 'Options…', 'Column separator', '^', 'Publish');
    assert.equal(String(sent[0]?.value), '{"a":"x","b":1}');
  });

  it('adds a failed file to the history, and counts only acknowledged messages', async () => {
    const { tab } = await publish(rejectedFile, 'key,value\na,1\na,\n', 'Publish');
    const { file, partitions, error } = await eventually(
      'the entry',
      async () => tab.last('sends')?.sends[0],
    );
    assert.deepEqual([file?.tombstoneCount, partitions, error?.name], [0, [], 'POLICY_VIOLATION']);
  });

  it('adds the file to the history of an open dashboard, and of a later one', async () => {
    const { tab, openTab } = await publish('a.csv', 'key,value\na,1\na,\n', 'Publish');
    const later = openTab();
    await later.session.receive({ type: 'ready', view: 'publish' });
    for (const { last } of [tab, later]) {
      const { file, partitions, error } = await eventually('the entry', async () => last('sends')?.sends[0]);
      assert.deepEqual([file, partitions[0]?.count, error], [{ name: 'a.csv', tombstoneCount: 1 }, 2, null]);
    }
  });
});
