/** Connects the diagnosis to one connection. The rules are loaded on the first read. */
import type { Localizer } from '../../base/localizer.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { WorkspaceFindingsReader } from '../../project/workspaceFindingsReader.ts';
import type { TypeIdCheck } from '../../workspace/control.ts';
import type { WorkspaceModel } from '../../workspace/model/workspaceModel.ts';
import type { LiveCluster } from './liveCluster.ts';
import type { FindingSource } from './liveFindings.ts';

interface FindingSourceOptions {
  readonly service: ClusterService;
  readonly isRemote: boolean;
  readonly live: LiveCluster;
  readonly l10n: Localizer;
  /** Returns true if the actions that open or edit the project's files are available. */
  hasProject(): boolean;
  readDisabledRules(): Promise<readonly string[]>;
  readCode(): Promise<WorkspaceModel>;
  readonly checkTypeId: TypeIdCheck;
}

const maxSnapshotAgeMs = 6_000;

export function openFindingSource(options: FindingSourceOptions): FindingSource {
  const { service, isRemote, live, l10n, readCode, checkTypeId } = options;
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
      const { explainFinding } = await import('../../diagnosis/ruleTable.ts');
      disabledIds = await options.readDisabledRules();
      reader ??= new WorkspaceFindingsReader(service, {
        disabledRules: () => disabledIds,
        readCode,
        checkTypeId,
      });
      // While a remote cluster is diagnosed, the visible view already polls its topics and groups.
      const { snapshot, failure } = live;
      const isCurrent =
        snapshot !== undefined &&
        failure === undefined &&
        Date.now() - snapshot.at <= maxSnapshotAgeMs &&
        !snapshot.groups.some(({ lastKnown }) => lastKnown);
      const report = await reader.read(isCurrent ? snapshot : {});
      const findings = report.findings.map((finding) => ({ ...finding, ...explainFinding(finding, l10n) }));
      return { ...report, findings };
    },
  };
}
