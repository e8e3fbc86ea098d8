/** Adds the cluster's findings to a failed expectation, because they often name its cause. */
import { findProperty, type KafkaFile } from '../kafkaFile/syntax.ts';
import { createBlockScope } from '../kafkaFile/variables/scope.ts';
import { substituteText } from '../kafkaFile/variables/substitute.ts';
import type { ActionOutcome } from './outcome.ts';
import type { RunContext } from './runContext.ts';

/**
 * Uses the topics of all blocks, because an application that is stuck on its input topic fails the
 * expectation on its output topic. Only an Eddy cluster has findings without a long observation.
 */
export async function explainFailure(
  outcome: ActionOutcome,
  file: KafkaFile,
  { service, variables, l10n }: RunContext,
): Promise<ActionOutcome> {
  if (outcome.state !== 'failed') return outcome;
  // An error of this request must not replace the result of the expectation.
  const response = await service
    .eddy()
    .then((control) => control?.request({ type: 'diagnose' }, 'diagnosis'))
    .catch(() => undefined);
  if (!response?.report.findings.length) return outcome;
  const topics = file.blocks.flatMap((positionedBlock) => {
    const text = findProperty(positionedBlock.block, 'topic')?.value.text ?? '';
    const name = substituteText(text, createBlockScope(file, positionedBlock, variables));
    return 'value' in name ? name.value : [];
  });
  const { describeRelatedFindings } = await import('../diagnosis/relatedFindings.ts');
  const causes = describeRelatedFindings(response.report.findings, { topics }, l10n);
  return { ...outcome, text: [outcome.text, ...causes].join('\n') };
}
