/** Parses and evaluates Spring profile expressions, such as `staging, prod & !eu`. */

type Condition =
  | { readonly kind: 'profile'; readonly name: string }
  | { readonly kind: 'not'; readonly inner: Condition }
  | { readonly kind: 'all' | 'any'; readonly parts: readonly Condition[] };

const operators = /^[()&|!,]$/;
const maxActiveProfiles = 100;
const maxCombinations = 16;

/** Inserts the members of each profile group after its name. Without any profile, `default` is active. */
export function expandProfileGroups(
  profiles: readonly string[],
  listMembers: (group: string) => readonly string[],
): ReadonlySet<string> {
  const active = new Set<string>();
  const activate = (name: string): void => {
    if (active.has(name) || active.size >= maxActiveProfiles) return;
    active.add(name);
    listMembers(name).forEach(activate);
  };
  (profiles.length > 0 ? profiles : ['default']).forEach(activate);
  return active;
}

/** Returns every profile that a condition mentions. */
export function listProfiles(condition: string): readonly string[] {
  return tokenize(condition).filter((token) => !operators.test(token));
}

/** An empty condition always matches. A comma is an `|` with the lowest precedence. */
export function matchesProfiles(condition: string, active: ReadonlySet<string>): boolean {
  return evaluate(parse(condition), active);
}

/**
 * Returns the sets of active profiles that satisfy a condition. For `a & (b | c)`, they are `a,b` and `a,c`.
 */
export function profileCombinations(condition: string): readonly (readonly string[])[] {
  const parsed = parse(condition);
  return expandCombinations(parsed).filter((combination) => evaluate(parsed, new Set(combination)));
}

function evaluate(condition: Condition, active: ReadonlySet<string>): boolean {
  switch (condition.kind) {
    case 'profile':
      return active.has(condition.name);
    case 'not':
      return !evaluate(condition.inner, active);
    case 'all':
      return condition.parts.every((part) => evaluate(part, active));
    case 'any':
      return condition.parts.some((part) => evaluate(part, active));
  }
}

function expandCombinations(condition: Condition): readonly (readonly string[])[] {
  switch (condition.kind) {
    case 'profile':
      return [[condition.name]];
    case 'not':
      return [[]];
    case 'any':
      return condition.parts.flatMap(expandCombinations).slice(0, maxCombinations);
    case 'all':
      return condition.parts
        .map(expandCombinations)
        .reduce(
          (combinations, more) =>
            combinations
              .flatMap((combination) => more.map((extra) => [...new Set([...combination, ...extra])]))
              .slice(0, maxCombinations),
          [[]],
        );
  }
}

function parse(condition: string): Condition {
  const tokens = tokenize(condition);
  const take = (operator: string): boolean => {
    if (tokens[0] !== operator) return false;
    tokens.shift();
    return true;
  };
  const parseOperand = (): Condition => {
    if (take('!')) return { kind: 'not', inner: parseOperand() };
    if (!take('(')) return { kind: 'profile', name: tokens.shift() ?? '' };
    const inside = parseList(',');
    take(')');
    return inside;
  };
  /** For each operator, the parser of the next higher precedence level. */
  const parseTighter = { ',': () => parseList('|'), '|': () => parseList('&'), '&': parseOperand } as const;
  const parseList = (operator: keyof typeof parseTighter): Condition => {
    const parts = [parseTighter[operator]()];
    while (take(operator)) parts.push(parseTighter[operator]());
    return { kind: operator === '&' ? 'all' : 'any', parts };
  };
  return tokens.length === 0 ? { kind: 'all', parts: [] } : parseList(',');
}

function tokenize(condition: string): string[] {
  return (condition.match(/[()&|!,]|[^()&|!,]+/g) ?? []).flatMap((token) => token.trim() || []);
}
