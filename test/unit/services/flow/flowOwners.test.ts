/** Tests that lenses and findings follow the owners in the flow graph. */
import assert from 'node:assert/strict';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import type { FlowInput } from '../../../../src/services/flow/flowInput.ts';
import { FlowOwners } from '../../../../src/services/flow/flowOwners.ts';
import { createGroup, createInput, createPublisher } from './flowSamples.ts';

const uses = { reads: ['orders'], writes: ['orders'] };
const services = ['billing', 'mail'].map((name) => ({ name, root: '/shop', folder: name }));

/** The group and the client have the name of the billing service. */
function findOwners(program: string | undefined, assignments: FlowInput['assignments'] = []) {
  const process = { id: 1, pid: 1, program, folder: '/shop' };
  const groups = [{ ...createGroup('billing', ['orders']), processes: [{ groupId: 'billing', process }] }];
  const publishers = [{ ...createPublisher('billing', 'orders'), process }];
  const input = createInput({ billing: uses, mail: uses }, { topics: { orders: 1 }, groups, publishers });
  const owners = new FlowOwners(buildFlowGraph({ ...input, services, assignments }));
  const references = input.locations;
  const locate = (role: 'consumer' | 'producer') =>
    owners.locate(
      { role, groupId: 'billing', clientId: 'billing', topic: 'orders' },
      { references, assignments },
    );
  const withLens = references.filter((use) => owners.findListenerGroup(use, ['billing'], references));
  const [lens, consumer, producer] = [withLens, locate('consumer'), locate('producer')].map((found) =>
    found.map(({ service }) => service).join(),
  );
  return { lens, consumer, producer };
}

describe('FlowOwners', () => {
  it('uses an inference without other evidence', () => {
    assert.deepEqual(findOwners(undefined), { lens: 'billing', consumer: 'billing', producer: 'billing' });
  });

  it('prefers the process to the name', () => {
    assert.deepEqual(findOwners('mail/main.js'), { lens: 'mail', consumer: 'mail', producer: 'mail' });
  });

  it('prefers an assignment to the process', () => {
    const owners = findOwners('mail/main.js', [{ kind: 'group', id: 'billing', service: 'billing' }]);
    assert.deepEqual(owners, { lens: 'billing', consumer: 'billing', producer: 'mail' });
  });
});
