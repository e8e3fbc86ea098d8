/** Explains why a change to a group waits although no consumer is known to be running. */
import type { Localizer } from '../../../base/localizer.ts';

export function describeRejoinWait(groupId: string, seconds: number, l10n: Localizer): string {
  return l10n.t(
    'A consumer of {0} lost contact with its group, but may still be running. Eddy waits {1} s for it to rejoin, then continues.',
    groupId,
    seconds,
  );
}
