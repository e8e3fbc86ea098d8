/** Registers the diagnostics, quick fixes and commands for the findings of the selected cluster. */
import * as vscode from 'vscode';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import type { LiveFindings } from '../../services/clusters/live/liveFindings.ts';
import type { LiveFlow } from '../../views/dashboard/flow/liveFlow.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import type { NameSources } from '../naming/topicOccurrences.ts';
import { DisabledRules } from './disabledRules.ts';
import { findingCommands } from './findingCommands.ts';
import { FindingDiagnostics } from './findingDiagnostics.ts';
import { createFindingSource } from './findingSource.ts';

interface FindingsDependencies {
  readonly findings: LiveFindings;
  readonly clusters: ClusterAccess;
  readonly live: LiveCluster;
  readonly liveFlow: LiveFlow;
  readonly log: vscode.LogOutputChannel;
}

export function registerFindings(
  context: vscode.ExtensionContext,
  { findings, clusters, live, liveFlow, log }: FindingsDependencies,
  sources: NameSources,
) {
  const disabledRules = new DisabledRules(log, () => void findings.refresh());
  const diagnostics = new FindingDiagnostics(findings, sources, liveFlow);
  const connect = () =>
    findings.connect(createFindingSource(clusters, live, disabledRules, sources.names, liveFlow.programs));
  connect();
  context.subscriptions.push(
    disabledRules,
    diagnostics,
    clusters.onDidChange(connect),
    vscode.languages.registerCodeActionsProvider({ pattern: '**' }, diagnostics, {
      providedCodeActionKinds: [vscode.CodeActionKind.QuickFix],
    }),
  );
  return findingCommands(findings, disabledRules, sources, liveFlow);
}
