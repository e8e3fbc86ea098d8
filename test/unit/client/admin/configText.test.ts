import assert from 'node:assert/strict';
import { formatConfigs, parseConfigs } from '../../../../src/client/admin/configText.ts';

describe('parseConfigs and formatConfigs', () => {
  it('parses name=value pairs and keeps commas inside values', () => {
    assert.deepEqual(parseConfigs('cleanup.policy=compact,delete, retention.ms = 1000'), {
      'cleanup.policy': 'compact,delete',
      'retention.ms': '1000',
    });
    assert.deepEqual(parseConfigs('a=1;b=;c=x=y,'), { a: '1', b: '', c: 'x=y' });
    assert.deepEqual(parseConfigs('  '), {});
  });

  it('rejects an invalid name, a missing equals sign or a duplicate', () => {
    for (const text of ['compact', '=1', 'a b=1', 'a=1, a=2'])
      assert.equal(parseConfigs(text), undefined, text);
  });

  it('round-trips configs', () => {
    const configs = { 'cleanup.policy': 'compact,delete', 'min.insync.replicas': '2' };
    assert.deepEqual(parseConfigs(formatConfigs(configs)), configs);
    assert.equal(formatConfigs({}), '');
  });
});
