/**
 * Determines whether the Groups view shows the practice consumer bar, which an application's group rarely
 * needs.
 */
import type { GroupTopicSnapshot, PracticeStatus } from '../../src/views/dashboard/dashboardProtocol.ts';
import { practiceGroup } from '../practice/practiceActions.ts';

/**
 * The groups of the practice consumers, the example and the lessons. The webview cannot import the host's
 * names.
 */
const builtInGroups: ReadonlySet<string> = new Set([practiceGroup, 'eddy-example', 'learn']);

/**
 * Returns true for Eddy's own groups, a group with practice consumers, and a group that does not exist yet.
 */
export function isPracticeGroup(
  { group, state }: Pick<GroupTopicSnapshot, 'group' | 'state'>,
  practice: Pick<PracticeStatus, 'group' | 'consumers'>,
): boolean {
  return (
    builtInGroups.has(group) ||
    state === 'Dead' ||
    (practice.group === group && practice.consumers.length > 0)
  );
}
