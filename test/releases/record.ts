/**
 * `npm run record -- FOLDER` records the release that is built in FOLDER, under the version that it prints.
 * With `EDDY_USES`, the other uses keep their recorded results.
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { type RecordedStep, readRecordings, writeRecording } from './recording.ts';
import { runUses } from './runUses.ts';
import { isInRelease, isSelectedUse, readUses } from './uses.ts';

const [build] = process.argv.slice(2);
if (build === undefined) {
  process.stderr.write(
    'Usage: npm run record -- FOLDER, where FOLDER contains the dist folder of a release\n',
  );
  process.exit(2);
}

const release = String(execFileSync(process.execPath, [join(build, 'dist/cli.cjs'), '--version'])).trim();
const uses = readUses().filter((use) => isInRelease(use, release));
const previous = readRecordings().get(release);
const selected = uses.filter((use) => isSelectedUse(use) || !previous?.has(use.title));
const results = await runUses(selected, build);
const recording = new Map<string, readonly RecordedStep[]>();
for (const { title, commands } of uses) {
  const result = results.get(title);
  const steps = result?.steps ?? previous?.get(title);
  if (steps?.length !== commands.length)
    throw new Error(
      `Nothing was recorded, because "${title}" is incomplete:\n${result?.logs.join('') ?? 'Add it to EDDY_USES.'}`,
    );
  recording.set(title, steps);
}
writeRecording(release, recording);
process.stdout.write(`Recorded ${selected.length} uses of ${release}.\n`);
