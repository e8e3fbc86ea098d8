/** Lists test files. */
import { globSync } from 'node:fs';
import { join } from 'node:path';

/** Takes patterns without `test/` and `.test.ts`. Returns sorted paths, relative to the project. */
export function findTests(patterns: readonly string[], excluded: readonly string[] = []): readonly string[] {
  const excludedFiles = new Set(excluded.flatMap(matchFiles));
  return patterns
    .flatMap(matchFiles)
    .filter((file) => !excludedFiles.has(file))
    .sort();
}

function matchFiles(pattern: string): readonly string[] {
  const files = globSync(`test/${pattern}.test.ts`, { cwd: join(import.meta.dirname, '../..') });
  return files.map((file) => file.replaceAll('\\', '/'));
}
