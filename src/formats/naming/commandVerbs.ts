/** Recognizes a command by its event: `order-create` is a command if `order-created` is also in use. */
import { isNoise } from './extract.ts';
import { isExchange, isPastTense, isResult, listBaseForms } from './verbs.ts';
import { countPrefixWords, listWords, toSingular } from './words.ts';

export class CommandVerbs {
  readonly #prefixes: readonly string[];
  /** The verbs, by the key of the command that would cause an event. */
  readonly #verbs = new Map<string, string>();

  /** @param prefixes the names of the product that a topic name can start with */
  constructor(topics: readonly string[], prefixes: readonly string[]) {
    this.#prefixes = prefixes;
    for (const topic of topics) {
      this.#addEvent(topic);
      // A rename can have added a domain that the command lacks, as in `shop.member.event.coupon_issued.v1`.
      const [, description] = topic.split('.event.');
      if (description !== undefined) this.#addEvent(description);
    }
  }

  /** Returns the verb of a name, if another topic has the same words with that verb in the past tense. */
  find(name: string): string | undefined {
    if (this.#verbs.size === 0) return undefined;
    const words = this.#listWords(name);
    const verb = this.#verbs.get(toKey(words));
    if (verb === undefined || words.some(isResult) || words.some(isExchange)) return undefined;
    // The key also matches a plural noun, as in `order-updates`.
    return words.includes(verb) ? verb : undefined;
  }

  #addEvent(name: string): void {
    const words = this.#listWords(name);
    const index = words.findLastIndex(isPastTense);
    const past = words[index];
    if (past === undefined || words.length < 2) return;
    for (const verb of listBaseForms(past)) this.#verbs.set(toKey(words.with(index, verb)), verb);
  }

  #listWords(name: string): readonly string[] {
    const words = listWords(name);
    return words
      .slice(countPrefixWords(words, this.#prefixes))
      .filter((word, index) => index === 0 || !/^(?:events?|v\d+)$/.test(word))
      .filter((word) => !isNoise(word));
  }
}

/** Ignores the order of the words, because a command can start with its verb. */
function toKey(words: readonly string[]): string {
  return words.map(toSingular).sort().join(' ');
}
