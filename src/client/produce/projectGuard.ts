/**
 * The checks of publishing against the project's cluster file. Like the read-only mode, they belong to the
 * connection. The pipeline and `TopicEncoders` find them there, so no way of publishing can omit them.
 */
import type { Localizer } from '../../base/localizer.ts';
import type { SchemaConflict } from '../../formats/messages/chooseSchema.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';

export interface GuardedTopic {
  readonly topic: string;
  readonly l10n: Localizer;
  /** If true, the front end can resolve a conflict during the check, for example with a prompt for Apply. */
  readonly allowsFix?: boolean;
  /** Ends the retries of a request. */
  readonly signal?: AbortSignal | undefined;
}

/** The text of each conflict ends with its remedy. No other cluster than the project's own has conflicts. */
export interface ProjectGuard {
  /** Returns a conflict if the topic is declared but missing, or if one of its entries is invalid. */
  checkTopic(target: GuardedTopic): Promise<SchemaConflict | undefined>;
  /** Returns a conflict if a side without a stated format may need a subject that the registry lacks. */
  checkSubject(
    target: GuardedTopic,
    side: RecordSide,
    isTopicEmpty: () => Promise<boolean>,
  ): Promise<SchemaConflict | undefined>;
  /** Replaces the remedies of an encoding error if a declared schema of the topic is not registered yet. */
  explainError(target: GuardedTopic, error: unknown): Promise<unknown>;
}
