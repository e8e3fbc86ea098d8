/**
 * Altering configs: the result of each operation, the precedence of config sources, and validation errors
 * with their messages.
 */
import assert from 'node:assert/strict';
import { alterConfigsApi } from '../../../src/formats/protocol/messages/alterConfigs.ts';
import { incrementalAlterConfigsApi } from '../../../src/formats/protocol/messages/incrementalAlterConfigs.ts';
import { cleanUp, unique } from '../support.ts';
import {
  alterConfigs,
  append,
  brokerResource,
  type ConfigChange,
  type ConfigResource,
  describeResource,
  remove,
  set,
  subtract,
  topicResource,
  waitForConfig,
} from './configs.ts';
import { connectRaw } from './connection.ts';
import { createRawTopic } from './topics.ts';

const success = [0, null];
const [INVALID_CONFIG, INVALID_REQUEST, UNKNOWN_TOPIC] = [40, 42, 3];
const [fromTopic, fromBroker, fromAllBrokers, fromDefault] = [1, 2, 3, 5];

describe('altering the configs of a topic', () => {
  const clean = cleanUp();

  it('sets a value, lists the default as a synonym, and deletes the value', async () => {
    const { connection, topic } = await setUp();
    assert.deepEqual(await alterConfigs(connection, topic, [['retention.bytes', set, ' 77 ']]), success);
    const config = await waitForConfig(connection, topic, 'retention.bytes', '77', fromTopic);
    assert.deepEqual(config.synonyms, [
      { name: 'retention.bytes', value: '77', source: fromTopic },
      { name: 'log.retention.bytes', value: '-1', source: fromDefault },
    ]);
    assert.deepEqual(await alterConfigs(connection, topic, [['retention.bytes', remove, null]]), success);
    await waitForConfig(connection, topic, 'retention.bytes', '-1', fromDefault);
  });

  it('appends to and subtracts from a list, starting with its default', async () => {
    const { connection, topic } = await setUp();
    const step = async (operation: number, value: string, expected: string): Promise<void> => {
      assert.deepEqual(
        await alterConfigs(connection, topic, [['cleanup.policy', operation, value]]),
        success,
      );
      await waitForConfig(connection, topic, 'cleanup.policy', expected, fromTopic);
    };
    await step(append, 'compact', 'delete,compact');
    await step(append, 'compact', 'delete,compact');
    await step(subtract, 'delete', 'compact');
    await step(subtract, 'compact', '');
    await step(set, 'compact, delete', 'compact,delete');
  });

  it('resets the configs that AlterConfigs omits', async () => {
    const { connection, topic } = await setUp();
    await alterConfigs(connection, topic, [
      ['retention.ms', set, '1000000'],
      ['retention.bytes', set, '5'],
    ]);
    await waitForConfig(connection, topic, 'retention.ms', '1000000', fromTopic);
    const [resourceType, resourceName] = topic;
    const replace = async (configs: readonly { name: string; value: string | null }[]) => {
      const resources = [{ resourceType, resourceName, configs }];
      const { responses } = await connection.request(alterConfigsApi, 2, { resources });
      return [responses[0]?.errorCode, responses[0]?.errorMessage];
    };
    assert.deepEqual(await replace([{ name: 'segment.ms', value: '12345' }]), success);
    await waitForConfig(connection, topic, 'segment.ms', '12345', fromTopic);
    await waitForConfig(connection, topic, 'retention.ms', '604800000', fromDefault);
    await waitForConfig(connection, topic, 'retention.bytes', '-1', fromDefault);
    const withoutValue = await replace([{ name: 'segment.ms', value: null }]);
    assert.deepEqual(withoutValue, [INVALID_REQUEST, 'Null value not supported for : segment.ms']);
    assert.deepEqual(await replace([]), success);
    await waitForConfig(connection, topic, 'segment.ms', '604800000', fromDefault);
  });

  const invalidChanges: readonly (readonly [readonly ConfigChange[], number, string])[] = [
    [[['no.such', set, '1']], INVALID_CONFIG, 'Unknown topic config name: no.such'],
    [
      [['retention.ms', set, 'soon']],
      INVALID_CONFIG,
      'Invalid value soon for configuration retention.ms: Not a number of type LONG',
    ],
    [
      [['retention.ms', set, '-2']],
      INVALID_CONFIG,
      'Invalid value -2 for configuration retention.ms: Value must be at least -1',
    ],
    [
      [['max.message.bytes', set, '99999999999']],
      INVALID_CONFIG,
      'Invalid value 99999999999 for configuration max.message.bytes: Not a number of type INT',
    ],
    [
      [['min.cleanable.dirty.ratio', set, '2']],
      INVALID_CONFIG,
      'Invalid value 2.0 for configuration min.cleanable.dirty.ratio: Value must be no more than 1',
    ],
    [
      [['preallocate', set, 'maybe']],
      INVALID_CONFIG,
      'Invalid value maybe for configuration preallocate: Expected value to be either true or false',
    ],
    [
      [['cleanup.policy', append, 'shred']],
      INVALID_CONFIG,
      'Invalid value shred for configuration cleanup.policy: String must be one of: compact, delete',
    ],
    [
      [['compression.gzip.level', set, '12']],
      INVALID_CONFIG,
      'Invalid value 12 for configuration compression.gzip.level: Value must be between 1 and 9 or equal to -1',
    ],
    [
      [['leader.replication.throttled.replicas', set, 'x']],
      INVALID_CONFIG,
      'Invalid value [x] for configuration leader.replication.throttled.replicas: ' +
        "leader.replication.throttled.replicas must be the literal '*' or a list of replicas in the following " +
        'format: [partitionId]:[brokerId],[partitionId]:[brokerId],...',
    ],
    [
      [
        ['max.compaction.lag.ms', set, '10'],
        ['min.compaction.lag.ms', set, '100'],
      ],
      INVALID_CONFIG,
      'conflict topic config setting min.compaction.lag.ms (100) > max.compaction.lag.ms (10)',
    ],
    [
      [['retention.ms', append, '5']],
      INVALID_CONFIG,
      "Can't APPEND to key retention.ms because its type is not LIST.",
    ],
    [
      [
        ['retention.ms', set, null],
        ['retention.bytes', append, null],
      ],
      INVALID_REQUEST,
      'Null value not supported for : retention.ms, retention.bytes',
    ],
    [
      [
        ['retention.ms', set, '5'],
        ['retention.ms', remove, null],
      ],
      INVALID_REQUEST,
      'Error due to duplicate config keys',
    ],
    [
      [['remote.storage.enable', set, 'true']],
      INVALID_CONFIG,
      'Tiered Storage functionality is disabled in the broker. ' +
        'Topic cannot be configured with remote log storage.',
    ],
  ];
  for (const [changes, code, message] of invalidChanges) {
    it(`rejects all changes if one is invalid: ${message}`, async () => {
      const { connection, topic } = await setUp();
      const requested: readonly ConfigChange[] = [['file.delete.delay.ms', set, '7'], ...changes];
      assert.deepEqual(await alterConfigs(connection, topic, requested), [code, message]);
      assert.deepEqual(
        await alterConfigs(connection, topic, requested, true),
        [code, message],
        'validated only',
      );
      await waitForConfig(connection, topic, 'file.delete.delay.ms', '60000', fromDefault);
    });
  }

  it('changes nothing with validateOnly', async () => {
    const { connection, topic } = await setUp();
    assert.deepEqual(await alterConfigs(connection, topic, [['retention.ms', set, '5000']], true), success);
    assert.deepEqual(await alterConfigs(connection, topic, [['segment.ms', set, '5000']]), success);
    await waitForConfig(connection, topic, 'segment.ms', '5000', fromTopic);
    await waitForConfig(connection, topic, 'retention.ms', '604800000', fromDefault);
  });

  it('handles each resource separately, and rejects both occurrences of a duplicate', async () => {
    const { connection, topic } = await setUp();
    const missing = unique('conformance.missing');
    const change = { name: 'segment.ms', configOperation: set, value: '4000' };
    const resource = (resourceName: string) => ({
      resourceType: topicResource,
      resourceName,
      configs: [change],
    });
    const alterTopics = async (names: readonly string[]) => {
      const request = { resources: names.map(resource) };
      const { responses } = await connection.request(incrementalAlterConfigsApi, 1, request);
      return responses.map(({ errorCode, errorMessage }) => [errorCode, errorMessage]);
    };
    const unknownTopic = [UNKNOWN_TOPIC, `The topic '${missing}' does not exist.`];
    assert.deepEqual(await alterTopics([missing, topic[1]]), [unknownTopic, success]);
    const duplicate = [INVALID_REQUEST, 'Each resource must appear at most once.'];
    assert.deepEqual(await alterTopics([topic[1], missing, topic[1]]), [duplicate, unknownTopic, duplicate]);
    assert.deepEqual(await alterTopics(['']), [
      [INVALID_REQUEST, 'Default topic resources are not allowed.'],
    ]);
  });

  async function setUp() {
    const { name } = await createRawTopic(clean);
    const topic: ConfigResource = [topicResource, name];
    return { connection: await connectRaw(clean), topic };
  }
});

