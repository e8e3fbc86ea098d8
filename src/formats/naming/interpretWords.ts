/** Guesses the domain, type and description of a topic from its words and the modules that use it. */
import type { ProjectWords } from './convention.ts';
import {
  isAction,
  isExchange,
  isImperative,
  isLogNoun,
  isObject,
  isOutcomeVerb,
  isResult,
  startsWithNoun,
  toPastTense,
} from './verbs.ts';
import { countPrefixWords, listWords, toSingular } from './words.ts';

type MessageType = 'event' | 'cmd' | 'log';

interface Evidence
  extends Pick<
    ProjectWords,
    'domains' | 'topicDomains' | 'publishers' | 'readers' | 'isUsed' | 'commandVerb'
  > {
  /** The parts of the name that end in a dot. */
  readonly namespaces: readonly string[];
}

interface Meaning {
  readonly domain: string | undefined;
  readonly type: MessageType;
  readonly description: string | undefined;
}

/** The entity that a name is about, and the remaining words. */
interface Clause {
  readonly subject: readonly string[];
  readonly rest: readonly string[];
  readonly isVerbFirst: boolean;
}

/** Phrases whose words mean something else on their own. */
const phrases =
  /\b(?:(?:sign|log|check|opt|top|pick|follow|set|sold|time|drop|cash) (?:up|in|out|off)|out of \w+|dead letters?)\b/g;
/** Words that start a description, and are never a domain. */
const descriptionStart = /_|^(?:sign(?:up|in)|log(?:in|out)|new|low|high|raw|forgot|daily|welcome)$/;
const chatNouns = /^chat(?:s|ting)?$/;
/** Verbs that usually request work from another module, even after a noun. */
const commandVerbs = new Set(
  [
    'get find list fetch query check validate verify send notify',
    'reserve release decrease increase deduct restore rollback compensate',
  ].flatMap((line) => line.split(' ')),
);

export function interpretWords(allWords: readonly string[], evidence: Evidence): Meaning {
  const tokens = joinPhrases(allWords.filter((_word, index) => !isFiller(allWords, index)));
  // In `event-created`, the event is the entity.
  const hasEventEntity = tokens[0] === 'event' && tokens.length === 2 && isAction(tokens[1] ?? '');
  const typeIndex = hasEventEntity ? -1 : tokens.findLastIndex((word) => toType(word) !== undefined);
  const words = tokens.filter((_word, index) => index !== typeIndex);
  const clause = findClause(words, evidence);
  const type = toType(tokens[typeIndex] ?? '') ?? guessType(clause, evidence);
  const { subject, rest } = clause;
  const owner = findOwner(type, evidence);
  const isDomain = [evidence.domains, evidence.topicDomains, evidence.namespaces].some(
    (names) => countPrefixWords(subject, names) > 0,
  );
  const usesOwner = owner !== undefined && !isDomain && rest.length > 0 && !mentions([owner], words);
  if (subject.length === 0 || usesOwner) return { domain: owner, type, description: describe(words, type) };
  const spelling = subject.join('-');
  const domain =
    [toSingular(spelling), `${spelling}s`].find((name) => evidence.domains.includes(name)) ?? spelling;
  // A new name such as `orders` is probably unfinished, so its description remains a placeholder.
  const lacksDescription = rest.length === 0 || (type === 'cmd' && rest.join() === 'requests');
  const isStream = lacksDescription && (evidence.isUsed || typeIndex !== -1);
  return { domain, type, description: isStream ? describeStream(domain, type) : describe(rest, type) };
}

/** Returns true for `after` in `product.after.create`, and for `message` in `stock-created-message`. */
function isFiller(words: readonly string[], index: number): boolean {
  const [word = '', next, ...others] = words.slice(index);
  if (word === 'after') return index === 1 && others.length === 0 && isImperative(next ?? '');
  if (!/^(?:message|msg)$/.test(word) || next !== undefined || index < 2) return false;
  // In a chat, or after a verb such as `send`, the message is the entity.
  if (words.some((other) => chatNouns.test(other))) return false;
  const verb = words[index - 1] ?? '';
  if (verb === 'sent' || verb === 'received') return false;
  return isResult(verb) || verb === 'create' || verb === 'update';
}

function joinPhrases(words: readonly string[]): readonly string[] {
  const text = words.join(' ').replace(phrases, (phrase) => phrase.replaceAll(' ', '_'));
  return text === '' ? [] : text.split(' ');
}

