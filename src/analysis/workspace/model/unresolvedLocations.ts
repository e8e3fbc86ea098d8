/**
 * Selects the topic uses that the topic map shows as uncertain. For these uses, either the topic or the
 * direction (publish or read) is unknown.
 */
import { isConfigPath, isTestPath } from '../../../base/files/projectPaths.ts';
import type { TopicLocation, UsedTopic } from './topicMap.ts';

/** Scripts and infrastructure create or inspect topics. They are not services that use them. */
const toolingPaths: readonly RegExp[] = [
  /\.(?:sh|bash|zsh|ksh|bat|cmd|ps1|tf|tofu|tfvars|hcl|k?sql|kafka|mk|ipynb)$/i,
  /(?:^|\/)(?:(?:docker|container|jenkins|make|just)file[^/]*|[^/]*compose[^/]*\.ya?ml)$/i,
  /(?:^|\/)(?:scripts?|\.eddy|\.github)\//i,
];
const deploymentPath = /(?:^|\/)(?:k8s|kubernetes|helm|charts|deploy(?:ments?)?|infra(?:structure)?)\//i;
/** File names such as `KafkaAdmin.java`, `KafkaTopicConfig.kt` and `create_topics.py`. */
const administrationPaths: readonly RegExp[] = [
  /(?:kafka[_-]?admin|topics?[_-]?(?:admin|config|creat|init|manager|provision|setup))[^/]*$/i,
  /(?:create|ensure|init|setup)[_-]?topics?[^/]*$/i,
  /(?:^|\/)admin\.\w+$/i,
];

/**
 * Returns the locations whose `act` is `unknown`, and the locations that publish to or read an unknown topic.
 * An unknown topic has the name ''.
 */
export function unresolvedLocations(uses: readonly UsedTopic[]): readonly TopicLocation[] {
  const locations = uses
    .filter(({ name, role, path }) =>
      name === '' ? role !== undefined : role === undefined && !isManagementPath(path),
    )
    .filter(
      ({ role, path, isAdministrative }) => !isTestPath(path) && !(isAdministrative && role === undefined),
    )
    .map(({ role, isAdministrative: _, ...use }) => ({ ...use, act: role ?? 'unknown' }) as const);
  return [...new Map(locations.map((location) => [JSON.stringify(location), location])).values()];
}

function isManagementPath(path: string): boolean {
  const matches = (pattern: RegExp) => pattern.test(path);
  if (toolingPaths.some(matches)) return true;
  return isConfigPath(path) ? matches(deploymentPath) : administrationPaths.some(matches);
}
