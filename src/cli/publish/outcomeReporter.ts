/** The option `--wait` of `publish`: prints what became of the messages in each consumer group. */

import { englishFormatter } from '../../base/formattingLocalizer.ts';
import { describeNoReaders } from '../../base/kafka/completeness.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { SentRecord } from '../../client/model.ts';
import { SentOffsets } from '../../client/produce/send/sentOffsets.ts';
import { describeInference } from '../../cluster/diagnosis/history/describeDelivery.ts';
import { describeOutcome } from '../../cluster/diagnosis/history/describeOutcome.ts';
import { compareOutcomes, getSeverity } from '../../cluster/diagnosis/history/judgeOutcome.ts';
import { formatList } from '../../cluster/diagnosis/progress/findObstacle.ts';
import { findOriginalTopic } from '../../formats/messages/deadLetters/deadLetter.ts';
import type { MessageToSend } from '../../formats/messages/message.ts';
import { describeMessageProgress } from '../../services/outcomes/describeMessageProgress.ts';
import {
  isCleanlyCommitted,
  listEarlyCommits,
  listWatchedGroups,
  OutcomeWaiter,
  type SendOutcomes,
  type WaitScope,
} from '../../services/outcomes/outcomeWaiter.ts';
import type { MessageProgress, StoppedGroup } from '../../services/outcomes/sendProgress.ts';
import {
  describeListCommand,
  describeRangeCommands,
  describeReadCommand,
  describeSkipCommands,
} from '../common/messageCommands.ts';
import { printError, writeStdout } from '../common/output.ts';
import type { ClusterSelection } from '../common/resolveCluster.ts';
import { clearProgress, formatMessageCount, showProgress } from '../common/terminalProgress.ts';
import { checkListenersRun, listFailureTopics } from './projectCode.ts';

interface ReporterOptions extends WaitScope {
  readonly timeoutMs: number;
  readonly workspace: string | undefined;
  readonly cluster: ClusterSelection;
  readonly signal: AbortSignal;
}

const l10n = englishFormatter;
const maxStoppedGroups = 5;

export class OutcomeReporter {
  readonly #waiter: OutcomeWaiter;
  readonly #options: ReporterOptions;
  readonly #sent = new SentOffsets();
  /** A consumer can copy such headers to a new dead letter, which then names the first message. */
  #hasOldOrigin = false;
  /** The commits that were printed before the end of the wait. */
  #printed: Promise<string> | undefined;

  /**
   * Call it before the send.
   * @throws {KafkaError} if an Eddy cluster does not report its dead letters
   */
  static async start(service: ClusterService, options: ReporterOptions): Promise<OutcomeReporter> {
    const control = await service.eddy();
    await control?.request({ type: 'readFailures' }, 'failures').catch((error: unknown) => {
      printError('nothing was sent, because --wait cannot see the dead letters of this cluster');
      throw error;
    });
    const waiter = await OutcomeWaiter.start(service, options).catch((error: unknown) => {
      printError('nothing was sent, because --wait could not read the state of the cluster');
      throw error;
    });
    return new OutcomeReporter(waiter, options);
  }

  private constructor(waiter: OutcomeWaiter, options: ReporterOptions) {
    this.#waiter = waiter;
    this.#options = options;
  }

  addAcknowledged({ headers }: MessageToSend, record: SentRecord): void {
    this.#sent.add(record);
    if (headers === undefined) return;
    this.#hasOldOrigin ||= findOriginalTopic({ topic: '', headers }) === this.#options.topic;
  }

