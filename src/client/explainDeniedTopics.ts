/** Distinguishes a topic that the user may not describe from one that does not exist. */
import { englishLocalizer, type Localizer } from '../base/localizer.ts';
import { isPattern } from '../base/text/wildcard.ts';
import type { AdminService } from './adminService.ts';

export interface TopicAccessService {
  readonly admin: Pick<AdminService, 'listDeniedTopics'>;
}

/**
 * Returns an error text if the user may not describe one of the topics. Call it before reporting a topic as
 * missing, because the metadata of a cluster omits such topics.
 */
export async function explainDeniedTopics(
  { admin }: TopicAccessService,
  names: readonly string[],
  l10n: Localizer = englishLocalizer,
): Promise<string | undefined> {
  const [name] = await admin.listDeniedTopics(names);
  return name === undefined ? undefined : formatDeniedTopic(name, l10n);
}

/**
 * Returns an error text if missing permissions can explain why a pattern matches no topic. A broker does not
 * list denied topics, but it reports the denial for any name, so one matching name is checked per pattern.
 */
export async function explainDeniedPatterns(
  { admin }: TopicAccessService,
  unmatched: readonly string[],
): Promise<string | undefined> {
  const patternsByName = new Map(
    unmatched.filter(isPattern).map((pattern) => [pattern.replace(/[*?]/g, 'x'), pattern]),
  );
  const [name] = await admin.listDeniedTopics([...patternsByName.keys()]);
  if (name === undefined) return undefined;
  return `No visible topic matches "${patternsByName.get(name)}". The cluster hides the topics for which you have no Describe permission. Check the pattern, or ask an administrator of the cluster.`;
}

/** The name may also be misspelt, because a broker does not reveal whether a denied topic exists. */
export function formatDeniedTopic(name: string, l10n: Localizer): string {
  return l10n.t(
    'No Describe permission on topic "{0}". Check the name, or ask an administrator of the cluster.',
    name,
  );
}
