/**
 * The map of the topics in everything that `lint` has looked through, with files as the caller writes them.
 */
import { readdir } from 'node:fs/promises';
import { dirname, join, resolve, sep } from 'node:path';
import { isManifest, Services } from '../naming/services.ts';
import { topicPlaces } from '../naming/topicMap.ts';
import { unresolvedPlaces } from '../naming/unresolvedPlaces.ts';
import type { FolderNames } from './folderScan.ts';
import { workTreeOf } from './ignoreRules.ts';
import type { ReportedPlace } from './report/judgedName.ts';

interface LookedThrough {
  readonly folder: string;
  readonly found: FolderNames;
  /** The path as the caller would write it. */
  readonly shown: (path: string) => string;
}

export async function topicsOfTargets(targets: readonly LookedThrough[]): Promise<readonly ReportedPlace[]> {
  const folders = await Promise.all(
    targets.map(async ({ folder, found }) => [
      await projectAround(folder),
      ...found.projects.map((path) => join(folder, path)),
    ]),
  );
  const services = new Services(folders.flat().map(slashed));
  const places = targets.flatMap(({ folder, found, shown }) => {
    const names = found.files.flatMap(({ path, names: inFile }) => inFile.map((name) => ({ ...name, path })));
    return [...topicPlaces(names, found.uses), ...unresolvedPlaces(found.uses)].map((place) => {
      const whole = slashed(join(folder, place.path));
      return { ...place, whole, service: services.of(whole), file: shown(place.path) };
    });
  });
  // One path may lie below another one.
  const keyOf = ({ whole, line, act, name }: (typeof places)[number]) => `${whole}:${line} ${act} ${name}`;
  return [...new Map(places.map((place) => [keyOf(place), place])).values()];
}

/** The nearest folder of the repository with a build file, from this one upwards; else this one. */
async function projectAround(folder: string): Promise<string> {
  const top = await workTreeOf(folder);
  if (top === undefined) return folder;
  for (let above = resolve(folder); ; above = dirname(above)) {
    if ((await readdir(above)).some(isManifest)) return above;
    if (above === top) return folder;
  }
}

function slashed(path: string): string {
  return resolve(path).split(sep).join('/');
}
