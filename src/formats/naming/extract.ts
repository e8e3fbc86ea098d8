/**
 * Extracts the parts of a name that are recognizable in any position: environment, version, type, and noise
 * words such as "topic". The remaining parts belong to free segments, such as the domain and the description.
 * This is a heuristic, so it is only used for suggestions.
 */
import { isEnvironment, isEnvironmentWord } from './environments.ts';
import type { NameTemplate, SegmentRule } from './nameTemplate.ts';
import { type NameSpan, splitWords } from './words.ts';

/**
 * A part of a name. `whole` is true if separators delimit it, and false if it was extracted from a longer
 * part.
 */
export interface NamePart extends NameSpan {
  readonly whole: boolean;
}

export interface ExtractedParts {
  readonly version: NamePart | undefined;
  readonly type: NamePart | undefined;
  /** The remaining parts before and after the type. If no type was found, all are in `before`. */
  readonly before: readonly NamePart[];
  readonly after: readonly NamePart[];
}

/** Separates the environment segments of a name from its other parts. */
export function withoutEnvironments(parts: readonly NamePart[]): {
  readonly environments: readonly NamePart[];
  readonly parts: readonly NamePart[];
} {
  const [firstPart] = parts;
  if (parts.length === 1 && firstPart !== undefined) {
    return withoutEnvironmentWord(firstPart);
  }
  const environments = parts.filter((part) => isEnvironment(part.text));
  return environments.length === parts.length
    ? { environments: environments.slice(0, -1), parts: parts.slice(-1) }
    : { environments, parts: parts.filter((part) => !environments.includes(part)) };
}

/**
 * Returns true for a namespace segment, such as the service or the domain. All free segments are namespaces,
 * except the last one, which is the description. Only namespaces are checked for environment names.
 */
export function isNamespace(rule: SegmentRule, template: NameTemplate): boolean {
  const freeSegments = template.segments.filter((segment) => segment.kind === 'free');
  return rule.kind === 'free' && rule !== freeSegments.at(-1);
}

/** Splits the parts of a name into version, type and the rest. */
export function extractKnownParts(allParts: readonly NamePart[], template: NameTemplate): ExtractedParts {
  const { version, rest: unversioned } = takeVersion(withoutNoise(allParts), findRule(template, 'version'));
  const rule = findRule(template, 'type');
  const fixedSegments = template.segments.filter((segment) => segment.kind === 'fixed');
  const parts = unversioned.filter((part) => !fixedSegments.some((segment) => segment.allows(part.text)));
  if (rule === undefined) {
    return { version, type: undefined, before: parts, after: [] };
  }
  const index = typeIndex(parts, rule, template);
  const typePart = parts[index];
  if (typePart !== undefined) {
    return {
      version,
      type: typePart,
      before: parts.slice(0, index),
      after: parts.slice(index + 1),
    };
  }
  return { version, ...takeTypeWord(parts, rule) };
}

/** Joins adjacent words with "_" into one part that covers their span. */
export function wordsToPart(words: readonly NameSpan[]): NamePart | undefined {
  const first = words[0];
  const last = words.at(-1);
  if (first === undefined || last === undefined) {
    return undefined;
  }
  return { text: words.map((word) => word.text).join('_'), start: first.start, end: last.end, whole: false };
}

function findRule(template: NameTemplate, kind: SegmentRule['kind']): SegmentRule | undefined {
  return template.segments.find((segment) => segment.kind === kind);
}

function withoutEnvironmentWord(part: NamePart): {
  readonly environments: readonly NamePart[];
  readonly parts: readonly NamePart[];
} {
  const words = splitWords(part);
  const isEnvironmentAffix = (word: NameSpan | undefined) =>
    word !== undefined && words.length > 1 && isEnvironmentWord(word.text);
  const from = isEnvironmentAffix(words[0]) ? 1 : 0;
  const to = from === 0 && isEnvironmentAffix(words.at(-1)) ? words.length - 1 : words.length;
  const rest = wordsToPart(words.slice(from, to));
  if (rest === undefined || (from === 0 && to === words.length)) {
    return { environments: [], parts: [part] };
  }
  const environments = [...words.slice(0, from), ...words.slice(to)].map((word) => ({
    ...word,
    whole: false,
  }));
  return { environments, parts: [rest] };
}

