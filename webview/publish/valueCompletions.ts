/** Requests the completions for the value editor from the host. */

import type { DashboardUpdate } from '../../src/views/dashboard/dashboardProtocol.ts';
import { post } from '../page/host.ts';
import { pageLifetime } from '../page/lifetime.ts';
import * as state from './publishState.ts';

export type ValueCompletions = Extract<DashboardUpdate, { readonly type: 'valueCompletions' }>['suggestions'];

const lastRequest = pageLifetime.variable<
  { readonly id: number; resolve(suggestions: ValueCompletions): void } | undefined
>(undefined);

/** A new request ends the previous one with no suggestions. */
export function requestCompletions(text: string, offset: number): Promise<ValueCompletions> {
  lastRequest.value?.resolve([]);
  const id = (lastRequest.value?.id ?? 0) + 1;
  const { topic, valueFormat: format, valueSchema: schema = '' } = state.draft.value;
  return new Promise((resolve) => {
    lastRequest.value = { id, resolve };
    post({ type: 'completeValue', id, offset, field: { side: 'value', topic, format, schema, text } });
  });
}

export function handleCompletionMessage(message: DashboardUpdate): void {
  if (message.type === 'valueCompletions' && message.id === lastRequest.value?.id)
    lastRequest.value.resolve(message.suggestions);
}
