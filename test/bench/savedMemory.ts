/**
 * Measures the cost of a window reload for an in-memory cluster: saving its data when the window closes, and
 * starting with the saved data.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startCluster } from '../../src/cluster/server/startCluster.ts';
import { MemoryFileStore } from '../../src/cluster/server/storage/memoryFileStore.ts';
import { zeroUuid } from '../../src/formats/protocol/bytes.ts';
import { metadataApi } from '../../src/formats/protocol/messages/metadata.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { encodeBatch } from '../../src/formats/protocol/records.ts';
import { requestOnce } from './rawConnection.ts';
import { medianAndSpread, printRow } from './resultTable.ts';

const runs = 3;
const partitions = 4;
const topic = 'saved';
const directory = mkdtempSync(join(tmpdir(), 'eddy-bench-'));

try {
  for (const mebibytes of [100, 500]) {
    const saving: number[] = [];
    const starting: number[] = [];
    for (let run = 0; run < runs; run++) {
      const first = await start();
      await fill(first.server.listening[0]?.port ?? 0, mebibytes);
      const finalState = await first.server.close();
      const startMs = performance.now();
      await first.place?.close(finalState);
      saving.push(performance.now() - startMs);
      const restarted = await start();
      starting.push(restarted.elapsedMs);
      await restarted.server.close();
      await restarted.place?.close();
    }
    printRow(`saving ${mebibytes} MB of messages in three replicas`, medianAndSpread(saving));
    printRow('  startup with the saved messages', medianAndSpread(starting));
  }
} finally {
  rmSync(directory, { recursive: true });
}

async function start() {
  const startMs = performance.now();
  const log = (line: string): void => void process.stderr.write(`${line}\n`);
  const store = await MemoryFileStore.open(join(directory, 'saved'), [1, 2, 3], log);
  const options = { ports: [0, 0, 0], autoCreateTopics: true, defaultPartitions: partitions, topics: [] };
  const onFailure = (error: unknown): never => {
    throw error;
  };
  const server = await startCluster(
    { ...options, defaultReplicationFactor: 3, memoryLimitMebibytes: 1024 },
    { onFailure, log: () => {}, memoryChanged: () => {}, disks: store?.disks },
  );
  store?.deleteFile();
  return { server, place: store, elapsedMs: performance.now() - startMs };
}

/** Fills the topic with 1 KB messages, 1,000 per batch. */
async function fill(port: number, mebibytes: number): Promise<void> {
  const bootstrap = `127.0.0.1:${port}`;
  const record = { key: null, value: Buffer.alloc(1_000, 'x'), timestamp: Date.now() };
  const records = encodeBatch({ records: Array.from({ length: 1_000 }, () => record) });
  for (let sent = 0; sent * records.length < mebibytes * 1024 * 1024;) {
    const index = sent % partitions;
    const metadata = await requestOnce(bootstrap, metadataApi, 12, {
      topics: [{ name: topic, topicId: zeroUuid }],
    });
    const leader = metadata?.topics[0]?.partitions.find(
      ({ partitionIndex }) => partitionIndex === index,
    )?.leaderId;
    const broker = metadata?.brokers.find(({ nodeId }) => nodeId === leader);
    if (broker === undefined) continue;
    const topicData = [{ name: topic, topicId: zeroUuid, partitionData: [{ index, records }] }];
    const request = { acks: -1, timeoutMs: 5_000, topicData };
    const response = await requestOnce(`${broker.host}:${broker.port}`, produceApi, 9, request);
    if (response?.responses[0]?.partitionResponses[0]?.errorCode === 0) sent += 1;
  }
}
