/** The `wait` command: waits until a consumer group receives new messages, or has committed all of them. */

import { UsageError } from '../../base/errors.ts';
import { englishFormatter } from '../../base/formattingLocalizer.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { inBackground } from '../../client/connection/inBackground.ts';
import { describeGroupFacts, describeGroupSuspects } from '../../client/diagnosis/describeGroupFacts.ts';
import { FindingsReader } from '../../client/diagnosis/findingsReader.ts';
import { waitForCondition } from '../../client/diagnosis/groupCondition.ts';
import { ProgressReader } from '../../client/diagnosis/progressReader.ts';
import { describeNote } from '../../cluster/diagnosis/progress/describeProgress.ts';
import { describeRelatedFindings } from '../../cluster/diagnosis/relatedFindings.ts';
import { parseClusterArguments, withCluster } from '../common/clusterCommand.ts';
import { parseDurationOption } from '../common/durationOption.ts';
import { describeFindingCommands, describeRangeCommands } from '../common/messageCommands.ts';
import { printError } from '../common/output.ts';
import type { ClusterSelection } from '../common/resolveCluster.ts';
import { suggestGroup } from '../common/suggestGroup.ts';
import { waitDefinition } from '../definitions/consumerDefinitions.ts';

export async function waitCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, waitDefinition.options);
  const [groupId, extra] = positionals;
  if (!groupId) throw new UsageError('missing group. Name it, as in "eddy wait billing"');
  if (extra !== undefined) throw new UsageError(`wait takes one group; unexpected: ${extra}`);
  const timeoutMs = parseDurationOption('--timeout', values.timeout);
  const isCaughtUp = values['caught-up'] === true;
  return await withCluster(values, async (service) => {
    const reader = new ProgressReader(service);
    const obstacle = await waitForCondition(service, { groupId, isCaughtUp }, { timeoutMs, reader });
    if (obstacle === undefined) return 0;
    const goal = isCaughtUp ? 'did not catch up' : 'was not ready';
    printError(
      `the group "${groupId}" ${goal} within ${values.timeout}. ${obstacle}${await suggestGroup(service, groupId)}`,
    );
    // A failure of these requests must not change the exit code.
    const details = await explainTimeout(service, reader, groupId, obstacle, values).catch(() => []);
    for (const line of details) printError(line);
    return 1;
  });
}

/** Returns the facts that the obstacle does not contain, and the findings about the group or its topics. */
async function explainTimeout(
  service: ClusterService,
  reader: ProgressReader,
  groupId: string,
  obstacle: string,
  cluster: ClusterSelection,
): Promise<readonly string[]> {
  const group = await inBackground(() => service.describeGroup(groupId));
  const progress = (await reader.addProgress([group]))[0]?.progress;
  const note = progress && describeNote(progress, englishFormatter);
  const isRepeated = note !== undefined && obstacle.includes(note);
  const measured = progress ? [progress] : [];
  const lines = describeGroupFacts(measured, englishFormatter);
  const facts = isRepeated ? lines.map((line) => line.replace(` ${note}`, '')) : lines;
  // Only an Eddy cluster has findings without a long observation.
  const isEddy = (await service.eddy()) !== undefined;
  const findings = isEddy ? (await inBackground(() => new FindingsReader(service).read())).findings : [];
  const suspects = describeGroupSuspects(measured, findings, (ranges) =>
    describeRangeCommands(ranges, cluster),
  );
  const topics = [
    ...group.partitions.map(({ topic }) => topic),
    ...group.members.flatMap(({ subscribedTopics }) => subscribedTopics ?? []),
  ];
  const commands = findings
    .filter(({ subject }) => subject.groupId === groupId)
    .flatMap((finding) => describeFindingCommands(finding, cluster));
  return [
    ...facts,
    ...suspects,
    ...describeRelatedFindings(findings, { groupId, topics }, englishFormatter),
    ...commands,
  ];
}
