/**
 * What the keys beside one say of it where they are lines of their own, as in properties: `….connector`,
 * `….type`, `….pattern`.
 */
import { mentionsKafka, mentionsOtherBroker } from './brokers.ts';
import type { ConfigSetting } from './configTree.ts';
import { isNameKey, isTuningSetting } from './topicKeys.ts';

type Broker = 'kafka' | 'other';

/** A path of more keys than this is none that anybody has written. */
const maxPathDepth = 64;

export class SiblingKeys {
  /** For all that is below a path. */
  readonly #brokers = new Map<string, Broker>();
  /** For the keys of a path alone. */
  readonly #types = new Map<string, Broker>();
  readonly #patterns = new Set<string>();
  readonly #described = new Set<string>();

  constructor(settings: readonly ConfigSetting[]) {
    for (const setting of settings) {
      const { path, text, parent } = setting;
      const key = path.at(-1) ?? '';
      if (/^topics?$/i.test(path.at(-3) ?? '') && (isNameKey(key) || isTuningSetting(key, text.value))) {
        this.#described.add(getParentPath(path));
      }
      if (!/^(?:connector|binder|pattern|type)$/i.test(key)) continue;
      const broker = detectBroker(text.value);
      if (/^(?:connector|binder)$/i.test(key) && broker !== undefined)
        this.#brokers.set(getParentPath(path), broker);
      // A map that says its type itself is asked itself: others in its list have the same path.
      if (key === 'type' && broker !== undefined && parent?.broker === undefined) {
        this.#types.set(getParentPath(path), broker);
      }
      if (key === 'pattern' && text.value === 'true') this.#patterns.add(getParentPath(path));
    }
  }

  getBroker(path: string): Broker | undefined {
    const type = this.#types.size === 0 ? undefined : this.#types.get(getParentPath(path.split('.')));
    if (type !== undefined) return type;
    const keys = this.#brokers.size === 0 ? [] : path.split('.').slice(0, maxPathDepth);
    for (let length = keys.length - 1; length > 0; length -= 1) {
      const broker = this.#brokers.get(keys.slice(0, length).join('.'));
      if (broker !== undefined) return broker;
    }
    return undefined;
  }

  /** Whether the keys beside it tell how large a topic is, or what it is called. */
  isDescribed(path: string): boolean {
    return this.#described.size > 0 && this.#described.has(getParentPath(path.split('.')));
  }

  isPattern(path: string): boolean {
    return this.#patterns.size > 0 && this.#patterns.has(getParentPath(path.split('.')));
  }
}

function detectBroker(value: string): Broker | undefined {
  if (mentionsOtherBroker(value)) return 'other';
  return mentionsKafka(value) ? 'kafka' : undefined;
}

/** Without the profile that Quarkus puts before a key: `%dev.kafka.topic`. */
function getParentPath(path: readonly string[]): string {
  return path
    .slice(0, -1)
    .join('.')
    .replace(/^%[\w,]+\./, '');
}
