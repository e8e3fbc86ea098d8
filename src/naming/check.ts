/**
 * The topic-name linter's judgement of one name: Kafka's rule, collisions, the convention. The same for
 * `.kafka` files, Create topic, the tree and the command line. It does not look for names in text.
 */
import { type Arrangement, arrange, type Slot } from './arrange.ts';
import type { Convention, Finding, FindingCode, NameContext, RulerSegment, Severity } from './convention.ts';
import { derivationOf } from './derivedNames.ts';
import { isIgnored } from './ignored.ts';
import { collidingName, gapIn, type Illegality, illegality, legalised } from './legality.ts';
import { nearDuplicate, otherVersion } from './neighbours.ts';
import { english, type Sentence, sentence } from './sentence.ts';
import { type Shape, shapeOf } from './shape.ts';
import { spelling } from './typos.ts';
import { imperativeOf, isExchange, isImperative, isPast, isResult, pastOf } from './verbs.ts';

export type Verdict = 'conforming' | 'convention' | 'illegal' | 'collision' | 'ignored';

/**
 * Everything there is to say about a topic name, the gravest first; an illegal name gets that one finding.
 * A convention whose template cannot be read has nothing to say.
 */
export function check(name: string, convention: Convention, context: NameContext = {}): readonly Finding[] {
  if (isPattern(name, context)) {
    return [];
  }
  const illegal = illegality(name);
  if (illegal !== undefined) {
    return [illegalFinding(name, illegal, convention, context)];
  }
  const findings = collisionFindings(name, context);
  const shape = shapeOf(convention);
  if (convention.severity === 'off' || shape === undefined || isIgnored(name, convention, context)) {
    return findings;
  }
  const arrangement = arrange(name, shape, context);
  const derivation = context.origin === undefined ? derivationOf(name) : context.origin.derivation;
  if (derivation !== undefined && arrangement.suggestion !== name) {
    const base = { level: 'convention', severity: convention.severity, start: 0, end: name.length } as const;
    return [...findings, finding({ ...base, code: 'derived-name', sentence: derivation })];
  }
  return [
    ...findings,
    ...segmentFindings(name, arrangement, shape, convention.severity),
    ...moodFindings(name, arrangement, shape),
    ...neighbourFindings(name, arrangement.suggestion, context),
  ];
}

/** One word for a name; hints and remarks about its neighbours leave it conforming. */
export function verdictOf(name: string, convention: Convention, context: NameContext = {}): Verdict {
  return verdictBy(check(name, { ...convention, severity: 'warning' }, context), name, convention, context);
}

/**
 * The findings and the verdict, for who wants both: the name is looked at once where departures are loud
 * anyway.
 */
export function examine(
  name: string,
  convention: Convention,
  context: NameContext = {},
): { readonly findings: readonly Finding[]; readonly verdict: Verdict } {
  const findings = check(name, convention, context);
  const isLoud = convention.severity === 'error' || convention.severity === 'warning';
  const verdict = isLoud
    ? verdictBy(findings, name, convention, context)
    : verdictOf(name, convention, context);
  return { findings, verdict };
}

/** The verdict by what is said where the convention is as loud as a warning. */
function verdictBy(
  findings: readonly Finding[],
  name: string,
  convention: Convention,
  context: NameContext,
): Verdict {
  if (isPattern(name, context)) {
    return 'ignored';
  }
  const shape = shapeOf(convention);
  const first = findings.find((finding) => finding.severity === 'error' || finding.severity === 'warning');
  if (first === undefined) {
    return shape === undefined || isIgnored(name, convention, context) ? 'ignored' : 'conforming';
  }
  return first.level;
}

/**
 * The suggested name segment by segment, for the ruler under a form; all `kept` when the name conforms.
 * Empty when the name is illegal, ignored or empty, or the template cannot be read.
 */
export function ruler(
  name: string,
  convention: Convention,
  context: NameContext = {},
): readonly RulerSegment[] {
  const shape = shapeOf(convention);
  if (shape === undefined || illegality(name) !== undefined || isIgnored(name, convention, context)) {
    return [];
  }
  return arrange(name, shape, context).slots.map(({ segment, text, state }) => ({ segment, text, state }));
}

/** False for suggestions with a segment nobody could guess, such as `<service>.order.event.created.v1`. */
export function isComplete(suggestion: string): boolean {
  return !suggestion.includes('<');
}

function isPattern(name: string, context: NameContext): boolean {
  return context.pattern === true && (name.startsWith('^') || /[*+?|()[\]\\]/.test(name));
}

interface FindingFields {
  readonly code: FindingCode;
  readonly level: Finding['level'];
  readonly severity: Severity;
  readonly segment?: string | undefined;
  readonly start: number;
  readonly end: number;
  readonly sentence: Sentence;
  readonly suggestion?: string | undefined;
}

function finding(fields: FindingFields): Finding {
  const { segment, suggestion, ...rest } = fields;
  return {
    ...rest,
    message: english(fields.sentence),
    ...(segment === undefined ? {} : { segment }),
    ...(suggestion === undefined ? {} : { suggestion }),
  };
}

function illegalFinding(
  name: string,
  { why, start, end }: Illegality,
  convention: Convention,
  context: NameContext,
): Finding {
  const suggestion = legalSuggestion(name, convention, context);
  return finding({
    code: 'illegal',
    level: 'illegal',
    severity: 'error',
    start,
    end,
    sentence: why,
    suggestion,
  });
}

