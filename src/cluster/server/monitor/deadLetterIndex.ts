/**
 * Links dead letters and retried messages to their originals. It reads the new part of each log on request,
 * so producing costs nothing extra, and the links survive a restart of the cluster.
 */

import { addTo } from '../../../base/collections/multimap.ts';
import { partitionPoint } from '../../../base/collections/partitionPoint.ts';
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { codecs } from '../../../formats/compression/codecs.ts';
import type { FailureOrigin } from '../../../formats/messages/deadLetters/readFailure.ts';
import { isFailureName } from '../../../formats/naming/derivedTopics.ts';
import { RecordError, readBaseOffset, readBaseTimestamp } from '../../../formats/protocol/recordBatch.ts';
import { decodeRecords } from '../../../formats/protocol/records.ts';
import type { ClusterInspector } from '../../broker/clusterInspector.ts';
import type { AppendedBatch } from '../../broker/clusterObserver.ts';
import type { Log } from '../../broker/log/log.ts';
import type { LogSegment } from '../../broker/log/segment.ts';
import type { Partition } from '../../broker/replica/partition.ts';
import { formatPartition } from '../../diagnosis/clusterState.ts';
import {
  type DeadLetterLinks,
  type FailureOverview,
  maxLinksPerMessage,
} from '../../diagnosis/history/deadLetterLinks.ts';
import type { MessagePosition } from '../control.ts';
import { CopyTimes, formatPosition } from './copyTimes.ts';
import type { GroupMonitor } from './groupMonitor.ts';
import { findTopicOwners, OriginalFinder } from './originalFinder.ts';
import { pairInOrder } from './pairInOrder.ts';
import { readCommittedRecords, ScanLimitError } from './readCommittedRecords.ts';
import { ScanBudget } from './scanBudget.ts';
import { type Letter, toLetter } from './toLetter.ts';

type GroupHistory = Pick<GroupMonitor, 'deliveries' | 'clock'>;

interface Pair {
  readonly letter: Letter;
  readonly original: FailureOrigin;
}

interface Scan {
  readonly log: WeakRef<Log>;
  readonly truncationCount: number;
  letters: Letter[];
  /** True if the name or an earlier message shows that the partition contains failed messages. */
  hasFailures: boolean;
  until: number;
  /** The messages below this offset may have links that are not in `letters`. */
  completeFrom: number;
  /** The newest message that matches no original. */
  unmatched?: MessagePosition;
}

/** Valid until compaction replaces the original's segment, or the log is truncated or repaired. */
interface OriginalCheck {
  readonly segment: WeakRef<LogSegment>;
  readonly rewindCount: number;
  readonly isDeleted: boolean;
}

/** Valid until the cluster changes. */
export interface DeadLetterView {
  /** A lookup can set it, by reaching the limit of the request. */
  readonly hasGap: boolean;
  findLinks(position: MessagePosition): DeadLetterLinks;
  /** Returns the offsets of the messages that have a copy, in ascending order. */
  listOriginals(partition: TopicPartition): readonly number[];
  describeFailures(): FailureOverview;
}

/** The number of dead letters and retries whose links to their originals are stored. */
export const maxDeadLetters = 5_000;
/** A letter with more text counts as several, so that the index stays below 5 MiB. */
const charactersPerLetter = 300;
const possibleOriginalsPerLetter = 10;
/** The scan runs on the brokers' thread. The next request continues it. */
const maxBytesPerRequest = 64 * 1024 * 1024;
const maxFileBytesPerRequest = 32 * 1024 * 1024;
const minBytesPerMessage = 2 * 1024;
const maxClockSkewMs = 1_000;

export class DeadLetterIndex {
  readonly #inspector: ClusterInspector;
  readonly #groups: GroupHistory;
  /** The originals whose position has a later message, in a recreated topic. Finding one needs decoding. */
  readonly #replaced = new WeakSet<FailureOrigin>();
  readonly #checks = new WeakMap<FailureOrigin, OriginalCheck>();
  readonly #times = new CopyTimes(maxDeadLetters);
  /** The copies that the current request has found. */
  #newCopies: MessagePosition[] = [];
  #budget = new ScanBudget();
  #hasUncheckedOriginal = false;
  #scans = new Map<string, Scan>();
  #remainingBytes = 0;

  constructor(inspector: ClusterInspector, groups: GroupHistory) {
    this.#inspector = inspector;
    this.#groups = groups;
  }

