/**
 * Lays a name against the template: for each segment what the name has, what it should have, and the name
 * they make together. The ruler and the suggestion are two views of it; it judges no severity.
 */
import type { NameContext, RulerSegment } from './convention.ts';
import { distribute, serviceOf } from './distribute.ts';
import { isEnvironment } from './environments.ts';
import { extract, isNamespace, isNoise, type Part, withoutEnvironments } from './extract.ts';
import type { SegmentRule, Shape } from './shape.ts';
import { isAction, isCommand, isLogNoun, isOutcomeVerb, pastOf } from './verbs.ts';
import { joinWords, piecesOf } from './words.ts';

export interface Slot extends RulerSegment {
  readonly rule: SegmentRule;
  /** Where the name has this segment; undefined when it lacks it. */
  readonly source: Part | undefined;
}

export interface Arrangement {
  readonly slots: readonly Slot[];
  readonly environments: readonly Part[];
  /** The slots' texts joined: the name itself when it conforms. */
  readonly suggestion: string;
}

/** What a name is to another, for whose messages that failed it stands. */
const deadLetters = 'dl[qt]|dead[._-]?letters?(?:[._-]?(?:queue|topic))?';
const retries = 'retry(?:[._-]?\\d+[a-z]*)?|retries';
const roles = [
  new RegExp(`(?<=[a-z0-9])(?<joiner>[._-])(?<word>${deadLetters}|${retries})(?:$|[._-](?=v\\d+$))`, 'i'),
  // In front, `retry` is a verb.
  new RegExp(`^(?<word>${deadLetters})(?<joiner>[._-])(?=[a-z0-9])`, 'i'),
];

/** A role stays, and stands at the end of a better name. */
export function arrange(name: string, shape: Shape, given: NameContext): Arrangement {
  const context = given.origin?.isPrefix === true ? { ...given, service: serviceOf(given) } : given;
  const whole = arrangeSegments(name, shape, context);
  const role = roles.map((pattern) => pattern.exec(name)).find((found) => found !== null);
  if (role === undefined || whole.suggestion === name) return whole;
  const [{ length }] = role;
  // Separators in its place leave the others where they stand.
  const others = name.slice(0, role.index) + shape.separator.repeat(length) + name.slice(role.index + length);
  const { slots, ...rest } = arrangeSegments(others, shape, context);
  const last = slots.at(-1);
  const end = `${role.groups?.joiner}${role.groups?.word}`;
  return {
    ...rest,
    slots: last === undefined ? slots : slots.with(-1, { ...last, text: last.text + end }),
    suggestion: rest.suggestion + end,
  };
}

function arrangeSegments(name: string, shape: Shape, context: NameContext): Arrangement {
  const all = piecesOf(name, shape.separator).map((piece) => ({ ...piece, whole: true }));
  const { sources, environments } = sourcesOf(all, shape, context);
  const slots = withPastOutcome(
    shape.segments.map((rule) => slotOf(rule, sources.get(rule), shape, context, sources)),
    sources,
  );
  return { slots, environments, suggestion: slots.map((slot) => slot.text).join(shape.separator) };
}

/**
 * Changes `fail` to `failed` if the type was guessed to be an event, so that the suggestion causes no hint.
 */
function withPastOutcome(slots: readonly Slot[], sources: Sources): readonly Slot[] {
  const isEvent = slots.some(
    ({ rule, state, text }) => rule.kind === 'type' && state === 'added' && text === 'event',
  );
  if (!isEvent || !endsInOutcome(sources)) return slots;
  return slots.map((slot) =>
    slot.segment === 'description'
      ? { ...slot, text: slot.text.replace(/[a-z]+$/, (verb) => pastOf(verb) ?? verb) }
      : slot,
  );
}

/** Returns true for `order-complete`, but not for `complete-order`. */
function endsInOutcome(sources: Sources): boolean {
  const parts = [...sources].filter(([{ kind }]) => kind === 'free').map(([, part]) => part);
  const last = parts.toSorted((a, b) => a.end - b.end).at(-1);
  return isOutcomeVerb(
    joinWords(last?.text ?? '', '_')
      .split('_')
      .at(-1) ?? '',
  );
}

interface Found {
  readonly sources: Sources;
  readonly environments: readonly Part[];
}

function sourcesOf(all: readonly Part[], shape: Shape, context: NameContext): Found {
  const placed = positional(all, shape);
  if (placed !== undefined) {
    const hides = ([rule, part]: readonly [SegmentRule, Part]) => hidesEnvironment(rule, part.text, shape);
    const environments = [...placed].filter(hides).map(([, part]) => part);
    return { environments, sources: new Map([...placed].filter((entry) => !hides(entry))) };
  }
  const { environments, parts } = withoutEnvironments(all);
  return { environments, sources: positional(parts, shape) ?? recognised(parts, shape, context) };
}

