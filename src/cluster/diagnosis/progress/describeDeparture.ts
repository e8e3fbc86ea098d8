/** Turns the end of a membership or of a connection into text. */
import type { Localizer } from '../../../base/localizer.ts';
import type { ProgressLocalizer } from '../progressLocalizer.ts';
import type { DepartureFact, Disconnect } from './groupProgress.ts';

export function describeDeparture(fact: DepartureFact, l10n: ProgressLocalizer): string {
  const { at, offset, count } = fact;
  const time = l10n.time(at);
  const departure = describeCause(fact, time, l10n);
  if (offset === undefined) return departure;
  if (count !== undefined)
    return `${departure} ${l10n.t('It had received {0} messages, and did not commit them.', l10n.count(count))}`;
  const receipt = l10n.t('It had received offset {0}, and did not commit it.', offset);
  return `${departure} ${receipt}`;
}

function describeCause(fact: DepartureFact, time: string, l10n: Localizer): string {
  switch (fact.cause) {
    case 'left':
    case 'left-uncommitted':
      return l10n.t('Left the group at {0}.', time);
    case 'disconnected':
      return describeDisconnect(fact, time, l10n);
    case 'session-timeout':
      return l10n.t(
        'Stayed connected, but was silent until its session timed out. Its last heartbeat was at {0}.',
        time,
      );
    case 'poll-timeout':
      return l10n.t('Left at {0}, because it exceeded max.poll.interval.ms.', time);
    case 'rebalance-timeout':
      return l10n.t('Was removed at {0}, because it did not complete a rebalance in time.', time);
    case 'removed':
      return l10n.t('Was removed from the group at {0} by another client.', time);
  }
}

export function describeDisconnect(
  { closeReason, isOrderly }: Disconnect,
  time: string,
  l10n: Localizer,
): string {
  switch (closeReason) {
    case 'shutdown':
      if (isOrderly) return l10n.t('Shut down. Its last heartbeat was at {0}.', time);
      return l10n.t('Shut down without a final commit. Its last heartbeat was at {0}.', time);
    case 'unknown':
      return l10n.t(
        'Shut down or was killed. Both look the same with this client. Its last heartbeat was at {0}.',
        time,
      );
    case 'broker':
      return l10n.t(
        'Did not return after a broker closed its connection. Its last heartbeat was at {0}.',
        time,
      );
    default:
      return l10n.t('Disconnected without leaving the group. Its last heartbeat was at {0}.', time);
  }
}
