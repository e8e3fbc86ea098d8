/** The labels and icons of running activities. */
import type { Localizer } from '../../base/localizer.ts';
import type { Activity } from '../../services/clusters/live/activities.ts';

/** The description is the topic or group of the activity. It is empty if there is none. */
export interface ActivityLabels {
  readonly label: string;
  readonly description: string;
}

export function activityLabels(activity: Activity, l10n: Localizer): ActivityLabels {
  switch (activity.kind) {
    case 'schedule':
      return {
        label: l10n.t('Publishing every {0}', formatInterval(activity.interval, l10n)),
        description: activity.topic,
      };
    case 'practice':
      return {
        label: l10n.t('Practice consumers: {0}', activity.consumers),
        description: activity.group,
      };
    case 'example':
      return {
        label: l10n.t('Example traffic: {0} messages/s', activity.messagesPerSecond),
        description: '',
      };
    case 'consumer':
      return { label: l10n.t('Consuming'), description: activity.topic };
  }
}

/** Returns the name of a codicon. */
export function activityIcon({ kind }: Activity): string {
  return kind === 'practice' || kind === 'consumer' ? 'person' : 'send';
}

/** Uses the largest unit that gives a whole number: `500 ms`, `90 s`, `5 min`. */
function formatInterval(intervalMs: number, l10n: Localizer): string {
  if (intervalMs % 3_600_000 === 0) return l10n.t('{0} h', intervalMs / 3_600_000);
  if (intervalMs % 60_000 === 0) return l10n.t('{0} min', intervalMs / 60_000);
  if (intervalMs % 1_000 === 0) return l10n.t('{0} s', intervalMs / 1_000);
  return l10n.t('{0} ms', intervalMs);
}
