/** The content of `.eddy/services.json`: the user's assignments, services and denials. */

import type { TopicRole } from '../../scan/recogniserResult.ts';
import type { AssignmentTarget } from './assignment.ts';
import type { Denial } from './denial.ts';

export const servicesFilePath = '.eddy/services.json';

/** A folder that the user declares as a service. */
export interface StatedService {
  readonly folder: string;
  /** The zero-based line in the file. */
  readonly line: number;
  /** The active profiles. An empty list selects none. Undefined leaves the choice to the service's files. */
  readonly profiles: readonly string[] | undefined;
  readonly arrows: readonly StatedArrow[];
}

interface StatedArrow {
  readonly role: TopicRole;
  readonly topic: string;
  /** The zero-based line in the file. */
  readonly line: number;
}

export interface ServicesFile {
  readonly services: readonly StatedService[];
  readonly denials: readonly Denial[];
  /** `folder` is the folder of the service, relative to the scanned folder. */
  readonly entries: readonly (AssignmentTarget & { readonly folder: string })[];
  /** English messages, which start with the line number. */
  readonly problems: readonly string[];
}