describe('altering the configs of brokers', () => {
  const clean = cleanUp();
  const [all, first]: [ConfigResource, ConfigResource] = [
    [brokerResource, ''],
    [brokerResource, '1'],
  ];

  it('prefers the topic config, then the per-broker config, then the cluster-wide config, then the default', async () => {
    const name = 'log.segment.delete.delay.ms';
    const topic: ConfigResource = [topicResource, (await createRawTopic(clean)).name];
    const connection = await connectRaw(clean);
    clean.defer(async () => {
      const other = await connectRaw(clean);
      await alterConfigs(other, all, [[name, remove, null]]);
      await alterConfigs(other, first, [[name, remove, null]]);
    });
    assert.deepEqual(await alterConfigs(connection, all, [[name, set, '111']]), success);
    await waitForConfig(connection, all, name, '111', fromAllBrokers);
    await waitForConfig(connection, topic, 'file.delete.delay.ms', '111', fromAllBrokers);
    assert.deepEqual(await alterConfigs(connection, first, [[name, set, '222']]), success);
    const config = await waitForConfig(connection, topic, 'file.delete.delay.ms', '222', fromBroker);
    const layers = [
      { name, value: '222', source: fromBroker },
      { name, value: '111', source: fromAllBrokers },
      { name, value: '60000', source: fromDefault },
    ];
    assert.deepEqual(config.synonyms, layers);
    assert.deepEqual((await waitForConfig(connection, first, name, '222', fromBroker)).synonyms, layers);
    await waitForConfig(await connectRaw(clean, 1), topic, 'file.delete.delay.ms', '111', fromAllBrokers);
    await alterConfigs(connection, topic, [['file.delete.delay.ms', set, '333']]);
    await waitForConfig(connection, topic, 'file.delete.delay.ms', '333', fromTopic);
    await alterConfigs(connection, topic, [['file.delete.delay.ms', remove, null]]);
    await alterConfigs(connection, first, [[name, remove, null]]);
    await waitForConfig(connection, topic, 'file.delete.delay.ms', '111', fromAllBrokers);
    await alterConfigs(connection, all, [[name, remove, null]]);
    await waitForConfig(connection, topic, 'file.delete.delay.ms', '60000', fromDefault);
  });

  it('prefers a config in milliseconds to its synonym in hours', async () => {
    const topic: ConfigResource = [topicResource, (await createRawTopic(clean)).name];
    const connection = await connectRaw(clean);
    const undo = async () => alterConfigs(await connectRaw(clean), all, [['log.roll.ms', remove, null]]);
    clean.defer(undo);
    assert.deepEqual((await waitForConfig(connection, first, 'log.roll.ms', null, fromDefault)).synonyms, []);
    assert.deepEqual(await alterConfigs(connection, all, [['log.roll.ms', set, '7200000']]), success);
    const config = await waitForConfig(connection, topic, 'segment.ms', '7200000', fromAllBrokers);
    assert.deepEqual(config.synonyms, [
      { name: 'log.roll.ms', value: '7200000', source: fromAllBrokers },
      { name: 'log.roll.hours', value: '168', source: fromDefault },
    ]);
  });

  it('accepts an unknown config and treats it as sensitive', async () => {
    const connection = await connectRaw(clean);
    const name = unique('conformance.plug.in');
    assert.deepEqual(await alterConfigs(connection, first, [[name, set, 'secret']]), success);
    clean.defer(async () => alterConfigs(await connectRaw(clean), first, [[name, remove, null]]));
    const config = await waitForConfig(connection, first, name, null, fromBroker);
    assert.deepEqual([config.isSensitive, config.readOnly, config.configType], [true, true, 0]);
    assert.deepEqual(config.synonyms, [{ name, value: null, source: fromBroker }]);
  });

  it('gives a per-listener config the type of its base config', async () => {
    const connection = await connectRaw(clean);
    const name = 'listener.name.plaintext.max.connections';
    const expectedMessage = 'Invalid value many for configuration max.connections: Not a number of type INT';
    assert.deepEqual(await alterConfigs(connection, first, [[name, set, 'many']]), [
      INVALID_REQUEST,
      expectedMessage,
    ]);
    assert.deepEqual(await alterConfigs(connection, first, [[name, set, '1000000']]), success);
    clean.defer(async () => alterConfigs(await connectRaw(clean), first, [[name, remove, null]]));
    const config = await waitForConfig(connection, first, name, '1000000', fromBroker);
    const { isSensitive, readOnly, configType, synonyms } = config;
    assert.deepEqual([isSensitive, readOnly, configType], [false, true, 3]);
    assert.deepEqual(synonyms, [
      { name, value: '1000000', source: fromBroker },
      { name: 'max.connections', value: '2147483647', source: fromDefault },
    ]);
  });

  it('allows a thread pool to at most double in one change', async () => {
    const connection = await connectRaw(clean);
    const sizes = async (size: string) =>
      alterConfigs(connection, first, [['background.threads', set, size]], true);
    assert.deepEqual(await sizes('20'), success);
    const [code, message] = await sizes('21');
    assert.equal(code, INVALID_REQUEST);
    assert.match(`${message}`, /background\.threads=21, value should not be greater than double .* 10/);
  });

  const invalidChanges: readonly (readonly [string, ConfigChange, number, string])[] = [
    [
      '1',
      ['ssl.keystore.location', set, '/key'],
      INVALID_REQUEST,
      'These security configs can be dynamically updated only per-listener using the listener prefix: [ssl.keystore.location]',
    ],
    [
      '',
      ['cordoned.log.dirs', set, '*'],
      INVALID_REQUEST,
      'Cannot update these configs at default cluster level, broker id must be specified: [cordoned.log.dirs]',
    ],
    [
      '1',
      ['principal.builder.class', set, 'org.example.Mine'],
      INVALID_REQUEST,
      'Invalid value org.example.Mine for configuration principal.builder.class: Class org.example.Mine could not be found.',
    ],
    [
      '2',
      ['log.retention.ms', set, '5'],
      INVALID_REQUEST,
      'Unexpected broker id, expected 1, but received 2',
    ],
    ['x', ['log.retention.ms', set, '5'], INVALID_REQUEST, 'Node id must be an integer, but it is: x'],
    [
      '1',
      ['num.partitions', set, '5'],
      INVALID_REQUEST,
      'Cannot update these configs dynamically: [num.partitions]',
    ],
    [
      '',
      ['log.retention.ms', set, 'x'],
      INVALID_REQUEST,
      'Invalid value x for configuration log.retention.ms: Not a number of type LONG',
    ],
    [
      '1',
      ['log.retention.ms', append, '5'],
      INVALID_CONFIG,
      'Config value append is not allowed for config key: log.retention.ms',
    ],
    ['1', ['no.such', append, '5'], INVALID_CONFIG, 'Unknown config name: no.such'],
    ['1', ['log.retention.ms', 7, '5'], INVALID_REQUEST, 'Unknown operations type 7'],
  ];
  for (const [name, change, code, message] of invalidChanges) {
    it(`rejects an invalid change: ${message}`, async () => {
      const connection = await connectRaw(clean);
      assert.deepEqual(await alterConfigs(connection, [brokerResource, name], [change]), [code, message]);
    });
  }

  it('rejects unknown resources and resource types', async () => {
    const connection = await connectRaw(clean);
    const unknown = await alterConfigs(connection, [5, 'x'], []);
    assert.deepEqual(unknown, [INVALID_REQUEST, 'Unknown resource type 5']);
    const errorOf = async (resource: ConfigResource) => {
      const described = await describeResource(connection, resource);
      return [described?.errorCode, described?.errorMessage];
    };
    assert.deepEqual(await errorOf([topicResource, unique('conformance.missing')]), [UNKNOWN_TOPIC, '']);
    assert.deepEqual(await errorOf([brokerResource, 'x']), [
      INVALID_REQUEST,
      'Broker id must be an integer, but it is: x',
    ]);
    assert.deepEqual(await errorOf([brokerResource, '2']), [
      INVALID_REQUEST,
      'Unexpected broker id, expected 1 or empty string, but received 2',
    ]);
    assert.equal((await errorOf([5, 'x']))[0], INVALID_REQUEST);
  });
});
