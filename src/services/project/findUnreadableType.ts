/** Finds the Spring listener of a stalled group, and checks whether it rejects a type ID. */

import type { TypeIdCheck } from '../../analysis/workspace/control.ts';
import { getValue } from '../../analysis/workspace/model/fact.ts';
import { locateFinding } from '../../analysis/workspace/model/locateFinding.ts';
import type { WorkspaceModel } from '../../analysis/workspace/model/workspaceModel.ts';
import type { Subject } from '../../cluster/diagnosis/rule.ts';
import type { UnreadableType } from '../../cluster/diagnosis/rules/unreadableType.ts';

export async function findUnreadableType(
  subject: Subject,
  typeId: string,
  code: WorkspaceModel,
  checkTypeId: TypeIdCheck,
): Promise<UnreadableType | undefined> {
  const [listener, ...others] = locateFinding(subject, code);
  if (listener === undefined || others.some(({ service }) => service !== listener.service)) return undefined;
  const { root, path, service, serviceFolder, groupId } = listener;
  // A service outside the workspace can read the same topic.
  if (getValue(groupId) !== subject.groupId) return undefined;
  const rejection = await checkTypeId({ root, path, serviceFolder, typeId });
  return rejection && { ...rejection, typeId, service };
}
