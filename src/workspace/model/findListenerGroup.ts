/** Selects the group of a listener among the groups that read its topic. */
import { findAssignment } from './assignment.ts';
import { getValue } from './fact.ts';
import { locateFinding } from './locateFinding.ts';
import type { UsedTopic } from './topicMap.ts';
import type { WorkspaceModel } from './workspaceModel.ts';

/** A group that the user has assigned to another service is never selected. `file` is absolute. */
export function findListenerGroup(
  use: UsedTopic & { readonly file: string },
  groupIds: readonly string[],
  { assignments, references }: WorkspaceModel,
): string | undefined {
  const unassigned = groupIds.filter(
    (id) => findAssignment(assignments, { kind: 'group', id, topic: use.name }) === undefined,
  );
  const isOwn = (groupId: string): boolean =>
    locateFinding({ role: 'consumer', groupId, topic: use.name }, { references, assignments }).some(
      ({ file, line }) => file === use.file && line === use.line,
    );
  const assigned = groupIds.filter((id) => !unassigned.includes(id) && isOwn(id));
  const listener = { ...use, act: 'reads', service: use.serviceFolder ?? '' } as const;
  const declared = [...assigned, ...unassigned].find((id) => id === getValue(use.groupId));
  if (declared !== undefined && use.groupId?.kind === 'known') return declared;
  return (
    assigned[0] ??
    declared ??
    unassigned.find(
      (groupId) =>
        locateFinding({ role: 'consumer', groupId }, { references: [listener], assignments }).length > 0,
    )
  );
}
