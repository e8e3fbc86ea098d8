/** Measures the startup time and peak memory of a cluster with 1 GB of stored messages on three replicas. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { zeroUuid } from '../../src/formats/protocol/bytes.ts';
import { metadataApi } from '../../src/formats/protocol/messages/metadata.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { encodeBatch } from '../../src/formats/protocol/records.ts';
import { requestOnce } from './rawConnection.ts';
import { mebibytes, medianAndSpread, printRow } from './resultTable.ts';

const batches = 1_000;
const recordsInBatch = 1_000;
const runs = 3;
const topic = 'stored';
const root = join(import.meta.dirname, '../..');
const directory = mkdtempSync(join(tmpdir(), 'eddy-bench-'));

try {
  const first = await start();
  await fill(first.address);
  await first.end();
  const durationsMs: number[] = [];
  const memory: number[] = [];
  for (let run = 0; run < runs; run++) {
    const restarted = await start();
    durationsMs.push(restarted.elapsedMs);
    memory.push(restarted.peakBytes());
    await restarted.end();
  }
  printRow('startup with 1 GB of messages in three replicas', medianAndSpread(durationsMs));
  printRow('  peak memory during startup', mebibytes(Math.max(...memory)));
} finally {
  rmSync(directory, { recursive: true });
}

async function start() {
  const command = [
    'src/cli/cli.ts',
    'broker',
    '--port',
    '0',
    '--data-dir',
    directory,
    '--topic',
    `${topic}:4`,
  ];
  const startMs = performance.now();
  const child = spawn(process.execPath, [...command, '--memory-limit', '4096'], {
    cwd: root,
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  const [line] = (await once(createInterface({ input: child.stdout }), 'line')) as [string];
  return {
    elapsedMs: performance.now() - startMs,
    address: line.split(' ')[1]?.split(',')[0] ?? '',
    /** Returns 0 on systems other than Linux. */
    peakBytes: (): number => {
      const status = process.platform === 'linux' ? readFileSync(`/proc/${child.pid}/status`, 'utf8') : '';
      return Number(/^VmHWM:\s+(\d+) kB$/m.exec(status)?.[1] ?? 0) * 1024;
    },
    end: async (): Promise<void> => {
      const exited = once(child, 'exit');
      child.kill('SIGTERM');
      await exited;
    },
  };
}

async function fill(address: string): Promise<void> {
  const metadata = await requestOnce(address, metadataApi, 12, {
    topics: [{ name: topic, topicId: zeroUuid }],
  });
  const leaders = new Map(
    metadata?.topics[0]?.partitions.map(({ partitionIndex, leaderId }) => {
      const broker = metadata.brokers.find(({ nodeId }) => nodeId === leaderId);
      return [partitionIndex, `${broker?.host}:${broker?.port}`];
    }),
  );
  for (let batch = 0; batch < batches; batch++) {
    const timestamp = Date.now();
    const records = encodeBatch({
      records: Array.from({ length: recordsInBatch }, (_, index) => ({
        key: null,
        value: Buffer.alloc(1_000, `${batch} ${index} `),
        timestamp,
      })),
    });
    const index = batch % leaders.size;
    const topicData = [{ name: topic, topicId: zeroUuid, partitionData: [{ index, records }] }];
    const response = await requestOnce(leaders.get(index) ?? '', produceApi, 9, {
      acks: -1,
      timeoutMs: 30_000,
      topicData,
    });
    const error = response?.responses[0]?.partitionResponses[0]?.errorCode;
    if (error !== 0) throw new Error(`a batch was rejected: error ${error}`);
  }
}
