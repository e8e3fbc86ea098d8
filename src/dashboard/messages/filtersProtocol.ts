/** What the filter box and its host say to each other about filters that are kept. Types only. */
import type { RecordsFilter } from '../../messages/filter.ts';

/** From the webview. */
export type FiltersRequest =
  /** It was used: it is offered again. */
  | { readonly type: 'rememberFilter'; readonly topic: string; readonly filter: RecordsFilter }
  /** Offers the topic's filters, and to save the one that is in the box. */
  | { readonly type: 'chooseFilter'; readonly topic: string; readonly filter: RecordsFilter };

/** To the webview. */
export interface FiltersNews {
  readonly type: 'filterChosen';
  readonly filter: RecordsFilter;
}
