/** Tests the errors for configs that are set at startup. */
import assert from 'node:assert/strict';
import {
  checkBrokerConfigs,
  validateBrokerConfig,
  validateTopicConfig,
} from '../../../../src/cluster/server/validateConfigs.ts';

describe('validateConfigs', () => {
  for (const [name, value, expected] of [
    ['num.partition', '1', /Did you mean "num.partitions"/],
    ['KAFKA_NUM_PARTITIONS', '1', /Did you mean "num.partitions"/],
    ['retention.ms', '1', /Did you mean "log.retention.ms"/],
    ['num.partitions', 'many', /Not a number of type INT/],
    ['advertised.listeners', 'PLAINTEXT://kafka:9092', /cannot be set\. Eddy opens its own listeners/],
    ['node.id', '7', /cannot be set\. Eddy numbers its nodes/],
    ['ssl.client.auth', 'required', /cannot be set.*options for TLS/],
  ] as const) {
    it(`rejects the broker config ${name}=${value}`, () => {
      assert.match(validateBrokerConfig(name, value) ?? '', expected);
    });
  }

  it('accepts the configs of Eddy that do not report its state', () => {
    assert.equal(validateBrokerConfig('eddy.fast.rejoin', 'false'), undefined);
    assert.match(validateBrokerConfig('eddy.machine', 'other') ?? '', /cannot be set/);
    assert.match(validateBrokerConfig('eddy.machine.id', 'other') ?? '', /cannot be set/);
  });

  it('suggests the topic config for a broker config', () => {
    assert.match(validateTopicConfig('message.max.bytes', '1') ?? '', /Did you mean "max.message.bytes"/);
  });

  it('logs the configs that have no effect', () => {
    const lines: string[] = [];
    checkBrokerConfigs({ 'num.io.threads': '4', 'log.retention.hours': '1' }, (line) => lines.push(line));
    assert.deepEqual(lines, ['these broker configs have no effect in Eddy: num.io.threads']);
  });
});
