/** The dialogs of Send Back to Original Topic: topic selection, confirmation, progress and result. */
import * as vscode from 'vscode';
import { createFormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type {
  SendBackDialogs,
  SendBackPlan,
  SendBackResult,
  SendBackRoute,
} from '../../dashboard/messages/sendBack.ts';
import { checkWritable } from '../commands/checkWritable.ts';
import { createCountReporter, withProgress } from '../common/progress.ts';

const l10n = createFormattingLocalizer(vscode.l10n, vscode.env.language);

export const sendBackDialogs: SendBackDialogs = {
  checkWritable,
  chooseTopic,
  confirmSendBack,
  withProgress: (count, work) =>
    withProgress(l10n.t('Sending back'), (signal, progress) =>
      work(signal, createCountReporter(progress, count, l10n)),
    ),
  showResults,
};

interface TopicItem extends vscode.QuickPickItem {
  readonly topic: string | null;
}

async function chooseTopic(
  count: number,
  total: number,
  topics: readonly string[],
): Promise<string | null | undefined> {
  const skipItem: TopicItem = {
    label: l10n.t('Skip these messages'),
    iconPath: new vscode.ThemeIcon('circle-slash'),
    topic: null,
  };
  const items = topics.toSorted().map((topic): TopicItem => ({ label: topic, topic }));
  const selected = await vscode.window.showQuickPick(count < total ? [skipItem, ...items] : items, {
    title: l10n.t('Send Back to Original Topic'),
    placeHolder: l10n.t(
      'No header names the original topic (messages: {0} of {1}). Select a topic for them',
      l10n.count(count),
      l10n.count(total),
    ),
  });
  return selected?.topic;
}

async function confirmSendBack(plan: SendBackPlan): Promise<{ readonly keepsError: boolean } | undefined> {
  const { cluster, routes, isResend, hasErrorHeaders } = plan;
  const skipReasons = describeSkipped(plan);
  if (routes.length === 0) {
    void vscode.window.showWarningMessage([l10n.t('Nothing was sent.'), ...skipReasons].join(' '));
    return undefined;
  }
  const question = isResend
    ? l10n.t('Already sent back. Send again on {0}?', cluster)
    : l10n.t('Send messages back to their original topics on {0}?', cluster);
  const detail = [
    routes.map(routeText).join('\n'),
    ...(skipReasons.length > 0 ? [skipReasons.join('\n')] : []),
    ...(plan.isPartial ? [l10n.t('Only messages in the list are sent. The topic can contain more.')] : []),
    ...(hasErrorHeaders ? [l10n.t('The headers about the error are removed unless you keep them.')] : []),
  ].join('\n\n');
  const sendLabel = l10n.t('Send Back');
  const keepHeadersLabel = l10n.t('Send Back, Keep Error Headers');
  const actions = hasErrorHeaders ? [sendLabel, keepHeadersLabel] : [sendLabel];
  const choice = await vscode.window.showInformationMessage(question, { modal: true, detail }, ...actions);
  return choice === undefined ? undefined : { keepsError: choice === keepHeadersLabel };
}

/** Returns one sentence for each reason why messages are skipped. */
function describeSkipped({
  missing,
  unknownOriginCount,
  alreadySentCount,
  isResend,
}: SendBackPlan): readonly string[] {
  return [
    ...missing.map(({ topic, count }) =>
      l10n.t('Skipped: {0}. Topic {1} does not exist. Create it first.', l10n.count(count), topic),
    ),
    ...(unknownOriginCount > 0
      ? [l10n.t('Skipped: {0}. No header names the original topic.', l10n.count(unknownOriginCount))]
      : []),
    ...(alreadySentCount > 0 && !isResend
      ? [l10n.t('Skipped: {0}. Already sent back.', l10n.count(alreadySentCount))]
      : []),
  ];
}

function routeText({ topic, count }: SendBackRoute): string {
  return l10n.t('{0} to {1}', l10n.count(count), topic);
}

function showResults(results: readonly SendBackResult[]): void {
  const sent = results.filter((result) => result.sent > 0);
  const routes = sent.map((result) => routeText({ topic: result.topic, count: result.sent })).join(', ');
  const summary =
    sent.length === 0 ? l10n.t('Nothing was sent.') : l10n.t('Messages sent back: {0}.', routes);
  const failures = results.flatMap(({ topic, count, sent: sentCount, failure }) =>
    failure === undefined
      ? []
      : [
          l10n.t(
            'Messages not sent to {0}: {1}. Error: {2}',
            topic,
            l10n.count(count - sentCount),
            failure.message,
          ),
          ...(failure.unsure > 0
            ? [l10n.t('Unconfirmed messages that may have arrived: {0}.', l10n.count(failure.unsure))]
            : []),
        ],
  );
  if (failures.length > 0) {
    void vscode.window.showErrorMessage([summary, ...failures].join(' '));
  } else if (results.some((result) => result.sent < result.count)) {
    void vscode.window.showInformationMessage(`${l10n.t('Cancelled.')} ${summary}`);
  } else {
    void vscode.window.showInformationMessage(summary);
  }
}
