/** Applies the changes of the cluster file that the user has confirmed, with a restart if they need one. */
import type { Localizer } from '../../../base/localizer.ts';
import { type ClusterPlan, canDeleteMessages, formatChange } from '../../project/clusterPlan.ts';
import type { LoadedClusterFile } from '../../project/loadClusterFile.ts';
import { type ComparedCluster, compareClusterFile, type FileComparison } from './compareClusterFile.ts';

export interface RestartableCluster extends ComparedCluster {
  readonly project: ComparedCluster['project'] & {
    /** Makes the starts within `restart` use this file. */
    startWith(file: LoadedClusterFile | undefined, restart: () => Promise<void>): Promise<void>;
    markApplied(file: LoadedClusterFile | undefined): Promise<void>;
  };
  readonly isPersistent: boolean;
  restart(place: 'disk'): Promise<void>;
  restartOnSamePorts(): Promise<void>;
  discardAndRestart(): Promise<void>;
}

/** Returns true if the cluster's data does not survive this restart. */
export function discardsData(
  { isPersistent }: RestartableCluster,
  restart: FileComparison['restart'],
): boolean {
  return restart === 'brokers' || (restart !== undefined && !isPersistent);
}

/**
 * Returns false if the cluster is not running. A failed start notifies the user itself.
 * @throws {ApplyError} if the cluster rejects a change. The file is then not marked as applied.
 */
export async function applyComparison(
  local: RestartableCluster,
  file: LoadedClusterFile | undefined,
  { plan, restart }: FileComparison,
  l10n: Localizer,
): Promise<boolean> {
  let remaining = plan;
  if (restart !== undefined) {
    const { connection: previousConnection } = local;
    await local.project.startWith(file, () => {
      if (discardsData(local, restart)) return local.discardAndRestart();
      // A pending switch to a temporary cluster is not among the confirmed changes.
      return restart === 'ports' ? local.restart('disk') : local.restartOnSamePorts();
    });
    // The user has cancelled the restart.
    if (local.connection === previousConnection) return false;
    // The restart can add the registry or the authorizer, and so allow more changes.
    remaining = omitUnconfirmed((await compareClusterFile(local, file, l10n))?.plan ?? plan, plan);
  }
  const { connection, embedded } = local;
  if (connection === undefined) return false;
  const { applyPlan, validatePlan } = await import('../../project/applyClusterFile.ts');
  await validatePlan(remaining, connection);
  await applyPlan(remaining, connection);
  // The applied file describes this window's own data, which an attached cluster does not use.
  if (embedded !== undefined) await local.project.markApplied(file);
  return true;
}

/** Removes the changes that can delete messages and that the user has not seen as such. They stay pending. */
function omitUnconfirmed({ changes, notes }: ClusterPlan, confirmed: ClusterPlan): ClusterPlan {
  const seen = new Set(confirmed.changes.filter(canDeleteMessages).map(formatChange));
  return {
    changes: changes.filter((change) => !canDeleteMessages(change) || seen.has(formatChange(change))),
    notes,
  };
}
