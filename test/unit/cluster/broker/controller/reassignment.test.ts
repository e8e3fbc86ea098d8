/** Tests the replica lists of a reassignment (KIP-455). */
import assert from 'node:assert/strict';
import {
  completeReassignment,
  isReassigning,
  reassignmentTo,
  revertReassignment,
} from '../../../../../src/cluster/broker/controller/reassignment.ts';

const idle = { removingReplicas: [], addingReplicas: [] };

describe('reassignment', () => {
  it('starts with the target replicas followed by the removed ones', () => {
    assert.deepEqual(reassignmentTo([1, 2, 3], [4, 3]), {
      replicas: [4, 3, 1, 2],
      removingReplicas: [1, 2],
      addingReplicas: [4],
    });
  });

  it('is not needed if only the order changes', () => {
    const reordered = reassignmentTo([1, 2, 3], [3, 2, 1]);
    assert.deepEqual(reordered, { replicas: [3, 2, 1], ...idle });
    assert.equal(isReassigning(reordered), false);
  });

  it('completes when all target replicas are in sync', () => {
    const assignment = { replicas: [4, 1, 2], removingReplicas: [1], addingReplicas: [4] };
    const early = { ...assignment, isr: [1, 2] };
    assert.deepEqual(completeReassignment(early), early);
    const late = completeReassignment({ ...assignment, isr: [1, 2, 4] });
    assert.deepEqual(late, { replicas: [4, 2], isr: [2, 4], ...idle });
  });

  it('does not complete if the ISR would be empty', () => {
    const assignment = { replicas: [2, 1], removingReplicas: [1], addingReplicas: [2], isr: [1] };
    assert.deepEqual(completeReassignment(assignment), assignment);
  });

  it('reverts to the original replicas and their ISR', () => {
    const assignment = { replicas: [4, 1, 2], removingReplicas: [1, 2], addingReplicas: [4] };
    const reverted = revertReassignment({ ...assignment, isr: [1, 4] });
    assert.deepEqual(reverted, { replicas: [1, 2], isr: [1], unclean: false });
    const lossy = revertReassignment({ ...assignment, isr: [4] });
    assert.deepEqual(lossy, { replicas: [1, 2], isr: [1], unclean: true });
  });
});
