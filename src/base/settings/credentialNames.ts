/** The one list of the words that mark a variable or a setting as a credential. */

/** These words also count if they are joined to others, as in `PGPASSWORD`. */
const distinctWords = [
  'passw(?:or)?d?',
  'passphrase',
  'pwd',
  'secret',
  'token',
  'jwt',
  'credentials?',
  'signature',
  'jaas(?:.config)?',
  'user.info',
  '(?:api|access|account|private|secret|store).?key',
];
/** These words do not count as a part of another word, as in `BYPASS` or `SIGNAL`. */
const wholeWords = ['pass', 'sig', 'authorization'];

/**
 * The source of a case-insensitive pattern for any of the words. In a setting's path or a log line, match it
 * only at the end of a name. The earlier segments name other things, such as the channel `token-events`.
 */
export const credentialWord = `(?:${distinctWords.join('|')}|(?<![a-z])(?:${wholeWords.join('|')})(?![a-z]))`;

/** Kafka's own names begin with `key`, as in `key.serializer`, so it counts only as the last word. */
const credentialName = new RegExp(`${credentialWord}|(?<![a-z])(?:key|pem)$`, 'i');

const credentialHeader = new RegExp(`(?:${credentialWord}|cookie|(?<![a-z])auth)$`, 'i');

/** Returns true for a header such as `Authorization` or `X-Api-Key`, but not for `idempotency-key`. */
export function isCredentialHeader(name: string): boolean {
  return matchesWords(credentialHeader, name);
}

/** Returns true if the name of a variable suggests a credential, such as `DB_PWD` or `signingKey`. */
export function isCredentialName(name: string): boolean {
  return matchesWords(credentialName, name);
}

/** In camel case, a capital starts a word. */
function matchesWords(pattern: RegExp, name: string): boolean {
  return pattern.test(name) || pattern.test(name.replace(/(?<=[a-z])(?=[A-Z])/g, '_'));
}
