/**
 * Checks that a topic name is valid in Kafka, does not collide with another name, and follows the naming
 * convention. `.kafka` files, Create Topic, the tree view and the command line all use this check. This
 * module does not search text for names.
 */

import type {
  FindingCode,
  FindingSeverity,
  NameContext,
  NamingConvention,
  NamingFinding,
  RulerSegment,
} from './convention.ts';
import { explainDerivedName } from './derivedNames.ts';
import { isIgnored } from './ignored.ts';
import { matchTemplate, type SegmentSlot, type TemplateMatch } from './matchTemplate.ts';
import { getIntendedName } from './misspellings.ts';
import { getNameTemplate, type NameTemplate } from './nameTemplate.ts';
import { type Sentence, sentence, toEnglish } from './sentence.ts';
import { similarNameFindings } from './similarNameFindings.ts';
import { suggestName } from './suggestName.ts';
import {
  findCollidingName,
  findPlaceholder,
  type TopicNameError,
  toValidName,
  validateTopicName,
} from './validity.ts';
import { isExchange, isImperative, isPastTense, isResult, toImperative, toPastTense } from './verbs.ts';

export type NameVerdict = 'conforming' | 'convention' | 'illegal' | 'collision' | 'ignored';

/**
 * Returns all findings for a topic name, with the most severe first. An invalid name gets exactly one
 * finding. A convention with an invalid template produces no findings.
 */
export function checkTopicName(
  name: string,
  convention: NamingConvention,
  context: NameContext = {},
): readonly NamingFinding[] {
  if (isPattern(name, context)) {
    return [];
  }
  const validationError = validateTopicName(name);
  if (validationError !== undefined) {
    return [illegalFinding(name, validationError, convention, context)];
  }
  const findings = collisionFindings(name, context);
  const template = getNameTemplate(convention);
  if (convention.severity === 'off' || template === undefined || isIgnored(name, convention, context)) {
    return findings;
  }
  const match = matchTemplate(name, template, context);
  const derivation = context.origin === undefined ? explainDerivedName(name) : context.origin.derivation;
  if (derivation !== undefined && match.suggestion !== name) {
    const commonFields = {
      level: 'convention',
      severity: convention.severity,
      start: 0,
      end: name.length,
    } as const;
    return [...findings, createFinding({ ...commonFields, code: 'derived-name', sentence: derivation })];
  }
  const { suggestion } = suggestName(name, template, context, match);
  const violations = [
    ...segmentFindings(name, match, template, convention.severity).map((finding) => ({
      ...finding,
      suggestion,
    })),
    ...tenseFindings(name, match, template),
  ];
  const notes = similarNameFindings(name, match.suggestion, context);
  // A name that is being typed into a form may be a new topic, which needs its own suggestion.
  const existingName = context.origin?.project?.isUsed ? getIntendedName(notes) : undefined;
  if (existingName === undefined) return [...findings, ...violations, ...notes];
  // A suggestion would keep the typo.
  const corrections = violations.map(({ suggestion: _, ...finding }) => ({ ...finding, existingName }));
  return [...findings, ...corrections, ...notes];
}

/**
 * Returns the verdict for a name. A name still conforms if it only has hints or notes about similar names.
 */
export function getVerdict(
  name: string,
  convention: NamingConvention,
  context: NameContext = {},
): NameVerdict {
  return verdictFromFindings(
    checkTopicName(name, { ...convention, severity: 'warning' }, context),
    name,
    convention,
    context,
  );
}

/**
 * Returns both the findings and the verdict. The name is checked only once if the convention's severity is
 * warning or error.
 */
export function evaluateName(
  name: string,
  convention: NamingConvention,
  context: NameContext = {},
): { readonly findings: readonly NamingFinding[]; readonly verdict: NameVerdict } {
  const findings = checkTopicName(name, convention, context);
  const reportsViolations = convention.severity === 'error' || convention.severity === 'warning';
  const verdict = reportsViolations
    ? verdictFromFindings(findings, name, convention, context)
    : getVerdict(name, convention, context);
  return { findings, verdict };
}

/**
 * Derives the verdict from findings. The findings must have been computed with the convention's severity set
 * to warning or error.
 */
