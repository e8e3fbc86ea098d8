/** Creates projects in temporary folders, for the tests of the Compose importer. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

/** Call it inside `describe`. The returned function writes the files and returns the project's root. */
export function useTemporaryProjects(): (files: Readonly<Record<string, string>>) => string {
  const folders: string[] = [];
  afterEach(() => {
    for (const folder of folders.splice(0)) rmSync(folder, { recursive: true });
  });
  return (files) => {
    const folder = mkdtempSync(join(tmpdir(), 'eddy-compose-'));
    folders.push(folder);
    const root = join(folder, 'project');
    mkdirSync(root);
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text);
    }
    return root;
  };
}

/** A Compose file with one broker. More services can be appended. */
export const oneBroker = 'services:\n  kafka:\n    image: apache/kafka:4.0.0\n';
