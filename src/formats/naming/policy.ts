/**
 * Decides which names an enforced convention forbids. Create Topic and the broker both use it, so they reject
 * a name with the same message. Invalid names and collisions are handled elsewhere.
 */
import { checkTopicName } from './check.ts';
import type { NamingConvention, NamingFinding } from './convention.ts';

/**
 * An enforced convention. It is plain data because it is sent from the editor thread to the cluster thread.
 */
export interface NamingPolicy {
  readonly convention: NamingConvention;
  /** The team's service, as in `NameContext`. */
  readonly service?: string | undefined;
  /** The names that already existed when the convention was adopted. */
  readonly baseline?: ReadonlySet<string> | undefined;
}

/** Returns the finding that forbids the name, or undefined if the name is allowed. */
export function findViolation(
  name: string,
  { convention, service, baseline }: NamingPolicy,
): NamingFinding | undefined {
  if (baseline?.has(name) === true) return undefined;
  return checkTopicName(name, convention, { service }).find(
    (finding) => finding.level === 'convention' && isViolation(finding),
  );
}

/** Returns true for errors and warnings. Information and hints are not violations. */
export function isViolation({ severity }: NamingFinding): boolean {
  return severity === 'error' || severity === 'warning';
}
