/** Describes the problems that a diagnosis cannot find, for the `doctor` command and the MCP server. */

import { englishLocalizer } from '../../base/localizer.ts';
import { describeConnectGap } from './connect/connectGap.ts';
import type { FindingsReport } from './findingsReader.ts';

/**
 * Returns notes in the style of the command line, without an initial capital or a final period.
 * @param healAction the caller's instruction for clearing all faults
 */
export function describeGaps(
  { unavailableRules, omittedTopicCount, completeness, isPaused, connectGaps = [] }: FindingsReport,
  healAction: string,
): readonly string[] {
  return [
    unavailableRules.length > 0 &&
      `these rules did not run, because they require an Eddy cluster and the Describe permission on it: ${unavailableRules.join(', ')}`,
    omittedTopicCount > 0 &&
      `the cluster is large, so topics with consumers were checked first. Topics not checked: ${omittedTopicCount}`,
    completeness?.groups === 'filtered' &&
      'topics and groups for which you have no Describe permission were not checked',
    completeness?.groups === 'unavailable' &&
      `the list of ${completeness.topics === 'complete' ? 'groups' : 'topics and groups'} may be incomplete, and only the listed ones were checked`,
    ...connectGaps.map((gap) => `connectors not checked: ${describeConnectGap(gap, englishLocalizer)}`),
    isPaused &&
      `the diagnosis is paused, because a fault is active or a broker has just failed. ${healAction}, and try again after 5 s`,
  ].filter((note) => note !== false);
}
