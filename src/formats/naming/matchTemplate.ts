/**
 * Matches a topic name against the template. For each segment, it finds the actual text and the expected
 * text. The expected texts are joined into a suggested name. The result is used for findings, and
 * `suggestName.ts` completes the suggestion. This module does not assign severities.
 */

import { alignSegments } from './alignSegments.ts';
import { assignFreeSegments, effectiveService } from './assignFreeSegments.ts';
import type { NameContext, RulerSegment } from './convention.ts';
import { isEnvironment } from './environments.ts';
import { extractKnownParts, isNamespace, isNoise, type NamePart, withoutEnvironments } from './extract.ts';
import type { NameTemplate, SegmentRule } from './nameTemplate.ts';
import { withoutRepeatedService } from './repeatedWords.ts';
import { isAction, isCommand, isLogNoun, isOutcomeVerb, toPastTense } from './verbs.ts';
import { joinWords, splitAtSeparator } from './words.ts';

export interface SegmentSlot extends RulerSegment {
  readonly rule: SegmentRule;
  /** The part of the name that fills this segment. Undefined if the segment is missing. */
  readonly source: NamePart | undefined;
}

export interface TemplateMatch {
  readonly slots: readonly SegmentSlot[];
  readonly environments: readonly NamePart[];
  /** The joined texts of the slots. This equals the name if it conforms. */
  readonly suggestion: string;
}

/** Markers of dead-letter and retry topics, which hold the failed messages of another topic. */
const deadLetters = 'dl[qt]|dead[._-]?letters?(?:[._-]?(?:queue|topic))?';
const retries = 'retry(?:[._-]?\\d+[a-z]*)?|retries';
const failureMarkers = [
  new RegExp(`(?<=[a-z0-9])(?<joiner>[._-])(?<word>${deadLetters}|${retries})(?:$|[._-](?=v\\d+$))`, 'i'),
  // As a prefix, `retry` is a verb and not a marker.
  new RegExp(`^(?<word>${deadLetters})(?<joiner>[._-])(?=[a-z0-9])`, 'i'),
];

/** Returns the name of the topic that a dead-letter or retry topic belongs to. Other names are unchanged. */
export function withoutFailureMarker(name: string): string {
  const marker = failureMarkers.find((pattern) => pattern.test(name));
  return marker === undefined
    ? name
    : name.replace(marker, (text) => /(?<=^[._-].+)[._-]$/.exec(text)?.[0] ?? '');
}

/** Returns the dead-letter or retry marker as a suffix, such as `-dlq`, or '' if the name has none. */
export function getFailureSuffix(name: string): string {
  const groups = failureMarkers.find((pattern) => pattern.test(name))?.exec(name)?.groups;
  return groups === undefined ? '' : `${groups.joiner}${groups.word}`;
}

/**
 * Matches a name against the template. A dead-letter or retry marker is preserved and moves to the end of the
 * suggestion.
 */
export function matchTemplate(
  name: string,
  template: NameTemplate,
  callerContext: NameContext,
): TemplateMatch {
  const context =
    callerContext.origin?.isPrefix === true
      ? { ...callerContext, service: effectiveService(callerContext) }
      : callerContext;
  const fullMatch = buildMatch(name, template, context);
  const marker = failureMarkers.map((pattern) => pattern.exec(name)).find((match) => match !== null);
  if (marker === undefined || fullMatch.suggestion === name) return fullMatch;
  const [{ length }] = marker;
  // Replace the marker with separators, so that the other parts keep their offsets.
  const withoutMarker =
    name.slice(0, marker.index) + template.separator.repeat(length) + name.slice(marker.index + length);
  const { slots, ...rest } = buildMatch(withoutMarker, template, context);
  const last = slots.at(-1);
  const markerSuffix = getFailureSuffix(name);
  return {
    ...rest,
    slots: last === undefined ? slots : slots.with(-1, { ...last, text: last.text + markerSuffix }),
    suggestion: rest.suggestion + markerSuffix,
  };
}

function buildMatch(name: string, template: NameTemplate, context: NameContext): TemplateMatch {
  const allParts = splitAtSeparator(name, template.separator).map((piece) => ({ ...piece, whole: true }));
  const { sources, environments } = matchSegments(allParts, template, context);
  const filledSlots = withPastTenseDescription(
    template.segments
      .filter((rule) => !rule.isOptional || sources.has(rule))
      .map((rule) => createSlot(rule, sources.get(rule), template, context, sources)),
    sources,
  );
  const slots = withoutRepeatedService(filledSlots, context);
  return { slots, environments, suggestion: slots.map((slot) => slot.text).join(template.separator) };
}

