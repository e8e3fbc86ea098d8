/** The report as one JSON object, for scripts. */
import type { Verdict } from '../../naming/check.ts';
import { topicMap, unknownTopics } from '../../naming/topicMap.ts';
import { isDeparture, type JudgedName, type Report, type ReportedPlace } from './judgedName.ts';

interface JsonName {
  readonly file: string;
  /** Both from 1 on. */
  readonly line: number;
  readonly column: number;
  readonly name: string;
  readonly verdict: Verdict;
  readonly segment?: string;
  readonly suggestion?: string;
  readonly through?: JudgedName['through'];
}

interface JsonPlace {
  readonly service: string;
  readonly file: string;
  /** From 1 on. */
  readonly line: number;
}

/**
 * `{"names": […], "topics": […]}`: all names, or those that depart from something, and who uses which topic.
 */
export function jsonReport({ names, topics, skipped }: Report, all: boolean): string {
  const shown = all ? names : names.filter(isDeparture);
  const mapped = topicMap(topics).map(({ name, writes, reads, named, unknown }) => ({
    name,
    writes: writes.map(jsonPlace),
    reads: reads.map(jsonPlace),
    named: named.map(jsonPlace),
    unknownDirection: unknown.length === 0 ? undefined : unknown.map(jsonPlace),
  }));
  const unnamed = unknownTopics(topics);
  const incomplete = skipped.filter(({ reason }) => reason === 'incomplete').map(({ path }) => path);
  const report = {
    names: shown.map(jsonName),
    topics: mapped,
    unknownTopics: unnamed && { writes: unnamed.writes.map(jsonPlace), reads: unnamed.reads.map(jsonPlace) },
    incomplete: incomplete.length === 0 ? undefined : incomplete,
  };
  return `${JSON.stringify(report, undefined, 2)}\n`;
}

function jsonPlace({ service, file, line }: ReportedPlace): JsonPlace {
  return { service, file, line: line + 1 };
}

function jsonName(judged: JudgedName): JsonName {
  const { file, place, verdict, findings, through } = judged;
  const departs = isDeparture(judged);
  const segment = departs ? findings.find((finding) => finding.segment !== undefined)?.segment : undefined;
  const suggestion = departs ? findings.find((one) => one.suggestion !== undefined)?.suggestion : undefined;
  return {
    file,
    line: place.line + 1,
    column: place.start + 1,
    name: place.name,
    verdict,
    ...(segment === undefined ? {} : { segment }),
    ...(suggestion === undefined ? {} : { suggestion }),
    ...(through === undefined ? {} : { through }),
  };
}
