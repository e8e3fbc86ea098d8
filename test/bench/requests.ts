/** Encodes the requests that `replay.ts` sends, and finds the broker to send them to. */
import { setTimeout as sleep } from 'node:timers/promises';
import { zeroUuid } from '../../src/formats/protocol/bytes.ts';
import { encodeRequestFrame } from '../../src/formats/protocol/frames.ts';
import { fetchApi } from '../../src/formats/protocol/messages/fetch.ts';
import { metadataApi } from '../../src/formats/protocol/messages/metadata.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { encodeBatch } from '../../src/formats/protocol/records.ts';
import { requestOnce } from './rawConnection.ts';

/** A topic with one partition. Benchmarks create it with the `--topic` option. */
export const topic = 'bench';
const header = { correlationId: 1, clientId: 'bench' };

/** Encodes a Produce request with acks=all and one batch of 1 KB records. */
export function produceRequest(records: number): Buffer {
  const record = { key: null, value: Buffer.alloc(1_000, 'x'), timestamp: Date.now() };
  const batch = encodeBatch({ records: Array.from({ length: records }, () => record) });
  const topicData = [{ name: topic, topicId: zeroUuid, partitionData: [{ index: 0, records: batch }] }];
  const request = { transactionalId: null, acks: -1, timeoutMs: 30_000, topicData };
  return Buffer.concat(encodeRequestFrame(produceApi, 9, header, request));
}

/** Encodes a Fetch request for at most `bytes` of whole batches from offset 0. */
export function fetchRequest(bytes: number): Buffer {
  const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: bytes }];
  const topics = [{ topic, topicId: zeroUuid, partitions }];
  const request = { maxWaitMs: 500, minBytes: 1, maxBytes: bytes, topics, forgottenTopicsData: [] };
  return Buffer.concat(encodeRequestFrame(fetchApi, 12, header, request));
}

/** @param servers `host:port,…`, ordered by node ID */
export async function findLeaderPort(servers: string): Promise<number> {
  const addresses = servers.split(',');
  for (let attempt = 0; attempt < 1_000; attempt += 1) {
    const response = await requestOnce(addresses[0] ?? '', metadataApi, 9, {
      topics: [{ name: topic, topicId: zeroUuid }],
    });
    const leader = response?.topics[0]?.partitions[0]?.leaderId ?? 0;
    if (leader > 0) return Number(addresses[leader - 1]?.split(':')[1]);
    await sleep(10);
  }
  throw new Error(`${topic} has no leader`);
}
