/** Tests the records and errors that the controller produces for AlterConfigs and IncrementalAlterConfigs. */
import assert from 'node:assert/strict';
import {
  alterConfigs,
  incrementalAlterConfigs,
} from '../../../../../src/cluster/broker/controller/configChanges.ts';
import { brokerResource, topicResource } from '../../../../../src/cluster/broker/controller/metadataImage.ts';
import { errorByCode } from '../../../../../src/formats/protocol/errors.ts';
import { TestState } from './controllerState.ts';

const [set, remove, append, subtract] = [0, 1, 2, 3] as const;
type Change = readonly [name: string, operation: number, value: string | null];

describe('IncrementalAlterConfigs at the controller', () => {
  it('sets the given configs and keeps the others', () => {
    const state = createState({ 'retention.ms': '1', 'retention.bytes': '2' });
    assert.deepEqual(alterOrders(state, ['retention.ms', set, '5'], ['segment.ms', set, '6']), {
      error: 'NONE',
      records: { 'retention.ms': '5', 'segment.ms': '6' },
    });
  });

  it('deletes a config, and ignores one that is not set', () => {
    const state = createState({ 'retention.ms': '1' });
    assert.deepEqual(alterOrders(state, ['retention.ms', remove, null], ['segment.ms', remove, null]), {
      error: 'NONE',
      records: { 'retention.ms': null },
    });
  });

  it('appends to and subtracts from a list, starting from the default if it is not set', () => {
    const state = createState({});
    assert.deepEqual(alterOrders(state, ['cleanup.policy', append, 'compact,delete']).records, {
      'cleanup.policy': 'delete,compact',
    });
    assert.deepEqual(alterOrders(state, ['cleanup.policy', subtract, 'delete']).records, {
      'cleanup.policy': '',
    });
    const compacted = createState({ 'cleanup.policy': 'compact' });
    assert.deepEqual(alterOrders(compacted, ['cleanup.policy', append, 'compact']).records, {});
  });

  const rejections: readonly (readonly [string, Change, string])[] = [
    ['an unknown config', ['no.such', set, '1'], 'INVALID_CONFIG: Unknown topic config name: no.such'],
    [
      'an illegal value',
      ['segment.bytes', set, '1'],
      'INVALID_CONFIG: Invalid value 1 for configuration segment.bytes: Value must be at least 1048576',
    ],
    [
      'a list operation on a number',
      ['retention.ms', append, '1'],
      "INVALID_CONFIG: Can't APPEND to key retention.ms because its type is not LIST.",
    ],
    [
      'a value that conflicts with another',
      ['max.compaction.lag.ms', set, '10'],
      'INVALID_CONFIG: conflict topic config setting min.compaction.lag.ms (100) > max.compaction.lag.ms (10)',
    ],
    [
      'a value that is too long',
      ['cleanup.policy', set, 'x'.repeat(32_768)],
      'INVALID_CONFIG: The configuration value cannot be added because it exceeds the maximum value size of 32767 bytes.',
    ],
    [
      'tiered storage',
      ['remote.storage.enable', set, 'true'],
      'INVALID_CONFIG: Tiered Storage functionality is disabled in the broker. ' +
        'Topic cannot be configured with remote log storage.',
    ],
    ['an unknown operation', ['retention.ms', 9, '1'], 'UNKNOWN_SERVER_ERROR: Unknown operation.'],
  ];
  for (const [what, invalidChange, error] of rejections) {
    it(`rejects all changes to a resource because of ${what}`, () => {
      const state = createState({ 'min.compaction.lag.ms': '100' });
      assert.deepEqual(alterOrders(state, ['retention.bytes', set, '5'], invalidChange), {
        error,
        records: {},
      });
    });
  }

  it('rejects unknown topics and invalid topic names', () => {
    const state = createState({});
    assert.match(
      alterResource(state, topicResource, 'gone', [['retention.ms', set, '5']]).error,
      /^UNKNOWN_TOPIC_OR/,
    );
    assert.match(
      alterResource(state, topicResource, '', [['retention.ms', set, '5']]).error,
      /^INVALID_REQUEST/,
    );
    assert.match(alterResource(state, topicResource, 'a b', []).error, /^INVALID_TOPIC_EXCEPTION/);
  });

  it('validates each resource independently', () => {
    const state = createState({});
    state.topic('payments', []);
    const body = (name: string, value: string) => ({
      resourceType: topicResource,
      resourceName: name,
      configs: [{ name: 'retention.ms', configOperation: set, value }],
    });
    const resources = [body('orders', 'x'), body('payments', '7')];
    const { records, response } = incrementalAlterConfigs(state, { resources, validateOnly: false });
    assert.deepEqual(
      response.responses.map(({ errorCode }) => errorByCode(errorCode).name),
      ['INVALID_CONFIG', 'NONE'],
    );
    assert.equal(records.length, 1);
  });

  it('writes no records with validateOnly', () => {
    const state = createState({});
    const configs = [{ name: 'retention.ms', configOperation: set, value: '7' }];
    const resources = [{ resourceType: topicResource, resourceName: 'orders', configs }];
    const { records, response } = incrementalAlterConfigs(state, { resources, validateOnly: true });
    assert.deepEqual([records, response.responses[0]?.errorCode], [[], 0]);
  });

  it('writes an unchanged broker config again, so that the broker reapplies it', () => {
    const state = createState({}).replay(configRecord(brokerResource, '1', 'log.retention.ms', '5'));
    const result = alterResource(state, brokerResource, '1', [['log.retention.ms', set, '5']]);
    assert.deepEqual(result, { error: 'NONE', records: { 'log.retention.ms': '5' } });
  });

  it('rejects per-broker min.insync.replicas and deleting the cluster default while ELR is enabled', () => {
    const minIsr = (operation: number, value: string | null): Change => [
      'min.insync.replicas',
      operation,
      value,
    ];
    const before = createState({});
    assert.equal(alterResource(before, brokerResource, '1', [minIsr(set, '2')]).error, 'NONE');
    const name = 'eligible.leader.replicas.version';
    const state = before.replay({ type: 'FeatureLevel', value: { name, featureLevel: 1 } });
    assert.match(
      alterResource(state, brokerResource, '1', [minIsr(set, '2')]).error,
      /^INVALID_CONFIG: Broker-level/,
    );
    assert.match(
      alterResource(state, brokerResource, '', [minIsr(remove, null)]).error,
      /^INVALID_CONFIG: Cluster-level/,
    );
    assert.equal(alterResource(state, brokerResource, '', [minIsr(set, '2')]).error, 'NONE');
    assert.equal(alterOrders(state, minIsr(set, '2')).error, 'NONE', 'a topic can override it');
  });
});

