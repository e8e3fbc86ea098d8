/**
 * What a number of consumers means for a number of partitions, in the few words that stand beside it. Pure.
 */

import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { PanelStrings } from '../../src/dashboard/dashboardProtocol.ts';

/** `own` are members of the group that are no practice consumers. */
export function consequenceOf(
  practice: number,
  own: number,
  partitions: number,
  strings: PanelStrings,
): string {
  const members = practice + own;
  if (practice === 0) {
    return own === 0 ? strings.zeroNobody : strings.zeroAdded;
  }
  if (members > partitions) {
    return fillPlaceholders(strings.idleTooMany, members - partitions);
  }
  if (members === partitions) {
    return strings.oneEach;
  }
  return members === 1
    ? strings.doesAll
    : fillPlaceholders(strings.upToEach, Math.ceil(partitions / members));
}
