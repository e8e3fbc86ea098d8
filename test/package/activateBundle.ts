/** Activates `dist/extension.cjs` in a new Node.js process, with a fake of VS Code. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { processTimeoutMs } from '../conformance/deadline.ts';

interface Activation {
  /** The bundles that were loaded with `require`. The launcher reads `extensionMain.cjs` itself. */
  readonly bundles: readonly string[];
  /** The time for loading the extension and calling `activate`. */
  readonly durationMs: number;
}

const program = `
const { stub, withStubs } = require('./test/unit/editor/fakeVscode.ts');
const state = withStubs({ get: (_key, fallback) => fallback });
const storageUri = { fsPath: process.argv[1] };
const context = { subscriptions: [], storageUri, globalStorageUri: storageUri, secrets: stub };
const startMs = performance.now();
const extension = require('./dist/extension.cjs');
extension.activate(withStubs({ ...context, workspaceState: state, globalState: state }));
const durationMs = performance.now() - startMs;
setImmediate(async () => {
  await extension.deactivate();
  const bundles = Object.keys(require.cache).filter((file) => file.endsWith('.cjs')).map((file) => path.basename(file));
  process.stdout.write(JSON.stringify({ bundles, durationMs }), () => process.exit());
});
`;

export function activateBundle(storageFolder: string, environment: NodeJS.ProcessEnv = {}): Activation {
  const output = execFileSync(process.execPath, ['--input-type=commonjs', '--eval', program, storageFolder], {
    cwd: join(import.meta.dirname, '..', '..'),
    env: { ...process.env, ...environment },
    encoding: 'utf8',
    timeout: processTimeoutMs,
    killSignal: 'SIGKILL',
  });
  return JSON.parse(output);
}
