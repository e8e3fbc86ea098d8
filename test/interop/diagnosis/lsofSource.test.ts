/** Tests the process look-up of macOS with the installed `lsof` and `ps`. */
import { lsofSource } from '../../../src/server/processes/lsofSource.ts';
import { itFindsProcesses } from '../../integration/server/processes/itFindsProcesses.ts';

describe('lsofSource', () => itFindsProcesses(lsofSource));
