/**
 * Where a cluster was saved: local and remote windows have one list, but each machine has its own files and
 * its own 127.0.0.1. Pure.
 */
import type { Localizer } from '../base/localizer.ts';
import type { SavedCluster } from './savedCluster.ts';

const local = 'local';

/**
 * Names the place that a window works in, as it is kept with a cluster.
 * @param remoteName what VS Code calls the kind of remote, or the address of a workbench in a browser;
 * undefined in a local window
 * @param machine tells one host from another. Containers change their name whenever they are built, and
 * Windows has one Linux
 */
export function windowLocation(remoteName: string | undefined, machine: string): string {
  if (remoteName === undefined) return local;
  return /^(?:wsl|codespaces|.*container)$/.test(remoteName) ? remoteName : machine;
}

/**
 * What to know of a cluster that was saved elsewhere; undefined where that makes no difference, and for those
 * that do not tell.
 */
export function formatSavedElsewhere(
  saved: SavedCluster,
  currentLocation: string,
  l10n: Localizer,
): string | undefined {
  const {
    savedIn,
    bootstrapServers,
    caFile,
    certFile,
    keyFile,
    awsProfile,
    schemaRegistry: registry,
  } = saved;
  if (savedIn === undefined || savedIn === currentLocation) return undefined;
  const hasFiles =
    (caFile ?? certFile ?? keyFile ?? awsProfile ?? registry?.caFile ?? registry?.certFile) !== undefined;
  const usesLoopback = bootstrapServers.some((server) => /^(?:127\.|localhost:|\[::1\])/i.test(server));
  if (!hasFiles && !usesLoopback) return undefined;
  return savedIn === local
    ? l10n.t('Saved in a local window. File paths and 127.0.0.1 refer to that machine.')
    : l10n.t('Saved in a remote window ({0}). File paths and 127.0.0.1 refer to that machine.', savedIn);
}
