/** Distinguishes a topic that the user may not describe from one that does not exist. */
import { englishLocalizer, type Localizer } from '../base/localizer.ts';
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

/** The name may also be misspelt, because a broker does not reveal whether a denied topic exists. */
export function formatDeniedTopic(name: string, l10n: Localizer): string {
  return l10n.t(
    'No Describe permission on topic "{0}". Check the name, or ask an administrator of the cluster.',
    name,
  );
}
