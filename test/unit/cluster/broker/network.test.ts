/** Tests that the production network is lossless, ordered and never delivers synchronously. */
import assert from 'node:assert/strict';
import { FifoNetwork } from '../../../../src/cluster/broker/network.ts';

describe('FifoNetwork', () => {
  it('delivers in order, after the sending call returns', () => {
    const network = new FifoNetwork();
    const received: number[] = [];
    for (const value of [1, 2, 3]) network.deliver(1, 2, () => received.push(value));
    assert.deepEqual(received, []);
    assert.notEqual(network.nextDeliveryAt(), undefined);
    network.advanceTo();
    assert.deepEqual(received, [1, 2, 3]);
    assert.equal(network.nextDeliveryAt(), undefined);
  });

  it('queues messages sent during delivery behind those in flight', () => {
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
