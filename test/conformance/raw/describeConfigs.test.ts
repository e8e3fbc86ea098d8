/**
 * Which configs there are, with type, default, and whether they may change: what Apache Kafka 4.4 shows
 * stands in kafkaConfigs.json, and is compared with the cluster in both directions.
 */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cleanUp } from '../support.ts';
import { alterConfigs, brokerResource, describeResource, set, topicResource } from './configs.ts';
import { connectRaw } from './connection.ts';
import { createRawTopic } from './topics.ts';

type ConfigDefinition = readonly [type: string, byDefault: string | null, change?: UpdateMode];
/** Kafka's words for how a config may be changed while brokers run. */
type UpdateMode = 'read-only' | 'per-broker' | 'cluster-wide';

const file = join(import.meta.dirname, 'kafkaConfigs.json');
const kafka: Readonly<Record<'topic' | 'broker', Readonly<Record<string, ConfigDefinition>>>> = JSON.parse(
  readFileSync(file, 'utf8'),
);

const brokerConfigs = Object.entries(kafka.broker);

/** DescribeConfigsResponse.ConfigType, by code. */
const types = ['UNKNOWN', 'BOOLEAN', 'STRING', 'INT', 'SHORT', 'LONG', 'DOUBLE', 'LIST', 'CLASS', 'PASSWORD'];
const byDefault = 5;

describe('the configs there are', () => {
  const clean = cleanUp();

  it('a topic has those of Kafka 4.4, each with its type and default, and may set every one', async () => {
    const topic = await createRawTopic(clean);
    const described = await describeResource(await connectRaw(clean), [topicResource, topic.name]);
    const actual = (described?.configs ?? []).map((config): [string, ConfigDefinition] => {
      assert.equal(config.readOnly, false, config.name);
      return [config.name, [types[config.configType] ?? '', inheritedDefault(config) ?? config.value]];
    });
    assert.deepEqual(Object.fromEntries(actual), kafka.topic);
  });

  it("a broker's are those of Kafka 4.4, with type and default, and whether they may change while it runs", async () => {
    const described = await describeResource(await connectRaw(clean), [brokerResource, '1']);
    const actual = (described?.configs ?? [])
      .filter(({ name }) => !name.startsWith('eddy.'))
      .map((config) => {
        const type = types[config.configType] ?? '';
        assert.equal(config.isSensitive, type === 'PASSWORD', config.name);
        return [config.name, [type, defaultOf(config), config.readOnly]];
      });
    const expected = brokerConfigs.map(([name, [type, value, change]]) => [
      name,
      [type, value, change === 'read-only'],
    ]);
    assert.deepEqual(Object.fromEntries(actual), Object.fromEntries(expected));
  });

  it('what may not change while brokers run is refused, and what holds for one broker only is not set on all', async () => {
    const connection = await connectRaw(clean);
    const errorMessageFor = async (
      names: readonly (readonly [string, ConfigDefinition])[],
    ): Promise<string> => {
      const changes = names.map(([name, definition]) => [name, set, validValue(name, definition)] as const);
      const [, message] = await alterConfigs(connection, [brokerResource, ''], changes, true);
      return String(message ?? '');
    };
    const readOnly = brokerConfigs.filter(([, [, , change]]) => change === 'read-only');
    const [, listed = ''] =
      /^Cannot update these configs dynamically: \[(.*)\]$/.exec(await errorMessageFor(readOnly)) ?? [];
    assert.deepEqual(listed.split(', ').sort(), readOnly.map(([name]) => name).sort());
    for (const entry of brokerConfigs.filter((candidate) => !readOnly.includes(candidate))) {
      const [name, [, , change]] = entry;
      const isPerBroker = /at default cluster level|only per-listener/.test(await errorMessageFor([entry]));
      assert.equal(isPerBroker ? 'per-broker' : 'cluster-wide', change, name);
    }
  });

  it('every broker config that gives topics a default is there', async () => {
    const topic = await createRawTopic(clean);
    const connection = await connectRaw(clean);
    const topicConfigs = (await describeResource(connection, [topicResource, topic.name]))?.configs ?? [];
    const brokerConfigs = (await describeResource(connection, [brokerResource, '1']))?.configs ?? [];
    const names = new Set(brokerConfigs.map(({ name }) => name));
    const inherited = topicConfigs.flatMap(({ synonyms }) => synonyms.map(({ name }) => name));
    assert.ok(inherited.length > 25);
    assert.deepEqual(
      inherited.filter((name) => !names.has(name)),
      [],
    );
  });

  it('all of them are documented', async () => {
    const topic = await createRawTopic(clean);
    const connection = await connectRaw(clean);
    for (const resource of [[topicResource, topic.name] as const, [brokerResource, '1'] as const]) {
      const described = await describeResource(connection, resource);
      const undocumented = described?.configs.filter(
        ({ documentation }) => (documentation ?? '').length < 10,
      );
      assert.deepEqual(
        undocumented?.map(({ name }) => name).filter((name) => !name.startsWith('ssl.')),
        [],
      );
    }
  });
});

/** What a topic has where nothing at all is set. */
function inheritedDefault({ synonyms }: { synonyms: readonly Synonym[] }): string | null {
  return synonyms.find(({ source }) => source === byDefault)?.value ?? null;
}

/** What Kafka states as the default of the config itself; null when it states none. */
function defaultOf({ name, synonyms }: { name: string; synonyms: readonly Synonym[] }): string | null {
  return synonyms.find((synonym) => synonym.source === byDefault && synonym.name === name)?.value ?? null;
}

/** The default, or anything else that its type takes. */
function validValue(name: string, [type, byDefault]: ConfigDefinition): string {
  if (name === 'ssl.engine.factory.class')
    return 'org.apache.kafka.common.security.ssl.DefaultSslEngineFactory';
  return byDefault ?? (type === 'STRING' || type === 'PASSWORD' ? 'x' : '1');
}

interface Synonym {
  readonly name: string;
  readonly value: string | null;
  readonly source: number;
}
