/**
 * Reads the findings of a cluster, and adds those that need the workspace's code. The editor, `doctor` and
 * the MCP server use it. The cluster reports only where groups are stalled, and this class reads those
 * messages.
 */

import type { TypeIdCheck } from '../../analysis/workspace/control.ts';
import type { WorkspaceModel } from '../../analysis/workspace/model/workspaceModel.ts';
import { BoundedMap } from '../../base/collections/boundedMap.ts';
import { monotonicNow } from '../../base/time/clock.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { FindingsReader, type FindingsReport } from '../../client/diagnosis/findingsReader.ts';
import type { KnownState } from '../../client/diagnosis/knownState.ts';
import { SampleFetcher } from '../../client/diagnosis/sampleFetcher.ts';
import type { SampledMessage } from '../../cluster/diagnosis/clusterState.ts';
import { typeHeader } from '../../cluster/diagnosis/consumers/outlier.ts';
import { compareFindings, getFindingId } from '../../cluster/diagnosis/diagnoser.ts';
import type { StalledMessage } from '../../cluster/diagnosis/report.ts';
import type { Finding, Subject } from '../../cluster/diagnosis/rule.ts';
import { stuckConsumer } from '../../cluster/diagnosis/rules/stuckConsumer.ts';
import { type UnreadableType, unreadableType } from '../../cluster/diagnosis/rules/unreadableType.ts';
import { findUnreadableType } from './findUnreadableType.ts';

interface WorkspaceFindingsOptions {
  /** Called for each read, because the project's file can change. */
  disabledRules(): readonly string[];
  /** Called only if a consumer that may use Spring is stalled, because it can start a scan. */
  readCode(): Promise<WorkspaceModel>;
  readonly checkTypeId: TypeIdCheck;
}

interface Verdict {
  readonly evidence: UnreadableType | undefined;
  readonly at: number;
}

/** After this time, the files are read again, because they may have been edited. */
const verdictLifetimeMs = 10_000;
const maxTypeIds = 200;
/** The header becomes part of texts and file paths. Arrays are not checked. */
const typeIdPattern = /^[\w$][\w$.-]{0,299}$/;

export class WorkspaceFindingsReader extends FindingsReader {
  readonly #samples: SampleFetcher;
  readonly #options: WorkspaceFindingsOptions;
  #verdicts: ReadonlyMap<string, Verdict> = new Map();
  /** A stall can last for days, so its message is fetched once. */
  readonly #typeIds = new BoundedMap<string, string | undefined>(maxTypeIds);
  #findings: readonly Finding[] = [];

  constructor(service: ClusterService, options: WorkspaceFindingsOptions) {
    super(service, options);
    this.#samples = new SampleFetcher(service);
    this.#options = options;
  }

  /** @throws {KafkaError} if the cluster does not respond */
  override async read(known?: KnownState): Promise<FindingsReport> {
    const report = await super.read(known);
    const stalls = (report.stalls ?? [])
      .filter(mayUseSpring)
      .filter(({ topic }) => known?.isWatched(topic) ?? true);
    const added = await this.#findUnreadableTypes(stalls);
    this.#findings = added;
    // `stuck-consumer` describes the same stall without its cause.
    const isReplaced = ({ rule, subject }: Finding): boolean =>
      rule === stuckConsumer.id &&
      added.some(
        (other) =>
          other.key === subject.groupId && (other.rule === rule || other.subject.topic === subject.topic),
      );
    const findings = [...added, ...report.findings.filter((finding) => !isReplaced(finding))];
    return { ...report, findings: findings.sort(compareFindings) };
  }

