/**
 * Enough English to tell `created` (something happened) from `create` (do it): for guesses and hints only,
 * never for a warning.
 */

/** Verbs that name what commands ask for; an entry with a value has an irregular past. */
const verbs: ReadonlyMap<string, string | undefined> = new Map<string, string | undefined>([
  ...regularVerbs(
    'accept activate add allocate apply approve archive assign authorize calculate cancel capture charge',
    'check close complete confirm create deactivate debit decline delete deliver deny describe disable',
    'dispatch download edit enable enroll expire export fail fetch finish fulfill generate import index',
    'initiate insert install invite invoke issue join list load lock merge migrate modify move notify open',
    'order pick place process provision publish pull purge push query receive recalculate refund refresh',
    'register reject release remove rename renew replace request reserve reset resolve restore resume',
    'retrieve retry return revoke rollback save schedule search ship sign start stop store submit subscribe',
    'compensate decrease deduct increase',
    'suspend sync terminate transfer trigger unlock unsubscribe update upload upsert validate verify',
  ),
  ['begin', 'begun'],
  ['buy', 'bought'],
  ['find', 'found'],
  ['get', 'got'],
  ['make', 'made'],
  ['pay', 'paid'],
  ['sell', 'sold'],
  ['send', 'sent'],
  ['withdraw', 'withdrawn'],
  ['write', 'written'],
]);

/** Verbs that are as often nouns: alone they prove nothing. */
const verbsAlsoNouns = new Set(
  (
    'charge debit download export import index issue load lock move order pick place process refund ' +
    'refresh release request reset return schedule sign start stop store sync transfer trigger upload'
  ).split(' '),
);

/** Those that name a thing rather than what is done to it. */
const mostlyNouns = new Set('index issue order place schedule store'.split(' '));

const irregularPasts = new Set(
  (
    'begun bought broken brought built caught chosen done drawn driven fallen forgotten found frozen given ' +
    'gone got held hidden kept left lost made met paid seen sent shown sold spent stolen stuck taken taught told ' +
    'thrown won withdrawn written'
  ).split(' '),
);

/** What is sent for a command, and what comes back. */
const exchanges = /^(?:requests?|reply|replies|responses?|results?)$/;

/** Words for the result of an operation. A name with such a word is an event. */
const outcomes =
  /^(?:ok|success(?:ful)?|succeed|fails?|failures?|errors?|exceptions?|timeouts?|invalid|(?:un)?available|ready)$/;

/**
 * Verbs that are an outcome after their subject (`order-complete`), but a command before it
 * (`complete-order`).
 */
const outcomeVerbs = new Set(['complete', 'expire', 'fail', 'finish']);

/** Nouns for data that is recorded for later inspection. */
const logNouns = /^(?:history|histories|audit|trail|traces?|metrics|stats|statistics)$/;

/** Other nouns for a kind of data. They describe the messages of a domain, and are no domain themselves. */
const dataNouns = /^(?:status|state|info|data|details?|summary|records?|updates|changes|snapshots?|counts?)$/;

/** Nouns for a step of a process. */
const stepNouns =
  /^(?:approval|(?:cancell?|compens|confirm|cre|registr|valid|verific)ation|(?:comple|deduc|dele|rejec)tion)$/;

/** Verbs that are also the name of a domain: `pay` in `pay-history`, but not in `pay-order`. */
const domainVerbs = new Set('dispatch install invite pay query search ship'.split(' '));

/** Words that lead on from a verb to something else than its object. */
const connectingWords = new Set('all and as at by for from in of on or out to up with'.split(' '));

/** Words that end in "ed" and are no pasts. */
const nonPastWords = new Set(
  'bed bleed breed embed exceed feed hundred indeed need proceed red sacred seed shed shred speed succeed wed weed'.split(
    ' ',
  ),
);

/** `created`, `paid`: something has happened. */
export function isPastTense(word: string): boolean {
  return irregularPasts.has(word) || (word.length > 3 && word.endsWith('ed') && !nonPastWords.has(word));
}

/** `create`, `send`: a request; verbs that double as nouns only count when `nounsToo` says so. */
export function isImperative(word: string, includeNouns = false): boolean {
  return verbs.has(word) && (includeNouns || !verbsAlsoNouns.has(word));
}

/** `reply`, `request`: the word before it says to what. */
export function isExchange(word: string): boolean {
  return exchanges.test(word);
}

/**
 * `created`, `create`, `reply`: the word says what is done, `orders` does not. Verbs that double as nouns do
 * so at the end of a name: `payment.refund`, but not `refund.failed`.
 */
export function isAction(word: string, isAtEnd = false): boolean {
  return isResult(word) || isExchange(word) || isImperative(word, isAtEnd && !mostlyNouns.has(word));
}

/** Returns true for a word that reports what happened: `created`, `success`, `timeout`. */
export function isResult(word: string): boolean {
  return isPastTense(word) || outcomes.test(word);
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
 * Returns true if the next word is the result of this one: `refund failed`, `approval request`,
 * `status updated`.
 */
export function startsDescription(word: string, next = ''): boolean {
  const isSubject = isAction(word, true) || stepNouns.test(word) || isDataNoun(word);
  return isSubject && (isResult(next) || isExchange(next));
}

/** `create`, `refund reply`: the words of a description ask for something, or answer. */
export function isCommand([verb = '', ...others]: readonly string[]): boolean {
  const isAlone = !mostlyNouns.has(verb) && others.every(isExchange);
  return (isImperative(verb, isAlone) || others.at(-1) === 'request') && ![verb, ...others].some(isResult);
}

/** What a verb before it is done to: `user` in `get user`, but no word of `get by id` and `create reply`. */
export function isObject(word: string): boolean {
  return !isAction(word) && !connectingWords.has(word);
}

/** `create` → `created`, `cancel` → `cancelled`, `pay` → `paid`; undefined for an unknown verb. */
export function toPastTense(verb: string): string | undefined {
  if (!verbs.has(verb)) {
    return undefined;
  }
  return verbs.get(verb) ?? regularPast(verb);
}

/** `created` → `create`; undefined for an unknown verb. */
export function toImperative(past: string): string | undefined {
  for (const verb of verbs.keys()) {
    if (toPastTense(verb) === past || (verb === 'cancel' && past === 'canceled')) {
      return verb;
    }
  }
  return undefined;
}

/** Verbs that double their last letter; `cancelled` is how most topics spell it. */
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
