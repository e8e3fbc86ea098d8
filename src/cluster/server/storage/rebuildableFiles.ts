/** Identifies the files that need no flush, because a start rebuilds them after a power failure. */

/** Returns true if the segments of the file's log are enough to rebuild it. */
export function isDerivedFromSegments(path: string): boolean {
  return /\.(index|timeindex|summary)$|[/\\]cleaner-checkpoint$/.test(path);
}

/**
 * Also includes the topic ID and the leader epochs. Every replica has these files, so flushing them would
 * delay each topic creation and each election. A stopped broker must have the topic ID on the disk, because
 * its topics can be recreated.
 */
export function isRebuildable(path: string): boolean {
  return isDerivedFromSegments(path) || /[/\\](leader-epoch-checkpoint|partition\.metadata)$/.test(path);
}
