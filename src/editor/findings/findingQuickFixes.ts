/** The quick fixes of a finding of the cluster, at its listener or producer. */
import * as vscode from 'vscode';
import type { NameContext } from '../../formats/naming/convention.ts';
import { isMisspellingOf } from '../../formats/naming/misspellings.ts';
import type { DisplayedFinding, FindingAction } from '../../services/clusters/live/displayedFinding.ts';
import { commandAction, renameEverywhereAction } from '../naming/quickFixes.ts';
import type { TopicOccurrence } from '../naming/topicOccurrences.ts';

/** @param occurrences the topic names at the cursor */
export function findingQuickFixes(
  { id, subject: { topic }, similarTopic, actions }: DisplayedFinding,
  occurrences: readonly Pick<TopicOccurrence, 'name' | 'findings'>[],
  context: NameContext,
): readonly vscode.CodeAction[] {
  const quickFixes = actions.map((action) => toQuickFix(action, id));
  if (topic === undefined || similarTopic === undefined) return quickFixes;
  const isOfferedByLinter = occurrences.some(
    ({ name, findings }) => name === topic && findings.some(({ misspelling }) => misspelling !== undefined),
  );
  if (isOfferedByLinter) return [];
  // This client can have the correct name, while the other side has created the misspelled topic.
  if (!isMisspellingOf(topic, similarTopic, context)) return quickFixes;
  const fix = { newName: similarTopic, isExisting: true, isPreferred: true };
  return [renameEverywhereAction(topic, fix), ...quickFixes];
}

function toQuickFix(action: FindingAction, finding: string): vscode.CodeAction {
  const titles = {
    openMessage: vscode.l10n.t('Open message'),
    skipMessage: vscode.l10n.t('Skip message…'),
    resetOffsets: vscode.l10n.t('Reset offsets…'),
    createTopics: vscode.l10n.t('Create topics…'),
    openRule: vscode.l10n.t('Show how to fix this problem'),
    disableRule: vscode.l10n.t('Turn off rule for this project'),
  };
  // The cursor is already at the code.
  const command = action === 'goToCode' ? 'openRule' : action;
  return commandAction(titles[command], `eddy.finding.${command}`, [{ finding }]);
}
