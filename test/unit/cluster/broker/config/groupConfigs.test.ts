/**
 * Tests the validation of group and client metrics configs, with Kafka 4.4's error messages, and how broker
 * limits bound stored values.
 */
import assert from 'node:assert/strict';
import { resolveGroupConfig } from '../../../../../src/cluster/broker/config/resolveGroupConfig.ts';
import { incrementalAlterConfigs } from '../../../../../src/cluster/broker/controller/configChanges.ts';
import {
  clientMetricsResource,
  groupResource,
} from '../../../../../src/cluster/broker/controller/metadataImage.ts';
import { TestState } from '../controller/controllerState.ts';

const timeout = 'consumer.session.timeout.ms';
const interval = 'consumer.heartbeat.interval.ms';

describe('group configs', () => {
  it("validates against the broker's limits instead of Kafka's defaults", () => {
    const state = new TestState({
      'group.consumer.min.session.timeout.ms': '6000',
      'group.consumer.max.session.timeout.ms': '10000',
      'group.streams.max.standby.replicas': '3',
    });
    assert.equal(validate(state, { [timeout]: '6000' }), null);
    assert.equal(
      validate(state, { [timeout]: '45000' }),
      `${timeout} must be in the range 6000 to 10000 inclusive.`,
    );
    assert.equal(validate(state, { 'streams.num.standby.replicas': '3' }), null);
    assert.equal(
      validate(state, { 'streams.num.standby.replicas': '4' }),
      'streams.num.standby.replicas must be less than or equal to 3',
    );
  });

  it('requires a session timeout above the heartbeat interval, even if one comes from the broker', () => {
    const state = new TestState({
      'group.consumer.min.session.timeout.ms': '6000',
      'group.consumer.heartbeat.interval.ms': '7000',
    });
    const message = `${timeout} must be greater than ${interval}`;
    assert.equal(validate(state, { [timeout]: '7000' }), message);
    assert.equal(validate(state, { [timeout]: '7000', [interval]: '6999' }), null);
    assert.equal(validate(state, { [timeout]: '7000', [interval]: '7000' }), message);
  });

  it('clamps stored values to the current limits', () => {
    const state = new TestState({
      'group.share.session.timeout.ms': '900',
      'group.share.max.session.timeout.ms': '50000',
    });
    const name = 'share.session.timeout.ms';
    assert.equal(resolveGroupConfig(state, 'orders', name), '900', 'the broker default is not clamped');
    const value = { resourceType: groupResource, resourceName: 'orders', name, value: '60000' };
    state.replay({ type: 'Config', value });
    assert.equal(resolveGroupConfig(state, 'orders', name), '50000');
  });
});

describe('client metrics match patterns', () => {
  for (const [match, invalidPattern] of [
    ['client_id=app.*, client_source_port=[0-9]+', undefined],
    ['client_id=(?i)app', undefined],
    ['client_id=[', 'client_id=['],
    ['client_id=app.*,client_source_port=(', 'client_source_port=('],
    ['client_id=a=b', 'client_id=a=b'],
    ['colour=red', 'colour=red'],
  ] as const) {
    it(`${invalidPattern === undefined ? 'accepts' : 'rejects'} ${match}`, () => {
      const reason = validate(new TestState(), { match }, clientMetricsResource);
      const message = invalidPattern && `Illegal client matching pattern: ${invalidPattern}`;
      assert.equal(reason?.split(': ').slice(1).join(': '), message);
    });
  }
});

function validate(
  state: TestState,
  values: Readonly<Record<string, string>>,
  resourceType = groupResource,
): string | null {
  const configs = Object.entries(values).map(([name, value]) => ({ name, value, configOperation: 0 }));
  const resources = [{ resourceType, resourceName: 'x', configs }];
  const { response } = incrementalAlterConfigs(state, { resources, validateOnly: true });
  return response.responses[0]?.errorMessage ?? null;
}