describe('AlterConfigs at the controller', () => {
  it('replaces all configs of the resource', () => {
    const state = createState({ 'retention.ms': '1', 'retention.bytes': '2' });
    const configs = [
      { name: 'retention.ms', value: '1' },
      { name: 'segment.ms', value: '3' },
    ];
    const resources = [{ resourceType: topicResource, resourceName: 'orders', configs }];
    const { records, response } = alterConfigs(state, { resources, validateOnly: false });
    assert.equal(response.responses[0]?.errorCode, 0);
    assert.deepEqual(toConfigValues(records), { 'retention.bytes': null, 'segment.ms': '3' });
  });
});

function createState(configs: Readonly<Record<string, string>>): TestState {
  const state = new TestState().brokers(1, 2, 3);
  state.topic('orders', []);
  for (const [name, value] of Object.entries(configs)) {
    state.replay(configRecord(topicResource, 'orders', name, value));
  }
  return state;
}

function configRecord(resourceType: number, resourceName: string, name: string, value: string | null) {
  return { type: 'Config', value: { resourceType, resourceName, name, value } } as const;
}

function alterOrders(state: TestState, ...changes: readonly Change[]) {
  return alterResource(state, topicResource, 'orders', changes);
}

function alterResource(
  state: TestState,
  resourceType: number,
  resourceName: string,
  changes: readonly Change[],
) {
  const configs = changes.map(([name, configOperation, value]) => ({ name, configOperation, value }));
  const request = { resources: [{ resourceType, resourceName, configs }], validateOnly: false };
  const { records, response } = incrementalAlterConfigs(state, request);
  const [resourceResponse] = response.responses;
  const name = errorByCode(resourceResponse?.errorCode ?? -1).name;
  const message = resourceResponse?.errorMessage ?? null;
  return { error: message === null ? name : `${name}: ${message}`, records: toConfigValues(records) };
}

function toConfigValues(
  records: ReturnType<typeof alterConfigs>['records'],
): Readonly<Record<string, string | null>> {
  return Object.fromEntries(
    records.map((record): [string, string | null] =>
      record.type === 'Config' ? [record.value.name, record.value.value] : [record.type, null],
    ),
  );
}
