/** Names a cluster in the texts of a change. The texts stay short for the only, local cluster of a window. */
import type { Localizer } from '../base/localizer.ts';
import { type ActionResult, describeActionResult } from './actionResult.ts';
import type { ClusterProfile } from './model.ts';

/** Returns undefined if the texts need no name. The address distinguishes clusters with the same name. */
export function getShownClusterName(profile: ClusterProfile | undefined): string | undefined {
  if (profile === undefined) return undefined;
  const others = profile.listOtherClusters?.() ?? [];
  if (others.some(({ name }) => name === profile.name))
    return `${profile.name} (${profile.bootstrapServers[0]})`;
  return profile.isRemote || others.length > 0 ? profile.name : undefined;
}

/** Returns the name for a text that always has one. */
export function getClusterName(profile: ClusterProfile): string {
  return getShownClusterName(profile) ?? profile.name;
}

/** Extends a label or a name, as in "Create Topic on staging". */
export function appendClusterName(
  label: string,
  profile: ClusterProfile | undefined,
  l10n: Localizer,
): string {
  const name = getShownClusterName(profile);
  return name === undefined ? label : l10n.t('{0} on {1}', label, name);
}

/** Extends a sentence, as in "staging: Created topic orders." */
export function prefixClusterName(sentence: string, profile: ClusterProfile | undefined): string {
  const name = getShownClusterName(profile);
  return name === undefined ? sentence : `${name}: ${sentence}`;
}

/** Returns the arguments of `notify` for an action on this cluster. */
export function describeClusterResult(
  result: ActionResult,
  profile: ClusterProfile,
  l10n: Localizer,
): ReturnType<typeof describeActionResult> {
  const [severity, text] = describeActionResult(result, l10n);
  return [severity, prefixClusterName(text, profile)];
}
