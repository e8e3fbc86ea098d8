/**
 * `npm run record -- FOLDER` records the release that is built in FOLDER, under the version that it prints.
 * With `EDDY_USES`, the other uses keep their recorded results.
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { type RecordedStep, readRecording, writeRecording } from './recording.ts';
import { runUses } from './runUses.ts';
import { isSelectedUse, readUses } from './uses.ts';

const [build] = process.argv.slice(2);
if (build === undefined) {
  process.stderr.write(
    'Usage: npm run record -- FOLDER, where FOLDER contains the dist folder of a release\n',
  );
  process.exit(2);
}

const release = String(execFileSync(process.execPath, [join(build, 'dist/cli.cjs'), '--version'])).trim();
const previous = readRecording();
const uses = readUses();
const selected = uses.filter(isSelectedUse);
if (selected.length < uses.length && release !== previous.release)
  throw new Error(`Record all uses of ${release}, because the recording is of ${previous.release}.`);
const results = await runUses(selected, build);
const recorded = new Map<string, readonly RecordedStep[]>();
for (const { title, commands } of uses) {
  const result = results.get(title);
  if (result !== undefined && result.steps.length !== commands.length)
    throw new Error(`Nothing was recorded, because "${title}" is incomplete:\n${result.logs.join('')}`);
  const steps = result?.steps ?? previous.uses.get(title);
  if (steps !== undefined) recorded.set(title, steps);
}
writeRecording({ release, uses: recorded });
process.stdout.write(`Recorded ${selected.length} uses of ${release}.\n`);
