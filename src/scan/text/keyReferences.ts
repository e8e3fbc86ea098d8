/** Resolves placeholders that refer to another key of the same file: `destination: ${app.orders}`. */
import type { NameOccurrence, TopicRole } from '../recogniser.ts';
import type { ConfigSetting, ConfigText } from './configTree.ts';
import { findNamesInScalar } from './scalars.ts';

const placeholder = /^\s*\$\{([\w.-]+)(?::[^{}]*)?\}\s*$/;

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
        const key = placeholder.exec(part)?.[1];
        if (key === undefined || this.#followedKeys.has(`${role} ${key}`)) continue;
        this.#followedKeys.add(`${role} ${key}`);
        for (const target of this.#getValues(key)) texts.push(target);
      }
    return texts.flatMap((target) => findNamesInScalar(target));
  }

  #getValues(key: string): readonly ConfigText[] {
    if (this.#byKey === undefined) {
      this.#byKey = new Map();
      for (const { path, text } of this.#settings) {
        const texts = this.#byKey.get(path.join('.'));
        if (texts === undefined) this.#byKey.set(path.join('.'), [text]);
        else texts.push(text);
      }
    }
    return this.#byKey.get(key) ?? [];
  }
}
