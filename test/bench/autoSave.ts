/**
 * Measures how long an automatic save blocks the brokers of clusters at its limits, and the cost of a check
 * for changes. It reports the CPU time of the thread, so that other processes have little effect.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TaskQueue } from '../../src/base/async/taskQueue.ts';
import type { KafkaServer } from '../../src/cluster/server/server.ts';
import { startCluster } from '../../src/cluster/server/startCluster.ts';
import { maxAutoSaveMebibytes, maxAutoSaveReplicas } from '../../src/cluster/server/storage/autoSave.ts';
import { DataTracker, measureData } from '../../src/cluster/server/storage/dataTracker.ts';
import { MemoryFileStore } from '../../src/cluster/server/storage/memoryFileStore.ts';
import { summarizeAutoSave } from '../../src/cluster/server/summarizeSave.ts';
import { zeroUuid } from '../../src/formats/protocol/bytes.ts';
import { deleteRecordsApi } from '../../src/formats/protocol/messages/deleteRecords.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { encodeBatch } from '../../src/formats/protocol/records.ts';
import { RawClient } from '../storedData/rawClient.ts';
import { connectRaw } from './rawConnection.ts';
import { printRow } from './resultTable.ts';

interface Shape {
  readonly partitions: number;
  readonly valueBytes: number;
  readonly mebibytes: number;
}

const maxPartitions = Math.floor(maxAutoSaveReplicas / 3);
const shapes: readonly Shape[] = [
  { partitions: maxPartitions, valueBytes: 4_000, mebibytes: maxAutoSaveMebibytes },
  { partitions: 12, valueBytes: 70_000, mebibytes: maxAutoSaveMebibytes },
  // The largest cluster whose messages are counted.
  { partitions: maxPartitions, valueBytes: 10, mebibytes: 3.9 },
  { partitions: 30, valueBytes: 400, mebibytes: 1 },
];
const name = 'saved';

for (const shape of shapes) {
  const directory = mkdtempSync(join(tmpdir(), 'eddy-bench-'));
  const store = await MemoryFileStore.open(join(directory, 'saved'), [1, 2, 3], () => {});
  const options = { ports: [0, 0, 0], autoCreateTopics: false, defaultPartitions: 1, topics: [] };
  const onFailure = (error: unknown): never => {
    throw error;
  };
  const server = await startCluster(
    { ...options, defaultReplicationFactor: 3, memoryLimitMebibytes: 1024 },
    { onFailure, log: () => {}, memoryChanged: () => {} },
  );
  try {
    if (store === undefined) throw new Error(`${directory} cannot be locked.`);
    await fill(server, shape);
    const { messageBytes, replicaCount } = measureData(server.disks);
    printRow(
      `values of ${shape.valueBytes} bytes`,
      `${Math.round(messageBytes / 2 ** 20)} MiB, ${replicaCount} replicas`,
    );
    await measure(server, store);
  } finally {
    await server.close();
    await store?.close();
    rmSync(directory, { recursive: true });
  }
}

async function measure(server: KafkaServer, store: MemoryFileStore): Promise<void> {
  const blockedMs: number[] = [];
  for (let run = 0; run < 3; run++) {
    const startMs = readCpuMs();
    const summary = summarizeAutoSave(server, measureData(server.disks));
    const saved = store.saveInBackground(server.exportData(), summary, new TaskQueue());
    blockedMs.push(Math.round(readCpuMs() - startMs));
    await saved;
  }
  printRow('  blocked by each of three saves', `${blockedMs.join(', ')} ms`);
  const checkCount = 200;
  const startMs = readCpuMs();
  for (let run = 0; run < checkCount; run++) new DataTracker().readVersion(server.disks);
  printRow('  one check for changes', `${((readCpuMs() - startMs) / checkCount).toFixed(2)} ms`);
}

function readCpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}

/** Each batch has one message. Every broker receives all requests, and accepts the partitions that it leads. */
async function fill(server: KafkaServer, { partitions, valueBytes, mebibytes }: Shape): Promise<void> {
  await new RawClient(server.listening[0]?.port ?? 0).createTopic(name, {}, partitions);
  const records = encodeBatch({
    records: [{ key: null, value: Buffer.alloc(valueBytes), timestamp: Date.now() }],
  });
  const partitionData = Array.from({ length: partitions }, (_, index) => ({ index, records }));
  const topicData = [{ name, topicId: zeroUuid, partitionData }];
  // A log that starts inside a segment needs an additional checkpoint.
  const topics = [
    { name, partitions: partitionData.map(({ index }) => ({ partitionIndex: index, offset: 1 })) },
  ];
  for (const { host, port } of server.listening) {
    const connection = connectRaw(`${host}:${port}`);
    for (let bytes = 0; bytes < mebibytes * 2 ** 20; bytes += partitions * records.length)
      await connection.request(produceApi, 9, { acks: -1, timeoutMs: 5_000, topicData });
    await connection.request(deleteRecordsApi, 2, { topics, timeoutMs: 5_000 });
    connection.close();
  }
}
