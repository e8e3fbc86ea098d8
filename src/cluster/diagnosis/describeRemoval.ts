/** Explains a topic that is empty because its messages were removed. */
import type { Localizer } from '../../base/localizer.ts';
import type { RemovalCause } from '../removalCause.ts';

export interface Removal {
  /** Undefined if it is unknown. Only the Eddy broker that has removed the messages reports it. */
  readonly cause?: RemovalCause | undefined;
  /** True if the cluster has started with seed files. They need not publish to this topic. */
  readonly hasSeedFiles?: boolean | undefined;
}

export function describeRemoval({ cause, hasSeedFiles }: Removal, l10n: Localizer): string {
  const text = describeCause(cause, l10n);
  // A reset has already run the seed files again.
  if (!hasSeedFiles || cause === 'reset') return text;
  const advice = l10n.t(
    'If they were seed messages, run "eddy apply --seed" to publish all seed files again.',
  );
  return `${text} ${advice}`;
}

function describeCause(cause: RemovalCause | undefined, l10n: Localizer): string {
  switch (cause) {
    case 'retention.ms':
    case 'retention.bytes':
      return l10n.t('Earlier messages were removed, because they exceeded {0}.', cause);
    case 'deleteRecords':
      return l10n.t('Earlier messages were removed at the request of a user or an application.');
    case 'reset':
      return l10n.t('Earlier messages were removed by a reset of the cluster.');
    case undefined:
      return l10n.t('Earlier messages were removed.');
  }
}
