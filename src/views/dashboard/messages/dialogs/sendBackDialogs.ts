/** The dialogs of Send Back to Original Topic: topic selection, confirmation, progress and result. */

import type { FormattingLocalizer } from '../../../../base/formattingLocalizer.ts';
import { formatLimitedList } from '../../../../base/text/formatLimitedList.ts';
import { prefixClusterName } from '../../../../client/clusterName.ts';
import type { ClusterProfile } from '../../../../client/model.ts';
import type { HostDialogs, PickItem } from '../../host/dashboardHost.ts';
import { createCountReporter } from '../../host/progress.ts';
import { ensurePeriod } from '../../publish/topicEncoding.ts';
import type { SendBackDialogs, SendBackPlan, SendBackResult, SendBackRoute } from '../sendBack.ts';

export function createSendBackDialogs(
  host: HostDialogs,
  checkWritable: SendBackDialogs['checkWritable'],
): SendBackDialogs {
  const { l10n } = host;
  return {
    l10n,
    checkWritable,
    chooseTopic: (count, total, topics) => chooseTopic(host, count, total, topics),
    confirmPossiblySent: (count) => confirmPossiblySent(host, count),
    confirmSendBack: (plan) => confirmSendBack(host, plan),
    withProgress: (count, work) =>
      host.withProgress(l10n.t('Sending back'), (signal, progress) =>
        work(signal, createCountReporter(progress, count, l10n)),
      ),
    showResults: (results, profile) => showResults(host, results, profile),
  };
}

function chooseTopic(
  host: HostDialogs,
  count: number,
  total: number,
  topics: readonly string[],
): Promise<string | null | undefined> {
  const { l10n } = host;
  const items = topics.toSorted().map((topic): PickItem<string | null> => ({ label: topic, value: topic }));
  if (count < total)
    items.unshift({ icon: 'circle-slash', label: l10n.t('Skip these messages'), value: null });
  return host.pick(items, {
    title: l10n.t('Send Back to Original Topic'),
    placeholder: l10n.t(
      'No header names the original topic (messages: {0} of {1}). Select a topic for them',
      l10n.count(count),
      l10n.count(total),
    ),
  });
}

async function confirmPossiblySent(host: HostDialogs, count: number): Promise<boolean | undefined> {
  const { l10n } = host;
  const includeLabel = l10n.t('Include Them');
  const choice = await host.confirm({
    severity: 'info',
    message: l10n.t('Some messages may have been sent back already. Include them?'),
    detail: l10n.t('Possibly sent back: {0}. Their consumers may receive them twice.', l10n.count(count)),
    actions: [includeLabel, l10n.t('Skip Them')],
  });
  return choice === undefined ? undefined : choice === includeLabel;
}

async function confirmSendBack(
  host: HostDialogs,
  plan: SendBackPlan,
): Promise<{ readonly keepsError: boolean } | undefined> {
  const { l10n } = host;
  const { routes, hasErrorHeaders } = plan;
  const skipReasons = describeSkipped(plan, l10n);
  if (routes.length === 0) {
    void host.notify('warning', [l10n.t('Nothing was sent.'), ...skipReasons].join(' '));
    return undefined;
  }
  const routeTexts = routes.map((route) => routeText(route, l10n));
  const detail = [
    formatLimitedList(routeTexts, l10n, { separator: '\n', maxItems: 20 }),
    ...(skipReasons.length > 0 ? [skipReasons.join('\n')] : []),
    ...(plan.isPartial ? [l10n.t('Only messages in the list are sent. The topic can contain more.')] : []),
    ...(hasErrorHeaders ? [l10n.t('The headers about the error are removed unless you keep them.')] : []),
  ].join('\n\n');
  const sendLabel = l10n.t('Send Back');
  const keepHeadersLabel = l10n.t('Send Back, Keep Error Headers');
  const actions = hasErrorHeaders ? [sendLabel, keepHeadersLabel] : [sendLabel];
  const choice = await host.confirm({
    severity: 'info',
    message: describeQuestion(plan, l10n),
    detail,
    actions,
  });
  return choice === undefined ? undefined : { keepsError: choice === keepHeadersLabel };
}

