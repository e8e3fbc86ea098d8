/** Switches a filled topic to compaction, and waits for the log cleaner. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { describeLogDirsApi } from '../../src/formats/protocol/messages/describeLogDirs.ts';
import { incrementalAlterConfigsApi } from '../../src/formats/protocol/messages/incrementalAlterConfigs.ts';
import type { NumberedTopic } from './numberedTopic.ts';
import { requestOnce } from './rawConnection.ts';

const topicResourceType = 2;
const pollIntervalMs = 1_000;
/** Half of the messages are obsolete, but the batch headers remain. */
const finishedShare = 0.49;

/** Returns the share of the bytes that were removed, when compaction has finished or the time is over. */
export async function compactTopic(
  servers: string,
  topic: NumberedTopic,
  timeoutMs: number,
): Promise<number> {
  const addresses = servers.split(',');
  const [address = ''] = addresses;
  const cleanableBytes = await sumReplicaBytes(addresses, topic.name);
  // Compaction skips the active segments. One more batch in each partition closes them.
  await setConfigs(address, topic.name, { 'segment.ms': '1' });
  await sleep(pollIntervalMs);
  await topic.fillTo(topic.sizeBytes + 1);
  const initialBytes = await sumReplicaBytes(addresses, topic.name);

  await setConfigs(address, topic.name, { 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0' });
  const deadline = performance.now() + timeoutMs;
  let removedShare = 0;
  while (removedShare < finishedShare && performance.now() < deadline) {
    await sleep(pollIntervalMs);
    removedShare = (initialBytes - (await sumReplicaBytes(addresses, topic.name))) / cleanableBytes;
  }
  return removedShare;
}

async function setConfigs(address: string, topic: string, values: Record<string, string>): Promise<void> {
  const configs = Object.entries(values).map(([name, value]) => ({ name, value, configOperation: 0 }));
  const resources = [{ resourceType: topicResourceType, resourceName: topic, configs }];
  const response = await requestOnce(address, incrementalAlterConfigsApi, 1, { resources });
  assert.equal(response?.responses[0]?.errorCode, 0);
}

async function sumReplicaBytes(addresses: readonly string[], topic: string): Promise<number> {
  let sizeBytes = 0;
  for (const address of addresses) {
    const response = await requestOnce(address, describeLogDirsApi, 2, { topics: null });
    const replicas = response?.results[0]?.topics.find(({ name }) => name === topic)?.partitions;
    assert.ok(replicas !== undefined, `${address} has no replica of ${topic}`);
    for (const { partitionSize } of replicas) sizeBytes += partitionSize;
  }
  return sizeBytes;
}
