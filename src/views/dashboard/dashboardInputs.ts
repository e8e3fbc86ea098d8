/**
 * The inputs of `createDashboardSession`. The editor and `eddy ui` each provide a host, a cluster and a
 * project. Several sessions can share the cluster and the project.
 */

import type { WorkspaceModel } from '../../analysis/workspace/model/workspaceModel.ts';
import type { Disposable } from '../../base/async/disposable.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { StartPracticeConsumer } from '../../client/consume/practiceConsumer.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import type { ClusterControl } from '../../services/clusters/embedded/clusterControl.ts';
import type { EmbeddedClusterControl } from '../../services/clusters/embedded/embeddedClusterControl.ts';
import type { Activities } from '../../services/clusters/live/activities.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import type { LiveFindings } from '../../services/clusters/live/liveFindings.ts';
import type { ClusterFile } from '../../services/project/clusterFile.ts';
import type { TemplateFunctionLoader } from '../../services/run/templates.ts';
import type { NameRules } from '../sidebar/nameChoices.ts';
import type { ClusterChoices, DashboardUpdate } from './dashboardProtocol.ts';
import type { DashboardViewState } from './dashboardViewState.ts';
import type { Example } from './example/example.ts';
import type { FlowCodeSource } from './flow/flowCode.ts';
import type { LiveFlow } from './flow/liveFlow.ts';
import type { PracticePool } from './groups/practicePool.ts';
import type { DashboardHost, FileLine } from './host/dashboardHost.ts';
import type { SendFollower } from './progress/sendFollower.ts';
import type { AdvisorDependencies } from './publish/advisorDependencies.ts';
import type { TopicNameRules } from './publish/inspectDraft.ts';
import type { LargeValueStore } from './publish/largeValueStore.ts';
import type { PublishHistory } from './publish/publishHistory.ts';

export interface DashboardInputs {
  readonly host: DashboardHost;
  readonly cluster: DashboardCluster;
  readonly project: DashboardProject;
  /** Sends a message to the session's page. */
  post(message: DashboardUpdate): void;
  /** Stores a large value of the Publish form across restarts. */
  readonly largeValueStore: LargeValueStore;
  /** Receives the open view and topic, for the lessons. */
  readonly shown?: DashboardViewState;
}

export interface DashboardCluster {
  readonly access: DashboardClusterAccess;
  /** The cached state of the selected cluster. */
  readonly live: LiveCluster;
  readonly liveFlow: LiveFlow;
  readonly findings: LiveFindings;
  readonly practice: PracticePool;
  readonly activities: Activities;
  readonly publishHistory: PublishHistory;
  readonly sendFollower: SendFollower;
  /** The example runs only on the cluster with the ID `embedded`. */
  readonly example?: Example;
  /** Called after a topic is created or a message is sent, so that a tree can refresh. */
  onChanged?(): void;
}

export interface DashboardClusterAccess {
  /** Undefined while no cluster is running. It is the same object until the connection changes. */
  readonly current: DashboardConnection | undefined;
  /** True while it is not known yet whether a cluster is running. */
  readonly isConnecting?: boolean;
  /** The ID `embedded` marks a cluster that only this user works with, so some prompts are skipped. */
  readonly choices: ClusterChoices;
  /** The values to suggest for a new topic. */
  readonly topicDefaults: { readonly partitions: number; readonly replicationFactor: number };
  /** The selected cluster, if it runs in this process. */
  readonly embedded: EmbeddedClusterControl | undefined;
  /** The nodes and clients of the selected cluster, if it is an Eddy cluster. */
  readonly control: ClusterControl | undefined;
  select(id: string): Promise<void>;
  /** Fires when `current` or `choices` changes. */
  onDidChange(listener: () => void): Disposable;
  /**
   * Reports that a cluster is read-only, and how to allow changes. Dialogs call it instead of prompting for a
   * write that the service would reject.
   */
  explainReadOnly?(host: DashboardHost): void;
}

export interface DashboardConnection {
  readonly service: ClusterService;
  readonly startPracticeConsumer: StartPracticeConsumer;
  readonly registry?: RegistryAdmin | undefined;
}

/** The code and files of the workspace, or of the current folder. */
export interface DashboardProject extends Pick<AdvisorDependencies, 'findPayloads'> {
  /** Returns the absolute paths of the root folders. Relative schema paths start at the first one. */
  folders(): readonly string[];
  /** Returns true if Publish may read schema files outside the first folder. By default, it may not. */
  isTrusted?(): boolean;
  readonly flowCode: ProjectFlowCode;
  /** The rules for validating topic names. */
  readonly nameRules: TopicNameRules & { rules(): Omit<NameRules, 'existing'> };
  readonly templates: Pick<TemplateFunctionLoader, 'load'>;
  /** Returns the content of the cluster file, for the creation of this topic. */
  readonly readClusterFile?: (topic: string) => Promise<ClusterFile>;
  /** Returns the absolute paths of the `.avsc`, `.proto` and `.schema.json` files, sorted. */
  findSchemaFiles(): Promise<readonly string[]>;
  /** Returns the paths of the schema files that are visible in an editor. */
  listVisibleSchemaFiles?(): readonly string[];
  /** Returns the text of a file, including unsaved changes. */
  readText(file: string): Promise<string>;
  /** Fires with the path of a file that was saved. */
  onDidSaveFile(listener: (file: string) => void): Disposable;
  /** Opens the page or setting that explains the naming convention. */
  openNamingSettings?(): void;
}

export interface ProjectFlowCode extends Omit<FlowCodeSource, 'open'> {
  getModel(): WorkspaceModel;
  /** Finds the listeners and publishers of a service. Only a host that can open code needs it. */
  locate?(...selection: Parameters<FlowCodeSource['open']>): Promise<readonly FileLine[]>;
}
