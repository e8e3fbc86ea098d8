/** The interface through which the Flow view reads and opens the application's code. */

import type { AssignmentModel } from '../../../analysis/workspace/model/assignment.ts';
import type { SourceLine } from '../../../analysis/workspace/model/fact.ts';
import type { TopicDeclarations } from '../../../analysis/workspace/model/planTopicCreation.ts';
import type { WorkspaceIndex } from '../../../analysis/workspace/workspaceIndex.ts';
import type { Disposable } from '../../../base/async/disposable.ts';
import type { FlowInput } from '../../../services/flow/flowInput.ts';

export interface FlowCode
  extends Pick<FlowInput, 'locations' | 'serviceIds' | 'mismatches' | 'linkedRoots' | 'denials'>,
    AssignmentModel {
  /** `reading` during the first scan. `unavailable` without a folder, or if it cannot be scanned. */
  readonly status: 'read' | 'reading' | 'unavailable';
  readonly unanalyzedPaths?: readonly string[];
}

export interface FlowCodeSource {
  /**
   * Returns the last result, which is the same object until the code changes. If it is outdated, this also
   * starts to read the code. It is called only while a view shows services.
   */
  read(): FlowCode;
  /** Fires when `read` should be called again. */
  onDidChange(listener: () => void): Disposable;
  /** Returns undefined after the first scan. The counts change without `onDidChange`. */
  getProgress(): WorkspaceIndex['progress'];
  getDeclarations(): TopicDeclarations;
  /** Opens a listener or publisher of the service. Prompts for one if several match. */
  open(
    service: string,
    selection: {
      readonly topic?: string | undefined;
      readonly group?: string | undefined;
      readonly source?: SourceLine | undefined;
    },
  ): Promise<void>;
}
