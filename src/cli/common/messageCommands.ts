/** Suggests the commands that read or skip messages, on the cluster that the user has selected. */
import { quoteArgument } from '../../base/process/quoteArgument.ts';
import type { PartitionOffset } from '../../client/model.ts';
import type { Finding } from '../../cluster/diagnosis/rule.ts';
import type { StuckEvidence } from '../../cluster/diagnosis/rules/stuckConsumer.ts';
import type { ClusterSelection } from './resolveCluster.ts';

const maxListedMessages = 50;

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

/** @param messages at least one message. All are in the same topic. */
export function describeListCommand(messages: readonly PartitionOffset[], cluster: ClusterSelection): string {
  const listed = messages.slice(0, maxListedMessages);
  const tests = [...Map.groupBy(listed, ({ partition }) => partition)].map(
    ([partition, items]) =>
      `partition == ${partition} && offset in [${items.map(({ offset }) => offset).join(', ')}]`,
  );
  const from = Math.min(...listed.map(({ offset }) => offset));
  // Unlike single quotes, double quotes also work in cmd.exe.
  const command = `eddy read ${listed[0]?.topic} --from ${from} --where "${tests.join(' || ')}"`;
  const subject = listed.length < messages.length ? `${listed.length} of them` : 'them';
  return `To read ${subject}, run: ${command}${formatSelection(cluster)}`;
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
