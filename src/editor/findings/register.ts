/** Registers the diagnostics, quick fixes and commands for the findings of the selected cluster. */
import * as vscode from 'vscode';
import type { DisplayedFinding } from '../../services/clusters/live/displayedFinding.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import type { LiveFindings } from '../../services/clusters/live/liveFindings.ts';
import type { CommandId } from '../../views/commands/table.ts';
import type { LiveFlow } from '../../views/dashboard/flow/liveFlow.ts';
import { confirmAndSkip } from '../../views/dashboard/groups/skipDialogs.ts';
import type { WindowClusters } from '../clusters/windowClusters.ts';
import { goToCode } from '../code/findInCode.ts';
import { checkSameCluster } from '../commands/checkSameCluster.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import type { Row } from '../commands/targets.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { NameSources } from '../naming/topicOccurrences.ts';
import { DisabledRules } from './disabledRules.ts';
import { FindingDiagnostics } from './findingDiagnostics.ts';
import { createFindingSource } from './findingSource.ts';

interface FindingsDependencies {
  readonly findings: LiveFindings;
  readonly clusters: WindowClusters;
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
  /** @throws {Error} if the finding disappeared while its menu was open */
  const find = (row: Row): DisplayedFinding => {
    const finding = findings.state.findings.find(({ id }) => id === row.finding);
    if (finding === undefined) throw new Error(vscode.l10n.t('This problem is no longer reported.'));
    return finding;
  };
  return {
    'eddy.finding.openMessage': (row) => {
      const { topic, partition, offset } = find(row).subject;
      return runCommand('eddy.panel.open', { view: 'messages', topic, partition, offset });
    },
    'eddy.finding.skipMessage': (row) => confirmAndSkip(vsCodeDialogs, row.service, find(row).subject),
    'eddy.finding.resetOffsets': (row) => {
      const { groupId, topic } = find(row).subject;
      return runCommand('eddy.group.resetOffsets', { group: groupId, topic });
    },
    'eddy.finding.createTopics': (row) => createTopics(clusters, find(row).subject.missingTopics ?? []),
    'eddy.finding.goToCode': (row) => goToCode(find(row).subject, sources, liveFlow),
    'eddy.finding.disableRule': (row) => disabledRules.add(find(row).rule),
    'eddy.finding.openRule': (row) => runCommand('eddy.manual.open', `diagnosis.md#${find(row).rule}`),
  } satisfies Handlers;
}

/** Prompts for the partitions of each topic, until the user cancels. */
async function createTopics(clusters: WindowClusters, names: readonly string[]): Promise<void> {
  const command: CommandId = 'eddy.topic.create';
  const { clusterKey } = clusters;
  const outcome = vscode.l10n.t('The remaining topics were not created.');
  for (const name of names) {
    if (!checkSameCluster(clusterKey, clusters.clusterKey, outcome)) return;
    if ((await vscode.commands.executeCommand(command, name)) === undefined) return;
  }
}
