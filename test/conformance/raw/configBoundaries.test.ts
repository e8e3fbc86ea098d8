/** Compares the validation of every topic and group config with the rules of Apache Kafka 4.4. */
import assert from 'node:assert/strict';
import { createTopicsApi } from '../../../src/formats/protocol/messages/createTopics.ts';
import { incrementalAlterConfigsApi } from '../../../src/formats/protocol/messages/incrementalAlterConfigs.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { type ConfigRule, groupRules, topicRules } from './configRules.ts';
import {
  alterConfigs,
  type ConfigResource,
  describeResource,
  groupResource,
  set,
  topicResource,
  waitForConfig,
} from './configs.ts';
import { connectRaw } from './connection.ts';
import { createRawTopic } from './topics.ts';

const INVALID_CONFIG = 40;
const [topicSource, groupSource] = [1, 8];

describe('config validation', () => {
  const clean = cleanUp();

  for (const [name, rule] of Object.entries(topicRules)) {
    it(`has Kafka's boundaries for the topic config ${name}`, async () => {
      const topics = listValues(rule).map((value, index) => ({
        name: `boundary-${index}`,
        numPartitions: 1,
        replicationFactor: 1,
        configs: [{ name, value }],
      }));
      const connection = await connectRaw(clean);
      const response = await connection.request(createTopicsApi, 7, { topics, validateOnly: true });
      assertBoundaries(rule, new Map(response.topics.map(({ name, errorCode }) => [name, errorCode])));
    });
  }

  for (const [name, rule] of Object.entries(groupRules)) {
    it(`has Kafka's boundaries for the group config ${name}`, async () => {
      const resources = listValues(rule).map((value, index) => ({
        resourceType: groupResource,
        resourceName: `boundary-${index}`,
        configs: [{ name, value, configOperation: set }],
      }));
      const connection = await connectRaw(clean);
      const { responses } = await connection.request(incrementalAlterConfigsApi, 1, {
        resources,
        validateOnly: true,
      });
      assertBoundaries(
        rule,
        new Map(responses.map(({ resourceName, errorCode }) => [resourceName, errorCode])),
      );
    });
  }

  it('returns the values of a new topic as they were sent', async () => {
    const configs = [{ name: 'min.cleanable.dirty.ratio', value: '1' }];
    const topics = [{ name: 'boundary', numPartitions: 1, replicationFactor: 1, configs }];
    const response = await (await connectRaw(clean)).request(createTopicsApi, 7, {
      topics,
      validateOnly: true,
    });
    const returned = response.topics[0]?.configs?.filter(({ configSource }) => configSource === topicSource);
    assert.deepEqual(
      returned?.map(({ name, value }) => ({ name, value })),
      configs,
    );
  });

  it('compares the compaction lags exactly', async () => {
    const topic = await createRawTopic(clean);
    const [errorCode] = await alterConfigs(
      await connectRaw(clean),
      [topicResource, topic.name],
      [
        ['min.compaction.lag.ms', set, '9223372036854775807'],
        ['max.compaction.lag.ms', set, '9223372036854775806'],
      ],
    );
    assert.equal(errorCode, INVALID_CONFIG);
  });

  it('describes every topic config that has a rule, and an internal one only if it is set', async () => {
    const topic = await createRawTopic(clean);
    await assertDescribed([topicResource, topic.name], topicSource, topicRules, {
      'internal.segment.bytes': '1024',
    });
  });

  it('describes every group config that has a rule, and an internal one only if it is set', async () => {
    await assertDescribed([groupResource, unique('conformance.rules')], groupSource, groupRules, {
      'consumer.assignor.offload.enable': 'false',
      'share.assignor.offload.enable': 'false',
      'streams.acceptable.recovery.lag': '5',
      'streams.assignor.offload.enable': 'false',
      'streams.num.warmup.replicas': '1',
      'streams.task.offset.interval.ms': '20000',
    });
  });

  async function assertDescribed(
    resource: ConfigResource,
    source: number,
    rules: Readonly<Record<string, ConfigRule>>,
    internal: Readonly<Record<string, string>>,
  ): Promise<void> {
    const connection = await connectRaw(clean);
    const listNames = () =>
      eventually('the configs', async () => {
        const described = await describeResource(connection, resource);
        return described?.errorCode === 0 ? described.configs.map(({ name }) => name).sort() : undefined;
      });
    assert.deepEqual(
      await listNames(),
      Object.keys(rules).filter((name) => !(name in internal)),
    );
    for (const [name, value] of Object.entries(internal)) {
      await alterConfigs(connection, resource, [[name, set, value]]);
      await waitForConfig(connection, resource, name, value, source);
    }
    assert.deepEqual(await listNames(), Object.keys(rules));
  }
});

function listValues({ valid, invalid }: ConfigRule): readonly string[] {
  return [...valid, ...invalid];
}

/** @param errorCodes by resource name, which ends with the index of the value */
function assertBoundaries(rule: ConfigRule, errorCodes: ReadonlyMap<string, number>): void {
  const values = listValues(rule);
  assert.deepEqual(
    values.map((value, index) => [value, errorCodes.get(`boundary-${index}`)]),
    values.map((value) => [value, rule.valid.includes(value) ? 0 : INVALID_CONFIG]),
  );
}
