/** Recognizes the rebalancing states of all group protocols. */

const rebalancingStates: ReadonlySet<string> = new Set([
  'PreparingRebalance',
  'CompletingRebalance',
  'Assigning',
  'Reconciling',
]);

export function isRebalancing(state: string): boolean {
  return rebalancingStates.has(state);
}
