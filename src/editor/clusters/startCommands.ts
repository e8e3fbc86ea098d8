/** The commands that start the local cluster at the user's request, which also selects it. */
import type { Handlers } from '../commands/register.ts';
import { withViewProgress } from '../common/progress.ts';
import type { WindowClusters } from './windowClusters.ts';

export function startCommands(clusters: WindowClusters) {
  return {
    'eddy.cluster.start': () => withViewProgress(() => clusters.selectAndStartLocal()),
    'eddy.cluster.useOtherPorts': () =>
      withViewProgress(() => clusters.selectAndStartLocal({ usesOtherPorts: true })),
    'eddy.cluster.startTemporary': () =>
      withViewProgress(() => clusters.selectAndStartLocal({ place: 'none' })),
  } satisfies Handlers;
}
