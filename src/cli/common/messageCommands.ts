/** Suggests the commands that read or skip one message, on the cluster that the user has selected. */
import { quoteArgument } from '../../base/process/quoteArgument.ts';
import type { PartitionOffset } from '../../client/model.ts';
import type { Finding } from '../../cluster/diagnosis/rule.ts';
import type { StuckEvidence } from '../../cluster/diagnosis/rules/stuckConsumer.ts';
import type { ClusterSelection } from './resolveCluster.ts';

/** @param format `json` also prints the headers */
export function describeReadCommand(
  { topic, partition, offset }: PartitionOffset,
  cluster: ClusterSelection,
  format?: 'json',
): string {
  const command = `eddy read ${topic} --partition ${partition} --from ${offset} --max 1`;
  const option = format === undefined ? '' : ` --format ${format}`;
  return `To read it, run: ${command}${option}${formatSelection(cluster)}`;
}

/** @param uncommittedBefore the number of earlier offsets that the reset also passes */
export function describeStuckCommands(
  groupId: string,
  message: PartitionOffset,
  cluster: ClusterSelection,
  uncommittedBefore = 0,
): readonly string[] {
  const { topic, partition, offset } = message;
  const command = `eddy group reset ${quoteArgument(groupId)} --topic ${topic} --partition ${partition} --to ${offset + 1}`;
  const skipped =
    uncommittedBefore === 0
      ? 'it'
      : `it and the uncommitted messages from offset ${offset - uncommittedBefore}`;
  return [
    describeReadCommand(message, cluster),
    `To skip ${skipped}, stop the consumers and run: ${command}${formatSelection(cluster)}`,
  ];
}

/** Returns no lines unless the finding is about a stuck group. */
export function describeFindingCommands(
  { rule, subject, evidence }: Finding,
  cluster: ClusterSelection,
): readonly string[] {
  if (rule !== 'stuck-consumer') return [];
  const { groupId = '', topic = '', partition = 0, offset = 0 } = subject;
  const { uncommittedBefore } = evidence as StuckEvidence;
  return describeStuckCommands(groupId, { topic, partition, offset }, cluster, uncommittedBefore);
}

/** Without these options, a copied command would change a group of another cluster. */
function formatSelection(cluster: ClusterSelection): string {
  return (['bootstrap-servers', 'config'] as const)
    .map((name) => (cluster[name] === undefined ? '' : ` --${name} ${quoteArgument(cluster[name])}`))
    .join('');
}
