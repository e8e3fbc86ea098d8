/** The names on a company's cluster. All teams have the same number of topics and groups. */

export const topicsPerTeam = 50;
export const partitionIndexes = [0, 1, 2];
/** The user's team. */
export const ownTeam = 'parcel';
/** Has a member, which commits all partitions except one. */
export const stuckGroup = `${ownTeam}-stuck`;
/** A healthy group that commits once a minute. */
export const minuteGroup = `${ownTeam}-minute`;

export function listTeams(count: number): readonly string[] {
  return [ownTeam, ...Array.from({ length: count - 1 }, (_, index) => `dept${pad(index + 1)}`)];
}

export function teamTopic(team: string, index: number): string {
  return `${team}.events-${pad(index)}`;
}

export function listTeamTopics(team: string): readonly string[] {
  return Array.from({ length: topicsPerTeam }, (_, index) => teamTopic(team, index));
}

/** Each of these groups has a member, and its topic receives messages. */
export function listRunningGroups(team: string): readonly { groupId: string; topic: string }[] {
  return [0, 1].map((index) => ({ groupId: `${team}-live-${index}`, topic: teamTopic(team, index) }));
}

export function listStoppedGroups(team: string): readonly { groupId: string; topics: readonly string[] }[] {
  return Array.from({ length: 8 }, (_, index) => ({
    groupId: `${team}-batch-${index}`,
    topics: [2, 3, 4].map((first) => teamTopic(team, first + 3 * index)),
  }));
}

function pad(index: number): string {
  return String(index).padStart(2, '0');
}
