/** Builds long regular expressions from named parts. The flags of a part are ignored. */

/** The alternatives of a pattern, in matching order. The keys only document them. */
type Alternatives = Readonly<Record<string, RegExp>>;

/** Matches any of the alternatives, anywhere in a text. */
export function containsAny(alternatives: Alternatives, flags = ''): RegExp {
  return new RegExp(joinSources(alternatives), flags);
}

/** Matches a text that starts with any of the alternatives. */
export function startsWithAny(alternatives: Alternatives): RegExp {
  return new RegExp(`^(?:${joinSources(alternatives)})`);
}

/** Matches a text that is exactly one of the alternatives. */
export function equalsAny(alternatives: Alternatives, flags = ''): RegExp {
  return new RegExp(`^(?:${joinSources(alternatives)})$`, flags);
}

/** Matches a text unless it starts with one of the alternatives, followed by `boundary`. */
export function startsWithNone(alternatives: Alternatives, boundary: RegExp): RegExp {
  return new RegExp(`^(?!(?:${joinSources(alternatives)})${boundary.source})`);
}

function joinSources(alternatives: Alternatives): string {
  return Object.values(alternatives)
    .map(({ source }) => source)
    .join('|');
}
