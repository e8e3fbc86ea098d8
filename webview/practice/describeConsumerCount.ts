/** Describes briefly how a number of consumers would share the partitions. */

import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { DashboardStrings } from '../../src/dashboard/dashboardProtocol.ts';

/** `otherMembers` is the number of group members that are not practice consumers. */
export function describeConsumerCount(
  practiceMembers: number,
  otherMembers: number,
  partitions: number,
  strings: DashboardStrings,
): string {
  const members = practiceMembers + otherMembers;
  if (practiceMembers === 0) {
    return otherMembers === 0 ? strings.zeroConsumers : strings.zeroAdded;
  }
  if (members > partitions) {
    return fillPlaceholders(strings.idleTooMany, members - partitions);
  }
  if (members === partitions) {
    return strings.oneEach;
  }
  return members === 1
    ? strings.readsAllPartitions
    : fillPlaceholders(strings.upToEach, Math.ceil(partitions / members));
}