/**
 * Puts the description in the past tense (`fail` → `failed`) if the type `event` was guessed. Otherwise the
 * suggested name would itself get the hint that it reads like a command.
 */
function withPastTenseDescription(
  slots: readonly SegmentSlot[],
  sources: SegmentSources,
): readonly SegmentSlot[] {
  const isEvent = slots.some(
    ({ rule, state, text }) => rule.kind === 'type' && state === 'added' && text === 'event',
  );
  if (!isEvent || !endsInOutcome(sources)) return slots;
  return slots.map((slot) =>
    slot.segment === 'description'
      ? { ...slot, text: slot.text.replace(/[a-z]+$/, (verb) => toPastTense(verb) ?? verb) }
      : slot,
  );
}

/**
 * Returns true if the name ends in a verb that describes an outcome, as in `order-complete`. Returns false
 * for `complete-order`.
 */
function endsInOutcome(sources: SegmentSources): boolean {
  const parts = [...sources].filter(([{ kind }]) => kind === 'free').map(([, part]) => part);
  const last = parts.toSorted((a, b) => a.end - b.end).at(-1);
  return isOutcomeVerb(
    joinWords(last?.text ?? '', '_')
      .split('_')
      .at(-1) ?? '',
  );
}

interface SegmentMatch {
  readonly sources: SegmentSources;
  readonly environments: readonly NamePart[];
}

function matchSegments(
  allParts: readonly NamePart[],
  template: NameTemplate,
  context: NameContext,
): SegmentMatch {
  const byPosition = matchInOrder(allParts, template);
  const environmentRule = template.segments.find(({ holdsEnvironment }) => holdsEnvironment);
  if (environmentRule !== undefined) {
    const environment = allParts.find(({ text }) => isEnvironment(text));
    const isInPlace =
      environment === undefined || isEnvironment(byPosition?.get(environmentRule)?.text ?? '');
    if (byPosition === undefined || !isInPlace)
      return matchAroundEnvironment(allParts, template, context, environmentRule);
  }
  if (byPosition !== undefined) {
    const isEnvironmentEntry = ([rule, part]: readonly [SegmentRule, NamePart]) =>
      isEnvironmentInNamespace(rule, part.text, template);
    const environments = [...byPosition].filter(isEnvironmentEntry).map(([, part]) => part);
    return { environments, sources: new Map([...byPosition].filter((entry) => !isEnvironmentEntry(entry))) };
  }
  const { environments, parts } = withoutEnvironments(allParts);
  return {
    environments,
    sources: matchInOrder(parts, template) ?? matchByContent(parts, template, context),
  };
}

/**
 * Assigns the environment in the name to its segment, wherever it is, and matches the other parts without it.
 */
function matchAroundEnvironment(
  parts: readonly NamePart[],
  template: NameTemplate,
  context: NameContext,
  environmentRule: SegmentRule,
): SegmentMatch {
  const environment = parts.find(({ text }) => isEnvironment(text));
  const { sources, environments } = matchSegments(
    parts.filter((part) => part !== environment),
    { ...template, segments: template.segments.filter((rule) => rule !== environmentRule) },
    context,
  );
  if (environment === undefined) return { sources, environments };
  return { sources: new Map([[environmentRule, environment], ...sources]), environments };
}

/** Assigns the parts to the segments without reordering them. A match that needs no repair is preferred. */
function matchInOrder(parts: readonly NamePart[], template: NameTemplate): SegmentSources | undefined {
  const hasVariableLength = template.isFlexible || template.segments.some(({ spansParts }) => spansParts);
  const exact = hasVariableLength
    ? alignSegments(parts, template, (rule, text) => rule.allows(text))
    : undefined;
  if (exact !== undefined) return exact;
  return template.isFlexible
    ? alignSegments(parts, template, isRepairable)
    : matchByPosition(parts, template);
}

function isRepairable(rule: SegmentRule, text: string): boolean {
  return rule.kind === 'fixed' ? rule.allows(text) : rule.repair(text) !== undefined;
}

/**
 * Returns true if a namespace segment, such as the service or domain, is an environment name. The description
 * is not checked, so it may be `test`.
 */
function isEnvironmentInNamespace(rule: SegmentRule, text: string, template: NameTemplate): boolean {
  if (rule.holdsEnvironment) return false;
  return isEnvironment(text) && isNamespace(rule, template) && !rule.values.includes(text);
}

type SegmentSources = ReadonlyMap<SegmentRule, NamePart>;