/** The conventional name if the words suffice for one, else merely a legal one. */
function legalSuggestion(name: string, convention: Convention, context: NameContext): string | undefined {
  // What is left to the person nobody can guess.
  const legal = gapIn(name) === undefined ? legalised(name) : '';
  const shape = convention.severity === 'off' ? undefined : shapeOf(convention);
  if (legal === '' || shape === undefined) {
    return legal === '' ? undefined : legal;
  }
  // The module's service is not used: a project without a convention needs only a legal name.
  const { suggestion } = arrange(legal, shape, { service: context.service });
  return isComplete(suggestion) && illegality(suggestion) === undefined ? suggestion : legal;
}

function collisionFindings(name: string, context: NameContext): readonly Finding[] {
  const other = collidingName(name, context.existing ?? []);
  if (other === undefined) {
    return [];
  }
  const text = sentence(
    '"{0}" collides with "{1}": Kafka replaces "." with "_" in metric names, so it does not allow both topics.',
    name,
    other,
  );
  const span = { start: 0, end: name.length };
  return [finding({ code: 'collision', level: 'collision', severity: 'warning', ...span, sentence: text })];
}

function segmentFindings(
  name: string,
  arrangement: Arrangement,
  shape: Shape,
  severity: Severity,
): readonly Finding[] {
  const { slots, environments, suggestion } = arrangement;
  const base = { level: 'convention', severity, suggestion } as const;
  const whole = { start: 0, end: name.length };
  const findings: Finding[] = environments.map(({ text, start, end }) =>
    finding({
      ...base,
      code: 'environment',
      segment: 'environment',
      start,
      end,
      sentence: sentence(
        '"{0}" is an environment name. Remove it, so that the topic has the same name in every environment.',
        text,
      ),
    }),
  );
  const missing = slots.filter((slot) => slot.state === 'added');
  if (missing.length > 0) {
    const text = sentence('"{0}" is missing {1}. Expected format: {2}.', name, list(missing), shape.template);
    const segment = missing[0]?.segment;
    findings.push(finding({ ...base, code: 'missing-segment', segment, ...whole, sentence: text }));
  }
  for (const { source, state, segment, rule } of slots) {
    if (state === 'wrong' && source !== undefined) {
      const span = { start: source.start, end: source.end };
      findings.push(
        finding({ ...base, code: 'wrong-segment', segment, ...span, sentence: rule.why(source.text) }),
      );
    }
  }
  if (findings.length === 0 && suggestion !== name) {
    const text = sentence(
      '"{0}" has all segments, but not in the expected format {1}.',
      name,
      shape.template,
    );
    findings.push(finding({ ...base, code: 'segment-order', ...whole, sentence: text }));
  }
  return findings;
}

function list(slots: readonly Slot[]): string {
  return slots.map((slot) => slot.segment).join(', ');
}

/** An event that reads like a command, or the other way round: only when the name conforms otherwise. */
function moodFindings(name: string, arrangement: Arrangement, shape: Shape): readonly Finding[] {
  const slot = arrangement.slots.find(({ segment }) => segment === 'description');
  const type = arrangement.slots.find(({ rule }) => rule.kind === 'type');
  if (slot?.source === undefined || type === undefined || arrangement.suggestion !== name) {
    return [];
  }
  const joiner = slot.rule.joiner;
  const words = slot.text.split(joiner);
  const change = (from: (word: string) => boolean, to: (word: string) => string | undefined) => {
    const changed = words.map((word) => (from(word) ? to(word) : word));
    const texts = arrangement.slots.map((each) => (each === slot ? changed.join(joiner) : each.text));
    return changed.includes(undefined) ? undefined : texts.join(shape.separator);
  };
  const span = { start: slot.source.start, end: slot.source.end };
  const base = { level: 'convention', severity: 'hint', segment: 'description', ...span } as const;
  const isCommand = type.text === 'cmd' || type.text === 'command';
  const isDone =
    words.some(isPast) ||
    words.slice(1).some(isResult) ||
    (words.length > 1 && isExchange(words.at(-1) ?? ''));
  if (type.text === 'event' && isImperative(words[0] ?? '', words.length === 1) && !isDone) {
    const text = sentence(
      'Event names describe what happened, but "{0}" reads like a command. Use the past tense.',
      slot.text,
    );
    const suggestion = change((word) => word === words[0], pastOf);
    return [finding({ ...base, code: 'event-imperative', sentence: text, suggestion })];
  }
  if (isCommand && isPast(words.at(-1) ?? '')) {
    const text = sentence(
      'Command names describe what to do, but "{0}" reads like an event. Use the base form of the verb.',
      slot.text,
    );
    const suggestion = change(isPast, imperativeOf);
    return [finding({ ...base, code: 'command-past-tense', sentence: text, suggestion })];
  }
  return [];
}

function neighbourFindings(name: string, suggestion: string, context: NameContext): readonly Finding[] {
  const others = context.existing ?? [];
  if (others.length === 0) return [];
  const base = { level: 'convention', severity: 'information', start: 0, end: name.length } as const;
  const twin = nearDuplicate(name, others);
  const version = otherVersion(name, others);
  return [
    // That the name is to be the other one is said already where that is the suggestion.
    ...(twin === undefined || twin === suggestion
      ? []
      : [
          finding({
            ...base,
            code: 'near-duplicate',
            sentence: sentence(
              spelling(twin) === spelling(name)
                ? '"{0}" differs from "{1}" only in separators or case. Use one spelling.'
                : '"{0}" differs from "{1}" by one character. Check for a typo.',
              name,
              twin,
            ),
            suggestion: twin,
          }),
        ]),
    ...(version === undefined
      ? []
      : [
          finding({
            ...base,
            code: 'several-versions',
            sentence: sentence('Another version of "{1}" is also in use: "{0}".', version, name),
          }),
        ]),
  ];
}
