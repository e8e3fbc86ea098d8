/**
 * The messages between the Learn view and the host. All texts come from the host, so the page does not depend
 * on the lessons. The webview imports only the types.
 */
import * as z from 'zod/mini';
import { type Infer, request } from '../dashboard/requestSchema.ts';

export type LearnPage = LessonList | OpenLesson;

/** To the page. */
export interface LearnHostMessage {
  readonly type: 'page';
  readonly page: LearnPage;
}

/** From the page. */
export type LearnRequest = Infer<typeof learnRequest>;
export const learnRequest = z.discriminatedUnion('type', [
  request('ready', {}),
  request('open', { lesson: z.string() }),
  // The button of the current step, of its hint, of the question below it, or of the notice above it.
  request('press', { button: z.enum(['step', 'undo', 'why', 'notice']) }),
  request('remove', {}),
]);

export interface LearnButton {
  readonly label: string;
  readonly request: LearnRequest;
}

/** A sentence with what helps. */
export interface LearnNotice {
  readonly text: string;
  readonly button: LearnButton | null;
}

export interface LessonList {
  readonly kind: 'list';
  /** For screen readers. */
  readonly title: string;
  readonly notice: LearnNotice | null;
  readonly lessons: readonly {
    readonly id: string;
    readonly title: string;
    readonly state: 'done' | 'next' | 'later';
    /** That it is done, or how long it takes. */
    readonly note: string;
  }[];
  readonly next: LearnButton | null;
  /** What lessons have left on the cluster. */
  readonly leftovers: LearnNotice | null;
}

export interface OpenLesson {
  readonly kind: 'lesson';
  readonly title: string;
  readonly progress: string;
  readonly notice: LearnNotice | null;
  /** Whom the lesson will disturb. */
  readonly warning: string | null;
  readonly done: readonly { readonly task: string; readonly result: string }[];
  /** null when all steps are done. */
  readonly step: OpenStep | null;
  readonly why: LearnNotice & { readonly question: string };
  readonly next: LearnButton | null;
}

interface OpenStep {
  readonly task: string;
  /** null while there is nothing to do but wait. */
  readonly button: LearnButton | null;
  /** What was done instead, with the way back; or what is still missing. */
  readonly hint: LearnNotice | null;
  readonly meter: { readonly text: string; readonly elapsedSeconds: number; readonly of: number } | null;
}
