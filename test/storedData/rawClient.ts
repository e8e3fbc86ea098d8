/**
 * A minimal client for the stored data tests. It sends each request on a new connection, and retries until it
 * succeeds.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { zeroUuid } from '../../src/formats/protocol/bytes.ts';
import { apiVersionsApi } from '../../src/formats/protocol/messages/apiVersions.ts';
import { createTopicsApi } from '../../src/formats/protocol/messages/createTopics.ts';
import { describeConfigsApi } from '../../src/formats/protocol/messages/describeConfigs.ts';
import { fetchApi } from '../../src/formats/protocol/messages/fetch.ts';
import { findCoordinatorApi } from '../../src/formats/protocol/messages/findCoordinator.ts';
import { metadataApi } from '../../src/formats/protocol/messages/metadata.ts';
import { offsetCommitApi } from '../../src/formats/protocol/messages/offsetCommit.ts';
import { offsetFetchApi } from '../../src/formats/protocol/messages/offsetFetch.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { updateFeaturesApi } from '../../src/formats/protocol/messages/updateFeatures.ts';
import { batchPositions, batchView } from '../../src/formats/protocol/recordBatch.ts';
import { decodeRecords, encodeBatch } from '../../src/formats/protocol/records.ts';
import { requestOnce } from '../bench/rawConnection.ts';

const timeoutMs = 30_000;

/** Polls `check` until it returns a value other than undefined. */
export async function until<Result>(
  description: string,
  check: () => Promise<Result | undefined>,
): Promise<Result> {
  for (const deadline = Date.now() + timeoutMs; Date.now() < deadline; await sleep(50)) {
    const response = await check();
    if (response !== undefined) return response;
  }
  throw new Error(`not within ${timeoutMs / 1000} s: ${description}`);
}

const [upgrade, safeDowngrade] = [1, 2] as const;

export class RawClient {
  readonly #bootstrap: string;

  /** @param port the port of any broker */
  constructor(port: number) {
    this.#bootstrap = `127.0.0.1:${port}`;
  }

