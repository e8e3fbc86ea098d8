/** The user settings of the workbenches that `npm start` and the tests open. */

/** Switches off the network access of VS Code and its built-in extensions. */
export const offlineSettings = {
  'telemetry.telemetryLevel': 'off',
  'extensions.autoUpdate': 'off',
  'extensions.autoCheckUpdates': false,
  'update.mode': 'none',
  'workbench.enableExperiments': false,
  'json.schemaDownload.enable': false,
  'npm.fetchOnlinePackageInfo': false,
  'typescript.disableAutomaticTypeAcquisition': true,
};

/** Switches off the pages, prompts and features that a temporary profile does not need. */
export const quietSettings = {
  'workbench.startupEditor': 'none',
  'extensions.ignoreRecommendations': true,
  'chat.disableAIFeatures': true,
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  'files.hotExit': 'off',
  'git.enabled': false,
};
