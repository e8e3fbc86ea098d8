/**
 * The messages between the Learn view and the host. All texts come from the host, so the page does not depend
 * on the lessons. The webview imports only the types.
 */
import * as z from 'zod/mini';
import { type Infer, request, requestUnion } from '../dashboard/requestSchema.ts';

export type LearnPage = LessonList | OpenLesson;

/** A message from the host to the webview. */
export interface LearnHostMessage {
  readonly type: 'page';
  readonly page: LearnPage;
}

/** A message from the webview to the host. */
export type LearnRequest = Infer<typeof learnRequest>;
export const learnRequest = requestUnion(() => [
  request('ready', {}),
  request('open', { lesson: z.string() }),
  // The user pressed a button: that of the current step (`step`), of the step's hint (`undo`), of the
  // question below the step (`why`), of the notice above it (`notice`), or of a result (`chart`).
  request('press', { button: z.enum(['step', 'undo', 'why', 'notice', 'chart']) }),
  request('remove', {}),
]);

export interface LearnButton {
  readonly label: string;
  readonly request: LearnRequest;
}

/** A text for the user, such as a problem, a hint or an explanation, with an optional button. */
export interface LearnNotice {
  readonly text: string;
  readonly button: LearnButton | null;
}

export interface LessonList {
  readonly kind: 'list';
  /** The title for screen readers. */
  readonly title: string;
  readonly notice: LearnNotice | null;
  readonly lessons: readonly {
    readonly id: string;
    readonly title: string;
    readonly state: 'done' | 'next' | 'later';
    /** Either "done" or the estimated duration. */
    readonly note: string;
  }[];
  readonly next: LearnButton | null;
  /** Lists the topics that lessons have left on the cluster. */
  readonly leftovers: LearnNotice | null;
}

export interface OpenLesson {
  readonly kind: 'lesson';
  readonly title: string;
  readonly progress: string;
  readonly notice: LearnNotice | null;
  /** Names the clients that the lesson will disconnect. */
  readonly warning: string | null;
  readonly done: readonly {
    readonly task: string;
    readonly result: string;
    readonly parts: readonly ResultPart[];
    readonly link: LearnButton | null;
  }[];
  /** Null when all steps are done. */
  readonly step: OpenStep | null;
  readonly why: LearnNotice & { readonly question: string };
  readonly next: LearnButton | null;
}

/** One row of the table below a result, such as the key of a message or a segment of a name. */
export interface ResultPart {
  readonly label: string;
  /** It can have several lines. */
  readonly text: string;
}

interface OpenStep {
  readonly task: string;
  /** Null while the step needs no action and the user only has to wait. */
  readonly button: LearnButton | null;
  /** Explains a wrong action and offers to undo it, or states what is still missing. */
  readonly hint: LearnNotice | null;
  readonly meter: {
    readonly text: string;
    readonly elapsedSeconds: number;
    readonly totalSeconds: number;
  } | null;
}
