/** The services that `extension.ts` passes to `registerKafkaFiles`. */

import type { Activities } from '../../services/clusters/live/activities.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import type { TemplateFunctionLoader } from '../../services/run/templates.ts';
import type { PublishHistory } from '../../views/dashboard/publish/publishHistory.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import type { LensPacer } from '../common/lensPacer.ts';
import type { Conventions } from '../naming/conventions.ts';
import type { KnownTopics } from '../naming/knownTopics.ts';
import type { WorkspaceNames } from '../naming/workspaceNames.ts';
import type { WorkspacePayloads } from '../naming/workspacePayloads.ts';

/** The views of a file follow the selected cluster. */
export interface KafkaFileDependencies extends BlockDependencies {
  readonly clusters: ClusterAccess;
}

export interface BlockDependencies {
  readonly live: LiveCluster;
  readonly lensPacer: LensPacer;
  /** Shared with `registerNaming`. */
  readonly topics: KnownTopics;
  readonly conventions: Conventions;
  readonly names: WorkspaceNames;
  readonly payloads: Pick<WorkspacePayloads, 'find'>;
  readonly publishHistory: PublishHistory;
  readonly templates: TemplateFunctionLoader;
  /** Scheduled producers and consumers are listed as running activities. */
  readonly activities: Activities;
}