/**
 * Assigns parts to segments by position. This requires one part per segment, with the version, fixed and type
 * parts in the right positions.
 */
function matchByPosition(parts: readonly NamePart[], template: NameTemplate): SegmentSources | undefined {
  if (parts.length !== template.segments.length) {
    return undefined;
  }
  const typeIndex = template.segments.findIndex((segment) => segment.kind === 'type');
  // Detect parts that are in the wrong position. This is the case if a type or a word such as "topic" appears
  // outside the type position, or if the type position holds an action such as `created`.
  const isShifted = parts.some(({ text }, index) =>
    index === typeIndex
      ? isAction(text.toLowerCase())
      : template.segments[typeIndex]?.allows(text) || isNoise(text),
  );
  const sources = new Map<SegmentRule, NamePart>();
  for (const [index, rule] of template.segments.entries()) {
    const part = parts[index];
    const isConstrained =
      rule.kind === 'version' || rule.kind === 'fixed' || (rule.kind === 'type' && isShifted);
    const fits = part !== undefined && isRepairable(rule, part.text);
    if (part === undefined || (isConstrained && !fits)) {
      return undefined;
    }
    sources.set(rule, part);
  }
  return sources;
}

function matchByContent(
  parts: readonly NamePart[],
  template: NameTemplate,
  context: NameContext,
): SegmentSources {
  const extracted = extractKnownParts(parts, template);
  // An optional free segment cannot be recognized by its content, so it stays empty.
  const segments = template.segments.filter(({ kind, isOptional }) => kind !== 'free' || !isOptional);
  const sources = new Map(assignFreeSegments(extracted, { ...template, segments }, context));
  for (const rule of template.segments) {
    const match =
      rule.kind === 'version'
        ? extracted.version
        : rule.kind === 'type'
          ? extracted.type
          : rule.kind === 'fixed'
            ? parts.find((part) => rule.allows(part.text))
            : undefined;
    if (match !== undefined) {
      sources.set(rule, match);
    }
  }
  return sources;
}

function createSlot(
  rule: SegmentRule,
  source: NamePart | undefined,
  template: NameTemplate,
  context: NameContext,
  sources: SegmentSources,
): SegmentSlot {
  const segment = rule.name;
  if (source === undefined) {
    const text = guessSegment(rule, context, sources) ?? `<${segment}>`;
    return { rule, segment, source, text, state: 'added' };
  }
  // Words that were extracted from a longer part are joined with "_". The service segment uses its own word
  // separator instead, usually "-".
  const words =
    segment === 'service' && !source.whole ? source.text.replaceAll('_', rule.joiner) : source.text;
  const repaired = rule.repair(words) ?? guessSegment(rule, {}, sources);
  // A word such as `test` is not a service or a domain, so treat the segment as missing.
  if (repaired !== undefined && isEnvironmentInNamespace(rule, repaired, template)) {
    return createSlot(rule, undefined, template, context, sources);
  }
  if (repaired === undefined) {
    return { rule, segment, source, text: `<${segment}>`, state: 'wrong' };
  }
  const isUnchanged = source.whole
    ? repaired === source.text
    : joinWords(repaired, '_') === joinWords(source.text, '_');
  return { rule, segment, source, text: repaired, state: isUnchanged ? 'kept' : 'wrong' };
}

/** Guesses a missing segment, such as `v1` for the version or the type that the verb suggests. */
function guessSegment(rule: SegmentRule, context: NameContext, sources: SegmentSources): string | undefined {
  switch (rule.kind) {
    case 'fixed':
      return rule.repair('');
    case 'version':
      return 'v1';
    case 'type':
      return guessType(rule, sources);
    case 'free': {
      const service = rule.name === 'service' ? effectiveService(context) : undefined;
      const repaired = service === undefined ? undefined : rule.repair(service);
      return repaired !== undefined && !isEnvironment(repaired) ? repaired : undefined;
    }
  }
}

function guessType(rule: SegmentRule, sources: SegmentSources): string | undefined {
  const [lastFreeRule, last] = [...sources].findLast(([{ kind }]) => kind === 'free') ?? [];
  const words = joinWords(last?.text ?? '', '_').split('_');
  const preferred =
    lastFreeRule?.name !== 'domain' && isCommand(words) && !endsInOutcome(sources)
      ? ['cmd', 'command', 'event']
      : [...(isLogNoun(words.at(-1) ?? '') ? ['log'] : []), 'event'];
  return preferred.find((type) => rule.values.includes(type)) ?? rule.values[0];
}
