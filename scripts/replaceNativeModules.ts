/** Replaces the modules of the browser workbench that need a C++ compiler with the files in `nativeModules`. */
import { createHash, randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { rename } from '../src/base/files/retryingFs.ts';

const replacements: Readonly<Record<string, string>> = {
  '@vscode/spdlog/index.js': 'logWriter.ts',
  '@vscode/windows-registry/dist/index.js': 'windowsRegistry.ts',
  '@vscode/deviceid/dist/index.js': 'deviceId.ts',
};

export async function replaceNativeModules(codeServerFolder: string): Promise<void> {
  for (const [target, source] of Object.entries(replacements)) {
    await replaceModule(
      join(codeServerFolder, 'lib/vscode/node_modules', target),
      join(import.meta.dirname, 'nativeModules', source),
    );
  }
}

/** Other workbenches may be reading the target, so it changes in one step, and only if it is outdated. */
async function replaceModule(target: string, source: string): Promise<void> {
  const header = `// ${createHash('sha256').update(readFileSync(source)).digest('hex')}`;
  if (readFileSync(target, 'utf8').startsWith(header)) return;
  const outfile = `${target}.${randomUUID()}`;
  await build({ entryPoints: [source], outfile, platform: 'node', format: 'cjs', banner: { js: header } });
  await rename(outfile, target);
}