const noiseWords = new Set(['topic', 'topics', 'kafka', 'queue']);

/** Returns true for words such as "topic", which add no information to a topic name. */
export function isNoise(text: string): boolean {
  return noiseWords.has(text.toLowerCase());
}

function withoutNoise(parts: readonly NamePart[]): readonly NamePart[] {
  if (!parts.some(({ text }) => /topic|kafka|queue/i.test(text))) return parts;
  const remaining = parts.flatMap((part) => {
    const words = splitWords(part);
    const meaningfulWords = words.filter((word) => !isNoise(word.text));
    const rest = meaningfulWords.length === words.length ? part : wordsToPart(meaningfulWords);
    return rest === undefined ? [] : [rest];
  });
  return remaining.length > 0 ? remaining : parts;
}

function takeVersion(
  parts: readonly NamePart[],
  rule: SegmentRule | undefined,
): { readonly version: NamePart | undefined; readonly rest: readonly NamePart[] } {
  const last = parts.at(-1);
  if (rule === undefined || last === undefined) {
    return { version: undefined, rest: parts };
  }
  const index = parts.findLastIndex((part) => /^v\d+$/i.test(part.text));
  const numberIndex = parts.length > 1 && /^\d+$/.test(last.text) ? parts.length - 1 : -1;
  const versionPart = parts[index >= 0 ? index : numberIndex];
  if (versionPart !== undefined) {
    return { version: versionPart, rest: parts.filter((part) => part !== versionPart) };
  }
  const words = splitWords(last);
  const word = words.findLast(({ text }) => /^v\d+$/i.test(text));
  if (word === undefined || words.length < 2) {
    return { version: undefined, rest: parts };
  }
  const rest = wordsToPart(words.filter((other) => other !== word));
  return {
    version: { ...word, whole: false },
    rest: [...parts.slice(0, -1), ...(rest === undefined ? [] : [rest])],
  };
}

/**
 * Returns the index of the part that is the type. A misspelled type is only accepted at its position in the
 * template.
 */
function typeIndex(parts: readonly NamePart[], rule: SegmentRule, template: NameTemplate): number {
  const expectedIndex = template.segments.indexOf(rule);
  const atExpectedIndex = parts[expectedIndex];
  if (atExpectedIndex !== undefined && rule.allows(atExpectedIndex.text)) {
    return expectedIndex;
  }
  const exactIndex = parts.findIndex((part) => rule.allows(part.text));
  if (exactIndex >= 0) {
    return exactIndex;
  }
  const isMisspelledType = atExpectedIndex !== undefined && rule.repair(atExpectedIndex.text) !== undefined;
  return isMisspelledType ? expectedIndex : parts.findIndex((part) => isTypeWord(part.text, rule));
}

function isTypeWord(text: string, rule: SegmentRule): boolean {
  return (
    rule.allows(text.toLowerCase()) ||
    (/^(?:evts?|events?|cmds?|commands?|logs?)$/i.test(text) && rule.repair(text) !== undefined)
  );
}

/**
 * Extracts the type from inside a part, as in `OrderCreatedEvent`, `order-events` and `order-event-created`.
 */
function takeTypeWord(
  parts: readonly NamePart[],
  rule: SegmentRule,
): {
  readonly type: NamePart | undefined;
  readonly before: readonly NamePart[];
  readonly after: readonly NamePart[];
} {
  for (let index = parts.length - 1; index >= 0; index -= 1) {
    const part = parts[index];
    const words = part === undefined ? [] : splitWords(part);
    const at = words.findLastIndex((word) => isTypeWord(word.text, rule));
    const word = words[at];
    const isInside = at > 0 && at < words.length - 1;
    if (word === undefined || words.length < 2 || (isInside && parts.length > 1)) {
      continue;
    }
    const left = wordsToPart(words.slice(0, at));
    const right = wordsToPart(words.slice(at + 1));
    const before = [...parts.slice(0, index), ...(left === undefined ? [] : [left])];
    const after = [...(right === undefined ? [] : [right]), ...parts.slice(index + 1)];
    return { type: { ...word, whole: false }, before, after };
  }
  return { type: undefined, before: parts, after: [] };
}
