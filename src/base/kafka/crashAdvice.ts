/** The advice after a crash, for the log, the `doctor` command and the MCP server. */
export const crashAdvice =
  'the cluster has returned to its last save after a crash. Restart the applications that were running before the crash, because they can fail, hang or skip messages';
