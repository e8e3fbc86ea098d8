/** Tests the process look-up of Linux with a real process. */
import { procSource } from '../../../../../src/cluster/server/processes/procSource.ts';
import { itFindsProcesses } from './itFindsProcesses.ts';

describe('procSource', () => {
  if (process.platform === 'linux') itFindsProcesses(procSource);
});
