/**
 * An index of the setting keys that programs pass to Kafka as topics. See `RecogniserInput.topicProperties`.
 */
import { relaxSpelling, toDottedKey } from '../../../base/settings/settingKeys.ts';

/** The part of a key that matches any entry of a map. See `createKeyPattern`. */
const anyEntry = '*';

/** Caches the index for each set of keys. All files of a scan share one set, so it is indexed only once. */
const indexes = new WeakMap<ReadonlySet<string>, TopicKeyIndex>();

export class TopicKeyIndex {
  readonly #size: number;
  readonly #keys: ReadonlySet<string>;
  readonly #patterns: readonly KeyPattern[];
  readonly #firstWords: RegExp | undefined;

  static of(keys: ReadonlySet<string>): TopicKeyIndex {
    const cached = indexes.get(keys);
    const index = cached !== undefined && cached.#size === keys.size ? cached : new TopicKeyIndex(keys);
    indexes.set(keys, index);
    return index;
  }

  private constructor(keys: ReadonlySet<string>) {
    this.#size = keys.size;
    this.#keys = new Set([...keys].map(normaliseKey));
    this.#patterns = [...keys].flatMap((key) => createKeyPattern(key) ?? []);
    const word = /[A-Z]?[a-z\d]+|[A-Z\d]+/;
    const words = new Set(
      [...keys].flatMap(
        (key) => word.exec(key.split(/[.:]/).findLast((part) => part !== anyEntry) ?? '') ?? [],
      ),
    );
    this.#firstWords = words.size === 0 ? undefined : new RegExp([...words].join('|'), 'i');
  }

  /** Tests a whole key in any spelling: `app.order-topic`, `App:OrderTopic`, `APP_ORDER_TOPIC`. */
  has(key: string): boolean {
    if (this.#size === 0) return false;
    return this.#keys.has(normaliseKey(key)) || this.#patterns.some((pattern) => pattern.test(key));
  }

  /** Tests the name of an environment variable, which matches at any nesting level of a file. */
  hasVariable(name: string): boolean {
    return (/^[A-Z][A-Z\d_]*$/.test(name) || name.includes('__')) && this.has(name);
  }

  /**
   * A cheap test before parsing. Returns true if the text may set one of the keys. For `app.order-topic`, it
   * searches for `order`, because that word is the same in all spellings of the key.
   */
  mayBeSetIn(text: string): boolean {
    return this.#firstWords?.test(text) === true;
  }
}

/**
 * Returns the same key for `app.orderTopic`, `app.order-topic[0]` and `APP_ORDER_TOPIC`, as in Spring's
 * relaxed binding.
 */
export function normaliseKey(key: string): string {
  return relaxSpelling(key.replace(/\[\d+\]|[.:]/g, ''));
}

export interface KeyPattern {
  readonly test: (key: string) => boolean;
}

/**
 * Returns the pattern for a key in which `*` matches any entry of a map, such as `app.routes.*` or
 * `app.routes.*.topic`. Returns undefined for other keys.
 */
export function createKeyPattern(key: string): KeyPattern | undefined {
  if (key.indexOf(`.${anyEntry}`) < 1) return undefined;
  const expected = splitKey(key);
  // In a map of strings, the key of an entry may contain dots.
  const isOpenEnded = expected.at(-1) === anyEntry;
  return {
    test: (candidate) => {
      const parts = splitKey(candidate);
      const hasLength = isOpenEnded ? parts.length >= expected.length : parts.length === expected.length;
      return hasLength && expected.every((part, index) => part === anyEntry || part === parts[index]);
    },
  };
}

/** Splits `app.my-routes[Paid]` into `app`, `myroutes` and `paid`. List indexes are removed. */
function splitKey(key: string): readonly string[] {
  return relaxSpelling(toDottedKey(key.replace(/\[\d+\]/g, ''))).split('.');
}