/** An environment in a segment that names a service or an area; a description may well be `test`. */
function hidesEnvironment(rule: SegmentRule, text: string, shape: Shape): boolean {
  return isEnvironment(text) && isNamespace(rule, shape) && !rule.values.includes(text);
}

type Sources = ReadonlyMap<SegmentRule, Part>;

/** As many parts as segments, and the recognisable ones in their places: each part is what its place says. */
function positional(parts: readonly Part[], shape: Shape): Sources | undefined {
  if (parts.length !== shape.segments.length) {
    return undefined;
  }
  const type = shape.segments.findIndex((segment) => segment.kind === 'type');
  // Another part is the type, or one too many, or what is in the type's place belongs to the description.
  const shifted = parts.some(({ text }, index) =>
    index === type ? isAction(text.toLowerCase()) : shape.segments[type]?.allows(text) || isNoise(text),
  );
  const sources = new Map<SegmentRule, Part>();
  for (const [index, rule] of shape.segments.entries()) {
    const part = parts[index];
    const bound = rule.kind === 'version' || rule.kind === 'fixed' || (rule.kind === 'type' && shifted);
    const fits =
      part !== undefined &&
      (rule.kind === 'fixed' ? rule.allows(part.text) : rule.repair(part.text) !== undefined);
    if (part === undefined || (bound && !fits)) {
      return undefined;
    }
    sources.set(rule, part);
  }
  return sources;
}

function recognised(parts: readonly Part[], shape: Shape, context: NameContext): Sources {
  const extracted = extract(parts, shape);
  const sources = new Map(distribute(extracted, shape, context));
  for (const rule of shape.segments) {
    const found =
      rule.kind === 'version'
        ? extracted.version
        : rule.kind === 'type'
          ? extracted.type
          : rule.kind === 'fixed'
            ? parts.find((part) => rule.allows(part.text))
            : undefined;
    if (found !== undefined) {
      sources.set(rule, found);
    }
  }
  return sources;
}

function slotOf(
  rule: SegmentRule,
  source: Part | undefined,
  shape: Shape,
  context: NameContext,
  sources: Sources,
): Slot {
  const segment = rule.name;
  if (source === undefined) {
    const text = guess(rule, context, sources) ?? `<${segment}>`;
    return { rule, segment, source, text, state: 'added' };
  }
  // Words that were cut out of the name are joined by "_", but a service has its own joiner.
  const words =
    segment === 'service' && !source.whole ? source.text.replaceAll('_', rule.joiner) : source.text;
  const repaired = rule.repair(words) ?? guess(rule, {}, sources);
  // `test` names no service and no domain: the name lacks one.
  if (repaired !== undefined && hidesEnvironment(rule, repaired, shape)) {
    return slotOf(rule, undefined, shape, context, sources);
  }
  if (repaired === undefined) {
    return { rule, segment, source, text: `<${segment}>`, state: 'wrong' };
  }
  const same = source.whole
    ? repaired === source.text
    : joinWords(repaired, '_') === joinWords(source.text, '_');
  return { rule, segment, source, text: repaired, state: same ? 'kept' : 'wrong' };
}

/** What a segment holds when the name does not say: the first version, the type its verb suggests. */
function guess(rule: SegmentRule, context: NameContext, sources: Sources): string | undefined {
  switch (rule.kind) {
    case 'fixed':
      return rule.repair('');
    case 'version':
      return 'v1';
    case 'type':
      return guessType(rule, sources);
    case 'free': {
      const service = rule.name === 'service' ? serviceOf(context) : undefined;
      const repaired = service === undefined ? undefined : rule.repair(service);
      return repaired !== undefined && !isEnvironment(repaired) ? repaired : undefined;
    }
  }
}

function guessType(rule: SegmentRule, sources: Sources): string | undefined {
  const [described, last] = [...sources].findLast(([{ kind }]) => kind === 'free') ?? [];
  const words = joinWords(last?.text ?? '', '_').split('_');
  const preferred =
    described?.name !== 'domain' && isCommand(words) && !endsInOutcome(sources)
      ? ['cmd', 'command', 'event']
      : [...(isLogNoun(words.at(-1) ?? '') ? ['log'] : []), 'event'];
  return preferred.find((type) => rule.values.includes(type)) ?? rule.values[0];
}
