/**
 * "Send Back to Original Topic" as a person sees it: where messages go, how far it is, and what became of
 * them.
 */
import * as vscode from 'vscode';
import { wordsFor } from '../../base/words.ts';
import type {
  Route,
  SendBackDialogs,
  SendBackOutcome,
  SendBackPlan,
} from '../../dashboard/messages/sendBack.ts';
import { mayWrite } from '../commands/mayWrite.ts';
import { counting, withProgress } from '../common/progress.ts';

const words = wordsFor(vscode.l10n, vscode.env.language);

export const sendBackDialogs: SendBackDialogs = {
  mayWrite,
  chooseTopic,
  confirmSendBack,
  whileSending: (count, work) =>
    withProgress(words.t('Sending back'), (signal, progress) =>
      work(signal, counting(progress, count, words)),
    ),
  saySentBack,
};

interface TopicItem extends vscode.QuickPickItem {
  readonly topic: string | null;
}

async function chooseTopic(
  count: number,
  all: number,
  topics: readonly string[],
): Promise<string | null | undefined> {
  const stay: TopicItem = {
    label: words.t('Leave them out'),
    iconPath: new vscode.ThemeIcon('circle-slash'),
    topic: null,
  };
  const items = topics.toSorted().map((topic): TopicItem => ({ label: topic, topic }));
  const chosen = await vscode.window.showQuickPick(count < all ? [stay, ...items] : items, {
    title: words.t('Send Back to Original Topic'),
    placeHolder: words.t(
      'No header names the original topic (messages: {0} of {1}). Select a topic for them',
      words.count(count),
      words.count(all),
    ),
  });
  return chosen?.topic;
}

async function confirmSendBack(plan: SendBackPlan): Promise<{ readonly keepsError: boolean } | undefined> {
  const { cluster, routes, again, tellsOfError } = plan;
  const stay = whatStays(plan);
  if (routes.length === 0) {
    void vscode.window.showWarningMessage([words.t('Nothing was sent.'), ...stay].join(' '));
    return undefined;
  }
  const question = again
    ? words.t('Already sent back. Send again on {0}?', cluster)
    : words.t('Send messages back to their original topics on {0}?', cluster);
  const detail = [
    routes.map(routeText).join('\n'),
    ...(stay.length > 0 ? [stay.join('\n')] : []),
    ...(plan.isPart ? [words.t('Only messages in the list are sent. The topic can contain more.')] : []),
    ...(tellsOfError ? [words.t('The headers about the error are removed unless you keep them.')] : []),
  ].join('\n\n');
  const send = words.t('Send Back');
  const keep = words.t('Send Back, Keep Error Headers');
  const actions = tellsOfError ? [send, keep] : [send];
  const answer = await vscode.window.showInformationMessage(question, { modal: true, detail }, ...actions);
  return answer === undefined ? undefined : { keepsError: answer === keep };
}

/** A sentence for each reason. */
function whatStays({ missing, homeless, already, again }: SendBackPlan): readonly string[] {
  return [
    ...missing.map(({ topic, count }) =>
      words.t('Left out: {0}. Topic {1} does not exist. Create it first.', words.count(count), topic),
    ),
    ...(homeless > 0
      ? [words.t('Left out: {0}. No header names the original topic.', words.count(homeless))]
      : []),
    ...(already > 0 && !again ? [words.t('Left out: {0}. Already sent back.', words.count(already))] : []),
  ];
}

function routeText({ topic, count }: Route): string {
  return words.t('{0} to {1}', words.count(count), topic);
}

function saySentBack(outcomes: readonly SendBackOutcome[]): void {
  const sent = outcomes.filter((outcome) => outcome.sent > 0);
  const routes = sent.map((outcome) => routeText({ topic: outcome.topic, count: outcome.sent })).join(', ');
  const summary =
    sent.length === 0 ? words.t('Nothing was sent.') : words.t('Messages sent back: {0}.', routes);
  const failures = outcomes.flatMap(({ topic, count, sent: done, failure }) =>
    failure === undefined
      ? []
      : [
          words.t(
            'Not sent to {0}: {1}, because of an error: {2}',
            topic,
            words.count(count - done),
            failure.message,
          ),
          ...(failure.unsure > 0
            ? [words.t('Of the next {0}, some may have arrived.', words.count(failure.unsure))]
            : []),
        ],
  );
  if (failures.length > 0) {
    void vscode.window.showErrorMessage([summary, ...failures].join(' '));
  } else if (outcomes.some((outcome) => outcome.sent < outcome.count)) {
    void vscode.window.showInformationMessage(`${words.t('Cancelled.')} ${summary}`);
  } else {
    void vscode.window.showInformationMessage(summary);
  }
}