  /**
   * Waits, prints the outcomes and returns the exit code.
   * @throws {KafkaError} if the outcomes could not be read
   */
  async report(): Promise<number> {
    if (this.#sent.count === 0) {
      printError('there is no message to wait for');
      return 1;
    }
    const { topic, groups, workspace, timeoutMs, signal } = this.#options;
    const outcomes = await this.#waiter
      .wait(this.#sent, {
        timeoutMs,
        signal,
        onUpdate: (update) => this.#onUpdate(update),
        listPlannedTopics: () => listFailureTopics(workspace, topic),
      })
      .catch((error: unknown) => {
        printError('the messages were sent, but their outcome is unknown');
        throw error;
      });
    await this.#print(outcomes, await this.#printed);
    await this.#printOutputs(outcomes);
    for (const note of this.#listLimits(outcomes)) printError(note);
    if (!isCleanlyCommitted(outcomes) || this.#hasOldOrigin) return 1;
    const stopped = outcomes.stoppedGroups?.map(({ groupId }) => groupId) ?? [];
    if (stopped.length === 0) return 0;
    if (groups.length > 0) return 1;
    const problem = await checkListenersRun(workspace, topic, stopped);
    if (problem === undefined) return 0;
    printError(`${problem} To select the groups yourself, use --group.`);
    return 1;
  }

  /** Prints the outcomes, or only the lines that follow the previous text. Returns their whole text. */
  async #print(outcomes: SendOutcomes, previous = ''): Promise<string> {
    const lines = [
      ...this.#describeGroups(outcomes),
      ...this.#describeCopies(outcomes),
      ...this.#describeStatedFailures(outcomes),
    ];
    const text = lines.map((line) => `${escapeUnprintable(line)}\n`).join('');
    clearProgress();
    const added = text.startsWith(previous) ? text.slice(previous.length) : text;
    if (added !== '') await writeStdout(added);
    return text;
  }

  /** Omits the topics that the outcomes have already named. */
  async #printOutputs(outcomes: SendOutcomes): Promise<void> {
    const { groups, deadLetter, deadLetters = [], statedFailures, writtenTopics } = outcomes;
    const copies = [deadLetter, ...deadLetters, ...statedFailures, ...groups.map(({ copy }) => copy)];
    const named = copies.map((copy) => copy?.topic);
    const lines = [...writtenTopics].flatMap(([groupId, topics]) => {
      const others = topics.filter((topic) => !named.includes(topic));
      if (others.length === 0) return [];
      return `During the wait, the application of ${groupId} wrote to ${formatList(others)}.`;
    });
    for (const line of lines.sort()) await writeStdout(`${escapeUnprintable(line)}\n`);
    if (lines.length > 0 && isCleanlyCommitted(outcomes) && this.#options.failureTopics.length === 0)
      printError('if a message in such a topic means a failure, name the topic with --failure-topic');
  }

  #onUpdate(outcomes: SendOutcomes): void {
    const { groups, failureTopics = [] } = outcomes;
    if (this.#printed !== undefined) return;
    const watched = listWatchedGroups(outcomes);
    if (watched.length > 0) {
      this.#printed = this.#print(outcomes);
      printError(
        `${formatList(watched)} may have committed before the handler ended. Watching ${formatList(failureTopics)} for up to ${this.#options.timeoutMs / 1_000} s. To shorten that, use --timeout`,
      );
      return;
    }
    const [worst] = groups.toSorted(compareOutcomes);
    const text = worst && `${worst.groupId} ${describeOutcome(worst, l10n, this.#sent.count === 1)}`;
    showProgress(() => escapeUnprintable(`waiting: ${text ?? 'a group is rebalancing'}`));
  }

  #describeGroups(outcomes: SendOutcomes): readonly string[] {
    const { groups, stoppedGroups = [], missingGroups, completeness } = outcomes;
    if (groups.length + stoppedGroups.length + missingGroups.length === 0)
      return outcomes.joiningGroups.length > 0 ? [] : [describeNoReaders(completeness, l10n)];
    const sorted = groups.toSorted((a, b) => compareOutcomes(a, b) || a.groupId.localeCompare(b.groupId));
    return [
      ...sorted.flatMap((group) => this.#describeGroup(group, outcomes)),
      ...this.#describeStopped(stoppedGroups),
      ...missingGroups.map((groupId) => `${groupId} is not a known group of this topic`),
    ];
  }

