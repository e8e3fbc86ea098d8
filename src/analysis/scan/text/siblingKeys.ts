/**
 * In flat formats such as properties files, the meaning of a setting can depend on a sibling key such as
 * `….connector`, `….type` or `….pattern`. This file indexes those keys.
 */
import { mentionsKafka, mentionsOtherBroker } from './brokerKeywords.ts';
import type { ConfigSetting } from './configTree.ts';
import { isNameKey, isTuningSetting } from './topicKeys.ts';

type Broker = 'kafka' | 'other';

/** Handwritten keys never have more parts than this. */
const maxPathDepth = 64;

export class SiblingKeys {
  /**
   * The messaging system that a `connector` or `binder` key selects. It applies to all settings below the
   * path.
   */
  readonly #brokers = new Map<string, Broker>();
  /** The messaging system that a `type` key selects. It applies only to the direct children of the path. */
  readonly #brokersByTypeKey = new Map<string, Broker>();
  readonly #patternPaths = new Set<string>();
  readonly #topicDefinitionPaths = new Set<string>();

  constructor(settings: readonly ConfigSetting[]) {
    for (const setting of settings) {
      const { path, text, parent } = setting;
      const key = path.at(-1) ?? '';
      if (/^topics?$/i.test(path.at(-3) ?? '') && (isNameKey(key) || isTuningSetting(key, text.value))) {
        this.#topicDefinitionPaths.add(getParentPath(path));
      }
      if (!/^(?:connector|binder|pattern|type)$/i.test(key)) continue;
      const broker = detectBroker(text.value);
      if (/^(?:connector|binder)$/i.test(key) && broker !== undefined)
        this.#brokers.set(getParentPath(path), broker);
      // Skip a map that declares its own messaging system. All maps in a list share one path, so its `type`
      // would also be applied to the other maps.
      if (key === 'type' && broker !== undefined && parent?.broker === undefined) {
        this.#brokersByTypeKey.set(getParentPath(path), broker);
      }
      if (key === 'pattern' && text.value === 'true') this.#patternPaths.add(getParentPath(path));
    }
  }

  getBroker(path: string): Broker | undefined {
    const type =
      this.#brokersByTypeKey.size === 0
        ? undefined
        : this.#brokersByTypeKey.get(getParentPath(path.split('.')));
    if (type !== undefined) return type;
    const keys = this.#brokers.size === 0 ? [] : path.split('.').slice(0, maxPathDepth);
    for (let length = keys.length - 1; length > 0; length -= 1) {
      const broker = this.#brokers.get(keys.slice(0, length).join('.'));
      if (broker !== undefined) return broker;
    }
    return undefined;
  }

  /**
   * Returns true if the key is part of the definition of one topic, which means that a sibling key holds the
   * topic's name or a topic setting.
   */
  isInTopicDefinition(path: string): boolean {
    return (
      this.#topicDefinitionPaths.size > 0 && this.#topicDefinitionPaths.has(getParentPath(path.split('.')))
    );
  }

  isPattern(path: string): boolean {
    return this.#patternPaths.size > 0 && this.#patternPaths.has(getParentPath(path.split('.')));
  }
}

function detectBroker(value: string): Broker | undefined {
  if (mentionsOtherBroker(value)) return 'other';
  return mentionsKafka(value) ? 'kafka' : undefined;
}

/** Returns the parent path without a Quarkus profile prefix, as in `%dev.kafka.topic`. */
function getParentPath(path: readonly string[]): string {
  return path
    .slice(0, -1)
    .join('.')
    .replace(/^%[\w,]+\./, '');
}
