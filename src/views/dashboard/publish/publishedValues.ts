/** The last value that the form has published to each topic. The value editor completes its fields. */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { inferFields } from '../../../formats/kafkaFile/service/looseJson.ts';
import type { Draft } from './publishRequests.ts';
import { maxTextLengths, type SourcedSuggestion } from './suggestDraft.ts';

const maxTopics = 20;

export class PublishedValues {
  readonly #values = new BoundedMap<string, string>(maxTopics);

  add({ topic, value, tombstone }: Draft): void {
    if (!tombstone && value.length <= maxTextLengths.value) this.#values.set(topic, value);
  }

  get(topic: string): string | undefined {
    return this.#values.get(topic);
  }

  /** A published message never becomes the suggestion, but its fields are no longer unknown. */
  updateLabel(topic: string, suggestion: SourcedSuggestion, l10n: Localizer): SourcedSuggestion {
    if (suggestion.origin !== undefined) return suggestion;
    if (inferFields([this.get(topic) ?? ''], []).length === 0) return suggestion;
    return { ...suggestion, source: l10n.t('The editor suggests the fields of your last message') };
  }
}
