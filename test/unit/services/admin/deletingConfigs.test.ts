/** Tests which config changes count as able to delete messages. */
import assert from 'node:assert/strict';
import { BrokerConfigs, storedClusterDefaults } from '../../../../src/cluster/broker/config/configs.ts';
import { topicConfigs } from '../../../../src/cluster/broker/config/topicConfigDefinitions.ts';
import {
  canTopicConfigsDelete,
  deletionRules,
  findDeletingBrokerConfigs,
} from '../../../../src/services/admin/deletingConfigs.ts';

describe('the configs that can delete messages', () => {
  it("have the names and defaults of a stored cluster's brokers", () => {
    const configs = new BrokerConfigs({}, storedClusterDefaults);
    for (const [name, { fallback, brokerConfigs }] of Object.entries(deletionRules)) {
      const hasDefault = topicConfigs.get(name)?.default !== null;
      assert.equal(fallback, hasDefault ? configs.topicString(new Map(), name) : '-1', name);
      assert.equal(brokerConfigs[0], topicConfigs.get(name)?.brokerConfig, name);
    }
  });

  for (const [policy, name, before, after, expected] of [
    ['compact', 'internal.segment.bytes', '2048', '1024', true],
    ['delete', 'retention.ms', '60000', '6', true],
    ['delete', 'retention.ms', '6', '60000', false],
    ['delete', 'retention.ms', '-1', '60000', true],
    ['delete', 'retention.ms', '60000', '-1', false],
    ['delete', 'retention.bytes', '-1', '0', true],
    ['delete', 'segment.ms', '60000', '6', false],
    ['delete', 'max.message.bytes', '60000', '6', false],
    ['delete', 'unclean.leader.election.enable', 'false', 'TRUE', true],
    ['delete', 'remote.storage.enable', 'true', 'false', true],
    ['compact', 'retention.ms', '60000', '6', false],
    ['compact', 'segment.ms', '60000', '6', true],
    ['compact', 'min.compaction.lag.ms', '60000', '0', true],
    ['', 'cleanup.policy', 'delete', 'compact', true],
    ['', 'cleanup.policy', 'compact', 'compact, delete', true],
    ['', 'cleanup.policy', 'compact,delete', 'compact', false],
    ['', 'cleanup.policy', 'delete', '', false],
  ] as const) {
    it(`${expected ? 'include' : 'exclude'} ${name} from "${before}" to "${after}" ${policy && `with ${policy}`}`, () => {
      assert.equal(
        canTopicConfigsDelete({ 'cleanup.policy': policy, [name]: before }, { [name]: after }),
        expected,
      );
    });
  }

  it('include broker defaults in any unit, and their removal', () => {
    const hours = 'log.retention.hours';
    assert.deepEqual(findDeletingBrokerConfigs({}, { [hours]: 1 }), [hours]);
    assert.deepEqual(findDeletingBrokerConfigs({}, { [hours]: 168 }), [hours]);
    assert.deepEqual(findDeletingBrokerConfigs({ [hours]: -1 }, {}), []);
    assert.deepEqual(findDeletingBrokerConfigs({ [hours]: 1 }, {}), []);
    assert.deepEqual(findDeletingBrokerConfigs({ [hours]: 1 }, { 'log.retention.minutes': 60 }), []);
    assert.deepEqual(findDeletingBrokerConfigs({ [hours]: 1 }, { [hours]: 1, 'log.retention.ms': 6 }), [
      'log.retention.ms',
    ]);
    assert.deepEqual(findDeletingBrokerConfigs({ 'log.cleanup.policy': 'compact' }, {}), [
      'log.cleanup.policy',
    ]);
  });

  it('include starting the log cleaner', () => {
    const [enable, threads] = ['log.cleaner.enable', 'log.cleaner.threads'];
    assert.deepEqual(findDeletingBrokerConfigs({ [enable]: false }, {}), [enable]);
    assert.deepEqual(findDeletingBrokerConfigs({ [threads]: 0 }, { [threads]: 1 }), [threads]);
    assert.deepEqual(findDeletingBrokerConfigs({}, { [enable]: false, [threads]: 0 }), []);
    assert.deepEqual(findDeletingBrokerConfigs({}, { [enable]: true, [threads]: 2 }), []);
  });
});
