/** The consumer group commands: Reset Offsets, Delete Offsets, Remove Member and Delete Group. */

import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import type { ProgramNames } from '../../services/flow/programNames.ts';
import {
  deleteGroup,
  deleteOffsets,
  deleteTemporaryGroups,
  removeMember,
} from '../../views/dashboard/groups/groupDialogs.ts';
import { resetOffsets } from '../../views/dashboard/groups/resetOffsets.ts';
import { temporaryGroupsNodeId } from '../../views/sidebar/temporaryGroupNodes.ts';
import type { Handlers } from '../commands/register.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { TreePanes } from './treePane.ts';

export function groupActions(programs: ProgramNames, live: LiveCluster, treePanes: TreePanes) {
  return {
    'eddy.group.resetOffsets': (target) => resetOffsets(vsCodeDialogs, target),
    'eddy.group.deleteOffsets': (target) => deleteOffsets(vsCodeDialogs, target),
    'eddy.group.removeMember': (target) => removeMember(vsCodeDialogs, target, programs),
    'eddy.group.delete': (target) => deleteGroup(vsCodeDialogs, target),
    'eddy.group.deleteTemporary': (target) => {
      const row = treePanes.listRows().find(({ node }) => node.id === temporaryGroupsNodeId(target));
      const groupIds = row?.node.children.flatMap((child) => child.target.group ?? []) ?? [];
      return deleteTemporaryGroups(vsCodeDialogs, target.service, live, groupIds);
    },
  } satisfies Handlers;
}