function verdictFromFindings(
  findings: readonly NamingFinding[],
  name: string,
  convention: NamingConvention,
  context: NameContext,
): NameVerdict {
  if (isPattern(name, context)) {
    return 'ignored';
  }
  const template = getNameTemplate(convention);
  const first = findings.find(({ severity }) => severity === 'error' || severity === 'warning');
  if (first === undefined) {
    return template === undefined || isIgnored(name, convention, context) ? 'ignored' : 'conforming';
  }
  return first.level;
}

/**
 * Returns the segments of the suggested name. The Publish form shows them below its topic field, in a row
 * called the ruler. If the name conforms, all segments have the state `kept`. The result is empty if the name
 * is invalid, ignored or empty, or if the template is invalid.
 */
export function getRulerSegments(
  name: string,
  convention: NamingConvention,
  context: NameContext = {},
): readonly RulerSegment[] {
  const template = getNameTemplate(convention);
  if (
    template === undefined ||
    validateTopicName(name) !== undefined ||
    isIgnored(name, convention, context)
  ) {
    return [];
  }
  return suggestName(name, template, context).slots.map(({ segment, text, state }) => ({
    segment,
    text,
    state,
  }));
}

/** Returns false if the suggestion contains a placeholder, as in `<service>.order.event.created.v1`. */
export function isCompleteSuggestion(suggestion: string): boolean {
  return !suggestion.includes('<');
}

function isPattern(name: string, context: NameContext): boolean {
  return context.pattern === true && (name.startsWith('^') || /[*+?|()[\]\\]/.test(name));
}

interface FindingFields {
  readonly code: FindingCode;
  readonly level: NamingFinding['level'];
  readonly severity: FindingSeverity;
  readonly segment?: string | undefined;
  readonly start: number;
  readonly end: number;
  readonly sentence: Sentence;
  readonly suggestion?: string | undefined;
}

function createFinding(fields: FindingFields): NamingFinding {
  const { segment, suggestion, ...rest } = fields;
  return {
    ...rest,
    message: toEnglish(fields.sentence),
    ...(segment === undefined ? {} : { segment }),
    ...(suggestion === undefined ? {} : { suggestion }),
  };
}

function illegalFinding(
  name: string,
  { reason, start, end }: TopicNameError,
  convention: NamingConvention,
  context: NameContext,
): NamingFinding {
  const suggestion = suggestValidName(name, convention, context);
  return createFinding({
    code: 'illegal',
    level: 'illegal',
    severity: 'error',
    start,
    end,
    sentence: reason,
    suggestion,
  });
}

/**
 * Suggests a replacement for an invalid name. If the name has enough words to fill all segments, the
 * suggestion follows the convention. Otherwise the suggestion is just a name that Kafka accepts.
 */
function suggestValidName(
  name: string,
  convention: NamingConvention,
  context: NameContext,
): string | undefined {
  // A name with a placeholder gets no suggestion, because the value of the placeholder is unknown.
  const validName = findPlaceholder(name) === undefined ? toValidName(name) : '';
  const template = convention.severity === 'off' ? undefined : getNameTemplate(convention);
  if (validName === '' || template === undefined) {
    return validName === '' ? undefined : validName;
  }
  // Use only the configured service, not one guessed from the module name. If the project has no naming
  // configuration, a name that Kafka accepts is enough.
  const { suggestion } = matchTemplate(validName, template, { service: context.service });
  return isCompleteSuggestion(suggestion) && validateTopicName(suggestion) === undefined
    ? suggestion
    : validName;
}

function collisionFindings(name: string, context: NameContext): readonly NamingFinding[] {
  const collidingName = findCollidingName(name, context.existing ?? []);
  if (collidingName === undefined) {
    return [];
  }
  const message = sentence(
    '"{0}" collides with "{1}": Kafka replaces "." with "_" in metric names, so it does not allow both topics.',
    name,
    collidingName,
  );
  const span = { start: 0, end: name.length };
  return [
    createFinding({ code: 'collision', level: 'collision', severity: 'warning', ...span, sentence: message }),
  ];
}

