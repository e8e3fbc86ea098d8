/** Reports the Kubernetes and Terraform resources of topics. The linter reads only their names. */
import type { TopicLocation } from '../../../analysis/workspace/model/topicMap.ts';
import { isTestPath } from '../../../base/files/projectPaths.ts';
import { englishLocalizer, type Localizer } from '../../../base/localizer.ts';
import { formatLimitedList } from '../../../base/text/formatLimitedList.ts';
import type { CodeTopics } from './findCodeTopics.ts';
import { ProjectFolder } from './projectFolder.ts';

const resourcePath = /\.(?:ya?ml|json|tf|tofu)$/;
const topicResource = /\bkind"? *[:=] *["']?(?:Kafka)?Topic\b|^(?:resource +"\w*topic|module +")/m;

/** Returns undefined if no such file has any of the topics. */
export function describeUnreadValues(
  root: string,
  references: readonly TopicLocation[],
  topics: CodeTopics,
  l10n: Localizer = englishLocalizer,
): string | undefined {
  const folder = new ProjectFolder(root);
  const candidates = references
    .filter(({ name, path }) => topics.has(name) && resourcePath.test(path) && !isTestPath(path))
    .map(({ path }) => path);
  const paths = [...new Set(candidates)].filter((path) =>
    topicResource.test(folder.tryRead(path, new Set()) ?? ''),
  );
  if (paths.length === 0) return undefined;
  return l10n.t(
    'Eddy did not read the partitions and configs in {0}. If you need them, copy them to the cluster file.',
    formatLimitedList(paths.sort(), l10n),
  );
}