  /** Call it for each batch of an application. */
  addAppend(batch: AppendedBatch): void {
    if (isFailureName(batch.topic)) this.#times.add(batch);
  }

  read(): DeadLetterView {
    this.#budget = new ScanBudget(maxFileBytesPerRequest);
    this.#hasUncheckedOriginal = false;
    const isScanned = this.#scanAll();
    // The scan of busy topics must not use up the budget for the originals.
    this.#budget = new ScanBudget(maxFileBytesPerRequest);
    const hasGap = (): boolean => !isScanned || this.#hasUncheckedOriginal;
    const all = pairInOrder([...this.#scans.values()].flatMap(({ letters }) => letters));
    const byPosition = new Map(all.map((letter) => [formatPosition(letter.link), letter]));
    const copies = new Map<string, Map<number, Pair[]>>();
    for (const letter of all) {
      for (const original of letter.originals) {
        const name = formatPartition(original);
        const byOffset = copies.get(name) ?? new Map<number, Pair[]>();
        copies.set(name, byOffset);
        addTo(byOffset, original.offset, { letter, original });
      }
    }
    this.#reportNewCopies(byPosition, (original) =>
      copies.get(formatPartition(original))?.get(original.offset),
    );
    const hasOriginal = (pair: Pair): boolean => this.#isOriginalDeleted(pair) === false;
    const isLinked = (pair: Pair): boolean => pair.letter.originals.length === 1 && hasOriginal(pair);
    const isPossible = (pair: Pair): boolean => pair.letter.originals.length > 1 && hasOriginal(pair);
    // The request needs no permission to read the topic, so it must not reveal the text of a header.
    const hidden = this.#inspector.hasAuthorizer ? { group: undefined, reason: undefined } : {};
    return {
      get hasGap() {
        return hasGap();
      },
      findLinks: (position) => {
        const pairs = copies.get(formatPartition(position))?.get(position.offset) ?? [];
        const links = pairs.filter(isLinked).map(({ letter }) => ({ ...letter.link, ...hidden }));
        links.sort((a, b) => Number(b.kind === 'deadLetter') - Number(a.kind === 'deadLetter'));
        const copy = links[0]?.kind === 'deadLetter' ? undefined : pairs.find(isPossible)?.letter.link;
        const original = this.#linkOriginal(byPosition.get(formatPosition(position)));
        return {
          deadLetters: links.length === 0 ? undefined : links.slice(0, maxLinksPerMessage),
          hasDeadLetterGap: hasGap() || undefined,
          possibleDeadLetter: copy && { topic: copy.topic, partition: copy.partition, offset: copy.offset },
          ...original,
        };
      },
      listOriginals: (partition) =>
        [...(copies.get(formatPartition(partition)) ?? [])]
          .filter(([, pairs]) => pairs.some(isLinked))
          .map(([offset]) => offset)
          .sort((a, b) => a - b),
      describeFailures: () => this.#describeFailures(all),
    };
  }

  /** A copy that follows a retry copy, or another dead letter, also follows the commit of its original. */
  #reportNewCopies(
    letters: ReadonlyMap<string, Letter>,
    findPairs: (original: FailureOrigin) => readonly Pair[] | undefined,
  ): void {
    const { deliveries, clock } = this.#groups;
    const owners = this.#newCopies.length === 0 ? undefined : findTopicOwners(this.#inspector);
    for (const copy of this.#newCopies.splice(0)) {
      const at = this.#times.get(copy);
      const [original, other] = letters.get(formatPosition(copy))?.originals ?? [];
      const topic = original?.topic ?? owners?.get(copy.topic)?.owner;
      if (at === 0 || topic === undefined || other !== undefined) continue;
      const pairs = (original && findPairs(original)) ?? [];
      if (pairs.every(({ letter }) => this.#times.get(letter.link) >= at))
        deliveries.addCopy(topic, original, (time) => clock.convert(time) - at);
    }
  }

  #describeFailures(letters: readonly Letter[]): FailureOverview {
    const owners = findTopicOwners(this.#inspector);
    const withDeadLetters = new Set(
      letters.filter(({ link }) => link.kind === 'deadLetter').map(({ link }) => link.topic),
    );
    const ambiguous = letters.filter(({ originals }) => originals.length > 1).map(({ link }) => link);
    const unlinked = [...this.#scans.values()]
      .flatMap(listUnmatched)
      .concat(ambiguous)
      .map(({ topic, partition, offset }) => ({ topic, partition, offset }))
      .map((copy) => ({ ...copy, at: this.#times.get(copy) }))
      .sort((a, b) => a.at - b.at);
    const newest = new Map(unlinked.map((copy) => [copy.topic, copy]));
    const unread = this.#times
      .listUnread((name) => this.#scans.get(name)?.until ?? 0)
      // The topic can have been recreated.
      .filter((copy) => copy.offset < (this.#inspector.findLeader(copy)?.highWatermark ?? Infinity));
    const topics = this.#inspector
      .listTopics()
      .filter(({ name }) => isFailureName(name) || withDeadLetters.has(name))
      .map(({ name }) => ({
        topic: name,
        owner: owners.get(name)?.owner,
        hasDeadLetters: withDeadLetters.has(name),
        unlinked: newest.get(name),
        unread: unread.filter(({ topic }) => topic === name),
      }));
    const kinds = this.#groups.deliveries.earlyCommitters;
    const earlyCommitters = [...kinds.keys()];
    const fetchCommitters = earlyCommitters.filter((groupId) => kinds.get(groupId) === 'eachFetch');
    return { topics, earlyCommitters, fetchCommitters };
  }

  #linkOriginal(letter: Letter | undefined): DeadLetterLinks {
    const original = letter?.originals[0];
    if (letter === undefined || original === undefined || letter.isPartial) return {};
    if (letter.originals.length > 1) return { possibleOriginalCount: letter.originals.length };
    const { topic, partition, offset } = original;
    const isDeleted = this.#isOriginalDeleted({ letter, original });
    if (isDeleted === undefined) return {};
    return { original: { topic, partition, offset, isDeleted, inferredFrom: letter.link.inferredFrom } };
  }

  /** Returns true if no link is known to be missing. */
  #scanAll(): boolean {
    const previous = this.#scans;
    this.#scans = new Map();
    this.#remainingBytes = maxBytesPerRequest;
    const { deliveries, clock } = this.#groups;
    const finder = new OriginalFinder(this.#inspector, (message, at) =>
      deliveries.wasProcessing(message, (time) => clock.convert(time) - at),
    );
    let isComplete = true;
    for (const { name: topic, partitionCount } of this.#inspector.listTopics()) {
      const hasFailureName = isFailureName(topic);
      for (let partition = 0; partition < partitionCount; partition++) {
        const name = formatPartition({ topic, partition });
        const leader = this.#inspector.findLeader({ topic, partition });
        const known = previous.get(name);
        // The links of an offline partition stay.
        if (leader === undefined && known !== undefined) this.#scans.set(name, known);
        if (leader === undefined && (hasFailureName || known?.hasFailures)) isComplete = false;
        if (leader === undefined || leader.lastStableOffset === 0) continue;
        const scan = resumeScan(known, leader);
        scan.hasFailures ||= hasFailureName;
        this.#scans.set(name, scan);
        this.#scan(scan, leader, { topic, partition }, finder);
        isComplete &&=
          scan.until >= leader.lastStableOffset && scan.completeFrom <= leader.log.logStartOffset;
      }
    }
    return !this.#evict() && isComplete;
  }

  /** In a topic with an ordinary name, only the first new message is read, unless it has failure headers. */
  #scan(scan: Scan, leader: Partition, partition: TopicPartition, finder: OriginalFinder): void {
    const end = leader.lastStableOffset;
    if (scan.until >= end || this.#remainingBytes <= 0 || this.#budget.isSpent) return;
    const from = Math.max(scan.until, end - maxDeadLetters);
    let missedUntil = from > scan.until ? from : 0;
    scan.until = end;
    try {
      for (const record of readCommittedRecords(leader, from, this.#budget)) {
        if (record.offset < from) continue;
        this.#remainingBytes -= Math.max(record.storedSize, minBytesPerMessage);
        const letter = toLetter(partition, record, finder);
        if (letter === 'gap' || letter?.isPartial) missedUntil = record.offset + 1;
        const position = { ...partition, offset: record.offset };
        if (typeof letter === 'object') scan.letters.push(letter);
        else if (this.#times.get(position) > 0) scan.unmatched = position;
        this.#newCopies.push(position);
        scan.hasFailures ||= letter !== undefined;
        if (!scan.hasFailures) break;
        if (this.#remainingBytes > 0) continue;
        scan.until = record.offset + 1;
        break;
      }
    } catch (error) {
      // Brokers store a batch without opening it, so it can be malformed.
      if (error instanceof RecordError) missedUntil = end;
      else if (error instanceof ScanLimitError) scan.until = error.nextOffset;
      else throw error;
    }
    if (scan.hasFailures) scan.completeFrom = Math.max(scan.completeFrom, missedUntil);
  }

  /** Removes the oldest letters of the fullest partitions. Returns true if it has removed any. */
  #evict(): boolean {
    const scans = [...this.#scans.values()].filter(({ letters }) => letters.length > 0);
    scans.sort((a, b) => a.letters.length - b.letters.length);
    let remaining = maxDeadLetters;
    let hasRemoved = false;
    for (const [index, scan] of scans.entries()) {
      const share = Math.floor(remaining / (scans.length - index));
      let usedWeight = 0;
      let excessCount = scan.letters.length;
      for (const weight of scan.letters.map(getWeight).reverse()) {
        if (usedWeight + weight > share) break;
        usedWeight += weight;
        excessCount--;
      }
      remaining -= usedWeight;
      const last = scan.letters.splice(0, excessCount).at(-1);
      if (last === undefined) continue;
      scan.completeFrom = Math.max(scan.completeFrom, last.link.offset + 1);
      hasRemoved = true;
    }
    return hasRemoved;
  }

  /** Returns undefined if the budget is spent. The next request continues with the unchecked originals. */
  #isOriginalDeleted({ letter, original }: Pair): boolean | undefined {
    if (this.#replaced.has(original)) return true;
    const { topic, partition, offset } = original;
    const leader = this.#inspector.findLeader(original);
    if (leader === undefined) return partition >= this.#inspector.countPartitions(topic);
    const { log, highWatermark } = leader;
    if (offset < log.logStartOffset || offset >= highWatermark) return true;
    const segment = log.segments[partitionPoint(log.segments, ({ nextOffset }) => nextOffset <= offset)];
    if (segment === undefined) return true;
    const { rewindCount } = log.cleaner;
    const check = this.#checks.get(original);
    if (check?.segment.deref() === segment && check.rewindCount === rewindCount) return check.isDeleted;
    if (this.#budget.isSpent) {
      this.#hasUncheckedOriginal = true;
      return undefined;
    }
    const isDeleted = this.#lacksOriginal(leader, { letter, original });
    this.#checks.set(original, { segment: new WeakRef(segment), rewindCount, isDeleted });
    return isDeleted;
  }

  #lacksOriginal({ log, highWatermark }: Partition, { letter, original }: Pair): boolean {
    const { offset, timestamp: maxTimestamp = letter.timestamp + maxClockSkewMs } = original;
    const batch = this.#budget.readBatch(log, offset, highWatermark);
    if (batch === undefined || readBaseOffset(batch, 0) > offset) return true;
    // A batch that is this old is not in a recreated topic, so it need not be decoded.
    if (readBaseTimestamp(batch, 0) <= maxTimestamp) return false;
    if (readMinTimestamp(batch) > maxTimestamp) this.#replaced.add(original);
    return this.#replaced.has(original);
  }
}

/** The oldest letter represents those that a limit has removed before it. */
function listUnmatched({ unmatched, letters: [oldest], completeFrom }: Scan): readonly MessagePosition[] {
  const followsGap = oldest !== undefined && completeFrom > 0 && completeFrom <= oldest.link.offset;
  return [unmatched ?? [], followsGap ? oldest.link : []].flat();
}

function getWeight({ originals, link: { group = '', reason = '' } }: Letter): number {
  const length = (originals[0]?.topic.length ?? 0) + group.length + reason.length;
  return 1 + Math.floor(length / charactersPerLetter + (originals.length - 1) / possibleOriginalsPerLetter);
}

function resumeScan(scan: Scan | undefined, { log, lastStableOffset }: Partition): Scan {
  const { truncationCount, logStartOffset } = log;
  if (scan?.log.deref() !== log || scan.truncationCount !== truncationCount || scan.until > lastStableOffset)
    return {
      log: new WeakRef(log),
      truncationCount,
      letters: [],
      hasFailures: false,
      until: logStartOffset,
      completeFrom: 0,
    };
  scan.letters = scan.letters.filter(({ link }) => link.offset >= logStartOffset);
  scan.until = Math.max(scan.until, logStartOffset);
  return scan;
}

function readMinTimestamp(batch: Buffer): number {
  let min = readBaseTimestamp(batch, 0);
  try {
    for (const { timestamp } of decodeRecords(batch, codecs)) min = Math.min(min, timestamp);
  } catch (error) {
    if (!(error instanceof RecordError)) throw error;
  }
  return min;
}
