/** Checks the counting of votes and log end offsets against the definition of a majority. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { ReplicaProgress } from '../../../../../src/cluster/broker/quorum/replicaProgress.ts';
import { Votes } from '../../../../../src/cluster/broker/quorum/votes.ts';

describe('majority', () => {
  it('wins a vote with more than half of the voters, and loses it when that becomes impossible', async () => {
    const ballots = fc.array(fc.constantFrom('yes', 'no', 'none'), { minLength: 0, maxLength: 8 });
    await fc.assert(
      fc.property(ballots, (others) => {
        const voters = [0, ...others.keys()].map((_, index) => index);
        const votes = new Votes(voters, 0);
        others.forEach((ballot, index) => {
          if (ballot !== 'none') votes.record(index + 1, ballot === 'yes');
        });
        const granted = 1 + others.filter((ballot) => ballot === 'yes').length;
        const rejected = others.filter((ballot) => ballot === 'no').length;
        assert.equal(votes.isGranted, granted > voters.length / 2);
        assert.equal(votes.isRejected, voters.length - rejected <= voters.length / 2);
      }),
    );
  });

  it('returns the highest offset that more than half of the voters have reached', async () => {
    const ends = fc.array(fc.integer({ min: -1, max: 20 }), { minLength: 0, maxLength: 8 });
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 20 }), ends, (leaderEnd, followerEnds) => {
        const progress = new ReplicaProgress([...followerEnds.keys()]);
        for (const [id, end] of followerEnds.entries()) {
          if (end >= 0) progress.recordFetch(id, end, leaderEnd, 0);
        }
        const all = [leaderEnd, ...followerEnds];
        const reached = (offset: number): boolean =>
          all.filter((end) => end >= offset).length > all.length / 2;
        const majority = progress.majorityEndOffset(leaderEnd);
        assert.ok(reached(majority));
        assert.ok(!reached(majority + 1));
      }),
    );
  });

  it('confirms the quorum each time that enough distinct voters have fetched again', () => {
    const progress = new ReplicaProgress([2, 3, 4, 5]);
    const hasQuorum = [2, 2, 3, 3, 4, 9, 4, 5].map((id) => progress.recordFetch(id, 0, 0, 0));
    assert.deepEqual(hasQuorum, [false, false, true, false, true, false, false, true]);
  });
});
