/** Generates the steps of a history. Every step is valid in every state. */
import * as fc from 'fast-check';

export const topics: readonly string[] = ['orders', 'payments', 'refunds'];
export const groups: readonly string[] = ['billing', 'shipping'];

/** `pick` selects a member, and `percent` selects an offset between the log's start and end. */
export type Step =
  | { readonly type: 'publish'; readonly topic: string; readonly counts: readonly number[] }
  | {
      readonly type: 'commit';
      readonly group: string;
      readonly topic: string;
      readonly percents: readonly number[];
    }
  | { readonly type: 'join'; readonly group: string; readonly topics: readonly string[] }
  | { readonly type: 'leave'; readonly group: string; readonly pick: number }
  | { readonly type: 'rebalance'; readonly group: string }
  | { readonly type: 'purge'; readonly topic: string; readonly percent: number }
  | { readonly type: 'expire' | 'addPartition'; readonly topic: string }
  | { readonly type: 'recreate'; readonly topic: string; readonly partitionCount: number }
  | { readonly type: 'restart' };

const topic = fc.constantFrom(...topics);
const group = fc.constantFrom(...groups);
const pick = fc.nat(11);
const percent = fc.constantFrom(0, 30, 60, 100);
/** One value per partition. A short list leaves the last partitions unchanged. */
const perPartition = { minLength: 1, maxLength: 5 };
const counts = fc.array(fc.nat(9), perPartition);
const percents = fc.array(percent, perPartition);
const subscription = fc.subarray([...topics], { minLength: 1 });

const weightedSteps: readonly (readonly [number, fc.Arbitrary<Step>])[] = [
  [6, fc.record({ type: fc.constant('publish'), topic, counts })],
  [6, fc.record({ type: fc.constant('commit'), group, topic, percents })],
  [3, fc.record({ type: fc.constant('join'), group, topics: subscription })],
  [3, fc.record({ type: fc.constant('leave'), group, pick })],
  [1, fc.record({ type: fc.constant('rebalance'), group })],
  [2, fc.record({ type: fc.constant('purge'), topic, percent: fc.constantFrom(20, 50, 100) })],
  [1, fc.record({ type: fc.constant('expire'), topic })],
  [1, fc.record({ type: fc.constant('addPartition'), topic })],
  [1, fc.record({ type: fc.constant('recreate'), topic, partitionCount: fc.integer({ min: 1, max: 3 }) })],
  [1, fc.record({ type: fc.constant('restart') })],
];

/** Starts with a backlog in every topic, so that a short history already has a group on several topics. */
export const openingSteps: readonly Step[] = topics.flatMap((name, index): Step[] => [
  { type: 'publish', topic: name, counts: [5 + index, 10] },
  { type: 'commit', group: 'billing', topic: name, percents: [30, 60] },
]);

/** Every history has all kinds of steps, in a random order. */
export async function generateSteps(seed: number): Promise<readonly Step[]> {
  const arbitraries = weightedSteps.flatMap(([count, step]) => Array.from({ length: count }, () => step));
  const history = fc
    .tuple(...arbitraries)
    .chain((steps) => fc.shuffledSubarray(steps, { minLength: steps.length }));
  return (await fc.sample<Step[]>(history, { seed, numRuns: 1, plugins: [fc.unbiased()] })).flat();
}
