/** Skips a test if the system lacks the feature that it tests. The summary prints the reason. */
import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

interface SystemFeature {
  readonly skipReason: string;
  /** Receives an empty folder. An error also means that the feature is missing. */
  isAvailable(folder: string): boolean;
}

const isPosix = process.platform !== 'win32';

const features = {
  /** Windows requires administrator rights or Developer Mode. */
  fileLinks: {
    skipReason: 'This user cannot create symbolic links to files.',
    isAvailable(folder) {
      writeFileSync(join(folder, 'target'), '');
      return canLink(folder, 'file');
    },
  },
  /** Every Windows user may create a junction. Other systems ignore that type, and create a symbolic link. */
  folderLinks: {
    skipReason: 'This system cannot create junctions or symbolic links to folders.',
    isAvailable(folder) {
      mkdirSync(join(folder, 'target'));
      return canLink(folder, 'junction');
    },
  },
  fileModes: {
    skipReason: 'The file system has no POSIX permissions.',
    isAvailable(folder) {
      chmodSync(folder, 0o750);
      return (statSync(folder).mode & 0o777) === 0o750;
    },
  },
  procLinks: { skipReason: 'Windows has no links to sockets, as /proc has.', isAvailable: () => isPosix },
  procfs: { skipReason: 'This system has no /proc.', isAvailable: () => existsSync('/proc/net/tcp') },
  signals: { skipReason: 'Windows has no POSIX signals.', isAvailable: () => isPosix },
  deletedWorkingDirectory: {
    skipReason: 'Windows cannot delete a working directory.',
    isAvailable: () => isPosix,
  },
} satisfies Record<string, SystemFeature>;

/** Call it in a test, and not in a hook, so that the reason belongs to that test. */
export function requireFeature(context: Mocha.Context, name: keyof typeof features): void {
  const { skipReason } = features[name];
  if (hasFeature(features[name])) return;
  // `runner/writeReport.cjs` reads this property.
  Object.assign(context.runnable(), { skipReason });
  context.skip();
}

function hasFeature(feature: SystemFeature): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'eddy-feature-'));
  try {
    return feature.isAvailable(folder);
  } catch {
    return false;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Checks the result, because Wine can report success without creating a link. */
function canLink(folder: string, type: 'file' | 'junction'): boolean {
  const link = join(folder, 'link');
  symlinkSync(join(folder, 'target'), link, type);
  return lstatSync(link).isSymbolicLink();
}
