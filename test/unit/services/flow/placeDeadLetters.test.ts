/** Tests which service Flow blames for the dead letters of a group. */
import assert from 'node:assert/strict';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import { createGroup, createInput } from './flowSamples.ts';

describe('the dead letters of a service', () => {
  function listBlamed(group: string): readonly unknown[] {
    const input = createInput(
      { billing: { reads: ['orders'], groupIds: ['invoices'] } },
      {
        topics: { orders: 9, 'orders-retry-0': 6, 'orders-dlt': 25 },
        groups: [
          createGroup('invoices', ['orders']),
          createGroup('invoices-retry-0', ['orders-retry-0']),
          createGroup('mailer', ['orders']),
        ],
      },
    );
    const latestDeadLetters = [{ topic: 'orders-dlt', groups: [{ group, count: 4 }] }];
    return buildFlowGraph({ ...input, latestDeadLetters })
      .nodes.filter((node) => node.type === 'service')
      .filter(({ needsAttention }) => needsAttention)
      .map(({ name, deadLetters }) => [name, deadLetters?.[0]?.count, deadLetters?.[0]?.messageCount]);
  }

  it('are those of its group and of its retry group', () => {
    assert.deepEqual(listBlamed('invoices'), [['billing', 4, 25]]);
    assert.deepEqual(listBlamed('invoices-retry-0'), [['billing', 4, 25]]);
  });

  it('exclude those of a deleted group', () => {
    assert.deepEqual(listBlamed('audit'), []);
  });
});
