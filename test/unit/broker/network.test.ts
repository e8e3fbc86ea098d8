/**
 * The production network: nothing is lost, nothing overtakes, nothing arrives within the call that sent it.
 */
import assert from 'node:assert/strict';
import { FifoNetwork } from '../../../src/broker/network.ts';

describe('FifoNetwork', () => {
  it('delivers in order, later than it was handed over', () => {
    const network = new FifoNetwork();
    const received: number[] = [];
    for (const value of [1, 2, 3]) network.deliver(1, 2, () => received.push(value));
    assert.deepEqual(received, []);
    assert.notEqual(network.nextArrival(), undefined);
    network.advanceTo();
    assert.deepEqual(received, [1, 2, 3]);
    assert.equal(network.nextArrival(), undefined);
  });

  it('delivers what messages send, behind what is under way', () => {
    const network = new FifoNetwork();
    const received: string[] = [];
    network.deliver(1, 2, () => {
      received.push('request');
      network.deliver(2, 1, () => received.push('reply'));
    });
    network.deliver(1, 3, () => received.push('other'));
    network.advanceTo();
    assert.deepEqual(received, ['request', 'other', 'reply']);
  });
});
