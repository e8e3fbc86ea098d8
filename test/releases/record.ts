/** `npm run record -- FOLDER` records the release that is built in FOLDER, under the version that it prints. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { type RecordedStep, writeRecording } from './recording.ts';
import { runUses } from './runUses.ts';
import { isInRelease, readUses } from './uses.ts';

const [build] = process.argv.slice(2);
if (build === undefined) {
  process.stderr.write(
    'Usage: npm run record -- FOLDER, where FOLDER contains the dist folder of a release\n',
  );
  process.exit(2);
}

const release = String(execFileSync(process.execPath, [join(build, 'dist/cli.cjs'), '--version'])).trim();
const uses = readUses().filter((use) => isInRelease(use, release));
const results = await runUses(uses, build);
const recording = new Map<string, readonly RecordedStep[]>();
for (const { title, commands } of uses) {
  const result = results.get(title);
  if (result?.steps.length !== commands.length)
    throw new Error(
      `Nothing was recorded, because "${title}" ended early or timed out:\n${result?.logs.join('')}`,
    );
  recording.set(title, result.steps);
}
writeRecording(release, recording);
process.stdout.write(`Recorded ${uses.length} uses of ${release}.\n`);
