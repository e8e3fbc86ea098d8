/** Resolves placeholders that refer to another key of the same file: `destination: ${app.orders}`. */
import { addTo } from '../../../base/collections/multimap.ts';
import { parsePlaceholder } from '../../../base/settings/parsePlaceholder.ts';
import type { NameOccurrence, TopicRole } from '../recogniserResult.ts';
import type { ConfigSetting, ConfigText } from './configTree.ts';
import { findNamesInScalar } from './scalars.ts';

export class KeyReferences {
  readonly #settings: readonly ConfigSetting[];
  readonly #followedKeys = new Set<string>();
  #byKey: Map<string, ConfigText[]> | undefined;

  constructor(settings: readonly ConfigSetting[]) {
    this.#settings = settings;
  }

  /**
   * Returns the names in a value and in the settings that it refers to. Each key is followed at most once per
   * role (reads or writes). This prevents endless loops and keeps the running time linear.
   */
  resolveNames(text: ConfigText, role: TopicRole | undefined): readonly NameOccurrence[] {
    const texts = [text];
    for (const { value } of texts)
      for (const part of value.split(',')) {
        const key = readReferencedKey(part.trim());
        if (key === undefined || this.#followedKeys.has(`${role} ${key}`)) continue;
        this.#followedKeys.add(`${role} ${key}`);
        for (const target of this.#getValues(key)) texts.push(target);
      }
    return texts.flatMap((target) => findNamesInScalar(target));
  }

  #getValues(key: string): readonly ConfigText[] {
    if (this.#byKey === undefined) {
      this.#byKey = new Map();
      for (const { path, text } of this.#settings) addTo(this.#byKey, path.join('.'), text);
    }
    return this.#byKey.get(key) ?? [];
  }
}

/** Returns the key if the whole text is one placeholder without nested braces. */
function readReferencedKey(text: string): string | undefined {
  const placeholder = parsePlaceholder(text);
  if (placeholder?.end !== text.length || placeholder.content.includes('{')) return undefined;
  return /^[\w.-]+$/.test(placeholder.key) ? placeholder.key : undefined;
}