  #describeGroup(progress: MessageProgress, { committedCounts }: SendOutcomes): readonly string[] {
    const { groupId, copy, blocking, affected = [], suspects = [] } = progress;
    const { cluster } = this.#options;
    const { count } = this.#sent;
    const { text, note } = describeMessageProgress(progress, count === 1, (seconds) => `${seconds} s`, l10n);
    const details: string[] = [];
    if (count > 1 && progress.kind !== 'share')
      details.push(`Committed: ${l10n.count(committedCounts.get(groupId) ?? 0)} of ${l10n.count(count)}.`);
    if (note !== '') details.push(note);
    if (copy !== undefined) {
      const label = copy.kind === 'deadLetter' ? 'dead letter' : 'copy';
      const inference = describeInference(copy, l10n);
      details.push(
        `The ${label} is in ${copy.topic}${inference}. ${describeReadCommand(copy, cluster, 'json')}`,
      );
    }
    if (affected.length > 1) details.push(describeListCommand(affected, cluster));
    if (blocking !== undefined) details.push(...describeSkipCommands(groupId, blocking, cluster));
    details.push(...describeRangeCommands(suspects, cluster));
    return [`${groupId} ${text}${describeCaveat(progress)}`, ...details.map((detail) => `  ${detail}`)];
  }

  #describeStopped(groups: readonly StoppedGroup[]): readonly string[] {
    const [first] = groups;
    if (first === undefined) return [];
    if (groups.length === 1) {
      const line = `${first.groupId} ${describeOutcome(first, l10n, this.#sent.count === 1)}`;
      return first.note === '' ? [line] : [line, `  ${first.note}`];
    }
    const names = groups.slice(0, maxStoppedGroups).map(({ groupId }) => groupId);
    if (groups.length > names.length) names.push('…');
    return [`${l10n.count(groups.length)} stopped groups: ${names.join(', ')}`];
  }

  #describeCopies({ deadLetter, deadLetters, deadLetterNote = '' }: SendOutcomes): readonly string[] {
    if (deadLetter === undefined) return [];
    const { cluster } = this.#options;
    if (deadLetters === undefined)
      return [deadLetterNote, `  ${describeReadCommand(deadLetter, cluster, 'json')}`];
    const byTopic = [...Map.groupBy(deadLetters, ({ topic }) => topic).values()];
    return [deadLetterNote, ...byTopic.map((copies) => `  ${describeListCommand(copies, cluster, 'json')}`)];
  }

  #describeStatedFailures({ statedFailures }: SendOutcomes): readonly string[] {
    const { cluster } = this.#options;
    return [...Map.groupBy(statedFailures, ({ topic }) => topic)].flatMap(([topic, ranges]) => [
      `Failed: the failure topic ${topic} received a message during the wait.`,
      ...describeRangeCommands(ranges, cluster, 'json').map((command) => `  ${command}`),
    ]);
  }

  /** Lists the reasons why the outcomes can be incomplete. */
  #listLimits(outcomes: SendOutcomes): readonly string[] {
    const { groups, sampleCount, joiningGroups, completeness, isSettled, failureTopics = [] } = outcomes;
    const { timeoutMs, signal } = this.#options;
    const notes = joiningGroups.map((groupId) => `${groupId} is rebalancing, and may read this topic`);
    if (groups.length > 0) {
      const all = formatMessageCount(this.#sent.count);
      if (sampleCount === 0)
        notes.push(`followed ${all} by committed offsets. Retries and dead letters need an Eddy cluster`);
      else if (sampleCount < this.#sent.count)
        notes.push(`followed ${all} by their offsets and dead letters, and ${sampleCount} of them in detail`);
      if (completeness === 'filtered')
        notes.push('your permissions may hide other groups that read this topic');
      if (this.#hasOldOrigin && !groups.some(({ state }) => state === 'forwarded'))
        notes.push(
          'a new failure can be missing, because a message has the headers of an earlier one. Add --reset-retries',
        );
    }
    for (const topic of outcomes.missingTopics)
      notes.push(`the cluster does not list the failure topic ${topic}. Check its name`);
    const early = listEarlyCommits(outcomes);
    if (early.length > 0 && failureTopics.length === 0)
      notes.push(
        `${formatList(early)} may have committed before the handler ended. To wait for a later failure, create the dead-letter topic first, or name it with --failure-topic`,
      );
    if (!isSettled && !signal.aborted)
      notes.push(`no final outcome within ${timeoutMs / 1_000} s. To wait longer, use --timeout`);
    return notes;
  }
}

function describeCaveat(progress: MessageProgress): string {
  if (getSeverity(progress) !== 'neutral') return '';
  return progress.kind === 'share'
    ? ' · it may have rejected a message'
    : ' · an error may be only in the log';
}