  /** Returns at most one finding per group. */
  async #findUnreadableTypes(stalls: readonly StalledMessage[]): Promise<readonly Finding[]> {
    const verdicts = new Map<string, Verdict>();
    const findings = new Map<string, Finding>();
    let code: WorkspaceModel | undefined;
    for (const [stall, typeId] of await this.#readTypeIds(stalls)) {
      const { id: rule, severity } = typeId === '' ? stuckConsumer : unreadableType;
      if (this.#options.disabledRules().includes(rule)) continue;
      const subject = toSubject(stall);
      const key = stall.groupId;
      const verdictKey = `${stall.topic} ${typeId} ${key}`;
      let verdict = verdicts.get(verdictKey) ?? this.#verdicts.get(verdictKey);
      if (verdict === undefined || monotonicNow() - verdict.at > verdictLifetimeMs) {
        code ??= await this.#options.readCode();
        // The editor has no references until its first scan has ended.
        if (code.references.length === 0) break;
        const evidence = await findUnreadableType(subject, typeId, code, this.#options.checkTypeId);
        verdict = { evidence, at: monotonicNow() };
      }
      verdicts.set(verdictKey, verdict);
      const evidence = toEvidence(stall, verdict.evidence);
      if (evidence === undefined || findings.has(key)) continue;
      const since = this.#findings.find((finding) => finding.key === key)?.since ?? verdict.at;
      findings.set(key, { rule, severity, key, subject, evidence, since });
    }
    this.#verdicts = verdicts;
    return [...findings.values()];
  }

  /** Omits the messages whose type Spring does not check, and those that cannot be read now. */
  async #readTypeIds(stalls: readonly StalledMessage[]): Promise<ReadonlyMap<StalledMessage, string>> {
    const typeIds = new Map<StalledMessage, string>();
    for (const stall of stalls) {
      const typeId = await this.#loadTypeId(stall);
      if (typeId !== undefined) typeIds.set(stall, typeId);
    }
    return typeIds;
  }

  async #loadTypeId(stall: StalledMessage): Promise<string | undefined> {
    const { topic, topicId, partition, offset } = stall;
    const key = `${topicId} ${topic} ${partition} ${offset}`;
    if (this.#typeIds.has(key)) return this.#typeIds.get(key);
    const sampling = this.#samples.begin({
      now: Date.now(),
      topics: [{ name: topic, id: topicId, partitionCount: 0 }],
      getRange: () => ({ start: offset, end: offset + 1, lastStable: offset + 1 }),
    });
    if (sampling.readMessages(stall, offset, 1) === undefined) await sampling.fetchRequested();
    const [message] = sampling.readMessages(stall, offset, 1) ?? [];
    if (message !== undefined) this.#typeIds.set(key, readTypeId(message));
    return this.#typeIds.get(key);
  }
}

/** Adds a finding for each stall whose service requires the missing type header. */
export async function confirmUntypedStalls(
  findings: readonly Finding[],
  stalls: readonly StalledMessage[],
  { readCode, checkTypeId }: Omit<WorkspaceFindingsOptions, 'disabledRules'>,
): Promise<readonly Finding[]> {
  const { id: rule, severity } = stuckConsumer;
  const findingsById = new Map(findings.map((finding) => [getFindingId(finding), finding]));
  let code: WorkspaceModel | undefined;
  for (const stall of stalls.filter(mayUseSpring)) {
    code ??= await readCode();
    const subject = toSubject(stall);
    const evidence = toEvidence(stall, await findUnreadableType(subject, '', code, checkTypeId));
    if (evidence === undefined) continue;
    const finding = { rule, severity, key: stall.groupId, subject, evidence, since: Date.now() };
    findingsById.set(getFindingId(finding), finding);
  }
  return [...findingsById.values()];
}

/** Another Kafka reveals the library only through a default client ID. */
function mayUseSpring({ family }: StalledMessage): boolean {
  return family === 'java' || family === 'unknown';
}

function toSubject({ groupId, topic, partition, offset, clientId, family }: StalledMessage): Subject {
  return { role: 'consumer', groupId, topic, partition, offset, clientId, family };
}

/** A message without the header is the publisher's mistake, so it gets the evidence of `stuck-consumer`. */
function toEvidence({ evidence }: StalledMessage, rejection: UnreadableType | undefined): unknown {
  if (rejection?.typeId !== '') return rejection;
  return evidence && { ...evidence, headerRequiredBy: rejection.service };
}

/** Spring uses the last header, and ignores it if the value is null. Returns '' if there is no header. */
function readTypeId(message: SampledMessage): string | undefined {
  if (message.value === null) return undefined;
  const header = message.headers.findLast(({ key }) => key === typeHeader)?.value;
  if (!header) return '';
  const typeId = new TextDecoder().decode(header);
  return typeIdPattern.test(typeId) ? typeId : undefined;
}
