/** The `trace` command: prints the messages that contain a value, in all topics, as a timeline. */
import { englishLocalizer } from '../../base/localizer.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { createTopicDecoder } from '../../client/formats/createTopicDecoder.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import { describeTraceGaps } from '../../client/trace/describeTraceGaps.ts';
import {
  type TraceProgress,
  type TraceResult,
  type TraceStep,
  traceValue,
} from '../../client/trace/traceValue.ts';
import { looksUnique } from '../../client/trace/valueMatcher.ts';
import { listDecodingWarnings } from '../../formats/messages/decoded.ts';
import { withCluster } from '../common/clusterCommand.ts';
import { limitYoungGeneration } from '../common/limitYoungGeneration.ts';
import { openTerminalNames } from '../common/openTerminalNames.ts';
import { getTerminal, printError, writeStdout, writeStyled } from '../common/output.ts';
import { clearProgress, formatScanProgress, showProgress } from '../common/terminalProgress.ts';
import { HistoryLookup } from '../read/historyLookup.ts';
import { parseTraceArguments, type TraceArguments } from './traceArguments.ts';
import { formatTraceJson, formatTraceText } from './traceText.ts';

export async function traceCommand(args: readonly string[]): Promise<number> {
  const query = parseTraceArguments(args);
  limitYoungGeneration();
  return await withCluster({ ...query.cluster, usesSchemas: true }, async (service, registry) => {
    const result = await trace(service, registry, query);
    const names = query.deliveries ? await openTerminalNames(service, query.format) : undefined;
    const lookup = new HistoryLookup(service, printError, names);
    const steps = query.deliveries ? await addHistories(result.steps, lookup) : result.steps;
    if (query.format === 'json') await writeStdout(formatTraceJson(steps));
    else await writeStyled(formatTraceText(steps, getTerminal()));
    for (const note of listNotes(result, query)) printError(escapeUnprintable(note));
    const reasons = new Set(result.gaps.map(({ reason }) => reason));
    if (reasons.has('cancelled')) return 130;
    if (reasons.has('failed') || lookup.hasFailed) return 3;
    return reasons.has('notFound') || reasons.has('notVisible') || reasons.has('describeDenied') ? 2 : 0;
  });
}

async function addHistories(
  steps: readonly TraceStep[],
  lookup: HistoryLookup,
): Promise<readonly TraceStep[]> {
  const records = await lookup.addHistories(steps.map(({ record }) => record));
  return steps.map((step, index) => ({ ...step, record: records[index] ?? step.record }));
}

/** Ctrl+C ends the scan, and the steps that were found so far are returned. */
async function trace(
  service: ClusterService,
  registry: RegistryService | undefined,
  { request, maxMessages }: TraceArguments,
): Promise<TraceResult> {
  const teamChoices = await findNearestChoices();
  for (const problem of teamChoices.problems) printError(escapeUnprintable(problem));
  const controller = new AbortController();
  const cancel = (): void => controller.abort();
  process.once('SIGINT', cancel);
  try {
    return await traceValue(service, request, {
      createDecoder: (topic) =>
        createTopicDecoder(topic, { registry, teamChoices, detects: true, l10n: englishLocalizer }),
      signal: controller.signal,
      onProgress: (progress) => showProgress(() => formatProgress(progress)),
      maxMessages,
    });
  } finally {
    process.off('SIGINT', cancel);
    clearProgress();
  }
}

function formatProgress({ scanned, total, readBytes, steps }: TraceProgress): string {
  return `searched ${formatScanProgress({ searchedCount: scanned, totalCount: total, readBytes })}, matches: ${steps.length}`;
}

function listNotes(
  { steps, scanned, topics, gaps }: TraceResult,
  { request }: TraceArguments,
): readonly string[] {
  const notes = [
    `matches: ${steps.length}, messages searched: ${scanned.toLocaleString('en-US')}, topics: ${topics.length}`,
    ...describeTraceGaps(gaps, englishLocalizer),
    ...listDecodingWarnings(steps.map(({ record }) => record)),
  ];
  if (gaps.some(({ reason }) => reason === 'limit'))
    notes.push('To search further back, raise --max-scan or select fewer topics with --topic.');
  const isAmbiguous = request.origin === undefined && !looksUnique(request.value);
  if (isAmbiguous && new Set(steps.map(({ matchedIn }) => matchedIn)).size > 1)
    notes.push(
      'The value matched in different fields. To follow one of them, add --key, --header or --field.',
    );
  if (
    request.originTopic === undefined &&
    steps.length > 0 &&
    steps.every((step) => step.isPossiblyUnrelated)
  )
    notes.push(
      'The number can identify something else in each topic. To name its topic, add --origin-topic.',
    );
  return notes;
}
