/** Formats the report as one JSON object, for scripts. */

import { getValue } from '../../../analysis/workspace/model/fact.ts';
import { buildTopicMap, unknownTopics } from '../../../analysis/workspace/model/topicMap.ts';
import type { WorkspaceModel } from '../../../analysis/workspace/model/workspaceModel.ts';
import type { NameVerdict } from '../../../formats/naming/check.ts';
import { type CheckedName, isViolation, type LintReport, type ReportedUse } from './lintReport.ts';

interface JsonName {
  readonly file: string;
  /** The one-based line. The column is one-based too. */
  readonly line: number;
  readonly column: number;
  readonly name: string;
  readonly verdict: NameVerdict;
  readonly segment?: string;
  readonly suggestion?: string;
  readonly through?: CheckedName['through'];
}

interface JsonLocation {
  readonly groupId: object | undefined;
  readonly service: string;
  /** The path relative to the scanned folder. */
  readonly serviceFolder: string | undefined;
  readonly isServiceInferred: true | undefined;
  readonly file: string;
  /** The one-based line. */
  readonly line: number;
}

/**
 * Returns `{"names": […], "topics": […]}`. `names` has the violations, or every name if `all` is set.
 * `topics` lists the services that use each topic.
 */
export function formatJsonReport(
  { names, topics, skipped, declaredTopics = [] }: LintReport,
  all: boolean,
): string {
  const includedNames = all ? names : names.filter(isViolation);
  const topicEntries = buildTopicMap(topics).map(({ name, writes, reads, named, unknown }) => ({
    name,
    writes: writes.map(toJsonLocation),
    reads: reads.map(toJsonLocation),
    named: named.map(toJsonLocation),
    unknownDirection: unknown.length === 0 ? undefined : unknown.map(toJsonLocation),
  }));
  const unknownTopicUses = unknownTopics(topics);
  const incomplete = skipped.filter(({ reason }) => reason === 'incomplete').map(({ path }) => path);
  const mismatchedTopics = names.flatMap(toJsonMismatches);
  const report = {
    names: includedNames.map(toJsonName),
    topics: topicEntries,
    unknownTopics: unknownTopicUses && {
      writes: unknownTopicUses.writes.map(toJsonLocation),
      reads: unknownTopicUses.reads.map(toJsonLocation),
    },
    declaredTopics: declaredTopics.length === 0 ? undefined : declaredTopics.map(toJsonDeclaration),
    mismatchedTopics: mismatchedTopics.length === 0 ? undefined : mismatchedTopics,
    incomplete: incomplete.length === 0 ? undefined : incomplete,
  };
  return `${JSON.stringify(report, undefined, 2)}\n`;
}

function toJsonLocation({
  service,
  serviceFolder,
  isServiceInferred,
  file,
  line,
  groupId,
}: ReportedUse): JsonLocation {
  const reason = groupId?.kind === 'inferred' ? groupId.reason : undefined;
  return {
    service,
    serviceFolder,
    isServiceInferred,
    file,
    line: line + 1,
    groupId: groupId && { kind: groupId.kind, value: getValue(groupId), reason },
  };
}

function toJsonDeclaration(topic: WorkspaceModel['declaredTopics'][number]): object {
  const { name, service, serviceFolder, file, line, isConditional } = topic;
  const [partitions, replicas, configs] = [topic.partitions, topic.replicas, topic.configs].map(
    (fact) => fact && { ...fact, source: undefined },
  );
  return { name, service, serviceFolder, file, line: line + 1, isConditional, partitions, replicas, configs };
}

function toJsonMismatches({ file, location, findings }: CheckedName): readonly object[] {
  return findings
    .flatMap(({ counterpart }) => counterpart ?? [])
    .map((counterpart) => ({
      file,
      line: location.line + 1,
      column: location.start + 1,
      name: location.name,
      counterpart: { file: counterpart.file, line: counterpart.line + 1, name: counterpart.name },
    }));
}

function toJsonName(checked: CheckedName): JsonName {
  const { file, location, verdict, findings, through } = checked;
  const hasViolation = isViolation(checked);
  const segment = hasViolation
    ? findings.find((finding) => finding.segment !== undefined)?.segment
    : undefined;
  const suggestion = hasViolation
    ? findings.find((finding) => finding.suggestion !== undefined)?.suggestion
    : undefined;
  return {
    file,
    line: location.line + 1,
    column: location.start + 1,
    name: location.name,
    verdict,
    ...(segment === undefined ? {} : { segment }),
    ...(suggestion === undefined ? {} : { suggestion }),
    ...(through === undefined ? {} : { through }),
  };
}
