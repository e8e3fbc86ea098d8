/** The interface between the dashboard frame and each view. */
import type { ReadonlySignal } from '@preact/signals-core';
import type { TemplateResult } from 'lit-html';
import type { DashboardUpdate, DashboardViewId } from '../../src/views/dashboard/dashboardProtocol.ts';

/** The topic of a view that shares its selection with the other views. */
export interface ViewTopic {
  get(): string;
  /** Called when the view opens, with the topic that was selected last, if that topic exists. */
  open(selected: string | undefined): void;
}

/** The state and behaviour of a view, without its rendering. */
export interface ViewModel {
  readonly id: DashboardViewId;
  /** Called for every message from the host, after the frame has handled it. */
  receive(message: DashboardUpdate): void;
  /**
   * Called after `restore` and before the page sends `ready`. The view can send its initial requests here.
   */
  start?(): void;
  readonly topic?: ViewTopic;
  /** The state that is saved while the page is hidden or VS Code restarts. */
  readonly saved: ReadonlySignal<unknown>;
  /** True if `saved` changes on every keystroke. The host then receives it when the user pauses typing. */
  readonly debouncesSave?: boolean;
  /**
   * Restores the saved state. Every field must be validated, because an older version may have written it.
   */
  restore(saved: unknown): void;
}

export interface View extends ViewModel {
  label(): string;
  /**
   * Renders the toolbar and content while a cluster is running. It runs again when a signal that it reads
   * changes.
   */
  template(): TemplateResult;
  /**
   * If true, the view is also rendered without a cluster. Typed input stays visible, and the view explains
   * why it is disabled.
   */
  readonly rendersOffline?: boolean;
  /** Returns the selector of the control that gets the focus when a command opens the view. */
  mainControl(): string;
  /** Renders the status line. */
  status(): TemplateResult;
  /** The status line for a stopped cluster. Returns undefined for the default text. */
  stoppedStatus?(): TemplateResult | undefined;
  /** Handles a key that no control has used. Returns true if it was handled. */
  onKey?(event: KeyboardEvent): boolean;
  /** Handles a key with Ctrl or Cmd, even if a control has the focus. Returns true if it was handled. */
  onShortcut?(event: KeyboardEvent): boolean;
}
