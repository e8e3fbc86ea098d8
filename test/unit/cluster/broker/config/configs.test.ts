/** Tests config precedence, synonyms in other units, and value validation. */
import assert from 'node:assert/strict';
import { brokerConfigs } from '../../../../../src/cluster/broker/config/configDefinitions.ts';
import {
  BrokerConfigs,
  configSource,
  dynamicConfigs,
} from '../../../../../src/cluster/broker/config/configs.ts';
import {
  canonicalValue,
  validateConfigValue,
} from '../../../../../src/cluster/broker/config/configValues.ts';
import { topicConfigs } from '../../../../../src/cluster/broker/config/topicConfigDefinitions.ts';
import { brokerResource, MetadataImage } from '../../../../../src/cluster/broker/controller/metadataImage.ts';

const none = new Map<string, string>();

describe('BrokerConfigs', () => {
  it('resolves in this order: topic, broker, cluster default, static config, default', () => {
    const broker = new Map([['log.retention.bytes', '2']]);
    const allBrokers = new Map([['log.retention.bytes', '3']]);
    const staticConfigs = new BrokerConfigs({ 'log.retention.bytes': '4' });
    const configs = staticConfigs.withDynamicConfigs({ broker, allBrokers });
    const retention = (overrides = none): number => configs.topicNumber(overrides, 'retention.bytes');
    assert.equal(retention(new Map([['retention.bytes', '1']])), 1);
    assert.equal(retention(), 2);
    broker.clear();
    assert.equal(retention(), 3);
    allBrokers.clear();
    assert.equal(retention(), 4);
    assert.equal(new BrokerConfigs({}).topicNumber(none, 'retention.bytes'), -1);
  });

  it('lists synonyms in order of precedence', () => {
    const configs = new BrokerConfigs({ 'log.retention.bytes': '4' }).withDynamicConfigs({
      broker: new Map([['log.retention.bytes', '2']]),
      allBrokers: new Map([['log.retention.bytes', '3']]),
    });
    const { dynamicBroker, dynamicDefaultBroker, staticBroker, default: defaultSource } = configSource;
    assert.deepEqual(
      Array.from(configs.synonymsOf('log.retention.bytes'), ({ value, source }) => [value, source]),
      [
        ['2', dynamicBroker],
        ['3', dynamicDefaultBroker],
        ['4', staticBroker],
        ['-1', defaultSource],
      ],
    );
  });

  it('follows changes to the metadata image', () => {
    const image = new MetadataImage();
    const configs = new BrokerConfigs({}).withDynamicConfigs(dynamicConfigs(image, 2));
    const set = (resourceName: string, value: string | null): void => {
      const record = { resourceType: brokerResource, resourceName, name: 'message.max.bytes', value };
      image.replay({ type: 'Config', value: record }, image.offset + 1);
    };
    set('', '500');
    assert.equal(configs.number('message.max.bytes'), 500);
    set('1', '600');
    assert.equal(configs.number('message.max.bytes'), 500, 'the config belongs to another broker');
    set('2', '700');
    assert.equal(configs.number('message.max.bytes'), 700);
    set('2', null);
    assert.equal(configs.number('message.max.bytes'), 500);
  });

  it('prefers milliseconds to minutes, and minutes to hours', () => {
    const hours = new BrokerConfigs({ 'log.retention.hours': '2' });
    assert.equal(hours.topicNumber(none, 'retention.ms'), 7_200_000);
    const minutes = new BrokerConfigs({ 'log.retention.hours': '2', 'log.retention.minutes': '3' });
    assert.equal(minutes.topicNumber(none, 'retention.ms'), 180_000);
    const dynamic = { broker: none, allBrokers: new Map([['log.retention.ms', '5']]) };
    assert.equal(minutes.withDynamicConfigs(dynamic).topicNumber(none, 'retention.ms'), 5);
    const defaults = new BrokerConfigs({});
    assert.equal(defaults.topicString(none, 'retention.ms'), '604800000');
    assert.equal(defaults.topicString(none, 'segment.ms'), '604800000');
    assert.equal(defaults.topicString(none, 'flush.ms'), '9223372036854775807');
  });

  it('treats any negative broker retention as unlimited', () => {
    const configs = new BrokerConfigs({ 'log.retention.ms': '-2' });
    assert.equal(configs.topicNumber(none, 'retention.ms'), -1);
  });

  it("uses Kafka's default for every topic config", () => {
    const configs = new BrokerConfigs({});
    for (const { name, default: value } of topicConfigs.values()) {
      if (value !== null) assert.equal(configs.topicString(none, name), value, name);
    }
  });
});

describe('config values', () => {
  const rejections: readonly (readonly [string, string, string])[] = [
    ['retention.ms', 'soon', 'Invalid value soon for configuration retention.ms: Not a number of type LONG'],
    ['retention.ms', '-2', 'Invalid value -2 for configuration retention.ms: Value must be at least -1'],
    [
      'retention.ms',
      '9223372036854775808',
      'Invalid value 9223372036854775808 for configuration retention.ms: Not a number of type LONG',
    ],
    [
      'max.message.bytes',
      '2147483648',
      'Invalid value 2147483648 for configuration max.message.bytes: Not a number of type INT',
    ],
    [
      'min.cleanable.dirty.ratio',
      '2',
      'Invalid value 2.0 for configuration min.cleanable.dirty.ratio: Value must be no more than 1',
    ],
    [
      'preallocate',
      'maybe',
      'Invalid value maybe for configuration preallocate: Expected value to be either true or false',
    ],
    [
      'cleanup.policy',
      'delete,shred',
      'Invalid value shred for configuration cleanup.policy: String must be one of: compact, delete',
    ],
    [
      'compression.gzip.level',
      '0',
      'Invalid value 0 for configuration compression.gzip.level: Value must be between 1 and 9 or equal to -1',
    ],
  ];
  for (const [name, value, reason] of rejections) {
    it(`rejects ${name}=${value}`, () =>
      assert.equal(validateConfigValue(getDefinition(name), value), reason));
  }

  it('accepts only the built-in assignors of consumer groups', () => {
    const create = (value: string) => new BrokerConfigs({ 'group.consumer.assignors': value });
    create('range, org.apache.kafka.coordinator.group.assignor.UniformAssignor');
    for (const value of ['', 'range,com.example.RangeAssignor'])
      assert.throws(() => create(value), /Eddy has no plugins/);
  });

  it('formats values as Kafka does', () => {
    assert.equal(canonicalValue(getDefinition('preallocate'), ' TRUE'), 'true');
    assert.equal(canonicalValue(getDefinition('retention.ms'), ' +077 '), '77');
    assert.equal(canonicalValue(getDefinition('min.cleanable.dirty.ratio'), '1'), '1.0');
    assert.equal(
      canonicalValue(getDefinition('cleanup.policy'), 'compact, delete,compact'),
      'compact,delete',
    );
  });

  it('accepts an empty list', () =>
    assert.equal(validateConfigValue(getDefinition('cleanup.policy'), ''), undefined));

  it('accepts every default value', () => {
    for (const definition of [...topicConfigs.values(), ...brokerConfigs.values()]) {
      if (definition.default === null) continue;
      assert.equal(validateConfigValue(definition, definition.default), undefined, definition.name);
    }
  });
});

function getDefinition(name: string) {
  const definition = topicConfigs.get(name);
  assert.ok(definition !== undefined, name);
  return definition;
}
