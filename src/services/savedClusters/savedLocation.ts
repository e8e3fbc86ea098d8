/**
 * Tracks the machine on which a cluster was saved. Local and remote windows share one cluster list, but file
 * paths and 127.0.0.1 differ between machines.
 */
import type { Localizer } from '../../base/localizer.ts';
import type { SavedCluster } from './savedCluster.ts';

const localLocation = 'local';

/**
 * Returns a name for the machine that this VS Code window runs on. The name is stored with each cluster.
 * @param remoteName VS Code's remote name, or the address of a browser workbench. Undefined in a local
 * window.
 * @param machine the host name. It is not used for WSL or containers. A container's host name changes with
 * each build.
 */
export function windowLocation(remoteName: string | undefined, machine: string): string {
  if (remoteName === undefined) return localLocation;
  return /^(?:wsl|codespaces|.*container)$/.test(remoteName) ? remoteName : machine;
}

/**
 * Returns a warning if the cluster was saved on another machine and uses local files or a loopback address.
 * Returns undefined if that machine is unknown.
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
  return savedIn === localLocation
    ? l10n.t('Saved in a local window. File paths and 127.0.0.1 refer to that machine.')
    : l10n.t('Saved in a remote window ({0}). File paths and 127.0.0.1 refer to that machine.', savedIn);
}
