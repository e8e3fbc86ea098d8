/** The messages about the consumer groups' progress, which the Publish view shows below each send. */

import * as z from 'zod/mini';
import type { SkipOutcome } from '../../../client/groups/skipMessage.ts';
import type { SendProgress } from '../../../services/outcomes/sendProgress.ts';
import { type Infer, request, resourceName } from '../requestSchema.ts';

export type { MessageProgress, SendProgress, StoppedGroup } from '../../../services/outcomes/sendProgress.ts';

/** `id` identifies the send. The host determines the offset, so the webview cannot skip another message. */
export type ProgressRequest = Infer<typeof progressRequest>;
export const progressRequest = z.union([
  request(['skipMessage', 'cancelSkip'], { id: resourceName, group: resourceName }),
  request('newestSendVisibility', { isVisible: z.boolean() }),
]);

export interface ProgressUpdate {
  readonly type: 'groupProgress';
  readonly sends: readonly SendProgress[];
  readonly skips: readonly SkipStatus[];
}

/** A skip that is running, or that ended without changing the group. */
export interface SkipStatus {
  readonly id: string;
  readonly group: string;
  readonly state: 'waiting' | 'failed' | Exclude<SkipOutcome, 'skipped' | 'cancelled'>;
  /** The number of members that must still stop. 0 until the group has been described. */
  readonly members: number;
  /** The time in which a consumer that has lost contact may still rejoin. */
  readonly rejoinSeconds?: number;
  readonly error?: string;
}
