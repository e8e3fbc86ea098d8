/** Creates the cluster and the project that the dashboard sessions of all tabs share. */

import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { FolderScanner } from '../../analysis/workspace/workspaceIndex.ts';
import { every } from '../../base/async/every.ts';
import { getUserStateFolder } from '../../base/files/userStateFolder.ts';
import type { Localizer } from '../../base/localizer.ts';
import { getZoneName } from '../../base/time/timeZone.ts';
import { Activities } from '../../services/clusters/live/activities.ts';
import { openFindingSource } from '../../services/clusters/live/findingSource.ts';
import { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import { LiveFindings } from '../../services/clusters/live/liveFindings.ts';
import type { ProgramNames } from '../../services/flow/programNames.ts';
import { openScanner } from '../../services/lint/openScanner.ts';
import { mergeServerOptions } from '../../services/project/mergeServerOptions.ts';
import type { DashboardClusterAccess, DashboardInputs } from '../../views/dashboard/dashboardInputs.ts';
import { Example } from '../../views/dashboard/example/example.ts';
import { LiveFlow } from '../../views/dashboard/flow/liveFlow.ts';
import { PracticePool } from '../../views/dashboard/groups/practicePool.ts';
import type { DashboardHost } from '../../views/dashboard/host/dashboardHost.ts';
import { SendFollower } from '../../views/dashboard/progress/sendFollower.ts';
import { PublishHistory } from '../../views/dashboard/publish/publishHistory.ts';
import { ConnectedCluster, type ConnectOptions } from './connectCluster.ts';
import { FolderProject } from './folderProject.ts';
import { openFocusStore } from './openFocusStore.ts';

export interface FolderServicesOptions extends ConnectOptions {
  warn(message: string): void;
  /** Replaces the linter's thread, which exists only in a build. */
  readonly scanner?: FolderScanner;
  /** Replaces the connection to `profile`, so that a test can switch between clusters. */
  readonly cluster?: FolderCluster;
}

/** The public members of `ConnectedCluster`. */
export type FolderCluster = Pick<ConnectedCluster, keyof ConnectedCluster>;

export interface FolderServices {
  /** Returns the inputs of `createDashboardSession` for one tab. */
  getInputs(host: Pick<DashboardHost, 'l10n' | 'translations'>): Pick<DashboardInputs, 'cluster' | 'project'>;
  close(): Promise<void>;
}

/** A local cluster responds within this time, so its page does not start with "Connecting". */
const maxFirstProbeMs = 300;

/** Does not wait for a scan or for a slow cluster. The cluster does not have to run. */
export async function openFolderServices(options: FolderServicesOptions): Promise<FolderServices> {
  const { folder, warn, scanner = openScanner(), cluster = new ConnectedCluster(options) } = options;
  // The log of `broker --ui` would be appended to a progress line.
  const showsProgress = options.inProcess === undefined;
  const project = new FolderProject(folder, scanner, { warn, showsProgress });
  const { live, liveFlow } = watchCluster(cluster, project, warn);
  const activities = new Activities();
  const publishHistory = new PublishHistory();
  const practice = new PracticePool(activities, live);
  const access = toAccess(cluster, project, options);
  const state = new Map<string, unknown>();
  const example = new Example({
    clusters: {
      get embedded() {
        return cluster.remote === undefined ? cluster.current : undefined;
      },
      get current() {
        return cluster.current;
      },
    },
    practice,
    activities,
    templates: project.templates,
    // After a restart, the example's topic counts as the user's own, and is not removed.
    workspaceState: {
      get: (key) => state.get(key),
      update: async (key, value) => void state.set(key, value),
    },
    every,
    topicsChanged: () => live.refresh(),
  });
  // Findings and outcomes contain localized texts and times. Tabs with the same texts and zone share them.
  const servicesByLocale = new Map<string, { findings: LiveFindings; sendFollower: SendFollower }>();
  cluster.onDidChange(() => void practice.switchCluster(cluster.current?.service.profile));
  const firstProbe = Promise.race([cluster.refresh(), sleep(maxFirstProbeMs, undefined, { ref: false })]);
  await Promise.all([firstProbe, project.settings.refresh()]);
  return {
    getInputs({ l10n, translations }) {
      const key = JSON.stringify([translations, getZoneName(l10n.getShownZone())]);
      const localized = servicesByLocale.get(key) ?? {
        findings: watchFindings(cluster, live, project, liveFlow.programs, l10n),
        sendFollower: new SendFollower({
          publishHistory,
          clusters: access,
          live,
          l10n,
          flowCode: project.createFlowCode('once'),
        }),
      };
      const [first] = servicesByLocale.values();
      if (first && !servicesByLocale.has(key)) localized.sendFollower.copyFrom(first.sendFollower);
      servicesByLocale.set(key, localized);
      const onChanged = () => void live.refresh();
      const shared = { access, live, liveFlow, practice, activities, publishHistory, example, onChanged };
      return { cluster: { ...shared, ...localized }, project: project.toDashboardProject(l10n) };
    },
    async close() {
      example.stop();
      for (const { findings, sendFollower } of servicesByLocale.values()) {
        findings.dispose();
        sendFollower.dispose();
      }
      liveFlow.dispose();
      live.dispose();
      // The consumers cannot leave their group if the cluster is down.
      await practice.closeAll().catch(() => undefined);
      await Promise.all([cluster.close(), project.close()]);
    },
  };
}

function watchCluster(
  cluster: FolderCluster,
  project: FolderProject,
  warn: (message: string) => void,
): { live: LiveCluster; liveFlow: LiveFlow } {
  const live = new LiveCluster(cluster, {
    store: openFocusStore(join(getUserStateFolder(), 'ui'), warn),
    index: project.index,
    startScan: () => void project.readCode(),
    getProfileId: () => cluster.choices.selected,
  });
  // LiveFlow reads the code after every scan, which must not start the next one.
  const flowCode = project.createFlowCode('once');
  const liveFlow = new LiveFlow({
    clusters: cluster,
    live,
    flowCode,
    stateFolder: getUserStateFolder(),
    warn,
  });
  return { live, liveFlow };
}

function toAccess(
  cluster: FolderCluster,
  { settings }: FolderProject,
  { inProcess, profile }: FolderServicesOptions,
): DashboardClusterAccess {
  return {
    get current() {
      return cluster.current;
    },
    get isConnecting() {
      return cluster.isConnecting;
    },
    get choices() {
      return cluster.choices;
    },
    get control() {
      return cluster.control;
    },
    get topicDefaults() {
      const { configs, defaultPartitions, defaultReplicationFactor } = mergeServerOptions(
        cluster.remote === undefined ? settings.clusterFile : {},
        {},
      );
      return {
        partitions: Number(configs?.['num.partitions'] ?? defaultPartitions),
        replicationFactor: Number(configs?.['default.replication.factor'] ?? defaultReplicationFactor),
      };
    },
    embedded: inProcess,
    select: async () => {},
    onDidChange: cluster.onDidChange,
    explainReadOnly: (host) => {
      const name = cluster.current?.service.profile.name ?? '';
      const message = profile.readOnly
        ? host.l10n.t(
            '{0} is read-only. To allow changes, restart eddy ui without --read-only and EDDY_READ_ONLY.',
            name,
          )
        : host.l10n.t('{0} is read-only. To allow changes, restart eddy ui with --allow-writes.', name);
      void host.notify('warning', message);
    },
  };
}

function watchFindings(
  cluster: FolderCluster,
  live: LiveCluster,
  project: FolderProject,
  programs: ProgramNames,
  l10n: Localizer,
) {
  const findings = new LiveFindings();
  const connect = (): void => {
    const service = cluster.current?.service;
    findings.connect(
      service &&
        openFindingSource({
          service,
          isRemote: cluster.remote !== undefined,
          live,
          l10n,
          programs,
          // A browser cannot open the code or the cluster file.
          hasProject: () => false,
          readDisabledRules: async () => project.settings.clusterFile.disabledRules ?? [],
          checkTypeId: project.checkTypeId,
          readCode: () => project.readCode(),
        }),
    );
  };
  cluster.onDidChange(connect);
  connect();
  return findings;
}
