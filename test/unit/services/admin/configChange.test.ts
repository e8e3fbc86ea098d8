/** Tests which changes of a topic's configs count as changes that can delete messages. */
import assert from 'node:assert/strict';
import type { ConfigChange, ConfigSource } from '../../../../src/client/adminService.ts';
import { planConfigChange } from '../../../../src/services/admin/configChange.ts';

/** The topic has a retention of one hour, and its default is unknown. */
function canDeleteMessages(source: ConfigSource, change: ConfigChange): boolean {
  const entry = { name: 'retention.ms', value: '3600000', source, synonyms: [] };
  const resource = { source: 'dynamic-topic', topic: 'orders' } as const;
  return planConfigChange(resource, [entry as never], change).canDeleteMessages;
}

describe('planConfigChange', () => {
  it('warns of a reset to an unknown default only if the topic has an override', () => {
    assert.equal(canDeleteMessages('dynamic-topic', { delete: ['retention.ms'] }), true);
    assert.equal(canDeleteMessages('default', { delete: ['retention.ms'] }), false);
  });

  it('warns of a shorter retention, with or without an override', () => {
    for (const source of ['dynamic-topic', 'default'] as const) {
      assert.equal(canDeleteMessages(source, { set: { 'retention.ms': '1000' } }), true);
      assert.equal(canDeleteMessages(source, { set: { 'retention.ms': '7200000' } }), false);
    }
  });
});
