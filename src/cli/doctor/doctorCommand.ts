/** The `doctor` command: checks the connection, and prints the findings and the facts of groups. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { WorkspaceModel } from '../../analysis/workspace/model/workspaceModel.ts';
import { UsageError } from '../../base/errors.ts';
import { englishFormatter } from '../../base/formattingLocalizer.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { inBackground } from '../../client/connection/inBackground.ts';
import { describeDeadLetters } from '../../client/diagnosis/describeDeadLetters.ts';
import { describeGaps } from '../../client/diagnosis/describeGaps.ts';
import {
  describeGroupFacts,
  describeGroupHolds,
  describeGroupSuspects,
} from '../../client/diagnosis/describeGroupFacts.ts';
import { describeLateStarts } from '../../client/diagnosis/describeLateStarts.ts';
import { describeLimits } from '../../client/diagnosis/describeLimits.ts';
import { describeOfflineTopics } from '../../client/diagnosis/describeOfflineTopics.ts';
import type { FindingsReader, FindingsReport } from '../../client/diagnosis/findingsReader.ts';
import { probeConnection } from '../../client/probeConnection.ts';
import type { GroupProgress } from '../../cluster/diagnosis/progress/groupProgress.ts';
import { needsAttention } from '../../cluster/diagnosis/progress/needsAttention.ts';
import { checkServicesFile, getFolderIndex } from '../../services/lint/folderIndexes.ts';
import type { ClusterFile } from '../../services/project/clusterFile.ts';
import { findAckHint, mayAwaitAck } from '../../services/project/findAckHint.ts';
import { findProjectFolder } from '../../services/project/findProjectFolder.ts';
import {
  ClusterFileError,
  findClusterFile,
  loadClusterFile,
} from '../../services/project/loadClusterFile.ts';
import { WorkspaceFindingsReader } from '../../services/project/workspaceFindingsReader.ts';
import { formatFinding } from '../../services/savedClusters/formatFinding.ts';
import { parseClusterArguments, withCluster } from '../common/clusterCommand.ts';
import { parseDurationOption } from '../common/durationOption.ts';
import { formatFindingText, locateFindings } from '../common/findingText.ts';
import { parseChoice } from '../common/formats.ts';
import { describeFindingCommands, describeRangeCommands } from '../common/messageCommands.ts';
import { openTerminalNames } from '../common/openTerminalNames.ts';
import { ignoreBrokenPipe, printError, writeStdout } from '../common/output.ts';
import { readDeadLetterNotes } from '../common/readDeadLetterNotes.ts';
import { doctorDefinition } from '../definitions/consumerDefinitions.ts';

const { options } = doctorDefinition;

/** Rules report a state only after it has lasted for up to 20 seconds. */
const defaultDurationMs = 30_000;
const pollIntervalMs = 2_000;
/** One read of a large cluster transfers several megabytes. */
const largePollIntervalMs = 10_000;

