/** Tests message delivery and ordering while a node is isolated or slow. */
import assert from 'node:assert/strict';
import { FaultInjectingNetwork } from '../../../../src/cluster/broker/faultInjectingNetwork.ts';

class NetworkHarness {
  readonly network = new FaultInjectingNetwork(0);
  readonly arrived: string[] = [];

  send(from: number, to: number, label = ''): void {
    this.network.deliver(from, to, () => this.arrived.push(`${from}>${to}${label}`));
  }

  /** Advances the clock and returns the messages that arrived since the last call. */
  receiveAt(now: number): readonly string[] {
    this.network.advanceTo(now);
    return this.arrived.splice(0);
  }
}

describe('FaultInjectingNetwork', () => {
  it('delivers immediately and in order without a fault', () => {
    const harness = new NetworkHarness();
    harness.send(1, 2);
    harness.send(2, 3);
    assert.equal(harness.network.nextDeliveryAt(), 0);
    assert.deepEqual(harness.receiveAt(0), ['1>2', '2>3']);
    assert.equal(harness.network.nextDeliveryAt(), undefined);
  });

  it('drops only the messages between an isolated node and other nodes', () => {
    const harness = new NetworkHarness();
    harness.network.injectFault(2, { kind: 'isolated' });
    for (const from of [1, 2, 3]) for (const to of [1, 2, 3]) harness.send(from, to);
    assert.deepEqual(harness.receiveAt(1_000), ['1>1', '1>3', '2>2', '3>1', '3>3']);
    harness.network.clearFault(2);
    harness.send(1, 2);
    assert.deepEqual(harness.receiveAt(1_000), ['1>2'], 'dropped messages are not delivered later');
  });

  it('delays a slow node in both directions, and adds the delays of two slow nodes', () => {
    const harness = new NetworkHarness();
    harness.network.injectFault(2, { kind: 'slow', delayMs: 100 });
    harness.network.injectFault(3, { kind: 'slow', delayMs: 50 });
    for (const [from, to] of [
      [2, 3],
      [1, 2],
      [3, 1],
      [2, 2],
    ] as const)
      harness.send(from, to);
    assert.deepEqual(harness.receiveAt(0), ['2>2']);
    assert.equal(harness.network.nextDeliveryAt(), 50);
    assert.deepEqual(harness.receiveAt(99), ['3>1']);
    assert.deepEqual(harness.receiveAt(100), ['1>2']);
    assert.deepEqual(harness.receiveAt(149), []);
    assert.deepEqual(harness.receiveAt(150), ['2>3']);
  });

  it('measures a delay from the send time', () => {
    const harness = new NetworkHarness();
    harness.network.injectFault(1, { kind: 'slow', delayMs: 10 });
    harness.receiveAt(1_000);
    harness.send(1, 2);
    assert.equal(harness.network.nextDeliveryAt(), 1_010);
  });

  for (const [what, change] of [
    ['recovers', (network: FaultInjectingNetwork) => network.clearFault(1)],
    [
      'becomes less slow',
      (network: FaultInjectingNetwork) => network.injectFault(1, { kind: 'slow', delayMs: 1 }),
    ],
  ] as const) {
    it(`preserves message order when a node ${what}`, () => {
      const harness = new NetworkHarness();
      harness.network.injectFault(1, { kind: 'slow', delayMs: 500 });
      harness.send(1, 2, 'a');
      harness.send(1, 2, 'b');
      change(harness.network);
      harness.send(1, 2, 'c');
      assert.equal(harness.network.nextDeliveryAt(), 0);
      assert.deepEqual(harness.receiveAt(1), ['1>2a', '1>2b', '1>2c']);
      assert.deepEqual(harness.receiveAt(1_000), []);
    });
  }

  it('drops only the in-flight messages of a node that becomes isolated', () => {
    const harness = new NetworkHarness();
    harness.network.injectFault(1, { kind: 'slow', delayMs: 10 });
    harness.send(1, 2);
    harness.send(1, 3);
    harness.network.injectFault(2, { kind: 'isolated' });
    assert.deepEqual(harness.receiveAt(1_000), ['1>3']);
  });

  it('keeps at most one fault per node', () => {
    const { network } = new NetworkHarness();
    assert.equal(network.getFault(1), undefined);
    network.injectFault(1, { kind: 'isolated' });
    network.injectFault(1, { kind: 'slow', delayMs: 10 });
    assert.deepEqual(network.getFault(1), { kind: 'slow', delayMs: 10 });
    network.clearFault(1);
    assert.equal(network.getFault(1), undefined);
  });
});
