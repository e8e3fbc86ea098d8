/** The consumer group commands: Reset Offsets, Delete Offsets, Remove Member and Delete Group. */

import type { ProgramNames } from '../../services/flow/programNames.ts';
import { deleteGroup, deleteOffsets, removeMember } from '../../views/dashboard/groups/groupDialogs.ts';
import { resetOffsets } from '../../views/dashboard/groups/resetOffsets.ts';
import type { Handlers } from '../commands/register.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';

export function groupActions(programs: ProgramNames) {
  return {
    'eddy.group.resetOffsets': (target) => resetOffsets(vsCodeDialogs, target),
    'eddy.group.deleteOffsets': (target) => deleteOffsets(vsCodeDialogs, target),
    'eddy.group.removeMember': (target) => removeMember(vsCodeDialogs, target, programs),
    'eddy.group.delete': (target) => deleteGroup(vsCodeDialogs, target),
  } satisfies Handlers;
}
