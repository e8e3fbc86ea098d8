/**
 * Guards the optional members of a host. The page hides their controls, so a request for an absent one is
 * reported as a failed action.
 */
import type { DashboardHost } from './dashboardHost.ts';

/** Returns the host, or throws if it lacks the member. */
export function requireMember<Member extends keyof DashboardHost>(
  host: DashboardHost,
  member: Member,
): DashboardHost & Required<Pick<DashboardHost, Member>> {
  if (host[member] === undefined) throw new Error(host.l10n.t('This action is available only in VS Code.'));
  return host as DashboardHost & Required<Pick<DashboardHost, Member>>;
}
