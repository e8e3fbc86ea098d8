/** Orders the doubtful places of a rename, so that the likely uses of a topic are first. */
import { addTo } from '../../base/collections/multimap.ts';
import { isTestPath } from '../../base/files/projectPaths.ts';
import { type DoubtfulEdit, type RenameText, readSurroundings } from './renamePlan.ts';

/** One place, or all comments and prose of one file. */
export type EditGroup = readonly [DoubtfulEdit, ...DoubtfulEdit[]];

const ranks = { nearKafkaWord: 0, value: 1, testValue: 2, partNearKafkaWord: 3, other: 4, prose: 5 };
const kafkaWord = /topic|kafka|kcat|destination|subscribe|subjects|\bdl[tq]\b/i;

export function rankDoubtfulEdits(
  edits: readonly DoubtfulEdit[],
  groupsProse: boolean,
): readonly EditGroup[] {
  const ranked = edits
    .map((edit) => ({ edit, rank: getRank(edit), isPartial: edit.doubt.kind === 'partial' }))
    .sort((a, b) => a.rank - b.rank || Number(a.isPartial) - Number(b.isPartial));
  const groups = new Map<RenameText | DoubtfulEdit, DoubtfulEdit[]>();
  for (const { edit, rank } of ranked)
    addTo(groups, groupsProse && rank === ranks.prose ? edit.file : edit, edit);
  return [...groups.values()].flatMap(([first, ...others]): EditGroup[] =>
    first ? [[first, ...others]] : [],
  );
}

function getRank(edit: DoubtfulEdit): number {
  const { doubt, file, isProse } = edit;
  if (doubt.kind === 'sharedConstant') return ranks.nearKafkaWord;
  const { before, after } = readSurroundings(edit);
  // Readers copy a command from the documentation, so it must change too.
  if (/--topic[ =]$/.test(before)) return ranks.nearKafkaWord;
  const isValue =
    /(?:["'`=,[>]|[:=,-] +|:-?)$/.test(before) && /^(?:\\?["'`]|[,\]}<]|:\d|\s*$| +#)/.test(after);
  // A text file can also hold data.
  if (isProse && !(isValue && file.path.endsWith('.txt'))) return ranks.prose;
  if (kafkaWord.test(`${before} ${after}`)) {
    const isWholeName = isValue || (doubt.kind !== 'partial' && /(?:topics?|-t)[ /]$/i.test(before));
    return isWholeName ? ranks.nearKafkaWord : ranks.partNearKafkaWord;
  }
  if (!isValue) return ranks.other;
  return isTestPath(file.path) ? ranks.testValue : ranks.value;
}