function segmentFindings(
  name: string,
  match: TemplateMatch,
  template: NameTemplate,
  severity: FindingSeverity,
): readonly NamingFinding[] {
  const { slots, environments, suggestion } = match;
  const commonFields = { level: 'convention', severity, suggestion } as const;
  const wholeNameSpan = { start: 0, end: name.length };
  const findings: NamingFinding[] = environments.map(({ text, start, end }) =>
    createFinding({
      ...commonFields,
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
  const missingSlots = slots.filter((slot) => slot.state === 'added');
  if (missingSlots.length > 0) {
    const message = sentence(
      '"{0}" is missing {1}. Expected format: {2}.',
      name,
      formatSegmentNames(missingSlots),
      template.source,
    );
    const segment = missingSlots[0]?.segment;
    findings.push(
      createFinding({
        ...commonFields,
        code: 'missing-segment',
        segment,
        ...wholeNameSpan,
        sentence: message,
      }),
    );
  }
  for (const { source, state, segment, rule } of slots) {
    if (state === 'wrong' && source !== undefined) {
      const span = { start: source.start, end: source.end };
      findings.push(
        createFinding({
          ...commonFields,
          code: 'wrong-segment',
          segment,
          ...span,
          sentence: rule.explain(source.text),
        }),
      );
    }
  }
  if (findings.length === 0 && suggestion !== name) {
    const message = sentence(
      '"{0}" has all segments, but not in the expected format {1}.',
      name,
      template.source,
    );
    findings.push(
      createFinding({ ...commonFields, code: 'segment-order', ...wholeNameSpan, sentence: message }),
    );
  }
  return findings;
}

function formatSegmentNames(slots: readonly SegmentSlot[]): string {
  return slots.map((slot) => slot.segment).join(', ');
}

/**
 * Reports an event that reads like a command, or the reverse. This only applies to names that otherwise
 * conform.
 */
function tenseFindings(name: string, match: TemplateMatch, template: NameTemplate): readonly NamingFinding[] {
  const descriptionSlot = match.slots.find(({ segment }) => segment === 'description');
  const typeSlot = match.slots.find(({ rule }) => rule.kind === 'type');
  if (descriptionSlot?.source === undefined || typeSlot === undefined || match.suggestion !== name) {
    return [];
  }
  const joiner = descriptionSlot.rule.joiner;
  const words = descriptionSlot.text.split(joiner);
  const suggestWithVerbs = (
    shouldConvert: (word: string) => boolean,
    convert: (word: string) => string | undefined,
  ) => {
    const convertedWords = words.map((word) => (shouldConvert(word) ? convert(word) : word));
    const texts = match.slots.map((other) =>
      other === descriptionSlot ? convertedWords.join(joiner) : other.text,
    );
    return convertedWords.includes(undefined) ? undefined : texts.join(template.separator);
  };
  const span = { start: descriptionSlot.source.start, end: descriptionSlot.source.end };
  const commonFields = { level: 'convention', severity: 'hint', segment: 'description', ...span } as const;
  const isCommand = typeSlot.text === 'cmd' || typeSlot.text === 'command';
  const describesResult =
    words.some(isPastTense) ||
    words.slice(1).some(isResult) ||
    (words.length > 1 && isExchange(words.at(-1) ?? ''));
  if (typeSlot.text === 'event' && isImperative(words[0] ?? '', words.length === 1) && !describesResult) {
    const message = sentence(
      'Event names describe what happened, but "{0}" reads like a command. Use the past tense.',
      descriptionSlot.text,
    );
    const suggestion = suggestWithVerbs((word) => word === words[0], toPastTense);
    return [createFinding({ ...commonFields, code: 'event-imperative', sentence: message, suggestion })];
  }
  if (isCommand && isPastTense(words.at(-1) ?? '')) {
    const message = sentence(
      'Command names describe what to do, but "{0}" reads like an event. Use the base form of the verb.',
      descriptionSlot.text,
    );
    const suggestion = suggestWithVerbs(isPastTense, toImperative);
    return [createFinding({ ...commonFields, code: 'command-past-tense', sentence: message, suggestion })];
  }
  return [];
}
