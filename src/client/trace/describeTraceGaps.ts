/** Formats the parts of a cluster that a trace did not search. */

import type { Localizer } from '../../base/localizer.ts';
import type { TraceGap, TraceGapReason } from './traceValue.ts';

const maxListedTopics = 8;

/** Returns one text per reason. Each topic is followed by its number of messages, if that is known. */
export function describeTraceGaps(gaps: readonly TraceGap[], l10n: Localizer): readonly string[] {
  const gapsByReason = Map.groupBy(gaps, (gap) => gap.reason);
  return [...gapsByReason].map(([reason, group]) => {
    const listed = group
      .slice(0, maxListedTopics)
      .map(({ topic, messages }) => (messages ? `${topic} (${messages.toLocaleString('en-US')})` : topic))
      .join(', ');
    const others = group.length - maxListedTopics;
    const text = describe(reason, others > 0 ? l10n.t('{0} and {1} more', listed, others) : listed, l10n);
    const detail = group.find((gap) => gap.detail !== undefined)?.detail;
    return detail === undefined ? text : `${text} ${detail}`;
  });
}

function describe(reason: TraceGapReason, topics: string, l10n: Localizer): string {
  switch (reason) {
    case 'internal':
      return l10n.t('Internal topics and changelogs were not searched: {0}.', topics);
    case 'notFound':
      return l10n.t('No topic matches {0}.', topics);
    case 'notVisible':
      return l10n.t('No visible topic matches {0}.', topics);
    case 'hidden':
      return l10n.t('The cluster hides topics for which you have no Describe permission.');
    case 'unconfirmed':
      return l10n.t('Eddy cannot confirm that the list of topics is complete.');
    case 'describeDenied':
      return l10n.t('Topics without Describe permission were not searched: {0}.', topics);
    case 'unauthorized':
      return l10n.t('Topics without Read permission were not searched: {0}.', topics);
    case 'failed':
      return l10n.t('Some messages could not be read: {0}.', topics);
    case 'limit':
      return l10n.t('Older messages beyond the scan limit were not searched: {0}.', topics);
    case 'paused':
      return l10n.t('The trace paused to limit the load on the cluster. Messages not searched: {0}.', topics);
    case 'uncommitted':
      return l10n.t('Messages after the start of an open transaction were not searched: {0}.', topics);
    case 'undecoded':
      return l10n.t('Values that could not be decoded were not searched: {0}.', topics);
    case 'cancelled':
      return l10n.t('The trace was cancelled. Messages not searched: {0}.', topics);
    case 'tooManyUnrelated':
      return l10n.t('More possibly unrelated messages are not listed: {0}.', topics);
    case 'tooManyMatches':
      return l10n.t(
        'The trace stopped because there are too many matches. Messages not searched: {0}.',
        topics,
      );
  }
}
