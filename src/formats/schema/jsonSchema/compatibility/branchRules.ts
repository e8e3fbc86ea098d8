/** The compatibility rules for `allOf`, `anyOf` and `oneOf`. The order of the branches has no effect. */
import { stringValue } from '../../jsonText.ts';
import { type Finding, keywordAdded, type RuleContext } from './rule.ts';
import type { Shape } from './shape.ts';

const maxExplainedBranches = 10;

/**
 * Returns the pairs that can replace the comparison of a combinator with a plain schema. One compatible
 * pair is enough.
 */
export function listAlternatives(reader: Shape, writer: Shape): readonly { reader: Shape; writer: Shape }[] {
  if (reader.isCombinator && (reader.kind !== 'allOf' || reader.isSingleton))
    return [...reader.branches.values()].map((branch) => ({ reader: branch, writer }));
  if (writer.isCombinator && (writer.kind === 'allOf' || writer.isSingleton))
    return [...writer.branches.values()].map((branch) => ({ reader, writer: branch }));
  return [];
}

/** Compares two combinators. Each branch of the shorter one needs its own compatible branch in the other. */
export function* compareBranches(reader: Shape, writer: Shape, context: RuleContext): Iterable<Finding> {
  if (!canReplaceCombinator(reader, writer)) {
    const message = `The reader has ${reader.describe()}, and the writer has ${writer.describe()}. Use the same form in both, or "anyOf" in the reader.`;
    yield { type: 'COMBINED_TYPE_CHANGED', message };
    return;
  }
  const [size, writerSize] = [reader.branches.size, writer.branches.size];
  context.budget.spend((size + writerSize) / 4);
  const { unmatched, unused } = matchBranches(reader, writer, context);
  const hasAddedConditions = reader.kind === 'allOf' && size > writerSize;
  const hasRemovedChoices = writer.kind !== 'allOf' && size < writerSize;
  if (!hasAddedConditions && !hasRemovedChoices && (unmatched.length === 0 || unused.size === 0)) return;
  // The branches that are left over on both sides are probably two versions of the same branch.
  const removed = unmatched.slice(0, maxExplainedBranches).flatMap((branch): Finding | [] => {
    const closest = findClosest(
      [...unused].map((other) => ({ reader: other, writer: branch })),
      context,
    );
    if (closest) unused.delete(closest.reader);
    if (closest) return closest;
    if (writer.kind === 'allOf' && reader.kind === 'allOf') return [];
    const message = `The writer allows ${nameBranch(branch, writer)}, and the reader has no branch for it. Add one to the reader.`;
    return { type: 'BRANCH_REMOVED', message };
  });
  yield* removed;
  if (reader.kind !== 'allOf') return;
  for (const branch of [...unused].slice(0, maxExplainedBranches))
    yield { ...keywordAdded('CONDITION_ADDED', nameBranch(branch, reader)), marked: branch };
}

function canReplaceCombinator(reader: Shape, writer: Shape): boolean {
  if (reader.kind === writer.kind || reader.kind === 'anyOf') return true;
  if (writer.isSingleton) return reader.isSingleton || reader.kind === 'oneOf';
  return reader.isSingleton && writer.kind === 'allOf';
}

/**
 * Pairs as many branches as possible, with augmenting paths. Returns the writer's unmatched branches and the
 * reader's unused branches.
 */
function matchBranches(reader: Shape, writer: Shape, context: RuleContext) {
  const unused = new Set(reader.branches.values());
  /** The writer's branch for each of the reader's branches. */
  const partners = new Map<Shape, Shape>();
  const pair = (candidate: Shape | undefined, branch: Shape, release = (_: Shape) => true): boolean => {
    if (!candidate || context.countProblems(candidate, branch) > 0 || !release(candidate)) return false;
    unused.delete(candidate);
    partners.set(candidate, branch);
    return true;
  };
  const assign = (branch: Shape, visited: Set<Shape>): boolean => {
    if (visited.has(branch)) return false;
    visited.add(branch);
    for (const candidate of unused) if (pair(candidate, branch)) return true;
    for (const [candidate, partner] of partners) {
      if (pair(candidate, branch, () => context.budget.nested(() => assign(partner, visited)))) return true;
    }
    return false;
  };
  // Unchanged branches are paired first, so that a long list needs few comparisons.
  const changed = [...writer.branches].filter(([key, branch]) => !pair(reader.branches.get(key), branch));
  const unmatched = changed
    .map(([, branch]) => branch)
    .filter((branch) => unused.size === 0 || !assign(branch, new Set()));
  return { unmatched, unused };
}

/** Returns the pair of the same kind with the fewest problems. Its problems are the most useful to report. */
export function findClosest<Pair extends { reader: Shape; writer: Shape }>(
  pairs: readonly Pair[],
  context: RuleContext,
): Pair | undefined {
  return pairs
    .filter(({ reader, writer }) => reader.resolved.kind === writer.resolved.kind)
    .map((pair) => ({ pair, count: context.countProblems(pair.reader, pair.writer) }))
    .sort((a, b) => a.count - b.count)[0]?.pair;
}

function nameBranch(branch: Shape, parent: Shape): string {
  if (parent.impliedBranches) return branch.describe();
  const name = stringValue(branch.written('$ref') ?? branch.written('title')) ?? branch.describe();
  return `branch ${parent.schema.list(parent.kind).indexOf(branch.schema) + 1} of "${parent.kind}" (${name})`;
}
