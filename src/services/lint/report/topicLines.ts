/** Lists each topic with its publishers and listeners, for the first run in a project. */

import { buildTopicMap, unknownTopics } from '../../../analysis/workspace/model/topicMap.ts';
import { escapeUnprintable } from '../../../base/text/textWidth.ts';
import type { ReportedUse } from './lintReport.ts';
import type { TerminalLayout } from './nameLines.ts';

const labels = { writes: 'publisher', reads: 'listener ', unknown: 'used by  ', named: 'named in ' } as const;
const maxUsesPerLabel = 5;

export function formatTopicLines(
  uses: readonly ReportedUse[],
  { paint, shortPath }: Pick<TerminalLayout, 'paint' | 'shortPath'>,
): readonly string[] {
  const formatUses = (group: readonly ReportedUse[]): readonly string[] => {
    const lines = group.slice(0, maxUsesPerLabel).map(({ act, service, file, line }) => {
      const place = paint('dim', `${escapeUnprintable(shortPath(file))}:${line + 1}`);
      return `  ${labels[act]}  ${escapeUnprintable(service)}  ${place}`;
    });
    if (group.length > lines.length) lines.push(paint('dim', `  and ${group.length - lines.length} more`));
    return lines;
  };
  const topics = buildTopicMap(uses);
  const lines = topics
    .concat(unknownTopics(uses) ?? [])
    .flatMap(({ name, writes, reads, unknown, named }) => {
      const used = [writes, reads, unknown].flatMap(formatUses);
      const title = paint('cyan', escapeUnprintable(name) || '(unknown topic)');
      return [title, ...(used.length > 0 ? used : formatUses(named))];
    });
  return [paint('bold', `Topics: ${topics.length}`), ...lines, ''];
}
