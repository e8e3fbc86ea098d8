/**
 * Makes `tmpdir()` return a real path, so that tests can compare it with the paths that programs report.
 * macOS links its temporary folder, and Windows can abbreviate it.
 */
import { realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';

process.env[process.platform === 'win32' ? 'TEMP' : 'TMPDIR'] = realpathSync.native(tmpdir());
