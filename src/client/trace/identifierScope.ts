/**
 * Decides which parts of a message hold the same identifier as the origin of a trace. A short value such as
 * 13 occurs in many unrelated fields, so only the names of fields and topics can separate order 13 from
 * customer 13.
 */
import { isCorrelationName } from './traceContext.ts';
import type { TraceRequest } from './traceValue.ts';

/**
 * Path segments that wrap a value without naming it: roots, envelopes, list indexes and Avro union branches.
 */
const wrapperName = /^(?:value|key|payload|data|body|after|before|string|long|int|\d+)$/;
const identifierName = /^(.*?)(?:id|key|number|no|ref)$/;

export class IdentifierScope {
  /** The normalized name of the origin. It is `id` for a key. */
  readonly #name: string;
  /**
   * The kind of object that the origin identifies, such as `order`. It is empty for a key or a plain `id`.
   */
  readonly #entity: string | undefined;
  readonly #originTopic: string;
  readonly #isNumber: boolean;

  constructor({ origin, originTopic = '', value }: TraceRequest) {
    const path =
      origin?.kind === 'field' ? origin.path : origin?.kind === 'header' ? [origin.name] : undefined;
    this.#name = path === undefined ? 'id' : toName(path);
    this.#entity = isCorrelationName(this.#name) ? '' : identifierName.exec(this.#name)?.[1];
    this.#originTopic = originTopic;
    this.#isNumber = /^-?[\d.]+$/.test(value);
  }

  /** Customer 7 is not the key 7 of the topic `orders`. Such collisions are rare for text. */
  includesKey(topic: string): boolean {
    return !this.#isNumber || this.#identifiesMessagesOf(topic);
  }

  /** @param path the path of a field, or the name of a header */
  includesField(topic: string, path: readonly string[]): boolean {
    const name = toName(path);
    if (name === this.#name) return true;
    if (isCorrelationName(name)) return this.#entity !== undefined;
    const entity = identifierName.exec(name)?.[1];
    if (entity === undefined) return false;
    if (entity === '') return this.#identifiesMessagesOf(topic);
    if (this.#entity !== '') return entity === this.#entity;
    return isNamedAfter(this.#originTopic || topic, entity);
  }

  #identifiesMessagesOf(topic: string): boolean {
    return this.#entity === '' || (this.#entity !== undefined && isNamedAfter(topic, this.#entity));
  }
}

/** Returns `orderid` for `orderId`, `order_id`, `X-Order-Id`, `order.id` and `orders[0].id`. */
function toName(path: readonly string[]): string {
  const names = path.filter((name) => !wrapperName.test(name));
  const words = toWords(names.at(-1) ?? path.at(-1) ?? '');
  const name = words.slice(words[0] === 'x' && words.length > 1 ? 1 : 0).join('');
  return name === 'id' ? `${toSingular(toWords(names.at(-2) ?? '').join(''))}id` : name;
}

/** Returns true if consecutive words of the topic's name form the entity, as `sales-orders` does `order`. */
function isNamedAfter(topic: string, entity: string): boolean {
  const words = toWords(topic).map(toSingular);
  const singular = toSingular(entity);
  return words.some((word, index) => word === singular || word + words[index + 1] === singular);
}

function toWords(name: string): readonly string[] {
  return name
    .replace(/([a-z\d])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^\p{L}\d]+/u);
}

function toSingular(word: string): string {
  return word.replace(/ies$/, 'y').replace(/(?<=ss|x|ch|sh)es$|(?<!s)s$/, '');
}
