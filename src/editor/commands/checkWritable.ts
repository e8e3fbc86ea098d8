/**
 * Warns that a cluster is read-only before a command prompts for input, and offers to edit the cluster. The
 * service would reject the write anyway.
 */

import * as vscode from 'vscode';
import type { ClusterProfile } from '../../client/model.ts';
import { offerEdit } from '../../views/dashboard/host/checkWritable.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import { runCommand } from './runCommand.ts';

export function checkWritable({ profile }: { readonly profile: ClusterProfile }): boolean {
  if (profile.readOnly !== true) return true;
  void offerEdit({ ...vsCodeDialogs, runCommand }, profile);
  return false;
}

/** The message for a rejected write. The client uses the same text. */
export function readOnlyReason(name: string): string {
  return vscode.l10n.t('{0} is read-only. To allow changes, edit the cluster.', name);
}
