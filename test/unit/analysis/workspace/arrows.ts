/** A test helper that lists the arrows of the topic map. */
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import { topicLocations } from '../../../../src/analysis/workspace/model/topicMap.ts';
import { installedGrammars } from './analysis/installedGrammars.ts';
import { TestFolder } from './testFolder.ts';

/** Returns the arrows of a project in alphabetical order, such as `writes orders`. */
export async function scanArrows(files: Readonly<Record<string, string>>): Promise<readonly string[]> {
  const folder = new TestFolder();
  folder.create();
  try {
    folder.write(files);
    const { uses } = await new FolderScan(folder.root, installedGrammars).scan();
    const arrows = topicLocations([], uses).filter(({ act }) => act !== 'named');
    return [...new Set(arrows.map(({ act, name }) => `${act} ${name}`))].sort();
  } finally {
    folder.remove();
  }
}
