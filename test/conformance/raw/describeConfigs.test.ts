/**
 * Compares the cluster's configs, with their types, defaults and update modes, to those of Apache Kafka 4.4
 * in kafkaConfigs.json. Both missing and extra configs fail.
 */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cleanUp } from '../support.ts';
import { alterConfigs, brokerResource, describeResource, set, topicResource } from './configs.ts';
import { connectRaw } from './connection.ts';
import { createRawTopic } from './topics.ts';

type ConfigDefinition = readonly [type: string, byDefault: string | null, change?: UpdateMode];
/** Kafka's dynamic update modes. */
type UpdateMode = 'read-only' | 'per-broker' | 'cluster-wide';

const file = join(import.meta.dirname, 'kafkaConfigs.json');
const kafka: Readonly<Record<'topic' | 'broker', Readonly<Record<string, ConfigDefinition>>>> = JSON.parse(
  readFileSync(file, 'utf8'),
);

const brokerConfigs = Object.entries(kafka.broker);

/** DescribeConfigsResponse.ConfigType, by code. */
const types = ['UNKNOWN', 'BOOLEAN', 'STRING', 'INT', 'SHORT', 'LONG', 'DOUBLE', 'LIST', 'CLASS', 'PASSWORD'];
const byDefault = 5;

describe('config definitions', () => {
  const clean = cleanUp();

  it('match the topic configs of Kafka 4.4 in type and default, and none is read-only', async () => {
    const topic = await createRawTopic(clean);
    const described = await describeResource(await connectRaw(clean), [topicResource, topic.name]);
    const actual = (described?.configs ?? []).map((config): [string, ConfigDefinition] => {
      assert.equal(config.readOnly, false, config.name);
      return [config.name, [types[config.configType] ?? '', inheritedDefault(config) ?? config.value]];
    });
    assert.deepEqual(Object.fromEntries(actual), kafka.topic);
  });

  it('match the broker configs of Kafka 4.4 in type, default and read-only flag', async () => {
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

  it('reject updates of read-only configs, and cluster-wide updates of per-broker configs', async () => {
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

  it('include every broker config that is a synonym of a topic config', async () => {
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

  it('all have documentation', async () => {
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

/** Returns the value that a topic inherits if nothing is set. */
function inheritedDefault({ synonyms }: { synonyms: readonly Synonym[] }): string | null {
  return synonyms.find(({ source }) => source === byDefault)?.value ?? null;
}

/** Returns the default of the config itself, or null if it has none. */
function defaultOf({ name, synonyms }: { name: string; synonyms: readonly Synonym[] }): string | null {
  return synonyms.find((synonym) => synonym.source === byDefault && synonym.name === name)?.value ?? null;
}

/** Returns the default, or another value that is valid for the config's type. */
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
