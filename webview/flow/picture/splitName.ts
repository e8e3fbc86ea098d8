/** Splits the name of a node into lines. */

/** The possible breaks, best first: after a dot, after another separator, in camel case. */
const breakPatterns = [/(?<=\.)(?=.)/g, /(?<=[-_/:])(?=.)/g, /(?<=[a-z])(?=[A-Z])/g];
/** A shorter name fits into a node of about the minimum width. */
const minSplitLength = 18;
/** A break that leaves more of the name in one line saves too little space. */
const maxLineShare = 0.8;

/** Returns the whole name, or two lines of similar length. It never breaks a word. */
export function splitName(name: string): readonly string[] {
  if (name.length < minSplitLength) return [name];
  const getLongerLength = (index: number): number => Math.max(index, name.length - index);
  for (const pattern of breakPatterns) {
    const indexes = [...name.matchAll(pattern)].map(({ index }) => index);
    const [best = 0] = indexes.sort((a, b) => getLongerLength(a) - getLongerLength(b));
    if (getLongerLength(best) <= maxLineShare * name.length) return [name.slice(0, best), name.slice(best)];
  }
  return [name];
}
