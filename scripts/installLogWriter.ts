/** Installs `logWriter.ts` in the browser workbench. */
import { randomUUID } from 'node:crypto';
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';

/** Replaces the file in one step, because other workbenches may be starting from the same folder. */
export async function installLogWriter(codeServerFolder: string): Promise<void> {
  const target = join(codeServerFolder, 'lib/vscode/node_modules/@vscode/spdlog/index.js');
  const outfile = `${target}.${randomUUID()}`;
  const entryPoints = [join(import.meta.dirname, 'logWriter.ts')];
  await build({ entryPoints, outfile, platform: 'node', format: 'cjs' });
  renameSync(outfile, target);
}
