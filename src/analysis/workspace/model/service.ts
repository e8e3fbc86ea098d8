/** The services of the user's project. */

import type { DeclaredIds } from './ids.ts';

/** An application of the user's project, or a library that no application in the folder uses. */
export interface Service extends Partial<DeclaredIds> {
  /** The path relative to the scanned folder, with forward slashes. The scanned folder itself is `.`. */
  readonly folder: string;
  /** The qualified names of the Java and Kotlin classes that may start the service. */
  readonly mainClasses?: readonly string[];
}
