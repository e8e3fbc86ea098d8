/**
 * Renders the Messages view when the list is empty. It explains why and, in most cases, offers a button that
 * helps, such as one that clears the filter.
 */

import * as l10n from '@vscode/l10n';
import type { TemplateResult } from 'lit-html';
import { explainIncompleteList } from '../../src/base/kafka/completeness.ts';
import { describeRemoval } from '../../src/cluster/diagnosis/describeRemoval.ts';
import type { MessagesState } from '../../src/views/dashboard/dashboardProtocol.ts';
import { type EmptyStateOptions, renderEmptyState } from '../controls/emptyState.ts';
import type { NumberFormatter } from '../format/format.ts';
import { changeTopic } from '../publish/publishActions.ts';
import { openView } from '../state/actions.ts';
import { describeEmptySubset } from './describeSubset.ts';
import { acceptFilter, changeFilter, changeQuery, resumeFollowing, startFrom } from './messagesActions.ts';
import { isSubset, supportsUncommitted } from './messagesState.ts';
import { describeSearched } from './searchBar.ts';
import { describeUnevaluated, describeWarnings, showUnevaluated } from './unevaluated.ts';

export function renderEmptyList(records: MessagesState, numbers: NumberFormatter): TemplateResult {
  const options =
    explainUnread(records) ??
    explainFilter(records, numbers) ??
    explainRemoved(records) ??
    explainQuery(records) ??
    explainEmptyTopic(records);
  const gaps = describeHiddenMessages(records);
  // The detail of a suggestion is an expression, which a sentence must not follow.
  if (gaps === '' || records.suggestion !== undefined) return renderEmptyState(options);
  return renderEmptyState({ ...options, detail: `${options.detail ?? ''} ${gaps}`.trim() });
}

function describeHiddenMessages({ topics, search, hasOpenTransaction }: MessagesState): string {
  const notes = [explainIncompleteList('topics', topics.completeness, l10n)];
  // A search reports open transactions in its bar.
  if (hasOpenTransaction && search === null)
    notes.push(
      l10n.t(
        'A transaction was open when reading started. It hides its messages and all later ones until it ends.',
      ),
    );
  return notes.filter((note) => note !== undefined).join(' ');
}

/** Explains the case in which the topic may have messages. The banner or the status line has the error. */
function explainUnread({ read, search, phase, problems }: MessagesState): EmptyStateOptions | undefined {
  if (read > 0) return undefined;
  if (problems.some(({ name }) => name === 'TOPIC_AUTHORIZATION_FAILED'))
    return { message: l10n.t('You have no permission to read these messages.') };
  if (search !== null) return undefined;
  // A problem with an offset only reports another start position.
  const hasError = phase === 'failed' || problems.some(({ offset }) => offset === null);
  return hasError || phase === 'cancelled' ? { message: l10n.t('No messages were loaded.') } : undefined;
}

/** Explains the case in which messages were read but the filter hides them all. */
function explainFilter(records: MessagesState, numbers: NumberFormatter): EmptyStateOptions | undefined {
  const { unevaluated, filterWarnings, retained, search, isPartial } = records;
  if (search === null && records.newer > 0) return offerNewMessages(numbers.count(records.newer));
  if (retained === 0 && search === null) return undefined;
  const message = describeNoMatch(records);
  const searched =
    search === null
      ? l10n.t('Messages searched: {0}.', numbers.count(retained))
      : describeSearched(search, records, numbers);
  if (records.suggestion !== undefined) return offerExpression(records.suggestion);
  const warnings = describeWarnings(filterWarnings);
  if (warnings === '' && unevaluated !== null && !unevaluated.only) {
    return {
      message,
      detail: `${searched} ${describeUnevaluated(unevaluated, numbers)}`,
      action: { label: l10n.t('Show them'), icon: 'filter', onPress: () => showUnevaluated(true) },
    };
  }
  const detail = `${searched} ${warnings}`.trim();
  // The search bar has the primary button while more messages can be searched.
  if (search === null ? isPartial : search.phase !== 'ended') return { message, detail };
  const onPress = (): void => changeFilter({ text: '' });
  return { message, detail, action: { label: l10n.t('Clear filter'), icon: 'close', onPress } };
}

