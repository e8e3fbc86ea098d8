/** The client and group IDs that Eddy itself uses. An application's IDs can also start with `eddy-`. */

/** The group of the example's consumer. It is deleted together with the example. */
export const exampleGroup = 'eddy-example';

/** Returns true for the clients of the editor and the command line. A group member has a random suffix. */
export function isToolClientId(clientId: string): boolean {
  return /^eddy(?:-(?:control|probe|[\da-f]{12}))?$/.test(clientId);
}
