/** Tests the process look-up of macOS with the installed `lsof` and `ps`. */
import { lsofSource } from '../../../src/cluster/server/processes/lsofSource.ts';
import { itFindsProcesses } from '../../integration/cluster/server/processes/itFindsProcesses.ts';

describe('lsofSource', () => itFindsProcesses(lsofSource));
