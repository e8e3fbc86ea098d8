/** The `diagnose` tool: returns the findings of a cluster, with their locations in the code. */

import { setTimeout as sleep } from 'node:timers/promises';
import { locateFinding } from '../../analysis/workspace/model/locateFinding.ts';
import { emptyModel } from '../../analysis/workspace/model/workspaceModel.ts';
import { englishFormatter } from '../../base/formattingLocalizer.ts';
import { inBackground, repeatInBackground } from '../../client/connection/inBackground.ts';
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
import type { FindingsReport } from '../../client/diagnosis/findingsReader.ts';
import { toPlainFinding } from '../../cluster/diagnosis/plainFinding.ts';
import { checkServicesFile, getFolderIndex } from '../../services/lint/folderIndexes.ts';
import type { ClusterHandle } from '../mcpClusters.ts';
import { z } from '../mcpLibraries.ts';
import { clusterArgument, defineTool } from '../tool.ts';

const pollIntervalMs = 1_000;

export const diagnoseTool = defineTool({
  name: 'diagnose',
  description: `Finds mistakes in running producers and consumers from their traffic, such as a stuck consumer, wrong or missing commits, skipped messages, a misspelt topic, mixed formats or partitioners, and open transactions. Each finding has evidence, a fix and the place in the code. groups lists the facts of each group that is not known to be fine, and late starts.
Keep the application running and publish messages first. A finding needs up to 30 s to appear, so set waitSeconds. After a fix, restart the application and check again.`,
  input: z.strictObject({
    cluster: clusterArgument,
    waitSeconds: z.number().min(0).max(50).default(0).describe('Wait up to this long for the first finding'),
  }),
  annotations: { readOnlyHint: true },
  async run({ cluster: name, waitSeconds }, { clusters, root, signal }) {
    const cluster = await clusters.get(name);
    const endMs = performance.now() + waitSeconds * 1_000;
    const problems = await checkServicesFile(root);
    const poll = repeatInBackground(() => cluster.findings.read());
    while (performance.now() < endMs && (await poll()).findings.length === 0)
      await sleep(pollIntervalMs, undefined, { signal });
    const result = await readFindings(cluster, root);
    const groups = await inBackground(() => cluster.findings.readProgress());
    const letters = await describeDeadLetters(cluster.service, groups, () => getFolderIndex(root).read());
    const untrustedDeadLetters = letters.length === 0 ? undefined : letters;
    const limits = await describeLimits(cluster.service);
    const offline = describeOfflineTopics(await cluster.service.metadata());
    return { ...result, untrustedDeadLetters, notes: [...offline, ...limits, ...result.notes, ...problems] };
  },
});

/**
 * Returns the current findings, the facts of groups that are not fine, and notes on everything that was not
 * checked.
 */
export async function readFindings(
  cluster: ClusterHandle,
  root: string,
): Promise<{
  readonly findings: readonly object[];
  readonly groups: readonly string[];
  readonly notes: readonly string[];
}> {
  const report = await cluster.findings.read();
  const code = report.findings.length === 0 ? undefined : await getFolderIndex(root).read();
  const findings: object[] = [];
  for (const finding of report.findings) {
    const { evidence, ...explained } = toPlainFinding(finding);
    const locations = locateFinding(finding.subject, code ?? emptyModel);
    const places = locations.map((reference) => `${reference.path}:${reference.line + 1}`);
    findings.push({ ...explained, code: [...new Set(places)], untrustedEvidence: evidence });
  }
  const progress = await inBackground(() => cluster.findings.readProgress());
  const groups = [
    ...describeGroupFacts(progress, englishFormatter),
    ...describeGroupSuspects(progress, report.findings),
    ...describeGroupHolds(progress),
    ...(await describeLateStarts(cluster.service, report.connect)),
  ];
  return { findings, groups, notes: [...listNotes(report), ...(code?.problem ? [code.problem] : [])] };
}

function listNotes(report: FindingsReport): readonly string[] {
  const notes = describeGaps(report, 'Call fault with "heal"').map(
    (gap) => `${gap.charAt(0).toUpperCase()}${gap.slice(1)}.`,
  );
  if (report.findings.length > 0)
    notes.unshift('Other findings can follow until the application has been running for 30 s.');
  else if (!report.isPaused)
    notes.unshift(
      'No findings. The rules need 30 s of traffic and know only some mistakes, so also check groups and the logs of the application.',
    );
  return notes;
}