function describeQuestion(
  { cluster, isResend, hasPossiblySent }: SendBackPlan,
  l10n: FormattingLocalizer,
): string {
  if (!isResend) return l10n.t('Send messages back to their original topics on {0}?', cluster);
  if (hasPossiblySent)
    return l10n.t('These messages may have been sent back already. Send again on {0}?', cluster);
  return l10n.t('Already sent back. Send again on {0}?', cluster);
}

/** Returns one sentence for each reason why messages are skipped. */
function describeSkipped(plan: SendBackPlan, l10n: FormattingLocalizer): readonly string[] {
  const { missing, unknownOriginCount, alreadySentCount, isResend, hasPossiblySent } = plan;
  const count = l10n.count(alreadySentCount);
  const sentReason =
    hasPossiblySent && !isResend
      ? l10n.t('Skipped: {0}. Possibly sent back already.', count)
      : l10n.t('Skipped: {0}. Already sent back.', count);
  return [
    ...(missing.length > 0 ? [describeMissingTopics(plan, l10n)] : []),
    ...(unknownOriginCount > 0
      ? [l10n.t('Skipped: {0}. No header names the original topic.', l10n.count(unknownOriginCount))]
      : []),
    ...(alreadySentCount > 0 ? [sentReason] : []),
  ];
}

function describeMissingTopics({ missing, completeness }: SendBackPlan, l10n: FormattingLocalizer): string {
  const count = l10n.count(missing.reduce((sum, route) => sum + route.count, 0));
  const topics = missing.map(({ topic }) => topic);
  const names = formatLimitedList(topics, l10n);
  if (completeness === 'complete')
    return topics.length === 1
      ? l10n.t('Skipped: {0}. Topic {1} does not exist. Create it first.', count, names)
      : l10n.t('Skipped: {0}. These topics do not exist: {1}. Create them first.', count, names);
  return topics.length === 1
    ? l10n.t(
        'Skipped: {0}. Topic {1} does not exist, or you have no Describe permission on it.',
        count,
        names,
      )
    : l10n.t(
        'Skipped: {0}. These topics do not exist, or you have no Describe permission on them: {1}.',
        count,
        names,
      );
}

function routeText({ topic, count }: SendBackRoute, l10n: FormattingLocalizer): string {
  return l10n.t('{0} to {1}', l10n.count(count), topic);
}

function showResults(host: HostDialogs, results: readonly SendBackResult[], profile?: ClusterProfile): void {
  const { l10n } = host;
  const sent = results.filter((result) => result.sent > 0);
  const routes = sent
    .map((result) => routeText({ topic: result.topic, count: result.sent }, l10n))
    .join(', ');
  const summary =
    sent.length === 0 ? l10n.t('Nothing was sent.') : l10n.t('Messages sent back: {0}.', routes);
  const failures = results.flatMap(({ failure }) => failure ?? []);
  const warnings = results.flatMap((result) => result.warnings);
  const text = [
    prefixClusterName(summary, profile),
    ...results.flatMap((result) => describeUnsent(result, l10n)),
    ...warnings,
  ].join(' ');
  if (failures.some(({ name }) => name !== 'CANCELLED')) void host.notify('error', text);
  else if (failures.length > 0) void host.notify('info', `${l10n.t('Cancelled.')} ${text}`);
  else if (warnings.length > 0) void host.notify('warning', text);
  else if (!host.showsSendOutcome) void host.notify('status', text);
}

function describeUnsent(
  { topic, count, sent, failure }: SendBackResult,
  l10n: FormattingLocalizer,
): readonly string[] {
  if (failure === undefined) return [];
  const { name, message, possiblyStored = 0, failedPartitions } = failure;
  const unsentCount = count - sent - possiblyStored;
  const texts: string[] = [];
  if (name !== 'CANCELLED') texts.push(l10n.t('Sending to {0} failed. {1}', topic, ensurePeriod(message)));
  if (unsentCount > 0) texts.push(l10n.t('Messages not sent to {0}: {1}.', topic, l10n.count(unsentCount)));
  if (failedPartitions !== undefined)
    texts.push(l10n.t('Affected partitions: {0}.', failedPartitions.join(', ')));
  if (possiblyStored > 0)
    texts.push(l10n.t('Unconfirmed messages that may have arrived: {0}.', l10n.count(possiblyStored)));
  return texts;
}
