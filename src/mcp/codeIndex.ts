/** The workspace's code, shared by all tools, so that each scan reuses the previous one. */
import { WorkspaceCode } from '../lint/workspaceCode.ts';

let code: WorkspaceCode | undefined;

/** @param root the workspace, which is the same for the lifetime of the server */
export function getWorkspaceCode(root: string): WorkspaceCode {
  code ??= new WorkspaceCode(root);
  return code;
}
