/** Stores the count and the options of each topic, so that they never apply to another topic. */
import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { pageLifetime } from '../page/lifetime.ts';
import * as state from './publishState.ts';
import { parseDraft } from './savedDraft.ts';

type TopicOptions = Pick<
  Draft,
  'topic' | 'copies' | 'partition' | 'timestamp' | 'acks' | 'every' | 'stopAfter'
>;

const maxTopics = 100;

/** The options of the topics that the form does not show, oldest first. */
export const storedOptions = pageLifetime.signal<readonly TopicOptions[]>([]);

/** Stores the options of the form's topic, and resets them in the form. */
export function storeOptions(): void {
  const options = pickOptions(state.draft.value);
  const defaults = pickOptions({ ...state.initialDraft, topic: options.topic });
  if (JSON.stringify(options) === JSON.stringify(defaults)) return;
  storedOptions.value = [...storedOptions.value, options].slice(-maxTopics);
  state.draft.value = { ...state.draft.value, ...defaults };
}

/** Moves the stored options of the form's topic into the form. */
export function loadOptions(): void {
  const found = storedOptions.value.find(({ topic }) => topic === state.draft.value.topic);
  if (found === undefined) return;
  storedOptions.value = storedOptions.value.filter((options) => options !== found);
  state.draft.value = { ...state.draft.value, ...found };
}

export function restoreOptions(saved: unknown): void {
  const entries: readonly unknown[] = Array.isArray(saved) ? saved.slice(-maxTopics) : [];
  storedOptions.value = entries.map((entry) => pickOptions(parseDraft(entry, state.initialDraft)));
}

function pickOptions({ topic, copies, partition, timestamp, acks, every, stopAfter }: Draft): TopicOptions {
  return { topic, copies, partition, timestamp, acks, every, stopAfter };
}
