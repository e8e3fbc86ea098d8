/**
 * Parses a convention's template into its separator and one rule per segment. A rule validates and repairs
 * text, and explains violations.
 */
import { isWithinEdits } from '../../base/text/isWithinEdits.ts';
import type { NamingConvention, SegmentConstraint } from './convention.ts';
import { isEnvironment } from './environments.ts';
import { type Sentence, sentence } from './sentence.ts';
import { joinWords } from './words.ts';

/** The team chooses the words of `free` segments. `fixed` segments are literal text in the template. */
export type SegmentKind = 'free' | 'type' | 'version' | 'fixed';

export interface SegmentRule {
  readonly name: string;
  readonly kind: SegmentKind;
  /** The allowed values. If empty, any well-formed text is allowed. */
  readonly values: readonly string[];
  /** The character between the words of the segment. */
  readonly joiner: string;
  /** True for `{name?}` and `{name*}`, which a name may omit. */
  readonly isOptional?: boolean;
  /** True if the text may contain the separator: `{name+}`, `{name*}`, or a segment with a pattern. */
  readonly spansParts?: boolean;
  /** True if the template expects an environment name here. */
  readonly holdsEnvironment?: boolean;
  allows(text: string): boolean;
  /** Returns the closest allowed form of a text, or undefined if there is none. */
  repair(text: string): string | undefined;
  /** Explains why a text is not allowed. */
  explain(text: string): Sentence;
}

export interface NameTemplate {
  readonly source: string;
  readonly separator: string;
  readonly segments: readonly SegmentRule[];
  /** True if a segment is optional or open-ended. */
  readonly isFlexible: boolean;
}

/** The mark after a segment name: `?` for optional, `+` for one or more parts, and `*` for both. */
const quantifier = /([?+*])\}$/;

const templateCache = new WeakMap<NamingConvention, { readonly template: NameTemplate | undefined }>();

/**
 * Returns the parsed template of a convention. Returns undefined if it has no required segment, segments
 * without a separator, duplicate segment names or mixed separators.
 */
export function getNameTemplate(convention: NamingConvention): NameTemplate | undefined {
  const cached = templateCache.get(convention) ?? { template: parseNameTemplate(convention) };
  templateCache.set(convention, cached);
  return cached.template;
}

function parseNameTemplate(convention: NamingConvention): NameTemplate | undefined {
  const source = convention.template;
  const separator = /\}([._-])/.exec(source)?.[1] ?? /([._-])\{/.exec(source)?.[1] ?? '.';
  const parts = source.split(separator);
  if (
    !source.includes('{') ||
    new Set(parts.map((part) => part.replace(quantifier, '}'))).size !== parts.length
  ) {
    return undefined;
  }
  const segments: SegmentRule[] = [];
  for (const part of parts) {
    const rule = parseSegment(part.replace(quantifier, '}'), separator, convention);
    if (rule === undefined) {
      return undefined;
    }
    const mark = quantifier.exec(part)?.[1];
    segments.push({
      ...(mark === '+' || mark === '*' ? openEndedRule(rule, separator) : rule),
      isOptional: mark === '?' || mark === '*',
      holdsEnvironment: holdsEnvironment(rule, convention),
    });
  }
  if (segments.every(({ isOptional }) => isOptional)) return undefined;
  return { source, separator, segments, isFlexible: parts.some((part) => quantifier.test(part)) };
}

/**
 * Returns true for `{environment}` and `{env}`, and for a segment whose values or pattern list environments.
 */
function holdsEnvironment({ name, kind, values }: SegmentRule, convention: NamingConvention): boolean {
  const words = convention.segments?.[name]?.pattern?.match(/[a-z]{2,}/gi) ?? values;
  const listsEnvironments = words.filter(isEnvironment).length > words.length / 2;
  return listsEnvironments || (kind === 'free' && /^env(?:ironment)?$/i.test(name));
}

/** Creates the rule for one or more parts, each of which follows `rule`. */
function openEndedRule(rule: SegmentRule, separator: string): SegmentRule {
  return {
    ...rule,
    spansParts: true,
    allows: (text) => text.split(separator).every(rule.allows),
    repair: (text) => {
      const parts = text.split(separator).map(rule.repair);
      return parts.includes(undefined) ? undefined : parts.join(separator);
    },
    explain: (text) => rule.explain(text.split(separator).find((part) => !rule.allows(part)) ?? text),
  };
}

function parseSegment(
  part: string,
  separator: string,
  convention: NamingConvention,
): SegmentRule | undefined {
  const name = /^\{([A-Za-z][A-Za-z0-9_-]*)\}$/.exec(part)?.[1];
  if (name === undefined) {
    return /^[a-zA-Z0-9._-]+$/.test(part) ? fixedRule(part) : undefined;
  }
  const content = convention.segments?.[name];
  if (content?.pattern !== undefined) {
    return patternRule(name, separator, content.pattern);
  }
  switch (name) {
    case 'type':
      return typeRule(content?.values ?? convention.types);
    case 'version':
      return content?.values === undefined ? versionRule() : freeRule(name, separator, content.values);
    case 'domain':
      return freeRule(name, separator, content?.values ?? convention.domains);
    default:
      return freeRule(name, separator, content?.values ?? []);
  }
}

