/**
 * Word lists that distinguish events (`created`) from commands (`create`). They are only used for guesses and
 * hints, never for warnings.
 */

/** Verbs that commands use, mapped to their past form if it is irregular. */
const verbs: ReadonlyMap<string, string | undefined> = new Map<string, string | undefined>([
  ...regularVerbs(
    'accept activate add allocate apply approve archive assign authorize calculate cancel capture charge',
    'check close complete confirm create deactivate debit decline delete deliver deny describe disable',
    'dispatch download edit enable enroll expire export fail fetch finish fulfill generate import index',
    'initiate insert install invite invoke issue join list load lock merge migrate modify move notify open',
    'order pick place process provision publish pull purge push query receive recalculate refund refresh',
    'register reject release remove rename renew replace request reserve resolve restore resume',
    'retrieve retry return revoke save schedule search ship sign start stop store submit subscribe',
    'compensate decrease deduct increase',
    'suspend sync terminate transfer trigger unlock unsubscribe update upload upsert validate verify',
  ),
  ['begin', 'begun'],
  ['buy', 'bought'],
  ['find', 'found'],
  ['get', 'got'],
  ['make', 'made'],
  ['pay', 'paid'],
  ['reset', 'reset'],
  ['rollback', 'rolled_back'],
  ['sell', 'sold'],
  ['send', 'sent'],
  ['withdraw', 'withdrawn'],
  ['write', 'written'],
]);

/** Verbs that are equally common as nouns, so they do not indicate a command on their own. */
const verbsAlsoNouns = new Set(
  (
    'charge debit download export import index issue load lock move order pick place process refund ' +
    'refresh release request reset return schedule sign start stop store sync transfer trigger upload'
  ).split(' '),
);

/** Verbs that usually name an entity rather than an action. */
const mostlyNouns = new Set('index issue order place schedule store'.split(' '));

const irregularPasts = new Set(
  (
    'begun bought broken brought built caught chosen done drawn driven fallen forgotten found frozen given ' +
    'gone got held hidden kept left lost made met paid seen sent shown sold spent stolen stuck taken taught told ' +
    'thrown won withdrawn written'
  ).split(' '),
);

/** Words for requests and their responses. */
const exchangePattern = /^(?:requests?|reply|replies|responses?|results?)$/;

/** Words for the result of an operation. A name with such a word is an event. */
const outcomePattern =
  /^(?:ok|success(?:ful)?|succeed|fails?|failures?|errors?|exceptions?|timeouts?|invalid|(?:un)?available|ready)$/;

/**
 * Verbs that describe an outcome when they follow a noun (`order-complete`), but a command when they precede
 * it (`complete-order`).
 */
const outcomeVerbs = new Set(['complete', 'expire', 'fail', 'finish']);

/** Nouns for data that is recorded for later inspection. */
const logNouns = /^(?:history|histories|audit|trail|traces?|metrics|stats|statistics)$/;

/** Other nouns for a kind of data. They describe the messages of a domain, and are not domains themselves. */
const dataNouns = /^(?:status|state|info|data|details?|summary|records?|updates|changes|snapshots?|counts?)$/;

/** Nouns for a step of a process. */
const stepNouns =
  /^(?:approval|(?:cancell?|compens|confirm|cre|registr|valid|verific)ation|(?:comple|deduc|dele|rejec)tion)$/;

/**
 * Verbs that can also be the name of a domain. For example, `pay` is a domain in `pay-history`, but a verb in
 * `pay-order`.
 */
const domainVerbs = new Set('dispatch install invite pay query search ship'.split(' '));

/** Words that can follow a verb but are not its object. */
const connectingWords = new Set('all and as at by for from in of on or out to up with'.split(' '));

/** Words that end in "ed" but are not past forms. */
const nonPastWords = new Set(
  'bed bleed breed embed exceed feed hundred indeed need proceed red sacred seed shed shred speed succeed wed weed'.split(
    ' ',
  ),
);

/** Returns true for past forms, such as `created` and `paid`. */
export function isPastTense(word: string): boolean {
  return irregularPasts.has(word) || (word.length > 3 && word.endsWith('ed') && !nonPastWords.has(word));
}

/**
 * Returns true for imperatives, such as `create` and `send`. Verbs that are also nouns only count if
 * `includeNouns` is set.
 */
