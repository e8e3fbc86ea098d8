/** Tests the process look-up of Linux with a real process. */
import { procSource } from '../../../../../src/cluster/server/processes/procSource.ts';
import { itFindsProcesses } from './itFindsProcesses.ts';

describe('procSource', () => {
  before(function () {
    if (process.platform !== 'linux') this.skip();
  });

  itFindsProcesses(procSource);
});