/** Creates the rule for a segment with a regular expression. Returns undefined if the pattern is invalid. */
function patternRule(
  name: string,
  separator: string,
  pattern: NonNullable<SegmentConstraint['pattern']>,
): SegmentRule | undefined {
  const expression = compileSegmentPattern(pattern);
  if (expression === undefined) {
    return undefined;
  }
  const joiner = wordJoiner(name, separator);
  const allows = (text: string): boolean => expression.test(text);
  return {
    name,
    kind: 'free',
    values: [],
    joiner,
    spansParts: true,
    allows,
    repair: (text) => [text, ...[joiner, '-', '_'].map((other) => joinWords(text, other))].find(allows),
    explain: (text) => sentence('The {0} "{1}" does not match the pattern {2}.', name, text, pattern),
  };
}

/** Compiles a pattern so that it must match a whole segment. Returns undefined if it is invalid. */
export function compileSegmentPattern(pattern: string): RegExp | undefined {
  try {
    return new RegExp(`^(?:${pattern})$`);
  } catch {
    return undefined;
  }
}

function fixedRule(text: string): SegmentRule {
  return {
    name: text,
    kind: 'fixed',
    values: [text],
    joiner: '',
    allows: (other) => other === text,
    repair: () => text,
    explain: (other) => sentence('Expected "{1}" instead of "{0}".', other, text),
  };
}

function versionRule(): SegmentRule {
  return {
    name: 'version',
    kind: 'version',
    values: [],
    joiner: '',
    allows: (text) => /^v[1-9]\d*$/.test(text),
    repair: (text) => {
      const digits = /^v?0*(\d+)$/i.exec(text)?.[1];
      return digits === undefined ? undefined : `v${digits === '0' ? '1' : digits}`;
    },
    explain: (text) => sentence('The version "{0}" must be written as v1, v2, and so on.', text),
  };
}

/** Synonyms of the common types. A synonym only applies if the convention contains its target type. */
const typeSynonyms: Readonly<Record<string, string>> = {
  cmd: 'command',
  cmds: 'cmd',
  command: 'cmd',
  commands: 'cmd',
  event: 'evt',
  events: 'event',
  evt: 'event',
  evts: 'event',
  logs: 'log',
};

function typeRule(values: readonly string[]): SegmentRule {
  const lowerCase = values.map((value) => value.toLowerCase());
  const repair = (text: string): string | undefined => {
    if (values.includes(text)) return text;
    const lower = text.toLowerCase();
    const synonym = typeSynonyms[lower];
    return (
      values[lowerCase.indexOf(lower)] ??
      (synonym !== undefined && values.includes(synonym) ? synonym : undefined) ??
      values.find((value) => value.length > 2 && isWithinEdits(value, lower, 1))
    );
  };
  return {
    name: 'type',
    kind: 'type',
    values,
    joiner: '',
    allows: (text) => values.includes(text),
    repair,
    explain: (text) => sentence('Unknown type "{0}". Use one of: {1}.', text, values.join(', ')),
  };
}

function freeRule(name: string, separator: string, values: readonly string[]): SegmentRule {
  const joiner = wordJoiner(name, separator);
  const joiners = name === 'description' ? joiner : separator === '-' ? '_' : separator === '_' ? '-' : '_-';
  const wellFormed = new RegExp(`^(?=.*[a-z])[a-z0-9]+(?:[${joiners}][a-z0-9]+)*$`);
  const allows = (text: string): boolean =>
    values.length > 0 ? values.includes(text) : wellFormed.test(text);
  return {
    name,
    kind: 'free',
    values,
    joiner,
    allows,
    repair: (text) => repairFree(text, joiner, values, allows),
    explain: (text) => explainFree(name, text, joiner, values, separator),
  };
}

/** Descriptions use snake case, while service names usually use hyphens. */
function wordJoiner(name: string, separator: string): string {
  const preferred = name === 'service' ? '-' : '_';
  return preferred !== separator ? preferred : separator === '-' ? '_' : '-';
}

function repairFree(
  text: string,
  joiner: string,
  values: readonly string[],
  allows: (text: string) => boolean,
): string | undefined {
  if (allows(text)) {
    return text;
  }
  const joined = joinWords(text, joiner);
  if (values.length > 0) {
    const isSame = (value: string) => joinWords(value, joiner) === joined;
    return values.find(isSame) ?? values.find((value) => isWithinEdits(value, joined, 1));
  }
  return allows(joined) ? joined : undefined;
}

function explainFree(
  name: string,
  text: string,
  joiner: string,
  values: readonly string[],
  separator: string,
): Sentence {
  if (values.length > 0) {
    return sentence('Unknown {0} "{1}". Use one of: {2}.', name, text, values.join(', '));
  }
  if (text.includes(separator) && name !== 'description') {
    return sentence('The {0} must be a single segment, but "{1}" has several.', name, text);
  }
  if (!/[a-z]/i.test(text)) return sentence('The {0} "{1}" must contain a letter.', name, text);
  if (!/[A-Z]/.test(text))
    return sentence('The {0} "{1}" must have "{2}" between its words.', name, text, joiner);
  return name === 'description'
    ? sentence('The {0} "{1}" must be lowercase, with "{2}" between words.', name, text, joiner)
    : sentence('The {0} "{1}" must be lowercase.', name, text);
}
