/** Tests that the Publish form and Send Back get the pipeline's checks, and name what they did not send. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../../src/base/localizer.ts';
import type { ClusterService } from '../../../../src/client/clusterService.ts';
import { sampleTopic } from '../../../../src/client/formats/loadTopicShape.ts';
import { fetchTopicLimits } from '../../../../src/client/produce/stages/topicLimits.ts';
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import { planProducerText } from '../../../../src/formats/kafkaFile/producerText.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import type { Draft } from '../../../../src/views/dashboard/dashboardProtocol.ts';
import { createSendBackDialogs } from '../../../../src/views/dashboard/messages/dialogs/sendBackDialogs.ts';
import { sendBack } from '../../../../src/views/dashboard/messages/sendBack.ts';
import { publish } from '../../../../src/views/dashboard/publish/publishing.ts';
import { ScriptedHost } from '../../../unit/views/dashboard/host/scriptedHost.ts';
import { record } from '../../../unit/views/dashboard/messages/recordFixtures.ts';
import { draft, useFolderFixture } from './folderFixture.ts';

interface Target {
  readonly service: ClusterService;
  readonly signal: AbortSignal;
}

function publishForm({ service, signal }: Target, change: Partial<Draft>) {
  const changed = { ...draft, ...change };
  const planned = planProducerText(changed, undefined);
  assert.ok('plan' in planned);
  return publish(service, {
    id: 'send',
    draft: changed,
    plan: planned.plan,
    functions: undefined,
    partitions: 3,
    limits: fetchTopicLimits(service, 'orders'),
    l10n,
    signal,
    now: Date.now,
    seed: () => 1,
    problemText: ({ template }) => template,
    onProgress: () => {},
  });
}

function createDeadLetter(offset: number): StoredRecord {
  const headers = { 'original-topic': 'orders', 'original-partition': String(offset % 3) };
  return record(offset, { topic: 'orders.DLT', headers });
}

async function sendRecordsBack({ service, signal }: Target, records: readonly StoredRecord[]) {
  const host = new ScriptedHost();
  const markedOffsets: number[] = [];
  const mark = (sent: readonly StoredRecord[], kind: string | undefined) =>
    kind === 'sent' && markedOffsets.push(...sent.map(({ offset }) => offset));
  await sendBack({ records, isPartial: false, createSentCheck: () => () => undefined, mark }, service, {
    ...createSendBackDialogs(host, () => true),
    confirmSendBack: async () => ({ keepsError: false }),
    withProgress: (_count, work) => work(signal, () => {}),
  });
  return { text: host.messages.join(), markedOffsets };
}

describe('the Publish form and Send Back', () => {
  const { startEddy, open } = useFolderFixture();

  async function startWithConfigs(configs: Record<string, string>): Promise<Target> {
    const { client } = await startEddy();
    await client.admin.alterTopicConfigs('orders', { set: configs });
    return { service: client, signal: new AbortController().signal };
  }

  /** The user cancels at the first retry, so that the test does not wait for the delivery timeout. */
  async function startWithLeaderDown() {
    const { client, server } = await startEddy({ ports: [0, 0, 0], topics: [] });
    await client.createTopic({ name: 'orders', partitions: 3, replicationFactor: 1 });
    await client.produce([0, 1, 2].map((partition) => ({ topic: 'orders', partition, value: null })));
    const { topics } = await client.metadata(['orders']);
    const offline = topics[0]?.partitions.find(({ leader }) => leader === 3)?.partition;
    await server.stopNode(3);
    const controller = new AbortController();
    const produce = client.produce.bind(client);
    client.produce = (records, options) =>
      produce(records, { ...options, onRetry: () => controller.abort() });
    return { service: client, signal: controller.signal, offline };
  }

  it('names the partition without a leader in the result of the form', async () => {
    const target = await startWithLeaderDown();
    const outcome = await publishForm(target, { copies: 30 });
    assert.ok('send' in outcome);
    assert.deepEqual(outcome.send.error?.failedPartitions, [target.offline]);
    assert.deepEqual(
      outcome.send.partitions.map(({ count }) => count),
      [10, 10],
    );
  });

  it('names the partition without a leader, and does not mark its dead letters', async () => {
    const target = await startWithLeaderDown();
    const offsets = [0, 1, 2, 3, 4, 5];
    const { text, markedOffsets } = await sendRecordsBack(target, offsets.map(createDeadLetter));
    assert.match(text, /Messages sent back: 4 to orders\./);
    assert.ok(text.endsWith(`not sent to orders: 2. Affected partitions: ${target.offline}.`), text);
    assert.deepEqual(
      markedOffsets,
      offsets.filter((offset) => offset % 3 !== target.offline),
    );
  });

  it('sends nothing if the topic would reject a message', async () => {
    const target = await startWithConfigs({ 'cleanup.policy': 'compact' });
    const problem = 'The message has no key, but a compacted topic requires one.';
    assert.deepEqual(await publishForm(target, {}), { problem });
    const { text } = await sendRecordsBack(target, [
      createDeadLetter(6),
      { ...createDeadLetter(7), key: null },
    ]);
    assert.ok(text.includes(`Dead letter at partition 0, offset 7: ${problem}`), text);
    assert.equal((await target.service.offsets(['orders']))[0]?.high, 0);
  });

  it("reports the topic's subject for plain text in the form, and encodes a file with it", async () => {
    const { client, server, profile } = await startEddy({ schemaRegistryPort: 0 });
    const registry = new RegistryClient({ url: server.schemaRegistry?.url ?? '' });
    await registry.register('orders-value', { kind: 'AVRO', text: '"string"', references: [] });
    const { session, last, getOutput } = (await open(profile, { allowsWrites: true })).openTab();
    await session.receive({ type: 'ready', view: 'publish' });
    const field = { side: 'value', topic: 'orders', format: 'string', schema: '', text: null };
    await session.receive({ type: 'checkSchema', field });
    assert.equal(last('schemaStatus')?.status.resolved?.format, 'avro');
    await session.receive({ type: 'publishFile', topic: 'orders' });
    assert.match(getOutput(), /Values are encoded with orders-value/);
    const [stored] = await sampleTopic(client, 'orders', { readTimeoutMs: 20_000 });
    assert.equal(stored?.value?.[0], 0);
  });

  it('warns about a timestamp in the form that is older than the retention', async () => {
    const target = await startWithConfigs({ 'retention.ms': '3600000' });
    const outcome = await publishForm(target, { timestamp: '1600000000000' });
    assert.ok('send' in outcome);
    assert.match(String(outcome.send.warnings), /older than the topic's retention/);
  });
});
