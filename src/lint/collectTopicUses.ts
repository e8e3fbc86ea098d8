/** Collects the topic uses of all scanned paths for the report, and assigns each use to a service. */
import { readdir } from 'node:fs/promises';
import { dirname, join, resolve, sep } from 'node:path';
import { findWorkTree } from '../workspace/files/ignoreRules.ts';
import type { FolderScanResult } from '../workspace/folderScan.ts';
import { isManifest, ServiceResolver } from '../workspace/model/services.ts';
import { topicLocations } from '../workspace/model/topicMap.ts';
import { unresolvedLocations } from '../workspace/model/unresolvedLocations.ts';
import type { ReportedUse } from './report/lintReport.ts';

interface ScannedTarget {
  readonly folder: string;
  readonly result: FolderScanResult;
  /**
   * Converts a path relative to `folder` to the path for the report, which starts with the user's
   * command-line argument.
   */
  readonly toDisplayPath: (path: string) => string;
}

export interface CollectedUse extends ReportedUse {
  /** The path relative to the service's folder. */
  readonly pathInService: string;
}

export async function collectTopicUses(targets: readonly ScannedTarget[]): Promise<readonly CollectedUse[]> {
  const folders = await Promise.all(
    targets.map(async ({ folder, result }) => [
      await findEnclosingProject(folder),
      ...result.projects.map((path) => join(folder, path)),
    ]),
  );
  const programPackages = targets.flatMap(({ folder, result }) =>
    result.programPackages.map(
      ([path, program]) => [toPosixPath(join(folder, path)), toPosixPath(join(folder, program))] as const,
    ),
  );
  const services = new ServiceResolver(folders.flat().map(toPosixPath), programPackages);
  const uses = targets.flatMap(({ folder, result, toDisplayPath }) => {
    const names = result.files.flatMap(({ path, names: inFile }) =>
      inFile.map((name) => ({ ...name, path })),
    );
    const describeFile = (path: string) => {
      const absolutePath = toPosixPath(join(folder, path));
      return {
        absolutePath,
        service: services.serviceForFile(absolutePath),
        pathInService: services.pathWithin(absolutePath),
        file: toDisplayPath(path),
      };
    };
    const filesByPath = new Map<string, ReturnType<typeof describeFile>>();
    return [...topicLocations(names, result.uses), ...unresolvedLocations(result.uses)].map((use) => {
      const file = filesByPath.get(use.path) ?? describeFile(use.path);
      filesByPath.set(use.path, file);
      return { ...use, ...file };
    });
  });
  // Remove duplicates, because one scanned path may contain another.
  const toKey = ({ absolutePath, line, act, name }: (typeof uses)[number]) =>
    `${absolutePath}:${line} ${act} ${name}`;
  return [...new Map(uses.map((use) => [toKey(use), use])).values()];
}

/**
 * Returns the nearest folder with a build file, searching upwards within the repository. Falls back to
 * `folder`.
 */
async function findEnclosingProject(folder: string): Promise<string> {
  const workTree = await findWorkTree(folder);
  if (workTree === undefined) return folder;
  for (let current = resolve(folder); ; current = dirname(current)) {
    if ((await readdir(current)).some(isManifest)) return current;
    if (current === workTree) return folder;
  }
}

function toPosixPath(path: string): string {
  return resolve(path).split(sep).join('/');
}
