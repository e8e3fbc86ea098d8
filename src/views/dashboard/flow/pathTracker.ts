/** Remembers the last published or traced messages, whose path the Flow view marks. */
import { inBackground } from '../../../client/connection/inBackground.ts';
import type { HistoryReader } from '../../../client/history/historyReader.ts';
import { inferHistories } from '../../../client/history/inferHistories.ts';
import type { GroupDetail } from '../../../client/model.ts';
import { isEddyClientId } from '../../../cluster/diagnosis/clientFamily.ts';
import type { GroupDelivery } from '../../../cluster/diagnosis/history/messageHistory.ts';
import { findFlowPath, type PathMessage } from '../../../services/flow/findFlowPath.ts';
import type { DashboardUpdate, PublishResult, TraceState } from '../dashboardProtocol.ts';
import type { FlowGraph, FlowPath } from './flowProtocol.ts';

interface TrackedMessage extends PathMessage {
  /** Empty until the first read, so that no group is marked and then unmarked. */
  deliveries: PathMessage['deliveries'];
}

interface PathSubject extends Pick<FlowPath, 'source' | 'label'> {
  readonly messages: readonly TrackedMessage[];
  /** The index of the message at which the next read starts. */
  nextIndex?: number;
  isReading?: boolean;
  /** True if the cluster does not report its history. */
  isUnrecorded?: boolean;
}

/** The cluster builds each history on the brokers' thread, so a long trace takes several reads. */
const maxMessagesPerRead = 200;
/** A history has one delivery for each group, and the reads repeat for as long as the path is shown. */
const maxDeliveriesPerRead = 2_000;

export class PathTracker {
  #subject: PathSubject | undefined;
  /**
   * Every new page receives the open trace again. That must not restore a path that was cleared or replaced.
   */
  #traceJson = '';

  /** Reads the results of the Publish and Messages views. Returns true if the messages have changed. */
  observe(update: DashboardUpdate): boolean {
    const previous = this.#subject;
    if (update.type === 'trace') this.#addTrace(update.trace);
    if (update.type === 'sends') this.#addSend(update.sends.find(({ id }) => id === update.finished));
    return this.#subject !== previous;
  }

  clear(): void {
    this.#subject = undefined;
  }

  /** Reads the deliveries of the messages. Returns true if the path may have changed. Never rejects. */
  async refresh(history: Pick<HistoryReader, 'readRecorded'>): Promise<boolean> {
    const subject = this.#subject;
    if (subject === undefined || subject.isReading) return false;
    const { messages, nextIndex = 0 } = subject;
    const endIndex = nextIndex + countDue(messages.slice(nextIndex, nextIndex + maxMessagesPerRead));
    const due = messages.slice(nextIndex, endIndex).filter(({ offset }) => Number.isFinite(offset));
    subject.isReading = true;
    try {
      const histories = await inBackground(() => history.readRecorded(due));
      subject.isUnrecorded = histories === undefined;
      for (const [index, message] of due.entries())
        message.deliveries =
          histories?.[index]?.deliveries.map((delivery) => fillGap(delivery, message)) ?? [];
      subject.nextIndex = endIndex < messages.length ? endIndex : 0;
      return true;
    } catch {
      // The view already reports a cluster that does not respond.
      return false;
    } finally {
      subject.isReading = false;
    }
  }

  find(graph: FlowGraph, groups: readonly GroupDetail[]): FlowPath | null {
    if (this.#subject === undefined) return null;
    const { source, label, messages, isUnrecorded } = this.#subject;
    const delivered = isUnrecorded ? inferDeliveries(messages, groups) : messages;
    const { nodeIds, edgeIds } = findFlowPath(graph, groups, delivered);
    return nodeIds.length === 0 ? null : { source, label, nodeIds, edgeIds };
  }

  #addSend(send: PublishResult | undefined): void {
    if (send === undefined || send.partitions.length === 0) return;
    const { topic, acks, partitions } = send;
    const messages = partitions.map(({ partition, first }) => ({
      topic,
      partition,
      // With acks=0, the offsets are unknown, so the path ends at the topic.
      offset: acks === '0' ? Number.POSITIVE_INFINITY : first,
      isFromEddy: true,
      deliveries: [],
    }));
    this.#subject = { source: 'publish', label: topic, messages };
  }

  #addTrace(trace: TraceState | null): void {
    const certainSteps = (trace?.steps ?? []).filter((step) => !step.isPossiblyUnrelated);
    const messages = certainSteps.map(({ record: { topic, partition, offset }, publisher }) => ({
      topic,
      partition,
      offset,
      isFromEddy: isEddyClientId(publisher ?? ''),
      clientId: publisher ?? undefined,
      deliveries: [],
    }));
    const json = JSON.stringify([trace?.value, messages]);
    if (trace !== null && json !== this.#traceJson)
      this.#subject = { source: 'trace', label: trace.value, messages };
    this.#traceJson = json;
  }
}

/** Counts the first messages that fit into one read. An unread message has no deliveries yet. */
function countDue(messages: readonly PathMessage[]): number {
  let deliveryCount = 0;
  for (const [index, { deliveries }] of messages.entries()) {
    if (deliveryCount >= maxDeliveriesPerRead) return index;
    deliveryCount += deliveries.length;
  }
  return messages.length;
}

function inferDeliveries(
  messages: readonly PathMessage[],
  groups: readonly GroupDetail[],
): readonly PathMessage[] {
  const histories = inferHistories(groups, messages);
  return messages.map((message, index) => ({ ...message, deliveries: histories[index]?.deliveries ?? [] }));
}

/** Retains a known delivery after the cluster has discarded its evidence. */
function fillGap(delivery: GroupDelivery, { deliveries }: PathMessage): GroupDelivery {
  if (delivery.gap === undefined) return delivery;
  const earlier = deliveries.find(({ group }) => group === delivery.group);
  if (earlier === undefined || earlier.gap !== undefined) return delivery;
  // A message that was waiting can have been received since then.
  return earlier.state === 'waiting' ? delivery : earlier;
}
