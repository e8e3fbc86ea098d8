/** Remembers the last published or traced messages, whose path the Flow view marks. */
import { isEddyClientId } from '../../../cluster/diagnosis/clientFamily.ts';
import { findFlowPath, type PathMessage } from '../../../services/flow/findFlowPath.ts';
import type { FlowGroup } from '../../../services/flow/flowInput.ts';
import type { DashboardUpdate, PublishResult, TraceState } from '../dashboardProtocol.ts';
import type { FlowGraph, FlowPath } from './flowProtocol.ts';

export class PathTracker {
  #subject: (Pick<FlowPath, 'source' | 'label'> & { readonly messages: readonly PathMessage[] }) | undefined;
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

  find(graph: FlowGraph, groups: readonly FlowGroup[]): FlowPath | null {
    if (this.#subject === undefined) return null;
    const { source, label, messages } = this.#subject;
    const { nodeIds, edgeIds } = findFlowPath(graph, groups, messages);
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
    }));
    this.#subject = { source: 'publish', label: topic, messages };
  }

  #addTrace(trace: TraceState | null): void {
    const messages = (trace?.steps ?? []).map(({ record: { topic, partition, offset }, publisher }) => ({
      topic,
      partition,
      offset,
      isFromEddy: isEddyClientId(publisher ?? ''),
      clientId: publisher ?? undefined,
    }));
    const json = JSON.stringify([trace?.value, messages]);
    if (trace !== null && json !== this.#traceJson)
      this.#subject = { source: 'trace', label: trace.value, messages };
    this.#traceJson = json;
  }
}
