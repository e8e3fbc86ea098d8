/**
 * Traces values in 20 topics with 1,000,000 messages in total. The cluster runs in another process, so the
 * CPU time and the longest event loop stall are those that the extension host would have.
 */
import { createHash } from 'node:crypto';
import { englishLocalizer } from '../../src/base/localizer.ts';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { RecordDecoder } from '../../src/client/formats/recordDecoder.ts';
import { type TraceRequest, traceValue } from '../../src/client/trace/traceValue.ts';
import type { RecordToSend } from '../../src/formats/messages/message.ts';
import { options } from './options.ts';
import { startEddy } from './processes.ts';
import { median, milliseconds, printHeading, printRow } from './resultTable.ts';

const topicCount = 20;
const messagesPerTopic = 50_000;
const messagesPerSend = 1_000;
const rounds = options.rounds ?? 3;

const traceIds = Array.from({ length: messagesPerTopic }, (_, id) =>
  createHash('md5').update(String(id)).digest('hex'),
);
const cluster = await startEddy(['--memory-limit', '8192']);
const service = new ClusterClient({
  profile: { id: 'embedded', name: '', bootstrapServers: cluster.ready.split(',') },
});
try {
  await fillTopics();
  printHeading(
    'trace in 20 topics with 1,000,000 messages',
    'time',
    'CPU time',
    'longest stall',
    'its CPU time',
  );
  await measure('a traceparent header', { value: `00-${traceIds[13]}-00f067aa0ba902b7-01` });
  await measure('a text field', { value: 'ORD-00031013' });
  await measure('a word, which could be an enum symbol', { value: 'REJECTED' });
  await measure('the long key 31013', { value: '31013', origin: { kind: 'key' } });
  await measure('the long key 13, whose bytes are in every batch', { value: '13', origin: { kind: 'key' } });
} finally {
  await service.close();
  await cluster.end();
}

async function fillTopics(): Promise<void> {
  for (let index = 0; index < topicCount; index++) {
    const topic = `orders-${index}`;
    await service.createTopic({ name: topic, partitions: 3, replicationFactor: 3 });
    for (let first = 0; first < messagesPerTopic; first += messagesPerSend)
      await service.produce(
        Array.from({ length: messagesPerSend }, (_, id) => createOrder(topic, first + id)),
      );
  }
}

function createOrder(topic: string, id: number): RecordToSend {
  const key = Buffer.alloc(8);
  key.writeBigInt64BE(BigInt(id));
  const reference = `ORD-${String(id).padStart(8, '0')}`;
  const status = id === 13 ? 'REJECTED' : 'NEW';
  const order = { id, reference, customerId: id % 977, productId: id % 100, price: id % 500, status };
  const headers = [{ key: 'traceparent', value: Buffer.from(`00-${traceIds[id]}-b7ad6b7169203331-01`) }];
  return { topic, key, value: Buffer.from(JSON.stringify(order)), headers };
}

async function measure(label: string, request: TraceRequest): Promise<void> {
  const [times, cpuTimes]: [number[], number[]] = [[], []];
  const stopMonitor = monitorStalls();
  for (let round = 0; round < rounds; round++) {
    const [startMs, startCpu] = [performance.now(), process.cpuUsage()];
    const { steps, scanned } = await traceValue(service, request, { createDecoder });
    const { user, system } = process.cpuUsage(startCpu);
    times.push(performance.now() - startMs);
    cpuTimes.push((user + system) / 1000);
    if (steps.length !== topicCount || scanned !== topicCount * messagesPerTopic)
      throw new Error(`${label}: ${steps.length} steps in ${scanned} messages`);
  }
  printRow(label, ...[median(times), median(cpuTimes), ...stopMonitor()].map(milliseconds));
}

/**
 * Returns a function that stops the monitor. It returns the longest time between two turns of the event loop,
 * and the most CPU time of this thread between two turns, which excludes waiting for a busy machine.
 */
function monitorStalls(): () => readonly number[] {
  const readClocks = (): readonly number[] => {
    const { user, system } = process.threadCpuUsage();
    return [performance.now(), (user + system) / 1000];
  };
  let previous = readClocks();
  let longest = [0, 0];
  const timer = setInterval(() => {
    const current = readClocks();
    longest = longest.map((max, clock) => Math.max(max, (current[clock] ?? 0) - (previous[clock] ?? 0)));
    previous = current;
  }, 5);
  return () => {
    clearInterval(timer);
    return longest;
  };
}

function createDecoder(): RecordDecoder {
  return new RecordDecoder({
    registry: undefined,
    l10n: englishLocalizer,
    choices: { key: { format: 'auto' }, value: { format: 'auto' } },
    headerFormats: () => 'auto',
  });
}
