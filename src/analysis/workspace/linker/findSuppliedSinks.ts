/** Finds the sinks that receive a topic, such as the topic parameter of a wrapper function. */
import { addTo } from '../../../base/collections/multimap.ts';
import type { SinkLink } from '../../scan/code/sinks.ts';
import type { UnresolvedUse } from '../analysis/fileAnalysis.ts';

/** Returns sink IDs. Sinks that only supply each other, as in a mapper between two classes, do not count. */
export function findSuppliedSinks(
  uses: readonly UnresolvedUse[],
  links: readonly SinkLink[],
): ReadonlySet<string> {
  const targets = new Map<string, string[]>();
  for (const { sink, target } of links) addTo(targets, sink, target);
  const findReached = (suppliers: readonly UnresolvedUse[]): ReadonlySet<string> => {
    const sinks = new Set(suppliers.flatMap(({ supplies }) => supplies ?? []));
    // A constructor passes its argument on to a property. The loop also visits the sinks that it adds.
    for (const sink of sinks) for (const target of targets.get(sink) ?? []) sinks.add(target);
    return sinks;
  };
  const candidates = findReached(uses);
  return findReached(uses.filter(({ suppliedBy = [] }) => !suppliedBy.some((sink) => candidates.has(sink))));
}
