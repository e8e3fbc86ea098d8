/** The inputs of the actions that Publish, Groups and Cluster start, and the rule for running a write. */

import type { DashboardConnection, DashboardInputs } from './dashboardInputs.ts';
import type { DashboardUpdate } from './dashboardProtocol.ts';
import { checkWritable } from './host/checkWritable.ts';
import type { EditorCommand } from './host/dashboardHost.ts';

export interface ActionInputs extends Pick<DashboardInputs, 'host' | 'cluster' | 'project'> {
  /** Opens a view of the dashboard. */
  show(message: Extract<DashboardUpdate, { readonly type: 'show' }>): void;
}

/**
 * Runs a dialog that writes to the cluster. An editor runs its command instead, which wraps the same dialog.
 * The command can also start the cluster, and it updates the tree.
 */
export async function runWrite(
  inputs: ActionInputs,
  [command, argument]: readonly [EditorCommand, unknown],
  dialog: (connection: DashboardConnection) => Promise<unknown>,
): Promise<void> {
  const { host } = inputs;
  if (host.runCommand === undefined) await runDirectWrite(inputs, dialog);
  else await host.runCommand(command, argument);
}

/** Runs a write on the current connection, without an editor command. */
export async function runDirectWrite(
  { host, cluster: { access } }: ActionInputs,
  write: (connection: DashboardConnection) => Promise<unknown>,
): Promise<void> {
  const connection = access.current;
  if (connection === undefined) throw new Error(host.l10n.t('The cluster is not ready. Try again.'));
  if (checkWritable(host, access, connection.service.profile)) await write(connection);
}
