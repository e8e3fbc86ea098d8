/**
 * Finds literals that are labelled as a topic, as in `TOPIC = "orders"` or `topic: 'orders'`, without
 * parsing. Other messaging systems have topics too, so such a literal counts only if the same name is a Kafka
 * topic elsewhere in the project.
 */
import type { NameOccurrence } from '../recogniserResult.ts';
import { mentionsKafka, mentionsOtherBroker, usesOtherBroker } from '../text/brokerKeywords.ts';

const label = String.raw`topic(?:_?name|_[A-Z_]{1,60})?["']?\]?`;
/**
 * The syntax between label and literal: an assignment with an optional type, a colon, an opening parenthesis,
 * or SQL's `DEFAULT`.
 */
const separator = String.raw`(?:\s*:\s*str(?:ing)?)?\s*(?::=?|=>?|\()|\s[\w ()]{1,40}\sDEFAULT`;
const labelledLiteral = new RegExp(
  String.raw`${label}(?:${separator})\s*(["'])([\w.-]{3,249})\1(?!\s*\+)`,
  'gi',
);
const otherLabel = /_(?:GROUP|KEY|PREFIX|SUFFIX|CONFIG|HEADER)(?![A-Z])/;
/** A property with a sentence, which shows that `topic` next to it is the subject of an article. */
const articleProperty = /\b(?:title|headline|heading|question|answer)["']?\s*[:=]\s*["'`][^"'`\n ]+ /i;
/** A call that publishes or subscribes, as in the Pub/Sub API of Redis. */
const pubSubCall = /\.p?(?:publish|subscribe|convertAndSend)(?:Async)?\(/i;
const commentStart = /(?:^|\s)(?:\/\/|#|\/?\*|--)/;
/**
 * The maximum number of literals per file. A file with more is either a data file or a test of a Kafka tool,
 * and the library rules already cover such tests.
 */
const maxLiterals = 100;

export function findLabelledLiterals(text: string): readonly NameOccurrence[] {
  const literals: NameOccurrence[] = [];
  for (const { 0: match, 2: name = '', index } of text.matchAll(labelledLiteral)) {
    const before = text.slice(Math.max(0, index - 200), index);
    // A quoted key in lower case usually belongs to the body of a message or a response.
    if (/^topic["']/.test(match) || otherLabel.test(match.slice(0, -name.length))) continue;
    const lineStart = before.slice(before.lastIndexOf('\n') + 1);
    if (commentStart.test(lineStart) || isInSentence(lineStart, match) || isOtherClass(lineStart, match))
      continue;
    const after = text.slice(index, index + 200);
    if (mentionsOtherBroker(before + after) || isArticle(before, after)) continue;
    const end = index + match.length - 1;
    if (literals.push({ name, start: end - name.length, end, tentative: 'label' }) === maxLiterals) break;
  }
  return literals.length > 0 && isForOtherBroker(text) ? [] : literals;
}

/** Returns true if the label is inside a string, such as a test's title or an error text. SQL is code. */
function isInSentence(lineStart: string, match: string): boolean {
  const isQuotedKey = /^\w+["']/.test(match);
  const openString = /["'`].*/.exec(lineStart.replace(/^(?:[^"'`]|"[^"]*"|'[^']*'|`[^`]*`)*/, ''))?.[0];
  return (
    !isQuotedKey &&
    openString !== undefined &&
    !/\b(?:WHERE|where|SET|AND|DEFAULT)\b/.test(openString + match)
  );
}

/** Returns true for a constructor such as `Topic("news")`. The library rules cover Kafka's own classes. */
function isOtherClass(lineStart: string, match: string): boolean {
  const prefix = /(?:\bnew\s+[\w.]*|(?<![\w.@[])(?:[A-Z]\w*)?)$/.exec(lineStart)?.[0];
  return /^Topic\s*\(/.test(match) && prefix !== undefined && !/Kafka|New|Create|With/.test(prefix);
}

/** Tests the other properties of the object or call that contains the label. */
function isArticle(before: string, after: string): boolean {
  const properties = before.replace(/^.*[{}()]/s, '') + after.replace(/[{}()].*/s, '');
  return articleProperty.test(properties) && !mentionsKafka(before + after);
}

/** Redis is often only a cache, so it counts only if the file publishes or subscribes without Kafka. */
function isForOtherBroker(text: string): boolean {
  if (usesOtherBroker(text)) return true;
  return /redis|jedis/i.test(text) && pubSubCall.test(text) && !mentionsKafka(text);
}