export async function doctorCommand(args: readonly string[]): Promise<number> {
  ignoreBrokenPipe();
  const { values, positionals } = parseClusterArguments(args, options);
  if (positionals.length > 0) throw new UsageError(`unexpected argument: ${positionals[0]}`);
  const format = parseChoice('--format', values.format, options.format);
  const durationMs =
    values.duration === undefined ? undefined : parseDurationOption('--duration', values.duration);
  const path = values.file ?? (await findClusterFile(process.cwd()));
  const file = await readClusterFile(path);
  return await withCluster({ ...values, project: file }, async (service) => {
    if (!(await checkConnection(service))) return 3;
    const code = getFolderIndex(findProjectFolder(path));
    const reader = new WorkspaceFindingsReader(service, {
      disabledRules: () => file.disabledRules ?? [],
      checkTypeId: code.checkTypeId,
      readCode: () => code.read(),
    });
    const report = await observe(reader, durationMs);
    const offlineNotes = describeOfflineTopics(await service.metadata());
    const limitNotes = await describeLimits(service);
    for (const note of [...offlineNotes, ...limitNotes]) printError(note);
    for (const note of describeGaps(report, 'Heal the cluster')) printError(note);
    // A fact is not a finding. Standard output and the exit code contain only the findings.
    const groups = await inBackground(() => reader.readProgress());
    const notesByGroup = await readDeadLetterNotes(service, groups);
    for (const fact of describeGroupFacts(groups, englishFormatter, notesByGroup)) printError(fact);
    const suspects = describeGroupSuspects(groups, report.findings, (ranges) =>
      describeRangeCommands(ranges, values),
    );
    for (const line of suspects) printError(line);
    const ackHints = await listAckHints(groups, () => code.read());
    for (const hint of ackHints) printError(hint);
    for (const fact of describeGroupHolds(groups)) printError(fact);
    for (const fact of await describeLateStarts(service, report.connect)) printError(fact);
    const deadLetterNotes = await inBackground(() => describeDeadLetters(service, groups, () => code.read()));
    for (const fact of deadLetterNotes) printError(fact);
    for (const problem of await checkServicesFile(findProjectFolder(path))) printError(problem);
    const names = await openTerminalNames(service, format, path);
    const findings = await locateFindings(report.findings, path, names);
    const subjects = [
      offlineNotes.length > 0 && 'offline topics',
      limitNotes.length > 0 && 'storage limits',
      (ackHints.length > 0 || groups.some(mayBeStuck)) && 'consumer groups',
      deadLetterNotes.length > 0 && 'dead letters',
    ].filter((subject) => typeof subject === 'string');
    if (format === 'json')
      await writeStdout(findings.map((finding) => `${JSON.stringify(finding)}\n`).join(''));
    else {
      const commands = report.findings.map((finding) => describeFindingCommands(finding, values));
      const texts = findings.map((finding, index) => formatFindingText(finding, commands[index]));
      await writeStdout(`${texts.join('')}${formatSummary(report, subjects)}\n`);
    }
    return findings.length > 0 ? 1 : 0;
  });
}

function mayBeStuck(group: GroupProgress): boolean {
  return needsAttention(group) || group.status === 'not-committing';
}

/** Reads the code only if a group may need the hint, because that can start a scan. */
async function listAckHints(
  groups: readonly GroupProgress[],
  readCode: () => Promise<WorkspaceModel>,
): Promise<readonly string[]> {
  if (!groups.some(({ partitions }) => partitions.some(mayAwaitAck))) return [];
  const { references: locations, assignments } = await readCode();
  const code = { read: () => ({ locations, assignments }) };
  return groups.flatMap((group) => {
    const hint = findAckHint(group, undefined, code, englishLocalizer);
    return hint === undefined ? [] : `Group "${group.groupId}": ${hint}`;
  });
}

async function readClusterFile(path: string | undefined): Promise<ClusterFile> {
  try {
    return path === undefined ? {} : (await loadClusterFile(path)).content;
  } catch (error) {
    throw error instanceof ClusterFileError ? new UsageError(error.message) : error;
  }
}

/** Prints the result of the check. Returns true if a client can reach at least one broker. */
async function checkConnection(service: ClusterService): Promise<boolean> {
  const results = await probeConnection(service.profile);
  for (const result of results) printError(formatFinding(result, englishLocalizer));
  if (results.some(({ kind }) => kind === 'connected')) return true;
  const unreachableCount = results.filter((result) => 'broker' in result).length;
  return unreachableCount > 0 && unreachableCount < (await service.metadata()).brokers.length;
}

/** Returns the report at the end of the duration. */
async function observe(reader: FindingsReader, option: number | undefined): Promise<FindingsReport> {
  let report = await reader.read();
  const durationMs = option ?? (report.isPolled ? defaultDurationMs : 0);
  if (durationMs > 0)
    printError(`observing the cluster for ${durationMs / 1_000} s. To change that, use --duration`);
  const endMs = performance.now() + durationMs;
  for (let leftMs = durationMs; leftMs > 0; leftMs = endMs - performance.now()) {
    const intervalMs = report.omittedTopicCount > 0 ? largePollIntervalMs : pollIntervalMs;
    await sleep(Math.min(intervalMs, leftMs));
    report = await inBackground(() => reader.read());
  }
  return report;
}

function formatSummary(
  { findings: { length }, isPaused }: FindingsReport,
  subjects: readonly string[],
): string {
  if (length === 0 && subjects.length > 0)
    return `The notes above need your attention: ${subjects.join(', ')}.`;
  if (isPaused) return 'No rules were checked.';
  return length === 1 ? '1 finding.' : `${length || 'No'} findings.`;
}