function toType(word: string): MessageType | undefined {
  if (/^(?:evt|event)s?$/.test(word)) return 'event';
  if (/^(?:cmd|command)s?$/.test(word)) return 'cmd';
  return /^logs?$/.test(word) ? 'log' : undefined;
}

function findClause(words: readonly string[], { domains, namespaces, commandVerb }: Evidence): Clause {
  const [first = '', second] = words;
  const splitAt = (start: number, length: number): Clause => ({
    subject: words.slice(start, start + length),
    rest: words.toSpliced(start, length),
    isVerbFirst: start > 0,
  });
  const domainLength = countPrefixWords(words, domains);
  if (domainLength > 0) return splitAt(0, domainLength);
  const objectLength = countPrefixWords(words.slice(1), domains);
  if (descriptionStart.test(first)) return splitAt(1, objectLength);
  const startsWithVerb = isAction(first, objectLength > 0) && !startsWithNoun(words);
  if (startsWithVerb || first === commandVerb) {
    const hasObject = second !== undefined && isObject(second);
    return splitAt(1, Math.max(objectLength, hasObject ? 1 : 0));
  }
  const nouns = namespaces.filter((name) => listWords(name).every(isObject));
  return splitAt(0, Math.max(1, countPrefixWords(words, nouns)));
}

/** A topic carries events, unless its words, its direction or another topic show a command. */
function guessType(
  { subject, rest, isVerbFirst }: Clause,
  { publishers, readers, commandVerb }: Evidence,
): MessageType {
  const last = rest.at(-1) ?? '';
  if (rest.some(isResult)) return 'event';
  if (rest.some((word) => word === commandVerb)) return 'cmd';
  if (/^req(?:uests?)?$/.test(last)) return 'cmd';
  if (isLogNoun(last || subject.join())) return 'log';
  // A module does not send commands to itself.
  const isFromOwner = mentions(publishers, subject) && !mentions(readers, subject);
  if (isExchange(last) || isFromOwner) return 'event';
  if (isVerbFirst) return isImperative(rest[0] ?? '', true) || rest[0] === 'request' ? 'cmd' : 'event';
  if (isOutcomeVerb(last)) return 'event';
  if (rest.some((word) => commandVerbs.has(word))) return 'cmd';
  const isToOwner = mentions(readers, subject) && !mentions(publishers, subject);
  return isToOwner && rest.some((word) => isAction(word, true)) ? 'cmd' : 'event';
}

/** An event belongs to the module that publishes it, and a command to the module that executes it. */
function findOwner(type: MessageType, { publishers, readers }: Evidence): string | undefined {
  const modules = type === 'cmd' ? readers : publishers;
  return modules.length === 1 ? modules[0] : undefined;
}

function mentions(modules: readonly string[], words: readonly string[]): boolean {
  const moduleWords = modules.flatMap(listWords).map(toSingular);
  return words.some((word) => moduleWords.includes(toSingular(word)));
}

/** Puts the verb of an event last and in the past tense: `update status` becomes `status_updated`. */
function describe(words: readonly string[], type: MessageType): string | undefined {
  const [first, ...others] = words;
  if (first === undefined) return undefined;
  if (type !== 'event') return words.join('_');
  const ordered = isImperative(first) && others.every(isObject) ? [...others, first] : words;
  const last = ordered.at(-1) ?? '';
  const hasResult = ordered.slice(0, -1).some(isResult);
  if (hasResult) return ordered.join('_');
  const past = isAction(last, words.length === 1) ? toPastTense(last) : toPrefixedPastTense(last);
  return ordered.with(-1, past ?? last).join('_');
}

/** Converts a known verb with a prefix, such as `reopen` or `unpublish`. */
function toPrefixedPastTense(word: string): string | undefined {
  const [, prefix, verb = ''] = /^(re(?!search)|un)(.+)$/.exec(word) ?? [];
  return isImperative(verb) ? `${prefix}${toPastTense(verb)}` : undefined;
}

/** Returns the description for a name that has only a domain, such as `order-events`. */
function describeStream(domain: string, type: MessageType): string {
  if (type === 'log') return 'recorded';
  const isDelivery = /^(?:notification|e?mail|sms|alarm|alert)s?$/.test(domain);
  if (type === 'cmd') return isDelivery ? 'send' : 'process';
  if (chatNouns.test(domain)) return 'sent';
  return isDelivery ? 'requested' : 'changed';
}