function offerNewMessages(count: string): EmptyStateOptions {
  return {
    message: l10n.t('The list is paused. New matching messages: {0}.', count),
    action: { label: l10n.t('Show new messages'), icon: 'play', onPress: resumeFollowing },
  };
}

function offerExpression({
  expression,
  alternative,
}: NonNullable<MessagesState['suggestion']>): EmptyStateOptions {
  const accept = (text: string): void => {
    acceptFilter({ text, mode: 'expression' });
    document.getElementById('records-filter')?.focus();
  };
  const options: EmptyStateOptions = {
    message: l10n.t('No loaded messages contain this text. To compare the field, use this expression:'),
    detail: expression,
    action: {
      label: l10n.t('Use expression'),
      icon: 'filter',
      key: 'Enter',
      onPress: () => accept(expression),
    },
  };
  if (alternative === undefined) return options;
  const label = l10n.t('Compare the message itself');
  return { ...options, secondaryAction: { label, tooltip: alternative, onPress: () => accept(alternative) } };
}

function describeNoMatch({ search, isPartial }: MessagesState): string {
  if (search === null && isPartial) return l10n.t('No loaded messages match the filter.');
  if (search !== null && search.phase !== 'ended') return l10n.t('No matches so far.');
  return l10n.t('No messages match the filter.');
}

/** Explains the case in which the topic had messages. */
function explainRemoved(records: MessagesState): EmptyStateOptions | undefined {
  const { removal, query, hasOpenTransaction } = records;
  if (removal === undefined || hasOpenTransaction || isSubset(query.from)) return undefined;
  // Another start position or partition would show no messages either.
  const options = explainEmptyTopic(records);
  return { ...options, message: l10n.t('No messages are left.'), detail: describeRemoval(removal, l10n) };
}

/** Explains the case in which the start position or the partition selection excludes all messages. */
function explainQuery(records: MessagesState): EmptyStateOptions | undefined {
  const { query, read } = records;
  const { from, partitions } = query;
  const resetAction = (label: string, onPress: () => void): Required<EmptyStateOptions>['action'] => ({
    label,
    icon: 'close',
    onPress,
  });
  if (isSubset(from)) {
    const action = resetAction(l10n.t('Show all messages'), () => startFrom('tail'));
    return { ...describeEmptySubset(records), action };
  }
  if (from.kind === 'time') {
    return {
      message: l10n.t('No messages in the selected time range.'),
      action: resetAction(l10n.t('Remove the time range'), () => startFrom('tail')),
    };
  }
  if (from.kind === 'latestPerKey' && read > 0)
    return {
      message: l10n.t('No key has a value.'),
      detail: l10n.t('The messages have no key, or tombstones have deleted all keys.'),
    };
  if (partitions !== null) {
    const action = resetAction(l10n.t('Read all partitions'), () => changeQuery({ partitions: null }));
    return { message: l10n.t('No messages in the selected partitions.'), action };
  }
  return from.kind === 'latest' || from.kind === 'offset'
    ? {
        message: l10n.t('No messages after the start position yet.'),
        action: resetAction(l10n.t('Show earlier messages'), () => startFrom('tail')),
      }
    : undefined;
}

function explainEmptyTopic({ phase, query, topics, hasOpenTransaction }: MessagesState): EmptyStateOptions {
  if (hasOpenTransaction && supportsUncommitted(query.from)) {
    const label = l10n.t('Include aborted and open transactions');
    const onPress = (): void => changeQuery({ uncommitted: true });
    return { message: l10n.t('No messages were loaded.'), action: { label, icon: 'filter', onPress } };
  }
  const publish = (): void => {
    changeTopic(topics.names[0] ?? query.topic);
    openView('publish');
  };
  return phase === 'live'
    ? {
        message: l10n.t('No messages yet.'),
        detail: l10n.t('New messages appear here as soon as they are published.'),
        action: { label: l10n.t('Publish message'), icon: 'send', onPress: publish },
      }
    : { message: l10n.t('No messages yet.') };
}
