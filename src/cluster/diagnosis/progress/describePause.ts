/** Describes a consumer that is paused or held. */
import type { Localizer } from '../../../base/localizer.ts';
import type { ProgressLocalizer } from '../progressLocalizer.ts';
import type { HoldReason, PauseFact } from './groupProgress.ts';

export function describePause(
  { type, at, holdReason = 'always' }: PauseFact,
  l10n: ProgressLocalizer,
): string {
  const time = l10n.time(at);
  switch (type) {
    case 'paused':
      return l10n.t('Has sent no heartbeat since {0}. Eddy keeps it in the group while you debug.', time);
    case 'held':
      return describeHeldSilence(holdReason, time, l10n);
    case 'possiblyPaused':
      return l10n.t(
        'May be paused in the debugger. It sends heartbeats, but a message has waited since {0}.',
        time,
      );
    case 'rejoinedAfterPause':
      return l10n.t('Left the group at {0} after a pause, so it may have processed messages twice.', time);
  }
}

function describeHeldSilence(reason: HoldReason, time: string, l10n: Localizer): string {
  switch (reason) {
    case 'always':
      return l10n.t(
        'Has sent no heartbeat since {0}, so it is paused or blocked. Eddy keeps it in the group because of --hold-paused-clients.',
        time,
      );
    case 'process':
      return l10n.t(
        'Has sent no heartbeat since {0}, so it is paused or blocked. Eddy keeps it in the group because a debugger may be attached.',
        time,
      );
    case 'user':
      return l10n.t('Has sent no heartbeat since {0}, so it is paused or blocked.', time);
  }
}
