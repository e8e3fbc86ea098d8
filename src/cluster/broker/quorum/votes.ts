/** Counts the votes of one election among a fixed set of voters. */
import { assert } from '../assert.ts';

export class Votes {
  readonly #voters: readonly number[];
  readonly #votesByVoter = new Map<number, boolean>();

  /** Starts with the candidate's vote for itself. */
  constructor(voters: readonly number[], candidateId: number) {
    this.#voters = voters;
    this.record(candidateId, true);
  }

  record(voterId: number, granted: boolean): void {
    assert(this.#voters.includes(voterId), `${voterId} is not a voter`);
    this.#votesByVoter.set(voterId, granted);
  }

  /** True if a majority has granted its vote. */
  get isGranted(): boolean {
    return this.grantingVoters.length >= majoritySize(this.#voters.length);
  }

  /** True if the remaining voters can no longer form a majority. */
  get isRejected(): boolean {
    return this.grantingVoters.length + this.unrecordedVoters.length < majoritySize(this.#voters.length);
  }

  get grantingVoters(): readonly number[] {
    return this.#voters.filter((voterId) => this.#votesByVoter.get(voterId) === true);
  }

  get unrecordedVoters(): readonly number[] {
    return this.#voters.filter((voterId) => !this.#votesByVoter.has(voterId));
  }
}

/** Returns the smallest number that is more than half of `count`. */
export function majoritySize(count: number): number {
  return Math.floor(count / 2) + 1;
}
