/**
 * Which words a text must have before a rule can find anything in it. A search through the text costs a hundredth of parsing it,
 * and in a repository of Kafka tools every file speaks of Kafka, but few name a topic.
 */
import type { Rule } from './rules.ts';

/** What a called or made thing is followed by: arguments, type arguments, a block, a text; or `as`, where it gets another name. */
const called = String.raw`\s*(?:[({<'":\[!?]|as\b)`;

/** Whether some rule may hold somewhere in the text. */
export function wordsOf(rules: readonly Rule[]): (text: string) => boolean {
  const byReceiver = new Map<string, string[]>();
  for (const { form, name, on, hint = on } of rules) {
    const word = inText(name.source) + (form === 'struct' ? '' : called);
    const receiver = hint === undefined ? '' : `${hint.flags} ${hint.source}`;
    byReceiver.set(receiver, [...(byReceiver.get(receiver) ?? []), word]);
  }
  const words = [...byReceiver].map(([receiver, names]) => ({
    receiver: receiver === '' ? undefined : receiverIn(receiver),
    names: new RegExp(names.join('|')),
  }));
  return (text) => words.some(({ receiver, names }) => (receiver?.test(text) ?? true) && names.test(text));
}

/** The receiver's name or type is somewhere in the text, since it is told from there; undefined where that cannot be searched for. */
function receiverIn(receiver: string): RegExp | undefined {
  const at = receiver.indexOf(' ');
  const source = receiver.slice(at + 1);
  return source.includes('(?!') ? undefined : new RegExp(inText(source), receiver.slice(0, at));
}

/** A pattern for a whole word as one for a word in a text. */
function inText(source: string): string {
  return `(?:${source.replace(/(?<![[\\])\^/g, String.raw`(?<![\w$])`).replace(/(?<!\\)\$(?![\w\]])/g, String.raw`(?![\w$])`)})`;
}
