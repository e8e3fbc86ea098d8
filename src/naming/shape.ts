/**
 * A convention's template, understood: its separator and, for each segment, which texts it may hold and how
 * to say so. It does not know any name to check.
 */
import type { NamingConvention, SegmentConstraint } from './convention.ts';
import { type Sentence, sentence } from './sentence.ts';
import { joinWords, withinOneEdit } from './words.ts';

/** `freeRule` segments hold words of the team's choice, `fixedRule` ones stand literally in the template. */
export type SegmentKind = 'free' | 'type' | 'version' | 'fixed';

export interface SegmentRule {
  readonly name: string;
  readonly kind: SegmentKind;
  /** The only texts allowed; empty = any that is well written. */
  readonly values: readonly string[];
  /** What stands between words. */
  readonly joiner: string;
  allows(text: string): boolean;
  /** The text as this segment would hold it; undefined when nothing can be made of it. */
  repair(text: string): string | undefined;
  /** Why a text is not allowed here. */
  explain(text: string): Sentence;
}

export interface NameTemplate {
  readonly source: string;
  readonly separator: string;
  readonly segments: readonly SegmentRule[];
}

const templateCache = new WeakMap<NamingConvention, { readonly shape: NameTemplate | undefined }>();

/**
 * The shape of a convention; undefined when its template cannot be read: no segment, segments that touch,
 * two segments of one name, or two kinds of separator.
 */
export function getNameTemplate(convention: NamingConvention): NameTemplate | undefined {
  const cached = templateCache.get(convention) ?? { shape: parseNameTemplate(convention) };
  templateCache.set(convention, cached);
  return cached.shape;
}

function parseNameTemplate(convention: NamingConvention): NameTemplate | undefined {
  const { template: source } = convention;
  const separator = /\}([._-])/.exec(source)?.[1] ?? /([._-])\{/.exec(source)?.[1] ?? '.';
  const parts = source.split(separator);
  if (!source.includes('{') || new Set(parts).size !== parts.length) {
    return undefined;
  }
  const segments: SegmentRule[] = [];
  for (const part of parts) {
    const rule = parseSegment(part, separator, convention);
    if (rule === undefined) {
      return undefined;
    }
    segments.push(rule);
  }
  return { source, separator, segments };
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

/** A segment that the team describes by a regular expression; undefined when that is none. */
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
    allows,
    repair: (text) => [text, joinWords(text, joiner)].find(allows),
    explain: (text) => sentence('The {0} "{1}" does not match the pattern {2}.', name, text, pattern),
  };
}

/** The expression that matches whole segments; undefined when the pattern is no regular expression. */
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

/** Other words for the usual types; they only count when the convention has the type they stand for. */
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
      values.find((value) => value.length > 2 && withinOneEdit(value, lower))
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

/** Descriptions are snake case; names of services are more often written with hyphens. */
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
    return values.find(isSame) ?? values.find((value) => withinOneEdit(value, joined));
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
