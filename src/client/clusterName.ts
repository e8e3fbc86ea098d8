/** Names a remote cluster in the texts of a write. The texts for the local cluster stay short. */
import type { Localizer } from '../base/localizer.ts';
import { type ActionResult, describeActionResult } from './actionResult.ts';
import type { ClusterProfile } from './model.ts';

export function getShownClusterName(profile: ClusterProfile | undefined): string | undefined {
  return profile?.isRemote ? profile.name : undefined;
}

/** Extends a label or a name, as in "Create Topic on staging". */
export function appendClusterName(
  label: string,
  profile: ClusterProfile | undefined,
  l10n: Localizer,
): string {
  return profile?.isRemote ? l10n.t('{0} on {1}', label, profile.name) : label;
}

/** Extends a sentence, as in "staging: Created topic orders." */
export function prefixClusterName(sentence: string, profile: ClusterProfile | undefined): string {
  return profile?.isRemote ? `${profile.name}: ${sentence}` : sentence;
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