  async createTopic(name: string, configs: Readonly<Record<string, string>>, partitions = 1): Promise<void> {
    const overrides = Object.entries(configs).map(([config, value]) => ({ name: config, value }));
    const topics = [{ name, numPartitions: partitions, replicationFactor: -1, configs: overrides }];
    await requestOnce(this.#bootstrap, createTopicsApi, 7, { topics });
  }

  async topics(): Promise<readonly string[]> {
    const response = await requestOnce(this.#bootstrap, metadataApi, 12, { topics: null });
    return (response?.topics ?? []).map(({ name }) => name ?? '').sort();
  }

  /** Returns the finalized level of a feature, or 0 if it is disabled. */
  async feature(name: string): Promise<number> {
    const software = { clientSoftwareName: 'stored', clientSoftwareVersion: '1' };
    const response = await until('features', () => requestOnce(this.#bootstrap, apiVersionsApi, 4, software));
    return response.finalizedFeatures.find((feature) => feature.name === name)?.maxVersionLevel ?? 0;
  }

  async setFeature(feature: string, maxVersionLevel: number): Promise<void> {
    const upgradeType = maxVersionLevel < (await this.feature(feature)) ? safeDowngrade : upgrade;
    const featureUpdates = [{ feature, maxVersionLevel, upgradeType }];
    await requestOnce(this.#bootstrap, updateFeaturesApi, 2, { featureUpdates });
    await until(feature, async () => (await this.feature(feature)) === maxVersionLevel || undefined);
  }

  /** Returns the config overrides of a topic. */
  async configs(topic: string): Promise<Readonly<Record<string, string | null>>> {
    const resources = [{ resourceType: 2, resourceName: topic, configurationKeys: null }];
    const request = { resources, includeSynonyms: false, includeDocumentation: false };
    const response = await until('configs', () =>
      requestOnce(this.#bootstrap, describeConfigsApi, 4, request),
    );
    const overrides = (response.results[0]?.configs ?? []).filter(({ configSource }) => configSource === 1);
    return Object.fromEntries(overrides.map(({ name, value }) => [name, value]));
  }

  /** Produces each value as its own batch with acks=all. The text before `=` is the key. */
  async produce(topic: string, values: readonly string[], partition = 0): Promise<void> {
    for (const value of values) {
      const record = { key: Buffer.from(value.split('=')[0] ?? ''), value: Buffer.from(value) };
      const records = encodeBatch({ records: [{ ...record, timestamp: Date.now() }] });
      const topicData = [{ name: topic, topicId: zeroUuid, partitionData: [{ index: partition, records }] }];
      await until(`an acknowledgement of ${value}`, async () => {
        const leader = await this.#leader(topic, partition);
        const response = await requestOnce(leader, produceApi, 9, { acks: -1, timeoutMs: 5_000, topicData });
        return response?.responses[0]?.partitionResponses[0]?.errorCode === 0 || undefined;
      });
    }
  }

  /** Returns all committed records as `offset:value`. */
  async read(topic: string, partition = 0, from = 0): Promise<readonly string[]> {
    const values: string[] = [];
    for (let offset = from; ;) {
      const fetched = await until(`records of ${topic}`, () => this.#fetch(topic, partition, offset));
      const records = fetched.records ?? Buffer.alloc(0);
      for (const position of batchPositions(records)) {
        for (const record of decodeRecords(batchView(records, position))) {
          if (record.offset >= offset) values.push(`${record.offset}:${record.value}`);
          offset = Math.max(offset, record.offset + 1);
        }
      }
      if (offset >= fetched.highWatermark || records.length === 0) return values;
    }
  }

  async commit(groupId: string, topic: string, offset: number): Promise<void> {
    const partitions = [{ partitionIndex: 0, committedOffset: offset, committedMetadata: null }];
    const topics = [{ name: topic, topicId: zeroUuid, partitions }];
    await until('a commit', async () => {
      const request = { groupId, generationIdOrMemberEpoch: -1, memberId: '', topics };
      const response = await requestOnce(await this.#coordinator(groupId), offsetCommitApi, 8, request);
      return response?.topics[0]?.partitions[0]?.errorCode === 0 || undefined;
    });
  }

  committed(groupId: string, topic: string): Promise<number> {
    return until('the committed offset', async () => {
      const request = { groupId, topics: [{ name: topic, partitionIndexes: [0] }] };
      const response = await requestOnce(await this.#coordinator(groupId), offsetFetchApi, 5, request);
      return response?.errorCode === 0 ? response.topics[0]?.partitions[0]?.committedOffset : undefined;
    });
  }

  async #fetch(topic: string, partition: number, offset: number) {
    const requested = {
      partition,
      fetchOffset: offset,
      partitionMaxBytes: 10_000_000,
      currentLeaderEpoch: -1,
    };
    const topics = [
      { topic, topicId: zeroUuid, partitions: [{ ...requested, replicaDirectoryId: zeroUuid }] },
    ];
    const limits = { maxWaitMs: 0, minBytes: 0, maxBytes: 10_000_000, sessionId: 0, sessionEpoch: -1 };
    const leader = await this.#leader(topic, partition);
    const response = await requestOnce(leader, fetchApi, 12, { ...limits, topics, forgottenTopicsData: [] });
    const result = response?.responses[0]?.partitions[0];
    return result?.errorCode === 0 ? result : undefined;
  }

  #leader(topic: string, partition: number): Promise<string> {
    return until(`a leader of ${topic}`, async () => {
      const response = await requestOnce(this.#bootstrap, metadataApi, 12, {
        topics: [{ name: topic, topicId: zeroUuid }],
      });
      const partitionMetadata = response?.topics[0]?.partitions.find(
        ({ partitionIndex }) => partitionIndex === partition,
      );
      const broker = response?.brokers.find(({ nodeId }) => nodeId === partitionMetadata?.leaderId);
      return broker && `${broker.host}:${broker.port}`;
    });
  }

  #coordinator(groupId: string): Promise<string> {
    return until('a coordinator', async () => {
      const response = await requestOnce(this.#bootstrap, findCoordinatorApi, 4, {
        coordinatorKeys: [groupId],
      });
      const result = response?.coordinators[0];
      return result?.errorCode === 0 ? `${result.host}:${result.port}` : undefined;
    });
  }
}