export function isImperative(word: string, includeNouns = false): boolean {
  return verbs.has(word) && (includeNouns || !verbsAlsoNouns.has(word));
}

/** Returns true for words such as `request` and `reply`. */
export function isExchange(word: string): boolean {
  return exchangePattern.test(word);
}

/**
 * Returns true for actions such as `created`, `create` and `reply`, but not for `orders`. Verbs that are also
 * nouns only count at the end of a name: `payment.refund`, but not `refund.failed`.
 */
export function isAction(word: string, isAtEnd = false): boolean {
  return isResult(word) || isExchange(word) || isImperative(word, isAtEnd && !mostlyNouns.has(word));
}

/** Returns true for a word that reports what happened: `created`, `success`, `timeout`. */
export function isResult(word: string): boolean {
  return isPastTense(word) || outcomePattern.test(word);
}

export function isOutcomeVerb(word: string): boolean {
  return outcomeVerbs.has(word);
}

export function isLogNoun(word: string): boolean {
  return logNouns.test(word);
}

export function isDataNoun(word: string): boolean {
  return isLogNoun(word) || dataNouns.test(word);
}

/** Returns true if the following words show that the first word is a noun: `pay history`, `search failed`. */
export function startsWithNoun([word = '', ...others]: readonly string[]): boolean {
  return domainVerbs.has(word) && (isDataNoun(others[0] ?? '') || others.some((other) => isAction(other)));
}

/**
 * Returns true if the two words form a description: an action, a step or a kind of data, followed by a
 * result, request or reply. Examples are `refund failed`, `approval request` and `status updated`.
 */
export function startsDescription(word: string, next = ''): boolean {
  const isSubject = isAction(word, true) || stepNouns.test(word) || isDataNoun(word);
  return isSubject && (isResult(next) || isExchange(next));
}

/** Returns true if a description is a request or its response, such as `create` or `refund reply`. */
export function isCommand([verb = '', ...others]: readonly string[]): boolean {
  const isAlone = !mostlyNouns.has(verb) && others.every(isExchange);
  return (isImperative(verb, isAlone) || others.at(-1) === 'request') && ![verb, ...others].some(isResult);
}

/**
 * Returns true if the word can be the object of a verb, such as `user` in `get user`. This excludes `by` in
 * `get by id` and `reply` in `create reply`.
 */
export function isObject(word: string): boolean {
  return !isAction(word) && !connectingWords.has(word);
}

/**
 * Converts `create` to `created`, `cancel` to `cancelled` and `pay` to `paid`. Returns undefined for an
 * unknown verb.
 */
export function toPastTense(verb: string): string | undefined {
  if (!verbs.has(verb)) {
    return undefined;
  }
  return verbs.get(verb) ?? regularPast(verb);
}

/** Converts `created` to `create`. Returns undefined for an unknown verb. */
export function toImperative(past: string): string | undefined {
  for (const verb of verbs.keys()) {
    if (toPastTense(verb) === past || (verb === 'cancel' && past === 'canceled')) {
      return verb;
    }
  }
  return undefined;
}

/** Returns the possible imperatives of a past form. For an unknown verb, only one of them is a word. */
export function listBaseForms(past: string): readonly string[] {
  const known = toImperative(past);
  if (known !== undefined) return [known];
  const stem = past.replace(/ed$/, '');
  return [stem, `${stem}e`, stem.replace(/i$/, 'y'), stem.replace(/(.)\1$/, '$1')];
}

/** Verbs that double their last letter in the past form. Most topics use the spelling `cancelled`. */
const doublingVerbs = new Set(['cancel', 'ship', 'stop', 'submit', 'transfer']);

function regularPast(verb: string): string {
  if (verb.endsWith('e')) {
    return `${verb}d`;
  }
  if (/[^aeiou]y$/.test(verb)) {
    return `${verb.slice(0, -1)}ied`;
  }
  return doublingVerbs.has(verb) ? `${verb}${verb.at(-1) ?? ''}ed` : `${verb}ed`;
}

function regularVerbs(...lines: readonly string[]): readonly (readonly [string, undefined])[] {
  return lines.flatMap((line) => line.split(' ')).map((verb) => [verb, undefined] as const);
}
