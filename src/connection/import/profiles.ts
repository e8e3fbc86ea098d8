/** In which profiles a part of Spring's configuration holds: `staging, prod & !eu`. Pure. */

type Condition =
  | { readonly kind: 'profile'; readonly name: string }
  | { readonly kind: 'not'; readonly inner: Condition }
  | { readonly kind: 'all' | 'any'; readonly parts: readonly Condition[] };

const signs = /^[()&|!,]$/;
const mostWays = 16;

/** Every profile that a condition names. */
export function profilesIn(condition: string): readonly string[] {
  return tokensOf(condition).filter((token) => !signs.test(token));
}

/** An empty condition accepts everything. A comma is a weak `|`. */
export function accepts(condition: string, active: ReadonlySet<string>): boolean {
  return holds(parse(condition), active);
}

/**
 * The profiles that have to be active together, for each way in which a condition holds: `a & (b | c)` is
 * `a,b` or `a,c`.
 */
export function waysIn(condition: string): readonly (readonly string[])[] {
  const parsed = parse(condition);
  return waysOf(parsed).filter((way) => holds(parsed, new Set(way)));
}

function holds(condition: Condition, active: ReadonlySet<string>): boolean {
  switch (condition.kind) {
    case 'profile':
      return active.has(condition.name);
    case 'not':
      return !holds(condition.inner, active);
    case 'all':
      return condition.parts.every((part) => holds(part, active));
    case 'any':
      return condition.parts.some((part) => holds(part, active));
  }
}

function waysOf(condition: Condition): readonly (readonly string[])[] {
  switch (condition.kind) {
    case 'profile':
      return [[condition.name]];
    case 'not':
      return [[]];
    case 'any':
      return condition.parts.flatMap(waysOf).slice(0, mostWays);
    case 'all':
      return condition.parts
        .map(waysOf)
        .reduce(
          (ways, more) =>
            ways.flatMap((way) => more.map((one) => [...new Set([...way, ...one])])).slice(0, mostWays),
          [[]],
        );
  }
}

function parse(condition: string): Condition {
  const tokens = tokensOf(condition);
  const take = (sign: string): boolean => {
    if (tokens[0] !== sign) return false;
    tokens.shift();
    return true;
  };
  const one = (): Condition => {
    if (take('!')) return { kind: 'not', inner: one() };
    if (!take('(')) return { kind: 'profile', name: tokens.shift() ?? '' };
    const inside = several(',');
    take(')');
    return inside;
  };
  /** What binds more strongly stands inside. */
  const within = { ',': () => several('|'), '|': () => several('&'), '&': one } as const;
  const several = (sign: keyof typeof within): Condition => {
    const parts = [within[sign]()];
    while (take(sign)) parts.push(within[sign]());
    return { kind: sign === '&' ? 'all' : 'any', parts };
  };
  return tokens.length === 0 ? { kind: 'all', parts: [] } : several(',');
}

function tokensOf(condition: string): string[] {
  return (condition.match(/[()&|!,]|[^()&|!,]+/g) ?? []).flatMap((token) => token.trim() || []);
}
