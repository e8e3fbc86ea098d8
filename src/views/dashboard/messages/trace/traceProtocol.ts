/** The state of a trace, which the Messages view shows in place of its list. */
import type { RecordRow } from '../messagesProtocol.ts';

export interface TraceUpdate {
  readonly type: 'trace';
  /** null while the list is shown. */
  readonly trace: TraceState | null;
}

export interface TraceState {
  /** The path of the traced field, such as `key` or `value.id`. */
  readonly field: string;
  readonly value: string;
  readonly isRunning: boolean;
  /** The number of offsets that were searched, out of `total`. */
  readonly scanned: number;
  readonly total: number;
  readonly readBytes: number;
  /** The number of selected topics. It is set when the search ends. */
  readonly topicCount: number;
  readonly canContinue: boolean;
  /** In time order. */
  readonly steps: readonly TraceStepRow[];
  /** Localized descriptions of what was not searched. */
  readonly gaps: readonly string[];
  /** True if more than the internal topics was not searched. */
  readonly isIncomplete: boolean;
  /** The reason why the trace failed. */
  readonly error: string | null;
}

export interface TraceStepRow {
  /** The time since the previous step. null for the first, or without timestamps. */
  readonly elapsedMs: number | null;
  readonly record: RecordRow;
  /** For example `key`, `header traceparent` or `value.id`. */
  readonly matchedIn: string;
  /** Such a step has no delay, and is not part of the total time. */
  readonly isPossiblyUnrelated: boolean;
  /** The client ID of the producer. Only an Eddy cluster records it. */
  readonly publisher: string | null;
}
