/** The commands of a finding's row. */
import * as vscode from 'vscode';
import type { DisplayedFinding } from '../../services/clusters/live/displayedFinding.ts';
import type { LiveFindings } from '../../services/clusters/live/liveFindings.ts';
import type { LiveFlow } from '../../views/dashboard/flow/liveFlow.ts';
import { confirmAndSkip } from '../../views/dashboard/groups/skipDialogs.ts';
import { goToCode } from '../code/findInCode.ts';
import type { CommandCluster } from '../commands/commandCluster.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import type { Row } from '../commands/targets.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { NameSources } from '../naming/topicOccurrences.ts';
import type { DisabledRules } from './disabledRules.ts';

export function findingCommands(
  findings: LiveFindings,
  disabledRules: DisabledRules,
  sources: NameSources,
  liveFlow: LiveFlow,
) {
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
    'eddy.finding.resetOffsets': (cluster, row) => {
      const { groupId, topic } = find(row).subject;
      return cluster.runCommand('eddy.group.resetOffsets', { group: groupId, topic });
    },
    'eddy.finding.createTopics': (cluster, row) =>
      createTopics(cluster, find(row).subject.missingTopics ?? []),
    'eddy.finding.goToCode': (row) => goToCode(find(row).subject, sources, liveFlow),
    'eddy.finding.disableRule': (row) => disabledRules.add(find(row).rule),
    'eddy.finding.openRule': (row) => runCommand('eddy.manual.open', `diagnosis.md#${find(row).rule}`),
  } satisfies Handlers;
}

/** Prompts for the partitions of each topic, until the user cancels. */
async function createTopics(cluster: CommandCluster, names: readonly string[]): Promise<void> {
  for (const name of names) {
    if ((await cluster.runCommand('eddy.topic.create', name)) === undefined) return;
  }
}
