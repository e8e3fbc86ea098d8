/** Reads the notes on the dead letters of each group, with the command that prints the latest one. */
import { errorMessage } from '../../base/errors.ts';
import { englishFormatter } from '../../base/formattingLocalizer.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { inBackground } from '../../client/connection/inBackground.ts';
import { listDeadLetterTopics, maxDeadLetterTopics } from '../../client/diagnosis/latestDeadLetter.ts';
import { ProgressReader } from '../../client/diagnosis/progressReader.ts';
import { HistoryReader } from '../../client/history/historyReader.ts';
import { DeadLetterWatcher } from '../../views/dashboard/flow/deadLetterWatcher.ts';
import {
  listDeadLetterNotes,
  mayHaveWritten,
  type ReadingGroup,
} from '../../views/dashboard/groups/listDeadLetterNotes.ts';
import { printError } from './output.ts';

/** The number of dead-letter topics that one command reads. */
const maxTopics = 200;

/** Returns the notes by group ID. Reads only an Eddy cluster, because another one can be shared. */
export async function readDeadLetterNotes(
  service: ClusterService,
  groups: readonly ReadingGroup[],
): Promise<ReadonlyMap<string, readonly string[]>> {
  const watcher = new DeadLetterWatcher();
  await inBackground(async () => {
    if (groups.length === 0 || (await service.eddy()) === undefined) return;
    const cluster = await service.metadata();
    const names = listDeadLetterTopics(
      cluster.topics,
      groups,
      await new HistoryReader(service).readFailures(),
    );
    if (names.length === 0) return;
    const offsets = await service.offsets(names, { isolation: 'read_committed' });
    const messageCounts = await new ProgressReader(service).countMessages(offsets);
    const used = names.filter((name) => offsets.some(({ topic, low, high }) => topic === name && high > low));
    // The groups' own topics come first. The others are read too, because any name can be configured.
    const own = new Set(used.filter((topic) => groups.some((group) => mayHaveWritten(group, { topic }))));
    const topics = cluster.topics.toSorted((a, b) => Number(own.has(b.name)) - Number(own.has(a.name)));
    const snapshot = { cluster: { ...cluster, topics }, groups, offsets, messageCounts, at: Date.now() };
    for (let count = 0; count < Math.min(used.length, maxTopics); count += maxDeadLetterTopics)
      await watcher.refresh(service, snapshot, undefined);
    const unread = used.filter((name) => !watcher.letters.some(({ topic }) => topic === name));
    if (unread.length > 0)
      printError(`the dead letters in ${unread.join(', ')} were not counted. Read them with "eddy read"`);
  }).catch((error: unknown) =>
    printError(`the dead letters of the groups are unknown: ${errorMessage(error)}`),
  );
  const describe = (group: ReadingGroup): readonly string[] =>
    listDeadLetterNotes(watcher.letters, group, englishFormatter).map(({ text, latest }) =>
      latest === undefined
        ? text
        : `${text} See "eddy read ${latest.topic} --partition ${latest.partition} --from ${latest.offset}".`,
    );
  return new Map(groups.map((group) => [group.groupId, describe(group)]));
}
