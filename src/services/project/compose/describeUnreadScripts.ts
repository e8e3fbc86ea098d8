/** Reports the scripts that create topics which the import could not read. It only searches their text. */
import { basename, posix, relative, sep } from 'node:path';
import { listFiles } from '../../../base/files/listFiles.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { formatLimitedList } from '../../../base/text/formatLimitedList.ts';
import { validateTopicName } from '../../../formats/naming/validity.ts';
import { applyDockerfile } from './applyDockerfile.ts';
import type { ComposeService } from './composeService.ts';
import { findTopics } from './findTopics.ts';
import { ProjectFolder } from './projectFolder.ts';
import type { ClassifiedService } from './serviceRoles.ts';

type MountedFile = readonly [containerPath: string, hostPath: string];
type FolderListings = Map<string, readonly string[]>;

const searchOptions = { maxDepth: 3, maxFolders: 200 };
const maxScriptsPerService = 50;
/** Bitnami's image runs the scripts in this folder without a command. */
const initScripts = '/docker-entrypoint-initdb.d/*';

/** Returns undefined without such a script. A script inside the Compose file is named by its service. */
export function describeUnreadScripts(
  services: readonly ClassifiedService[],
  root: string,
  l10n: Localizer,
): string | undefined {
  // These files have their own read limit, so that they cannot make the import fail.
  const project = new ProjectFolder(root);
  // Many services can mount the same large folder.
  const listings: FolderListings = new Map();
  const names = new Set(services.flatMap((service) => findInService(service, project, listings, l10n)));
  if (names.size === 0) return undefined;
  return l10n.t(
    "Eddy could not read all topics created by {0}. If you add such a topic, it does not get the script's partitions and configs. Leave it out, or copy these values to the cluster file.",
    formatLimitedList([...names], l10n),
  );
}

function findInService(
  service: ClassifiedService,
  project: ProjectFolder,
  listings: FolderListings,
  l10n: Localizer,
): string[] {
  const built = applyDockerfile(service, project);
  const command = [built.entrypoint ?? [], built.command ?? [], ...built.hooks].flat().join(' ');
  const topics = findTopics(service, new Set());
  const hasUnknownName = topics.some(({ name }) => validateTopicName(name) !== undefined);
  const isIncomplete = hasUnknownName || topics.length === 0;
  const paths = [...readUsedFiles(listMountedFiles(built, project, listings), command, project)]
    .filter(([path, text]) => createsTopics(text) && (isIncomplete || !service.followedScripts.has(path)))
    .map(([path]) => project.relative(path));
  const isUnread = hasUnknownName || (isIncomplete && createsTopics(command));
  return paths.length === 0 && isUnread ? [l10n.t('the service "{0}"', service.name)] : paths;
}

/** Returns the texts of the mounted files that the command names, directly or through another such file. */
function readUsedFiles(
  mounted: readonly MountedFile[],
  command: string,
  project: ProjectFolder,
): Map<string, string> {
  const used = new Map<string, string>();
  const texts = [`${command} ${initScripts}`];
  for (const text of texts) {
    const words = new Set(text.split(/[^\p{L}\p{N}_.-]+/u));
    for (const [target, path] of mounted) {
      const isNamed = words.has(posix.basename(target)) || text.includes(`${posix.dirname(target)}/*`);
      if (!isNamed || used.has(path) || used.size >= maxScriptsPerService) continue;
      const script = (project.tryRead(path, new Set()) ?? '').replace(/^[ \t]*#.*/gm, '');
      used.set(path, script);
      texts.push(script);
    }
  }
  return used;
}

/** Returns each mounted file, and the files of mounted folders that can be shell scripts. */
function listMountedFiles(
  { mounts }: ComposeService,
  project: ProjectFolder,
  listings: FolderListings,
): MountedFile[] {
  return [...mounts].flatMap(([target, source]) => {
    if (/^\.\.(?:\/|$)/.test(project.relative(source))) return [];
    const files = listings.get(source) ?? listFiles(source, searchOptions);
    listings.set(source, files);
    // A mount of a single file has no entries.
    if (files.length === 0) return [[target, source] as const];
    return files
      .filter((path) => /^[^.]+$|\.(?:ba)?sh$/.test(basename(path)))
      .map((path) => [posix.join(target, relative(source, path).replaceAll(sep, '/')), path] as const);
  });
}

function createsTopics(script: string): boolean {
  if (/\brpk\b/.test(script) && /\btopic +create\b/.test(script)) return true;
  return /--create(?![\w-])/.test(script) && /--topic\b/.test(script);
}
