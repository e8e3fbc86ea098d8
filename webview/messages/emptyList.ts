/**
 * Renders the Messages view when the list is empty. It explains why and, in most cases, offers a button that
 * helps, such as one that clears the filter.
 */
import type { TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { DashboardStrings, MessagesState } from '../../src/dashboard/dashboardProtocol.ts';
import { openView } from '../actions.ts';
import { type EmptyStateOptions, renderEmptyState } from '../emptyState.ts';
import type { NumberFormatter } from '../format.ts';
import { changeDraft } from '../publish/publishActions.ts';
import { changeFilter, changeQuery, startFrom } from './messagesActions.ts';
import { describeUnevaluated, describeWarnings, showUnevaluated } from './unevaluated.ts';

export function renderEmptyList(
  records: MessagesState,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): TemplateResult {
  return renderEmptyState(
    explainFilter(records, strings, numbers) ??
      explainQuery(records, strings) ??
      explainEmptyTopic(records, strings),
  );
}

/** Explains the case in which messages were read but the filter hides them all. */
function explainFilter(
  { unevaluated, filterWarnings, retained }: MessagesState,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): EmptyStateOptions | undefined {
  const warnings = describeWarnings(filterWarnings, strings);
  if (warnings === '' && unevaluated !== null && !unevaluated.only) {
    return {
      message: strings.noFilterMatches,
      detail: describeUnevaluated(unevaluated, strings, numbers),
      action: { label: strings.showUnevaluated, icon: 'filter', onPress: () => showUnevaluated(true) },
    };
  }
  return retained === 0
    ? undefined
    : {
        message: strings.noFilterMatches,
        detail: warnings || fillPlaceholders(strings.noFilterMatchesWhy, numbers.count(retained)),
        action: { label: strings.clearFilter, icon: 'close', onPress: () => changeFilter({ text: '' }) },
      };
}

/** Explains the case in which the start position or the partition selection excludes all messages. */
function explainQuery(
  { query, read }: MessagesState,
  strings: DashboardStrings,
): EmptyStateOptions | undefined {
  const { from, partitions } = query;
  const resetAction = (label: string, onPress: () => void): Required<EmptyStateOptions>['action'] => ({
    label,
    icon: 'close',
    onPress,
  });
  if (from.kind === 'time') {
    return {
      message: strings.emptyTimeRange,
      action: resetAction(strings.removeTime, () => startFrom('tail')),
    };
  }
  if (from.kind === 'latestPerKey' && read > 0) return { message: strings.noKeys, detail: strings.noKeysWhy };
  if (partitions !== null) {
    const action = resetAction(strings.showPartitions, () => changeQuery({ partitions: null }));
    return { message: strings.emptyPartitions, action };
  }
  return from.kind === 'latest' || from.kind === 'offset'
    ? { message: strings.emptyAfterStart, action: resetAction(strings.showEarlier, () => startFrom('tail')) }
    : undefined;
}

function explainEmptyTopic(
  { phase, query, topics }: MessagesState,
  strings: DashboardStrings,
): EmptyStateOptions {
  const publish = (): void => {
    changeDraft({ topic: topics.names[0] ?? query.topic });
    openView('publish');
  };
  return phase === 'live'
    ? {
        message: strings.noMessages,
        detail: strings.noMessagesLive,
        action: { label: strings.publishRecord, icon: 'send', onPress: publish },
      }
    : { message: strings.noMessages };
}
