/** Tests which faults pause the diagnosis. */
import assert from 'node:assert/strict';
import { isDisturbed } from '../../../../src/cluster/server/status.ts';

describe('isDisturbed', () => {
  it('is true during a registry fault and during a fault with a scope', () => {
    const node = { nodeId: 1, port: 9092, state: 'running' } as const;
    const url = 'http://127.0.0.1:8081';
    const faults = [{ api: 'Produce', effect: { kind: 'duplicate' }, topic: 'orders' }] as const;
    assert.equal(isDisturbed([node], { url }), false);
    assert.equal(isDisturbed([node], { url, isUnavailable: true }), true);
    assert.equal(isDisturbed([{ ...node, faults }], { url }), true);
  });
});
