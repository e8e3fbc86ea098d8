/** The user's statement that a result of the analysis is false. */
import type { TopicRole } from '../../scan/recogniserResult.ts';

/** `folder` is the folder of a service, relative to the scanned folder. */
export type Denial =
  | { readonly kind: 'arrow'; readonly folder: string; readonly role: TopicRole; readonly topic: string }
  | { readonly kind: 'topic'; readonly topic: string }
  | { readonly kind: 'service'; readonly folder: string };

export type WorkspaceDenial = Denial & {
  /** The scanned folder whose file contains the denial. */
  readonly root: string;
  /** The name of the service in `folder`. */
  readonly service?: string;
};
