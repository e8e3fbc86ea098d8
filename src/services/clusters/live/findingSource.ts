/** Connects the diagnosis to one connection. The rules are loaded on the first read. */

import type { TypeIdCheck } from '../../../analysis/workspace/control.ts';
import type { WorkspaceModel } from '../../../analysis/workspace/model/workspaceModel.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { matchesPattern } from '../../../base/text/wildcard.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import type { KnownState } from '../../../client/diagnosis/knownState.ts';
import type { Finding } from '../../../cluster/diagnosis/rule.ts';
import type { WorkspaceFindingsReader } from '../../project/workspaceFindingsReader.ts';
import type { LiveCluster } from './liveCluster.ts';
import type { FindingSource } from './liveFindings.ts';
import type { FocusSelection } from './selectFocus.ts';

interface FindingSourceOptions {
  readonly service: ClusterService;
  readonly isRemote: boolean;
  readonly live: LiveCluster;
  readonly l10n: Localizer;
  /** The names of the local cluster's applications. */
  readonly programs?: { addToMessage(message: string, finding: Finding, l10n: Localizer): string };
  /** Returns true if the actions that open or edit the project's files are available. */
  hasProject(): boolean;
  readDisabledRules(): Promise<readonly string[]>;
  readCode(): Promise<WorkspaceModel>;
  readonly checkTypeId: TypeIdCheck;
}

export function openFindingSource(options: FindingSourceOptions): FindingSource {
  const { service, isRemote, live, l10n, readCode, checkTypeId } = options;
  const programs = isRemote ? undefined : options.programs;
  let reader: WorkspaceFindingsReader | undefined;
  let disabledIds: readonly string[] = [];
  return {
    isRemote,
    canWrite: service.profile.readOnly !== true,
    get hasProject() {
      return options.hasProject();
    },
    async read() {
      const { WorkspaceFindingsReader } = await import('../../project/workspaceFindingsReader.ts');
      const { explainFinding } = await import('../../../cluster/diagnosis/ruleTable.ts');
      disabledIds = await options.readDisabledRules();
      reader ??= new WorkspaceFindingsReader(service, {
        disabledRules: () => disabledIds,
        readCode,
        checkTypeId,
      });
      const isScheduled = isRemote && (await service.eddy()) === undefined;
      const known = isScheduled ? getKnownState(live) : undefined;
      if (isScheduled && known === undefined) return { findings: [], unavailableRules: [], isPaused: false };
      const currentReader = reader;
      const report = await live.charge(() => currentReader.read(known));
      const findings = report.findings.map((finding) => {
        const { message, ...explanation } = explainFinding(finding, l10n);
        return {
          ...finding,
          ...explanation,
          message: programs?.addToMessage(message, finding, l10n) ?? message,
        };
      });
      return { ...report, findings };
    },
  };
}

/**
 * Returns the data that the visible views have polled, or undefined before the first poll.
 * @throws {Error} if the last poll has failed, because old data proves no problem
 */
function getKnownState(live: LiveCluster): KnownState | undefined {
  const { snapshot, failure, progressReader } = live;
  if (failure !== undefined) throw new Error(failure.message);
  if (snapshot === undefined || progressReader === undefined) return undefined;
  let focus: FocusSelection | undefined;
  return {
    topics: snapshot.cluster.topics,
    groups: snapshot.groups.filter(({ lastKnown }) => !lastKnown),
    offsets: snapshot.offsets,
    openTransactions: snapshot.transactions?.open ?? [],
    progress: progressReader,
    isWatched: (topic) => live.isWatchedTopic(topic),
    isConnectorInFocus({ name, topics }) {
      focus ??= live.focus.select(snapshot.cluster.topics, snapshot.groups);
      if (!focus?.isNarrowed || focus.groups.has(`connect-${name}`)) return true;
      if (topics.some((topic) => focus?.topics.has(topic) || live.isWatchedTopic(topic))) return true;
      // A connector that fails at its start has no topics yet.
      return live.focus.settings.patterns.some((pattern) => matchesPattern(pattern, name));
    },
  };
}
