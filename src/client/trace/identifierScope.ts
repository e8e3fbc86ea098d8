/**
 * Decides which parts of a message hold the same identifier as the origin of a trace. A short value such as
 * 13 occurs in many unrelated fields, so only the names of fields and topics can separate order 13 from
 * customer 13.
 */
import { isAction, isResult } from '../../formats/naming/verbs.ts';
import { isCorrelationName } from './traceContext.ts';
import type { TraceRequest } from './traceValue.ts';

/**
 * Path segments that wrap a value without naming it: roots, envelopes, list indexes and Avro union branches.
 */
const wrapperName = /^(?:value|key|payload|data|body|after|before|string|long|int|\d+)$/;
/** Words that follow the entity in a topic's name. */
const suffixWord = /^(?:events?|commands?|cmd|topic|retry|dl[qt]|v?\d+)$/;
const identifierName = /^(.*?)(?:id|key|number|no|ref)$/;

export class IdentifierScope {
  /** The normalized name of the origin. It is `id` for a key. */
  readonly #name: string;
  /**
   * The kind of object that the origin identifies, such as `order`. It is empty for a key or a plain `id`.
   */
  readonly #entity: string | undefined;
  /** Like `#entity`, but a key or a plain `id` takes it from its topic. Undefined if it is unknown. */
  readonly #tracedEntity: string | undefined;
  readonly #originTopic: string;
  readonly #isKey: boolean;
  /** The path of the traced field or header, without list indexes. */
  readonly #path: string | undefined;
  readonly isNumber: boolean;

  constructor({ origin, originTopic = '', value }: TraceRequest) {
    const path =
      origin?.kind === 'field' ? origin.path : origin?.kind === 'header' ? [origin.name] : undefined;
    this.#name = path === undefined ? 'id' : toName(path);
    this.#entity = isCorrelationName(this.#name) ? '' : identifierName.exec(this.#name)?.[1];
    this.#tracedEntity = this.#isPlainId ? findEntity(originTopic) : this.#entity || undefined;
    this.#originTopic = originTopic;
    this.#isKey = origin?.kind === 'key';
    this.#path = path && formatPath(path);
    this.isNumber = /^-?[\d.]+$/.test(value);
  }

  /** True if the origin is a key or a plain `id`. */
  get #isPlainId(): boolean {
    return this.#name === 'id';
  }

  /** A price of 200 is not the key 200. Such collisions are rare for text. */
  get includesKeys(): boolean {
    return !this.isNumber || this.#entity !== undefined;
  }

  /** @param path the path of a field, or the name of a header */
  includesField(topic: string, path: readonly string[]): boolean {
    const name = toName(path);
    if (name === this.#name || name === this.#tracedEntity) return true;
    if (isCorrelationName(name)) return this.#entity !== undefined;
    const entity = identifierName.exec(name)?.[1];
    if (entity === undefined || this.#entity === undefined) return false;
    if (entity === '') return this.isNumber || this.#entity === '' || isNamedAfter(topic, this.#entity);
    if (this.#entity !== '') return entity === this.#entity;
    return isNamedAfter(this.#originTopic || topic, entity);
  }

  /** Returns true for the field that refers to the traced entity in any topic, such as `orderId`. */
  isEntityField(path: readonly string[]): boolean {
    if (this.#tracedEntity === undefined) return false;
    return toName(path) === (this.#isPlainId ? `${this.#tracedEntity}id` : this.#name);
  }

  /** Returns true for the `id` of a message in the topic whose key is traced. */
  isOriginId(topic: string, path: readonly string[]): boolean {
    return this.#isKey && topic === this.#originTopic && path[0] === 'value' && toName(path) === 'id';
  }

  /** @param path undefined for the key */
  isTracedPart(topic: string, path: readonly string[] | undefined): boolean {
    if (topic !== this.#originTopic) return false;
    if (this.#isKey) return path === undefined;
    // The path of the origin can omit `key` or `value`.
    return path !== undefined && [path, path.slice(1)].some((part) => formatPath(part) === this.#path);
  }

  /** Returns true for `orderId` and `order` in a trace of an order. Its `orderNumber` can differ. */
  isNamedAfterEntity(path: readonly string[]): boolean {
    const name = toName(path);
    if (name === this.#name) return !this.#isPlainId;
    if (this.#tracedEntity === undefined || !this.#name.endsWith('id')) return false;
    const entity = name.replace(/id$/, '');
    if (name === this.#tracedEntity || entity === this.#tracedEntity) return true;
    // The entity of `purchase-orders` is also called `purchaseOrder`.
    return this.#isPlainId && entity.endsWith(this.#tracedEntity) && isNamedAfter(this.#originTopic, entity);
  }
}

/** Returns `entity` for `orderId`, `correlation` for `X-Request-Id`, and `plain` for `id`. */
export function classifyName(path: readonly string[]): 'entity' | 'correlation' | 'plain' {
  const name = toName(path);
  if (isCorrelationName(name)) return 'correlation';
  return identifierName.exec(name)?.[1] === '' ? 'plain' : 'entity';
}

/** Returns one path for each identifier, such as `orderId` and `X-Order-Id`. Other fields are omitted. */
export function selectIdentifiers(paths: readonly (readonly string[])[]): readonly (readonly string[])[] {
  const byName = new Map(paths.map((path) => [toName(path), path]));
  return [...byName].filter(([name]) => identifierName.test(name)).map(([, path]) => path);
}

function formatPath(path: readonly string[]): string {
  return path.filter((name) => !/^\d+$/.test(name)).join('.');
}

/** Returns `order` for `shop.orders`, `order-created` and `shop.order.event.paid.v1`. */
function findEntity(topic: string): string | undefined {
  const words = toWords(topic);
  const end = words.findIndex(
    (word, index) => index > 0 && (suffixWord.test(word) || isResult(word) || isAction(word)),
  );
  const entity = words[(end < 0 ? words.length : end) - 1];
  return entity ? toSingular(entity) : undefined;
}

/** Returns `orderid` for `order_id`, `X-Order-Id`, `orderIds[0]`, `order.id` and `orders[0].id`. */
function toName(path: readonly string[]): string {
  const names = path.filter((name) => !wrapperName.test(name));
  const words = toWords(names.at(-1) ?? path.at(-1) ?? '').map((word) =>
    word.replace(/^(id|key|number|ref)s$/, '$1'),
  );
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
