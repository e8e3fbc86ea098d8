/**
 * Runs Biome with all rules on the uncommitted files and on the files of the latest commits. Each rule reads
 * only one file, and most of Biome's time does not depend on the rules. `npm run check` checks every file.
 */
import { listChangedFiles, runBiome } from './changedFiles.ts';

const commitCount = 20;

process.exitCode = runBiome(listChangedFiles(`HEAD~${commitCount}`)) ? 0 : 1;
