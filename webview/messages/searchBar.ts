/**
 * Renders the bar above a filtered list. It offers a search if the filter covers only the loaded messages,
 * and then shows the progress of that search.
 */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { formatSize } from '../../src/base/text/formatSize.ts';
import type {
  MessageFilter,
  MessagesQuery,
  MessagesState,
  SearchState,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { type ButtonOptions, button, iconButton } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { formatClock, type NumberFormatter } from '../format/format.ts';
import { post } from '../page/host.ts';
import { changeQuery } from './messagesActions.ts';
import * as state from './messagesState.ts';
import { scrollToRow } from './recordTable.ts';

interface SearchBarInput {
  readonly numbers: NumberFormatter;
  readonly filter: MessageFilter;
  readonly records: MessagesState | null;
}

export function renderSearchBar({
  numbers,
  filter,
  records,
}: SearchBarInput): TemplateResult | typeof nothing {
  if (records === null) return nothing;
  if (records.search !== null) return renderSearch(records.search, numbers);
  const { query, topics, isPartial, filterError, retained } = records;
  if (filter.text.trim() === '' || filterError !== null || !isPartial) return nothing;
  const label =
    topics.names.length > 1 ? l10n.t('Search all selected topics') : l10n.t('Search the whole topic');
  return html`<div class="search-bar" role="group" aria-label=${l10n.t('Search')}>
    ${icon('info')}<span class="grow">${l10n.t('The filter covers only the loaded messages ({0}).', numbers.count(retained))}</span>
    ${isNarrowed(query) ? button({ label: l10n.t('Search the selected range'), onPress: startSearch }) : nothing}
    ${button({ label, icon: 'search', appearance: 'primary', onPress: searchWholeTopic })}
  </div>`;
}

/** Describes which messages the search has covered. */
export function describeSearched(
  search: SearchState,
  { query, topics }: MessagesState,
  numbers: NumberFormatter,
): string {
  const hasGaps = describeGaps(search, numbers) !== '' || topics.omitted > 0 || topics.denied !== undefined;
  if (search.phase !== 'ended' || hasGaps)
    return l10n.t('The search is incomplete. The other messages can contain matches.');
  const time = formatClock(search.startedAt);
  if (isNarrowed(query)) return l10n.t('Searched the selected range of {0} as of {1}.', query.topic, time);
  if (topics.completeness !== 'complete')
    return l10n.t('Searched the visible topics that match {0} as of {1}.', query.topic, time);
  return l10n.t('Searched all messages of {0} as of {1}.', query.topic, time);
}

function renderSearch(search: SearchState, numbers: NumberFormatter): TemplateResult {
  const { phase, searchedCount, totalCount } = search;
  const action = chooseAction(search);
  const gaps = describeGaps(search, numbers);
  const hasProgress = totalCount > 0 && phase !== 'confirming';
  const counts = l10n.t(
    '{0} of {1} messages searched, {2} read',
    numbers.count(searchedCount),
    numbers.count(totalCount),
    formatSize(search.readBytes),
  );
  return html`<div class="search-bar" role="group" aria-label=${l10n.t('Search')}>
    ${phase === 'confirming' ? icon('warning', 'warn') : icon('search')}
    <span class="grow"><span role="status">${describePhase(search)}</span> <span class="muted">${hasProgress ? counts : nothing}</span></span>
    ${hasProgress && phase !== 'ended' ? html`<progress aria-label=${l10n.t('Search')} max=${totalCount} value=${searchedCount}></progress>` : nothing}
    ${action === undefined ? nothing : button(action)}
    ${iconButton({ icon: 'close', label: l10n.t('Close the search'), onPress: closeSearch })}
    ${gaps === '' ? nothing : html`<p role="alert">${icon('warning', 'warn')}${gaps}</p>`}
  </div>`;
}

function describePhase({ phase, estimatedBytes }: SearchState): string {
  switch (phase) {
    case 'planning':
    case 'running':
      return l10n.t('Searching, newest first…');
    case 'confirming':
      if (estimatedBytes === null)
        return l10n.t('The size of this search is unknown. It can read a lot of data from the cluster.');
      return l10n.t('This search reads about {0} from the cluster.', formatSize(estimatedBytes));
    case 'stopped':
      return l10n.t('Search stopped.');
    case 'full':
      return l10n.t('The list is full. Continue to replace it with older matches, or export all matches.');
    case 'ended':
      return l10n.t('Search finished.');
  }
}

function chooseAction({ phase }: SearchState): ButtonOptions | undefined {
  if (phase === 'ended') return undefined;
  if (phase === 'planning' || phase === 'running')
    return { label: l10n.t('Stop'), icon: 'debug-stop', onPress: () => post({ type: 'stopSearch' }) };
  const onPress = (): void => {
    if (phase === 'full') resetScroll();
    post({ type: 'continueSearch' });
  };
  const label = phase === 'confirming' ? l10n.t('Search') : l10n.t('Continue');
  return { label, icon: 'play', appearance: 'primary', onPress };
}

function describeGaps({ errors, unstableCount, hasDeleted }: SearchState, numbers: NumberFormatter): string {
  const gaps: string[] = [];
  if (unstableCount > 0)
    gaps.push(
      l10n.t(
        'Messages after the start of an open transaction are not searched ({0}).',
        numbers.count(unstableCount),
      ),
    );
  if (hasDeleted) gaps.push(l10n.t('Some messages were deleted before the search reached them.'));
  if (errors.length > 0) gaps.push(l10n.t('Some messages could not be read: {0}', errors.join('; ')));
  return gaps.join(' ');
}

function isNarrowed({ from, partitions }: MessagesQuery): boolean {
  return from.kind === 'time' || from.kind === 'offset' || partitions !== null;
}

function searchWholeTopic(): void {
  if (isNarrowed(state.query.value)) changeQuery({ from: { kind: 'tail' }, partitions: null });
  startSearch();
}

function startSearch(): void {
  resetScroll();
  post({ type: 'startSearch', filter: state.filter.value });
}

function closeSearch(): void {
  resetScroll();
  post({ type: 'closeSearch' });
}

/** Also moves the focus, because the pressed button can disappear. */
function resetScroll(): void {
  state.pauseReason.value = null;
  state.firstVisible.value = 0;
  scrollToRow(0);
  document.getElementById('records-filter')?.focus();
}
