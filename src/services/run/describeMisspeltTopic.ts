/** Describes a topic that a publish has created, because its name may be misspelt. */

import type { Localizer } from '../../base/localizer.ts';
import { findSimilarName } from '../../base/text/findSimilarName.ts';

/**
 * Returns undefined if the topic existed, or if no other name is similar. Tests often create their topics by
 * publishing, so only a probable typo is reported.
 * @param existing the topics before the publish
 */
export function describeMisspeltTopic(
  topic: string,
  existing: readonly string[],
  l10n: Localizer,
): string | undefined {
  const similar = existing.includes(topic) ? undefined : findSimilarName(topic, existing)?.name;
  if (similar === undefined) return undefined;
  return l10n.t('The topic "{0}" did not exist, and was created. Did you mean "{1}"?', topic, similar);
}
