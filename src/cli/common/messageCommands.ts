/** Suggests the commands that read or skip messages, on the cluster that the user has selected. */
import { quoteArgument } from '../../base/process/quoteArgument.ts';
import type { PartitionOffset } from '../../client/model.ts';
import type { MessageRange } from '../../cluster/diagnosis/progress/singleOutMessage.ts';
import type { Finding } from '../../cluster/diagnosis/rule.ts';
import { getSuspects } from '../../cluster/diagnosis/rules/stuckConsumer.ts';
import type { ClusterSelection } from './resolveCluster.ts';

const maxListedMessages = 50;
const maxListedRanges = 50;

/** @param format `json` also prints the headers */
export function describeReadCommand(
  { topic, partition, offset }: PartitionOffset,
  cluster: ClusterSelection,
  format?: 'json',
): string {
  const command = `eddy read ${topic} --partition ${partition} --from ${offset} --max 1`;
  return `To read it, run: ${command}${formatOptions(cluster, format)}`;
}

/** @param messages at least one message. All are in the same topic. */
export function describeListCommand(
  messages: readonly PartitionOffset[],
  cluster: ClusterSelection,
  format?: 'json',
): string {
  const listed = messages.slice(0, maxListedMessages);
  const tests = [...Map.groupBy(listed, ({ partition }) => partition)].map(
    ([partition, items]) =>
      `partition == ${partition} && offset in [${items.map(({ offset }) => offset).join(', ')}]`,
  );
  const from = Math.min(...listed.map(({ offset }) => offset));
  // Unlike single quotes, double quotes also work in cmd.exe.
  const command = `eddy read ${listed[0]?.topic} --from ${from} --where "${tests.join(' || ')}"`;
  const subject = listed.length < messages.length ? `${listed.length} of them` : 'them';
  return `To read ${subject}, run: ${command}${formatOptions(cluster, format)}`;
}

/**
 * Returns one command per topic.
 * @param format `json` also prints the headers
 */
export function describeRangeCommands(
  ranges: readonly MessageRange[],
  cluster: ClusterSelection,
  format?: 'json',
): readonly string[] {
  const [only] = ranges;
  if (ranges.length === 1 && only !== undefined && only.first === only.last)
    return [describeReadCommand({ ...only, offset: only.first }, cluster, format)];
  const byTopic = Map.groupBy(ranges, ({ topic }) => topic);
  return [...byTopic].map(([topic, all]) => {
    const listed = all.slice(0, maxListedRanges);
    let subject = byTopic.size === 1 ? 'them' : `those in ${topic}`;
    if (listed.length < all.length) subject = `those in ${listed.length} partitions of ${topic}`;
    return `To read ${subject}, run: eddy read ${topic} ${selectRanges(listed)}${formatOptions(cluster, format)}`;
  });
}

/** @param message a message that the evidence singles out. No uncommitted message may precede it. */
export function describeSkipCommands(
  groupId: string,
  message: PartitionOffset,
  cluster: ClusterSelection,
): readonly string[] {
  const { topic, partition, offset } = message;
  const command = `eddy group reset ${quoteArgument(groupId)} --topic ${topic} --partition ${partition} --to ${offset + 1}`;
  return [
    describeReadCommand(message, cluster),
    `To skip it, confirm its failure in the consumer's log, stop the consumers and run: ${command}${formatOptions(cluster)}`,
  ];
}

/** Returns no lines unless the finding is about a stuck group. */
export function describeFindingCommands(finding: Finding, cluster: ClusterSelection): readonly string[] {
  if (finding.rule !== 'stuck-consumer') return [];
  const suspects = getSuspects(finding);
  if (suspects !== undefined) return describeRangeCommands(suspects, cluster);
  const { groupId = '', topic = '', partition = 0, offset = 0 } = finding.subject;
  return describeSkipCommands(groupId, { topic, partition, offset }, cluster);
}

function selectRanges(ranges: readonly MessageRange[]): string {
  const [only] = ranges;
  if (only !== undefined && ranges.length === 1)
    return `--partition ${only.partition} --from ${only.first} --to ${only.last + 1}`;
  const from = Math.min(...ranges.map(({ first }) => first));
  const tests = ranges.map(
    ({ partition, first, last }) => `partition == ${partition} && offset >= ${first} && offset <= ${last}`,
  );
  return `--from ${from} --where "${tests.join(' || ')}"`;
}

/** Without the cluster's options, a copied command would change a group of another cluster. */
function formatOptions(cluster: ClusterSelection, format?: 'json'): string {
  const options = { format, 'bootstrap-servers': cluster['bootstrap-servers'], config: cluster.config };
  return Object.entries(options)
    .map(([name, value]) => (value === undefined ? '' : ` --${name} ${quoteArgument(value)}`))
    .join('');
}
