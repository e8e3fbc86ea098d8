/** The messages between the filter box and the host about saved and recent filters. */
import type { MessageFilter } from '../../../formats/messages/filter/filter.ts';
import { type Infer, request, requestUnion, resourceName } from '../requestSchema.ts';
import { messagesFilter } from './messagesRequests.ts';

/** A request from the filter box to the host. */
export type FiltersRequest = Infer<typeof filtersRequest>;
export const filtersRequest = requestUnion(() => [
  // Adds the filter to the recently used ones.
  request('rememberFilter', { topic: resourceName, filter: messagesFilter }),
  // Prompts for one of the topic's filters, and offers to save the current one.
  request('chooseFilter', { topic: resourceName, filter: messagesFilter }),
]);

/** A message from the host to the filter box. */
export interface FiltersUpdate {
  readonly type: 'filterChosen';
  readonly filter: MessageFilter;
}
