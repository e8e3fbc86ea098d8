/**
 * Adds the facts of groups and the cluster's findings to a failed expectation, because they often name its
 * cause.
 */
import { createFormattingLocalizer, type FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { Localizer } from '../../base/localizer.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { describeGroupFacts } from '../../client/diagnosis/describeGroupFacts.ts';
import { summarizeProgress } from '../../cluster/diagnosis/progress/summarizeProgress.ts';
import { readExpectation } from '../../formats/kafkaFile/expectation.ts';
import { findProperty, type KafkaFile } from '../../formats/kafkaFile/syntax.ts';
import { createBlockScope } from '../../formats/kafkaFile/variables/scope.ts';
import { substituteText } from '../../formats/kafkaFile/variables/substitute.ts';
import type { ActionOutcome } from './outcome.ts';
import type { RunContext } from './runContext.ts';

/**
 * Uses the topics of all blocks, because an application that is stuck on its input topic fails the
 * expectation on its output topic. Only an Eddy cluster has findings without a long observation.
 */
export async function explainFailure(
  outcome: ActionOutcome,
  file: KafkaFile,
  { service, variables, l10n, zones }: RunContext,
): Promise<ActionOutcome> {
  if (outcome.state !== 'failed') return outcome;
  const read = (text: string | undefined, block: KafkaFile['blocks'][number]): readonly string[] => {
    const name =
      text === undefined ? undefined : substituteText(text, createBlockScope(file, block, variables));
    return name !== undefined && 'value' in name ? [name.value] : [];
  };
  const topics = file.blocks.flatMap((item) => read(findProperty(item.block, 'topic')?.value.text, item));
  const ownGroupIds = file.blocks.flatMap((item) => read(readExpectation(item.block).group?.text, item));
  const formatter = createFormattingLocalizer(l10n, 'en-GB', zones);
  // An error of these requests must not replace the result of the expectation.
  const lines = await Promise.all([
    listGroupFacts(service, { topics, ownGroupIds }, formatter).catch(() => []),
    listCauses(service, topics, l10n).catch(() => []),
  ]);
  return { ...outcome, text: [outcome.text, ...lines.flat()].join('\n') };
}

async function listCauses(
  service: ClusterService,
  topics: readonly string[],
  l10n: Localizer,
): Promise<readonly string[]> {
  const response = await (await service.eddy())?.request({ type: 'diagnose' }, 'diagnosis');
  if (!response?.report.findings.length) return [];
  const { describeRelatedFindings } = await import('../../cluster/diagnosis/relatedFindings.ts');
  return describeRelatedFindings(response.report.findings, { topics }, l10n);
}

/**
 * Omits the groups of the expectations themselves, and groups that have stopped with nothing left to read.
 */
async function listGroupFacts(
  service: ClusterService,
  { topics, ownGroupIds }: { readonly topics: readonly string[]; readonly ownGroupIds: readonly string[] },
  l10n: FormattingLocalizer,
): Promise<readonly string[]> {
  const response = await (await service.eddy())?.request(
    { type: 'readProgress', groupId: undefined },
    'progress',
  );
  const groups = (response?.groups ?? []).flatMap(({ groupId, partitions }) => {
    const related = partitions.filter(({ topic }) => topics.includes(topic));
    if (related.length === 0 || ownGroupIds.includes(groupId)) return [];
    const progress = { groupId, ...summarizeProgress(related) };
    return progress.status === 'stopped' && progress.waiting === 0 ? [] : progress;
  });
  return describeGroupFacts(groups, l10n);
}
